package distsys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.tape.ProbedCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A failed test saves its run as a page")
class FailurePageTest {

    @TempDir Path folder;

    static class Greeter extends Node<String> {
        int heard;

        @Override protected void start() {
            broadcast("hello");
        }

        @Override protected void receive(NodeId from, String text) {
            heard++;
        }
    }

    static final class Thrower extends Greeter {
        @Override protected void receive(NodeId from, String text) {
            throw new IllegalStateException("no");
        }
    }

    private String failure(Runnable test) {
        return assertThrows(Run.NodeFailure.class, test::run).getMessage();
    }

    @Test void ofTheFirstSeedThatFailsTheTest() throws IOException {
        String said = failure(() -> Lab.cluster(2, Greeter::new).seeds(1, 100).orThrow(folder, run -> assertTrue(run.seed() < 40, "late")));
        assertTrue(said.startsWith("seed 40: late") && said.endsWith(folder.resolve("seed-40.html").toUri().toString()), said);
        assertTrue(Files.readString(folder.resolve("seed-40.html")).contains("seed 40: late"));
    }

    @Test void andSaysHowToGetTheCodeIntoIt() {
        String said = failure(() -> Lab.cluster(2, Thrower::new).seeds(3, 9).orThrow(folder, _ -> { }));
        assertEquals(1, said.lines().filter(line -> line.contains("-javaagent")).count(), said);
    }

    @Test void withTheDebuggerIfTheSourceIsKnown() throws IOException {
        var code = ProbedCode.of("""
                class Caller extends Node<String> {
                    protected void start() { broadcast("hello"); }
                    protected void receive(NodeId from, String text) { }
                }""");
        String said = failure(() -> Lab.cluster(2, code.nodes("Caller")).seeds(1, 1).orThrow(folder, run -> assertEquals(0, run.sent())));
        assertEquals(2, said.lines().count(), said);
        assertTrue(Files.readString(folder.resolve("seed-1.html")).contains("dsc1:"), "the page has a recording");
    }

    @Test void withoutReplacingThatOfAnotherTest() throws IOException {
        var sweep = Lab.cluster(2, Greeter::new).seeds(1, 1);
        failure(() -> sweep.orThrow(folder, run -> assertTrue(run.failed(), "first")));
        assertTrue(failure(() -> sweep.orThrow(folder, run -> assertTrue(run.failed(), "second"))).endsWith("seed-1-2.html"));
        assertTrue(Files.readString(folder.resolve("seed-1.html")).contains("seed 1: first"));
    }

    @Test void ofAHandlerThatThrows() {
        assertTrue(failure(() -> Lab.cluster(2, Thrower::new).seeds(3, 9).orThrow(folder, _ -> { })).endsWith("seed-3.html"));
        assertTrue(failure(() -> Lab.explore(2, Thrower::new).orThrow(folder)).endsWith("counterexample.html"));
    }

    @Test void ofACounterexample() {
        failure(() -> Lab.explore(2, Greeter::new).always("silence", state -> state.node(0).heard == 0).orThrow(folder));
        assertTrue(Files.exists(folder.resolve("counterexample.html")));
    }

    @Test void andAnErrorWhileDrawingDoesNotHideTheFailure() {
        String said = failure(() -> Lab.cluster(2, Thrower::new).seeds(3, 9).orThrow(folder, _ -> {
            throw new NoClassDefFoundError("Chart");
        }, _ -> { }));
        assertTrue(said.startsWith("seed 3: ") && said.endsWith("NoClassDefFoundError: Chart"), said);
    }

    @Test void butAPassingTestWritesNothing() {
        assertEquals(5, Lab.cluster(2, Greeter::new).seeds(1, 5).orThrow(folder.resolve("new"), _ -> { }).size());
        assertFalse(Files.exists(folder.resolve("new")));
    }

    @Test void andAFolderThatCannotBeWrittenDoesNotHideTheFailure() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        String said = failure(() -> Lab.cluster(2, Thrower::new).seeds(3, 9).orThrow(file, _ -> { }));
        assertTrue(said.startsWith("seed 3: ") && said.contains("could not be saved"), said);
    }
}

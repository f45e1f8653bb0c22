package distsys.workbench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The cells of a notebook as one source")
class CellsTest {

    private static final Path LESSON = Path.of("../../lessons/0-start-here/05-crash-broadcast-multi.java");

    @Test @DisplayName("hold a class over which the compiler falls where its imports are unknown")
    void stumbles() throws IOException {
        Cells cells = Cells.read(LESSON);
        assertEquals(List.of("Chatterbox", "Flood", "Ticking", "Spreader"), cells.nodes());
        String source = cells.source("Spreader");
        assertTrue(source.contains("class Spreader") && !source.contains("class Flood"), source);
    }

    @Test @DisplayName("may hold a node that extends Node through another class")
    void indirect(@TempDir Path place) throws IOException {
        Path lesson = Files.writeString(place.resolve("lesson.java"), """
                // %%
                abstract class Base<T extends Comparable<T>> extends Node<Base.Msg> {
                    sealed interface Msg {}
                    record Hello() implements Msg {}
                }
                class Bag extends ArrayList<String> {}
                // This class is not abstract.
                class Leaf extends Base<String> {
                    @Override protected void receive(NodeId from, Msg msg) { }
                }
                """);
        assertEquals("Cells$Leaf", NodeJar.build(lesson.toString(), place.resolve("node.jar"), ""));

        Files.writeString(lesson, Files.readString(lesson).replace("abstract class", "class"));
        var choice = assertThrows(IllegalArgumentException.class,
                () -> NodeJar.build(lesson.toString(), place.resolve("node.jar"), ""));
        assertTrue(choice.getMessage().endsWith("say which: Base, Leaf"), choice.getMessage());

        Files.writeString(lesson, "// %%\nimport distsys.algo.replica.*;\nclass MyStore extends RaftReplica {}");
        var refusal = assertThrows(IllegalArgumentException.class, () -> NodeJar.build(lesson.toString(), place.resolve("node.jar"), ""));
        assertTrue(refusal.getMessage().endsWith("serve runs labs 46 and 60 as processes"), refusal.getMessage());
    }

    @Test @DisplayName("may use without an import what a cell may")
    void imports(@TempDir Path place) throws IOException {
        Path lesson = Files.writeString(place.resolve("lesson.java"), """
                // %%
                class Shows extends Node<Shows.Msg> {
                    sealed interface Msg {}
                    record Hello() implements Msg {}
                    Count none;
                    @Override protected void start() { show(Duration.ZERO); }
                    @Override protected void receive(NodeId from, Msg msg) { }
                }
                """);
        assertEquals("Cells$Shows", NodeJar.build(lesson.toString(), place.resolve("node.jar"), ""));
    }

    @Test @DisplayName("are not the only source that needs no imports: the first node of docs/maelstrom.md compiles as a file")
    void firstNode(@TempDir Path place) throws IOException {
        String code = Files.readString(Path.of("../../docs/maelstrom.md")).split("```(java)?")[1];
        Path file = Files.writeString(place.resolve("EchoServer.java"), code);
        assertEquals("EchoServer", NodeJar.build(file.toString(), place.resolve("node.jar"), ""));
    }
}

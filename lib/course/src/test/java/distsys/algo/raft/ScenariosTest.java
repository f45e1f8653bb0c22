package distsys.algo.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Plays the stories in {@code src/test/resources/distsys/algo/raft/} and compares their transcripts. With {@code -Ddistsys.rewrite=true} it
 * writes the new transcripts into the files instead: read the difference before you commit it.
 */
@DisplayName("The stories of Raft")
class ScenariosTest {

    private static final Path STORIES = Path.of("src/test/resources/distsys/algo/raft");
    private static final boolean REWRITE = Boolean.getBoolean("distsys.rewrite");
    private static final int CONTEXT = 3;

    private static Scenario scenario() {
        return new Scenario().with("count entries of older terms", Mutants.CountsOldTerms::new)
                .with("forget their vote in a crash", Mutants.ForgetsItsVote::new)
                .with("change servers before they have committed an entry", Mutants.ChangesServersEarly::new);
    }

    @TestFactory @DisplayName("come out as they are told in")
    List<DynamicTest> stories() throws IOException {
        try (Stream<Path> files = Files.list(STORIES)) {
            return files.filter(file -> file.toString().endsWith(".txt")).sorted()
                    .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), file.toUri(), () -> play(file))).toList();
        }
    }

    private static void play(Path file) throws IOException {
        String told = Files.readString(file), happened;
        try {
            happened = scenario().play(told);
        } catch (IllegalArgumentException e) {
            throw new AssertionError(file.getFileName() + ", " + e.getMessage(), e);
        }
        if (REWRITE) Files.writeString(file, happened);
        else if (!told.equals(happened)) fail(difference(file.getFileName().toString(), told, happened));
    }

    @Test @DisplayName("keep their comments and empty lines when they are played again, and lose what happened before")
    void again() {
        String story = "# Nobody leads yet.\n\nservers 2\nlogs\n    S1    was something else\n\n# The end.\n";
        String played = "# Nobody leads yet.\n\nservers 2\nlogs\n    S1    term 0\n    S2    term 0\n\n# The end.\n";
        assertEquals(played, scenario().play(story));
        var scenario = scenario();
        assertEquals(scenario.play(played), scenario.play(played));
    }

    @Test @DisplayName("say which line cannot be carried out, and why")
    void wrong() {
        assertEquals("line 1, \"elect S1\": there are no servers yet; begin with a line such as: servers 5", refusal("elect S1"));
        assertEquals("line 3, \"elect S4\": there is no server S4; there are S1 S2 S3", refusal("# One.\nservers 3\nelect S4"));
        assertEquals("line 2, \"put x on S1\": it should read: put KEY VALUE on SERVER", refusal("servers 3\nput x on S1"));
        assertEquals("line 2, \"elect S1\": a command begins where its line does", refusal("servers 3\n  elect S1"));
        assertEquals("line 2, \"log S1 2 1\": terms begin at 1 and never fall along a log: not \"2 1\"", refusal("servers 3\nlog S1 2 1"));
        assertEquals("line 3, \"option preVote\": this must come before the first thing that happens",
                refusal("servers 3\nlogs\noption preVote"));
        assertEquals("line 3, \"elect S1\": S1 is down", refusal("servers 3\ncrash S1\nelect S1"));
        assertEquals("line 2, \"heartbeat S1\": S1 does not lead", refusal("servers 3\nheartbeat S1"));
        assertEquals("line 1, \"servers 3 that sing\": there are no servers that sing", refusal(new Scenario(), "servers 3 that sing"));
    }

    private static String refusal(String story) {
        return refusal(scenario(), story);
    }

    private static String refusal(Scenario scenario, String story) {
        return assertThrows(IllegalArgumentException.class, () -> scenario.play(story)).getMessage();
    }

    /** The first line that differs, and what stands before it. */
    private static String difference(String file, String told, String happened) {
        List<String> before = told.lines().toList(), now = happened.lines().toList();
        int at = (int) IntStream.range(0, Math.min(before.size(), now.size())).takeWhile(i -> before.get(i).equals(now.get(i))).count();
        return file + ", line " + (at + 1) + ", is no longer what happens:\n"
                + before.subList(Math.max(0, at - CONTEXT), at).stream().map(line -> "  " + line + "\n").collect(Collectors.joining())
                + "- " + (at < before.size() ? before.get(at) : "(the end)") + "\n+ " + (at < now.size() ? now.get(at) : "(the end)")
                + "\nIf that is right, ./course test raft --rewrite writes it into the files; read the difference before you commit it.";
    }
}

package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Fixtures.Chatter;
import distsys.desk.Predictions;
import distsys.progress.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("In a cell")
class LabTest {

    @Nested @DisplayName("a cluster")
    class Clusters {

        @Test @DisplayName("is a value: a setting makes a new one")
        void value() {
            var calm = cluster(3, Chatter::new);
            var digest = calm.run(seconds(1)).digest();
            calm.seed(9).loss(0.5);
            assertEquals(digest, calm.run(seconds(1)).digest());
        }

        @Test @DisplayName("names its nodes as it is told")
        void names() {
            assertEquals("[Ann, Bob, n2]", cluster(3, Chatter::new).names("Ann", "Bob").run(ms(1)).trace().nodes().toString());
            assertEquals("two nodes have the same name", assertThrows(IllegalArgumentException.class, () -> cluster(2, Chatter::new).names("A", "A")).getMessage());
            assertThrows(IllegalArgumentException.class, () -> cluster(2, Chatter::new).names("two words"));
        }

        @Test @DisplayName("leaves a client its name when only the nodes are named")
        void clients() {
            var asked = cluster(2, Chatter::new).client("client", c -> c.pause(ms(1)));
            assertEquals("[n0, n1, client]", asked.names("n0", "n1").run(ms(5)).trace().nodes().toString());
            assertEquals("[A, client, n2]", asked.names("A", "client").run(ms(5)).trace().nodes().toString());
        }
    }

    @Nested @DisplayName("a count of none")
    class Counts {

        @Test @DisplayName("prints the rule of three")
        void ruleOfThree() {
            assertEquals("inversions: 0 of 1,000. At 95 % confidence rarer than 0.0030 a trial (rule of three: 3/n).",
                    cluster(2, Chatter::new).until(ms(50)).seeds(1, 1_000).count("inversions", r -> false).text());
        }

        @Test @DisplayName("of some prints Wilson's interval")
        void wilson() {
            assertEquals("hits: 10 of 100, 10.0 % (95 % interval 5.5–17.4 %).", new Count("hits", 10, 100).text());
        }
    }

    @Test @DisplayName("a sweep keeps one row a seed, and finds the first and the shortest run of a kind")
    void sweep() {
        var sweep = cluster(3, Chatter::new).until(seconds(1)).seeds(5, 24).measure("clock", r -> r.node(0).clock);
        assertEquals(20, sweep.table().rowCount());
        double best = java.util.Arrays.stream(sweep.values("clock")).max().orElseThrow();
        var first = sweep.first(r -> r.node(0).clock == best);
        assertEquals(best, first.node(0).clock);
        assertTrue(sweep.shortest(r -> true).trace().total() <= first.trace().total());
        assertEquals(null, sweep.first(r -> false));
        assertEquals("nothing was measured as \"x\"; there is [clock]", assertThrows(IllegalArgumentException.class, () -> sweep.values("x")).getMessage());
    }

    @Test @DisplayName("a guess is locked, and told beside the measurement")
    void predictions() {
        assertTrue(Lab.predict("how many?", "", "one", "two").html().replaceAll(" style=\"[^\"]*\"", "")
                .contains("<li>one</li> <li>two</li>"), "the options stay apart without styles");
        assertTrue(Lab.predict("how many?", "", "one", "two").text().contains("Put your guess between the quotes"));
        assertEquals("\"three\" is none of the answers: one  ·  two", Lab.predict("how many?", "three", "one", "two").text());
        assertTrue(Lab.predict("how many?", "two", "one", "two").text().contains("Locked: two"));
        assertTrue(Lab.predict("how many?", "one", "one", "two").text().contains("Locked: two"));
        assertEquals("You said two. The answer: one.", Lab.reveal("how many?", "one"));
    }

    @Test void afterAPeekNoGuessCounts(@TempDir Path desk) {
        Progress.at(desk).guessed("how many?", "(saw the answer first)");
        assertTrue(Predictions.lock(Progress.at(desk), "how many?", "two", List.of("one", "two")).text().contains("no longer counts"));
        assertEquals("The answer: two.", Predictions.tell(Progress.at(desk), "how many?", "two"));
    }

    @Test @DisplayName("on a learner's desk a guess is still locked after a restart, unless the answers to choose from have changed")
    void predictionsLast(@TempDir Path desk) {
        Predictions.lock(Progress.at(desk), "how many?", "two", List.of("one", "two"));
        assertEquals("how many?\nLocked: two. The first guess counts. Now run the next cell.", Predictions.lock(Progress.at(desk), "how many?", "one", List.of("one", "two")).text());
        assertEquals("You said two, and that is right.", Predictions.tell(Progress.at(desk), "how many?", "two"));
        assertTrue(Predictions.lock(Progress.at(desk), "how many?", "", List.of("three", "four")).text().contains("Put your guess"));
        Predictions.lock(Progress.at(desk), "how many?", "four", List.of("three", "four"));
        assertEquals("You said four. The answer: three.", Predictions.tell(Progress.at(desk), "how many?", "three"));
    }

    @Test @DisplayName("a guess that was saved under an earlier wording of its question still counts")
    void reworded(@TempDir Path desk) throws Exception {
        Files.writeString(desk.resolve("progress.json"), """
                {"version": 1, "lessons": {"56-dynamo-and-cassandra": {"guesses": {
                 "Which makes more versions of a cart: servers that cannot be reached, or people who change one cart at the same time?": "people"}}}}
                """);
        String now = "What creates more versions of a cart: unreachable servers, or clients that change one cart at the same time?";
        String locked = Predictions.lock(Progress.at(desk), now, "", List.of("servers", "clients", "about the same")).text();
        assertTrue(locked.contains("Locked: clients."), locked);
        assertEquals("You said clients, and that is right.", Predictions.tell(Progress.at(desk), now, "clients"));
    }

    @Test @DisplayName("a guess for an answer that has been replaced is shown as it was, and the learner may guess again")
    void replacedAnswer(@TempDir Path desk) throws Exception {
        Files.writeString(desk.resolve("progress.json"), """
                {"version": 1, "lessons": {"42-paxos": {"guesses": {
                 "A server has won a majority for its wish. What may a server that comes later still get chosen?":
                 "its own wish, if all forget the first"}}}}
                """);
        String now = "A server has won a majority for its value. What can a server that proposes later still get chosen?";
        String replacement = "its own value, if all servers restart from their disks", right = "only the value that was chosen";
        assertEquals("", Predictions.lock(Progress.at(desk), now, "", List.of(replacement, right)).guess());
        assertEquals("You said its own value, if all servers forget the first one. The answer: " + right + ".",
                Predictions.tell(Progress.at(desk), now, right));
        Predictions.lock(Progress.at(desk), now, replacement, List.of(replacement, right));
        assertEquals("You said " + replacement + ". The answer: " + right + ".", Predictions.tell(Progress.at(desk), now, right));
    }

    @Test void aLessonSaysThatItIsReady() {
        assertEquals("15-clocks is ready", Lab.lesson("15-clocks"));
        assertEquals("15-clocks is ready", Lab.lesson("15-clocks", "0.1"));
    }
}

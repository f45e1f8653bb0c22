package distsys;

import static distsys.Lab.dependencies;
import static distsys.Lab.timeline;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.consistency.Story;
import distsys.judge.check.drawing.Linearization;
import distsys.judge.check.txn.Model;
import distsys.judge.check.txn.Transaction;
import distsys.results.HistoryPicture;
import distsys.see.DecodedHtml;
import distsys.see.Timeline;
import distsys.trace.History;
import distsys.trace.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The picture of a history")
class HistoryPictureTest {

    private static final String BACK_IN_TIME = "ann: write x 1 ...\nbob: read x 1\ncy: read x nothing\nann: returns";

    private static List<String> lines(HistoryPicture picture) {
        return picture.text().lines().toList();
    }

    @Test @DisplayName("is titled with the verdicts, and never calls an unknown one a pass")
    void verdicts() {
        assertEquals("Sequential: yes · Linearizable: no",
                lines(timeline(Story.of(BACK_IN_TIME), Model.SEQUENTIAL, Model.LINEARIZABLE)).getFirst());
        History skew = Story.of("a: read y [], append x 1 | b: read x [], append y 2");
        assertEquals("Linearizable: not checked · 2 operations", lines(timeline(skew, Model.LINEARIZABLE).title("Skew")).get(1));
    }

    @Test @DisplayName("searches for a verdict that the map's quick checks leave open")
    void atomicView() {
        History half = Story.of("a: append x 1, append y 2 | b: read x [1], read y []");
        assertEquals("Monotonic atomic view: no", lines(dependencies(half, Model.MONOTONIC_ATOMIC_VIEW)).getFirst());
    }

    @Test @DisplayName("shows only the violation if the history is long, and says so")
    void longHistory() {
        String others = IntStream.rangeClosed(1, 30).mapToObj(i -> "dan: write y " + i + "\n").collect(Collectors.joining());
        List<String> shown = lines(timeline(Story.of(others + BACK_IN_TIME), Model.LINEARIZABLE));
        assertEquals("the 3 of 33 operations that show the violation", shown.get(1));
        assertEquals(5, shown.size());
        assertEquals("the first 10 of 30 operations", lines(timeline(Story.of(others))).get(1));
    }

    @Test @DisplayName("draws write skew as a cycle of two anti-dependencies, beside the arrows that are not on it")
    void writeSkew() {
        History skew = Story.of("a: read y [], append x 1 | b: read x [], append y 2\nc: read x [1], read y [2]");
        assertEquals(List.of("T0 (a) → T1 (b), rw(y) (on the cycle)", "T1 (b) → T0 (a), rw(x) (on the cycle)", "T0 (a) → T2 (c), wr(x)",
                "T1 (b) → T2 (c), wr(y)"),
                lines(dependencies(skew)).stream().filter(line -> line.contains(" → ")).map(line -> line.split(":")[0].strip()).toList());
    }

    @Test @DisplayName("can be drawn for any history of lists, and has a cycle only if that is not serializable")
    void anyHistory() {
        for (int seed = 1; seed <= 60; seed++) {
            var random = new Random(seed);
            var parts = new ArrayList<String>();
            for (int client = 1, clients = 1 + random.nextInt(9); client <= clients; client++) {
                String read = random.nextBoolean() ? "[]" : "[" + (1 + random.nextInt(clients)) + "]";
                parts.add("c" + client + ": read k" + random.nextInt(2) + " " + read + ", append k" + random.nextInt(2) + " " + client);
            }
            HistoryPicture picture = dependencies(Story.of(String.join(" | ", parts)), Model.SERIALIZABLE);
            assertTrue(picture.html().contains("<img"), picture::text);
            assertFalse(picture.text().contains("on the cycle") && !picture.text().startsWith("Serializable: no\n"), picture::text);
        }
    }

    @Test @DisplayName("puts a slow write's point between the reads that saw the old and the new value")
    void points() {
        History slow = Story.of("ann: write x 1 ...\nbob: read x nothing\ncy: read x 1\nann: returns");
        assertEquals("One possible order: read x→nothing, write x=1, read x→1.", lines(timeline(slow, Model.LINEARIZABLE)).getLast());
        assertFalse(timeline(slow, Model.CAUSAL).text().contains("possible order"));
    }

    @Test @DisplayName("finds an order for exactly those histories of reads and writes that the checker calls linearizable")
    void anyPoints() {
        int linearizable = 0, seeds = Depth.of(50, 200);
        for (int seed = 1; seed <= seeds; seed++) {
            var random = new Random(seed);
            var story = new StringBuilder();
            for (int op = 1; op <= 6; op++) {
                String value = op == 1 || random.nextInt(4) == 0 ? "nothing" : "" + Math.max(1, (op - random.nextInt(3)) / 2);
                story.append("c" + op + (op % 2 == 0 ? ": write x " + op / 2 : ": read x " + value));
                story.append(random.nextBoolean() ? " | " : "\n");
            }
            History history = Story.of(story + "last: read x " + (2 + random.nextInt(2)));
            HistoryPicture picture = timeline(history, Model.LINEARIZABLE);
            boolean passes = picture.text().startsWith("Linearizable: yes");
            assertEquals(passes, !Linearization.of(history, Transaction.of(history)).isEmpty(), picture::text);
            if (passes) {
                linearizable++;
                assertTrue(picture.html().contains("One possible order"), picture::text);
            }
        }
        assertTrue(linearizable > seeds / 20 && linearizable < seeds * 19 / 20, linearizable + " of " + seeds);
    }

    @Test @DisplayName("blames a read of a value that was never written, or whose write was aborted")
    void impossibleRead() {
        for (String story : List.of("a: write x 1\nb: read x 2", "a: write x 1 !\nb: read x 1")) {
            List<String> shown = lines(timeline(Story.of(story), Model.LINEARIZABLE, Model.CAUSAL));
            assertEquals("Linearizable: no · Causal: no", shown.getFirst());
            assertTrue(shown.getLast().startsWith("→ b"), story);
        }
    }

    @Test @DisplayName("draws no anti-dependency from a read that fits no order of the writes")
    void misfit() {
        for (String story : List.of("a: append x 1\nb: read x [7]\nc: read x [1]",
                "a: append x 1\nb: append x 2\nc: read x [1, 2]\nd: read x [2, 1]")) {
            assertFalse(dependencies(Story.of(story)).text().contains("rw(x)"), story);
        }
    }

    @Test @DisplayName("refuses points that cannot be drawn in the given order")
    void impossiblePoints() {
        var early = new Timeline.Bar("a", "early", 1, 2, "1", "2", false);
        var late = new Timeline.Bar("a", "late", 3, 4, "3", "4", false);
        Timeline both = Timeline.of("Two", "", List.of(early, late));
        assertThrows(IllegalArgumentException.class, () -> both.points(List.of(late, early)));
        assertThrows(IllegalArgumentException.class, () -> both.points(List.of(early, early)));
    }

    @Test @DisplayName("keeps a title as text")
    void hostileTitle() {
        DecodedHtml.of(dependencies(Story.of("a: append x 1")).title("<script>x").html()).assertNowhere("<script>x");
    }

    @Test @DisplayName("comes from a story whose operations may stay open, but not overlap within one client")
    void openOperations() {
        assertEquals(Operation.NEVER, Story.of("a: write x 1 ...\nb: read x 1").get(0).end());
        for (String text : List.of("a: returns", "a: write x 1 ...\na: read x 1", "a: write x 1 | a: returns",
                "a: write x 1 ...\na: returns ...")) {
            assertThrows(IllegalArgumentException.class, () -> Story.of(text), text);
        }
    }
}

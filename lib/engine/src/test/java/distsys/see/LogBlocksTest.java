package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Logs as rows of blocks")
class LogBlocksTest {

    record Line(int number, String item) {}
    record Entry(int term, String command) {}
    record Saved() {}
    record Refused() {}
    enum Role { LEADER, FOLLOWER }

    /** Starts with the given lines and appends whatever it receives. The last node leads. */
    static final class Ledger extends Node<Object> {
        final List<Object> lines = new ArrayList<>();
        final Role role = id().equals(members().getLast()) ? Role.LEADER : Role.FOLLOWER;
        int settled = 2;

        Ledger(IntFunction<List<?>> initial) {
            lines.addAll(initial.apply(members().indexOf(id())));
        }

        @Override protected void receive(NodeId from, Object message) {
            lines.add(message);
            disk().sync();
            disk().write("copy", List.copyOf(lines));
            send(from, lines.size() == 1 ? new Refused() : new Saved());
        }
    }

    static final class Auditor extends Node<Object> {
        @Override protected void start() {
            log("tea");
        }

        @Override protected void receive(NodeId from, Object message) {}
    }

    private static RunStory logs(int nodes, IntFunction<List<?>> initial) {
        return cluster(nodes, () -> new Ledger(initial)).run().logs("lines");
    }

    private static Run<?> orders(int nodes, List<String> items) {
        return cluster(nodes, () -> new Ledger(_ -> List.of())).latency(constant(ms(1))).client("Ann", c -> {
            for (String item : items) {
                for (int i = 0; i < nodes - 1; i++) c.tell(c.node(i), item);
                c.pause(ms(10));
            }
        }).run();
    }

    private static void says(Shown picture, String words) {
        assertTrue(picture.text().contains(words), picture.text());
    }

    private static void refuses(Supplier<Shown> picture, String words) {
        String message = assertThrows(IllegalArgumentException.class, () -> picture.get().text()).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test void mergesTermsAndComparesWithTheLeader() {
        says(logs(3, n -> List.of(new Entry(1, "a"), new Entry(1, "b"), new Entry(n < 2 ? 2 : 3, "c"))).terms().asBlocks()
                .committed("settled"), "n1: term 1 × 2, term 2 (different); 2 committed. n2: term 1 × 2, term 3;");
    }

    @Test void marksEntriesBeyondTheEndOfTheLeadersLog() {
        LogBlocks picture = logs(2, n -> n == 0 ? List.of("tea", "jam") : List.of("tea")).asBlocks();
        says(picture, "n0: tea, jam (extra). n1: tea.");
    }

    @Test void aSkippedNumberLeavesAGap() {
        says(logs(2, n -> List.of(new Line(n + 1, "tea"))).asBlocks().alignedBy("number").label("item"), "n0: tea, missing. n1: gap, tea.");
    }

    @Test void aCaptionNamesOnlyTheEntriesThatChanged() {
        var run = cluster(1, () -> new Ledger(_ -> List.of(new Line(1, "tea"))))
                .client("Ann", c -> c.tell(c.node(0), new Line(3, "jam"))).run();
        var scene = run.logs("lines").asBlocks().alignedBy("number").message("Line", "jam").scene();
        assertEquals("n0 receives “jam” from Ann and stores entry 3.", scene.caption(scene.frames() - 1).text());
    }

    @Test void aMisspelledComponentIsRefused() {
        refuses(() -> logs(2, _ -> List.of(new Line(1, "tea"))).asBlocks().label("{number}: {itme}"), "\"itme\"; choose from item, number");
    }

    @Test void aRetryIsADuplicateWithItsOwnReply() {
        RunStory story = orders(2, List.of("tea", "tea")).logs("disk.copy");
        LogBlocks picture = story.asBlocks().replies("Saved", "Refused");
        says(picture, "n0: tea (duplicate), tea (duplicate). n1: ");
        says(picture, "At 0, Ann is told: failed. At 1, Ann is told: done.");
        says(picture.at(ms(1)), "At 0, Ann has no reply.");
        assertTrue(story.html().contains("tea"));
    }

    @Test void aCrashedReplicaShowsWhatItHeldUntilItRestarts() {
        LogBlocks picture = orders(2, List.of("tea")).crashing("n0", ms(4), ms(8)).logs("lines").asBlocks();
        says(picture.at(ms(5)), "n0 (crashed): tea.");
        says(picture.at(ms(20)), "n0: nothing.");
    }

    @Test void showsWhatReadersRepeatAndSkip() {
        var run = cluster(1, () -> new Ledger(_ -> List.of("tea", "jam", "egg"))).with(2, Auditor::new).run();
        says(run.logs("lines").asBlocks().readersOf("n0").committed("settled"), "At 0, processed twice. At 1, not processed. data");
    }

    @Test void anEmptyRunSaysSo() {
        says(logs(3, _ -> List.of()).asBlocks(), "No log has any entries");
        says(cluster(1, Auditor::new).run().story().asBlocks(), "No log has any entries");
    }

    @Test void mistakesAndLimitsGetOneSentence() {
        LogBlocks picture = logs(1, _ -> List.of(new Line(1, "tea"))).asBlocks();
        refuses(() -> picture.committed("setled"), "no node has a field \"setled\"");
        refuses(() -> picture.alignedBy("numbr"), "a component of Line(number=1");
        refuses(() -> picture.readersOf("n7"), "\"n7\" has no log");
        refuses(() -> logs(51, _ -> List.of()).asBlocks(), "at most 50 nodes");
        refuses(() -> logs(1, _ -> IntStream.range(0, 201).boxed().toList()).asBlocks(), "at most 200 entries");
    }

    @Test void markupStaysText() {
        LogBlocks picture = orders(2, List.of("</script><blink>")).logs("lines").asBlocks().roles("<blink>");
        says(picture, "<blink>");
        DecodedHtml.of(picture.html()).assertPlaysAsText("<blink>");
    }

    @Test @Tag("slow") void tenTimesTheUsualSizeFitsIntoAnOutput() {
        LogBlocks picture = orders(30, IntStream.range(0, 60).mapToObj(i -> "item" + i).toList()).logs("lines").asBlocks();
        int bytes = picture.html().length() + picture.text().length() + picture.png().length * 4 / 3;
        assertTrue(bytes < 200_000, bytes + " bytes");
    }
}

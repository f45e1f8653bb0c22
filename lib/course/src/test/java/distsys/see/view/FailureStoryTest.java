package distsys.see.view;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.view.Evidence.Call;
import distsys.see.view.Evidence.Overdue;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureStoryTest {

    /** n0 keeps asking n1, which counts. Both also have a timer that does nothing. */
    static final class Pair extends Node<Record> {
        record Add(String note) {}
        record Retry() {}
        record Idle() {}

        int count;

        @Override protected void start() {
            if (id().index() < 2) after(ms(3), new Idle());
            if (id().index() == 0) after(ms(10), new Retry());
        }

        @Override protected void receive(NodeId from, Record message) {
            if (message instanceof Retry) send(members().get(1), new Add("<b>"));
            if (message instanceof Add) count++;
            else after(ms(message instanceof Idle ? 3 : 50), message);
        }
    }

    static final class Thrower extends Node<Record> {
        record Go() {}

        @Override protected void start() {
            if (id().index() == 0) send(members().get(1), new Go());
        }

        @Override protected void receive(NodeId from, Record message) {
            throw new IllegalStateException("broken");
        }
    }

    private static View failing(Trace trace, Event at, Map<Long, String> causes, Overdue overdue) {
        var marks = List.of(new Description.Mark(at::equals, "Wrong.", true));
        return new View(trace, Description.NONE.headed("Failed", null, marks))
                .explaining(new Evidence("Pair", Set.of(), "Wrong.", overdue == null, causes, overdue, List.of()));
    }

    private static Trace withCrash(int nodes) {
        return cluster(nodes, Pair::new).latency(constant(ms(5))).crash(1, ms(40), ms(80)).run(ms(120)).trace();
    }

    @Test void hasTheCrashAndTheLostMessageButNoIdleTimer() {
        Trace trace = withCrash(2);
        View view = failing(trace, trace.ofKind(Kind.DELIVER).getLast(), Map.of(), null);
        String story = view.storyText();
        for (String part : List.of("40 ms: n1 crashed.", "(lost because n1 was down)", "count: 1 → 0", "count: 0 → 1\n✗ Wrong.")) {
            assertTrue(story.contains(part), part + " is not in\n" + story);
        }
        assertFalse(story.contains("handled its timer Idle"), story);
        assertFalse(view.html().contains("<b>"), "a learner's values stay text");
    }

    @Test void theCalloutOfAThrownErrorPointsAtTheStepThatThrew() {
        Trace trace = cluster(2, Thrower::new).run().trace();
        var run = new Playback(trace, Description.NONE, Extras.NONE, 0, trace.events().size());
        var story = new FailureStory(run, new Evidence("Thrower", Set.of(), "Your code failed:", true, Map.of(), null, List.of()));
        assertTrue(story.callout.contains("broken"), story.callout);
        assertEquals(Kind.DELIVER, story.culprit.kind());
    }

    @Test void simultaneousPartitionsAreEachToldOnce() {
        Trace trace = cluster(3, Pair::new).latency(constant(ms(5))).partition(ms(40), ms(80), 1).partition(ms(40), ms(90), 2)
                .run(ms(120)).trace();
        List<Event> cuts = trace.ofKind(Kind.CUT);
        for (var named : List.of(Map.<Long, String>of(), Map.of(cuts.getFirst().seq(), "", cuts.getLast().seq(), ""))) {
            String story = failing(trace, trace.ofKind(Kind.DELIVER).getLast(), named, null).storyText();
            for (String healing : List.of("healed at 80 ms", "healed at 90 ms")) assertEquals(2, story.split(healing).length, story);
        }
    }

    @Test void aRunWithTooManyNodesToDrawStillHasItsStory() {
        Trace trace = withCrash(View.MOST_NODES + 1);
        assertTrue(failing(trace, trace.ofKind(Kind.DELIVER).getLast(), Map.of(), null).html().contains("n1 crashed"));
    }

    @Test void aCauseFromBeforeTheFilmIsToldButLeadsNowhere() {
        Trace trace = cluster(2, Pair::new).crash(1, ms(40), ms(80)).run(ms(16_000)).trace();
        Map<Long, String> crash = Map.of(trace.ofKind(Kind.CRASH).getFirst().seq(), "Long ago.");
        String html = failing(trace, trace.ofKind(Kind.DELIVER).getLast(), crash, null).html();
        assertTrue(html.contains("Long ago.") && html.contains("<li>") && html.contains("<li data-step"));
    }

    @Test void aMissedDeadlineEndsWithItsStretch() {
        Trace trace = withCrash(2);
        var overdue = new Overdue(ms(40).toNanos(), ms(70).toNanos(), "nothing was counted");
        String story = failing(trace, trace.ofKind(Kind.DROP).getFirst(), Map.of(), overdue).storyText();
        assertTrue(story.contains("n1 crashed") && story.endsWith("✗ From 40 ms to 70 ms, nothing was counted."), story);
        assertFalse(story.contains("restarted"), story);
    }

    @Test void anyEventsCanBeNamedAndTheStoryStaysShort() {
        for (int seed = 1; seed <= 30; seed++) {
            Trace trace = cluster(2, Pair::new).seed(seed).loss(0.3).crash(seed % 2, ms(seed * 5), ms(200)).run(ms(400)).trace();
            var random = new Random(seed);
            List<Event> events = trace.events();
            Map<Long, String> cause = Map.of(events.get(random.nextInt(events.size())).seq(), "Look here.");
            View view = failing(trace, events.get(random.nextInt(events.size())), cause, null);
            String story = view.storyText();
            assertTrue(view.html().contains("Look here.") && !story.contains("\n9. "), "seed " + seed + "\n" + story);
        }
    }

    @Test void aChangeOfALongValueShowsWhatDiffers() {
        var numbers = new ArrayList<>(IntStream.range(0, 200).boxed().toList());
        String before = "Saved(term=1, log=" + numbers + ")";
        numbers.add(100, 7);
        assertEquals(List.of("s.term: 1 → 2", "s.log: added 7"), ValueText.changes("s", before, "Saved(term=2, log=" + numbers + ")"));
    }

    @Test void timesAreShortenedButStringsAreNot() {
        assertEquals("Beat(at=4.709 s, note=\"1.23456 s\")", ValueText.of("Beat(at=4.709509069 s, note=\"1.23456 s\")"));
        assertEquals(List.of("d: 1.00001 s → 1.00002 s"), ValueText.changes("d", "1.00001 s", "1.00002 s"));
    }

    @Test void aTableHasTheCallsThatChangedTheObjectOrSuppliedItsArguments() {
        Map<String, String> zero = Map.of("n", "0"), one = Map.of("n", "1");
        List<Call> calls = List.of(new Call(1, 0, 0, "tick", List.of(), "[1, 0]", zero, one),
                new Call(2, 0, 2, "tick", List.of(), "[0, 1]", zero, one), new Call(3, 0, 1, "take", List.of("[1, 0]"), "", zero, one),
                new Call(4, 0, 1, "size", List.of(), "2", one, one), new Call(5, 0, 1, "read", List.of(), "1", one, one));
        assertEquals("""
                1. a.tick() → [1, 0]
                     n: 0 → 1
                2. b.take([1, 0])
                     n: 0 → 1
                3. b.read() → 1""", new CallTable(calls, Map.of(), _ -> 0, "Wrong.").text());
    }
}

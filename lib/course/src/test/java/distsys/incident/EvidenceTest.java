package distsys.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.exercise.oncall.OnCall;
import distsys.judge.grade.Exercises;
import distsys.outage.Action;
import distsys.outage.Briefing.Part;
import distsys.outage.Monitor.Line;
import distsys.outage.Scenario;
import distsys.outage.Shift;
import distsys.outage.Site;
import distsys.see.canvas.Palette;
import distsys.see.text.Words;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An incident's evidence and verdict")
class EvidenceTest {

    private static final String ORDERS = "80-missing-orders", CELLS = "81-failing-requests";
    private static final List<String> ALL = List.of(ORDERS, CELLS, "82-app-will-not-load", "83-slow-pages", "84-cannot-connect",
            "85-failing-writes", "86-wrong-answers", "87-errors-in-waves");

    private static OnCall<?> exercise(String id) {
        return (OnCall<?>) Exercises.named(id);
    }

    private static Evidence evidence(String id, long seed, String... actions) {
        Scenario<?> scenario = exercise(id).scenario();
        var shift = new Shift("", Stream.of(actions).map(Action::of).toList(), List.of());
        Site<?> site = Site.of(scenario, seed, shift.actions());
        site.run(shift.now());
        return new Evidence(scenario.briefing(), shift, site);
    }

    @Test @DisplayName("has a failed request traced through the servers and, outside the tutorial, hundreds of log lines")
    void atTheAlert() {
        for (String id : ALL) {
            for (int seed = 0; seed < Depth.of(1, 30); seed++) {
                Evidence evidence = evidence(id, seed);
                String run = id + ", seed " + seed;
                assertTrue(evidence.requests().stream().anyMatch(one -> one.failed() && one.spans().size() > 1), run);
                assertTrue(evidence.traces("").stream().anyMatch(trace -> trace.contains("FAILED")), run);
                assertEquals(!id.equals(ORDERS), evidence.lines().size() >= 200, run);
            }
        }
    }

    @Test @DisplayName("shows a trigger as a change between two log lines")
    void totals() {
        changes(CELLS, "gc", "gc", "link_down");
        changes(CELLS, "network", "link_down", "gc");
        changes("83-slow-pages", "freeze", "frozen", "link_down");
        changes("83-slow-pages", "network", "link_down", "frozen");
        changes("84-cannot-connect", "gc", "gc", "retransmits");
        changes("84-cannot-connect", "network", "retransmits", "gc");
    }

    private static void changes(String id, String trigger, String guilty, String innocent) {
        long seed = LongStream.range(0, 100).filter(one -> exercise(id).scenario().culprit(one).diagnosis().contains(trigger))
                .findFirst().orElseThrow();
        List<Line> totals = evidence(id, seed).lines().stream().filter(line -> line.text().startsWith("INFO totals")).toList();
        long nodes = totals.stream().map(Line::node).distinct().count();
        assertTrue(readings(totals, guilty) > nodes, id + " " + trigger);
        assertEquals(nodes, readings(totals, innocent), id + " " + trigger);
    }

    private static long readings(List<Line> totals, String counter) {
        return totals.stream().map(line -> line.node() + " " + line.text().split(counter + "=")[1].split(" ")[0]).distinct().count();
    }

    @Test @DisplayName("keeps the lines already seen, and has none from a node while it is down")
    void history() {
        List<Line> before = evidence(CELLS, 1).lines(), after = evidence(CELLS, 1, "restart cell-1").lines();
        assertEquals(before, after.subList(0, before.size()));
        assertFalse(after.stream().anyMatch(line -> line.node().equals("s1a") && line.millis() > 60_500 && line.millis() < 68_000));
    }

    @Test @DisplayName("has evidence against every wrong choice")
    void wrongChoices() {
        for (String id : ALL) {
            Scenario<?> scenario = exercise(id).scenario();
            List<String> keys = Stream.of(Part.values()).flatMap(part -> scenario.briefing().options(part).keySet().stream()).toList();
            assertEquals(keys.size(), keys.stream().distinct().count(), id);
            keys.forEach(key -> assertTrue(scenario.evidenceAgainst(0, key).endsWith("."), id + " " + key));
        }
    }

    @Test @DisplayName("marks the wrong choice, gives partial credit, compares the shift with ours and keeps a name as text")
    void verdict() {
        var shift = Shift.of("<i>Ada | replace-disk log-2; rebuild log-2 | power, checksums, follower",
                exercise(ORDERS).scenario().briefing());
        Page page = new Verdict(exercise(ORDERS), 0, shift).page();
        for (String words : List.of("Diagnosis: 2 of 4", "✗ Trigger. You chose: Some machines lost power.", "log-2 stopped: an I/O error",
                "The answer was: A disk malfunctioned.", "You matched our mitigation.", "Lesson 04: Broadcast, one node")) {
            assertTrue(page.text().contains(words), page::text);
        }
        assertFalse(page.html().contains("<i>"));
    }

    @Test @DisplayName("gives a node that is down the colour of a failure")
    void down() {
        assertEquals(Palette.familiar("failed"), Palette.familiar(Words.flag("isUp", false)));
    }
}

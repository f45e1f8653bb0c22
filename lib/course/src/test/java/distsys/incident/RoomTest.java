package distsys.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.oncall.CellSoftware;
import distsys.exercise.oncall.OnCall;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import distsys.model.Draws;
import distsys.model.Keyed;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Part;
import distsys.outage.Shift;
import distsys.progress.Progress;
import distsys.see.touch.Responders;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The incident room")
class RoomTest {

    private static final String ID = "81-failing-requests";
    private static final OnCall<?> EXERCISE = (OnCall<?>) Exercises.named(ID);

    private static Room room() {
        return new Room(EXERCISE, "Ada", Progress.nowhere());
    }

    @Test @DisplayName("answers an unknown action, target or diagnosis with one sentence, and no time passes")
    void refusals() {
        Room room = room();
        assertEquals("There is no action “reboot”; choose one of wait, restart, rollback, add-capacity, pause, resume.",
                room.act("reboot", "cell-1").text());
        assertEquals("The target of “pause” must be one of cell-1, cell-2.", room.act("pause", null).text());
        assertEquals("The action “wait” takes no target.", room.act("wait", "60").text());
        assertTrue(room.diagnose("gc", "luck", null).text().startsWith("Weakness must be one of clocks,"));
        assertEquals("Ada |  |", room.record());
        assertTrue(room.act(" Pause ", "CELL-1").text().contains("It is 1:15."));
    }

    @Test @DisplayName("allows twelve actions and one diagnosis")
    void limits() {
        Room room = room();
        for (int i = 0; i < 12; i++) room.take("wait");
        assertEquals("You have no actions left; submit your diagnosis.", room.act("wait").text());
        assertTrue(room.diagnose("disk", "clocks", "users").text().startsWith("That was not the cause"));
        assertEquals("Only your first diagnosis counts.", room.diagnose("gc", "lists", "retries").text());
        assertTrue(room.act("wait").text().startsWith("Your shift ended"));
        assertTrue(room.debrief().text().contains("Diagnosis: 0 of 4 points"));
    }

    @Test @DisplayName("resumes in another kernel, where running the same cells again takes no further action")
    void resumes(@TempDir Path desk) {
        var first = new Room(EXERCISE, "Ada", Progress.at(desk));
        first.act("pause", "cell-1");
        String seen = first.act("wait").text();
        var second = new Room(EXERCISE, "ada", Progress.at(desk));
        second.act("wait");
        assertTrue(second.act("pause", "cell-1").text().contains("no time has passed"));
        assertEquals(seen, second.text());
        second.act("wait");
        assertEquals("Ada | pause cell-1; wait; wait |", first.record());
        assertEquals("Bob |  |", new Room(EXERCISE, "Bob", Progress.at(desk)).record());
    }

    @Test @DisplayName("debriefs the shift that ended in another kernel, though its cell names no one")
    void debriefsLater() {
        // Only the learner's own progress has a pager. No other test ends a shift of this incident there.
        var exercise = (OnCall<?>) Exercises.named("87-errors-in-waves");
        var played = new Room(exercise, "Ada", Progress.here());
        assertEquals("", played.submit(exercise.scenario().culprit(0).diagnosis()));
        assertEquals(played.view().text(), new Room(exercise, "", Progress.here()).view().text());
        new Room(exercise, "Bob", Progress.here()).take("wait");
        assertTrue(new Room(exercise, "", Progress.here()).debrief().text().startsWith("Several shifts"));
    }

    @Test @DisplayName("shows no one's charts before it has a name")
    void pager() {
        assertFalse(Incidents.incident("80").html().contains("<img"));
        assertTrue(Incidents.incident("80", "Ada").html().contains("<img"));
    }

    @Test @DisplayName("follows the name from the pager, and lists every saved shift that can be read")
    void switches() {
        Room room = room();
        room.take("wait");
        Responders.answer("{\"name\": \"" + room.html().split("\"")[1] + "\", \"who\": \"Zoë B\", \"open\": true}");
        assertEquals(Incidents.replay(ID, "Zoë B | |").text(), room.text());
        room.journal().progress().guessed(ID + " | a|b | name", "a|b");
        assertEquals("[ada | wait |, Zoë B |  |]", room.journal().all(room.briefing()).toString());
    }

    @Test @DisplayName("only refreshes a card that is out of date")
    void staleCard() {
        Room room = room();
        String click = "{\"name\": \"" + room.html().split("\"")[1] + "\", \"act\": \"restart cell-1\", \"seen\": 0}";
        assertTrue(Responders.answer(click).contains("\"refusal\":\"\""));
        assertTrue(Responders.answer(click).contains("out of date"));
        assertEquals("Ada | restart cell-1 |", room.record());
    }

    @Test @DisplayName("reads a shift that was really played, when two copies of the progress have been merged or one is damaged")
    void merged() {
        Progress progress = Progress.nowhere(), other = Progress.nowhere();
        Room room = new Room(EXERCISE, "Ada", progress), elsewhere = new Room(EXERCISE, "Ada", other);
        room.take("wait");
        room.submit(List.of("gc", "host", "users"));
        List.of("pause cell-1", "wait", "resume cell-1").forEach(elsewhere::take);
        other.guesses(ID).forEach((key, value) -> {
            if (progress.guess(key).isEmpty()) progress.guessed(key, value);
        });
        assertEquals("Ada | wait | gc, host, users", room.record());
        other.guessed(ID + " | ada | [pause cell-1]", "wiat");
        elsewhere.take("restart cell-2");
        assertEquals("Ada | pause cell-1; restart cell-2 |", elsewhere.record());
    }

    @Test @DisplayName("replays a record byte for byte, and gives other names other runs")
    void shares() {
        Room room = room();
        room.act("restart", "cell-2");
        assertEquals(room.text(), Incidents.replay("81", room.record()).text());
        assertNotEquals(room.text(), Incidents.replay("81", "Bob | restart cell-2 |").text());
    }

    @Test @DisplayName("shows missing metrics as gaps")
    void gaps() {
        assertTrue(room().act("restart", "meta-1").text().lines().anyMatch(line -> line.startsWith("  meta-1:") && line.contains("| · ")));
    }

    @Test @DisplayName("searches for all words, without those after a minus sign, and keeps a name as text")
    void search() {
        Room room = Incidents.replay(ID, "<b>Ada | restart cell-1; restart cell-2 | gc, lists, retries");
        assertEquals(9, room.logs("STARTED s1 -s1a").text().lines().count());
        assertEquals("No traces match.", room.traces("[(<").text());
        assertFalse(room.source().html().contains("<b>Ada"));
    }

    @Test @DisplayName("reads every record that it writes, and refuses anything else in a sentence")
    void records() {
        Briefing briefing = EXERCISE.scenario().briefing();
        Draws draws = Keyed.stream(1, 0, 0);
        for (int i = 0; i < 500; i++) {
            var shift = new Shift(draws.pick(List.of("", "O'Neil, Zoë", "李; 明")),
                    Stream.generate(() -> draws.pick(briefing.actions())).limit(draws.nextInt(13)).toList(),
                    Arrays.stream(Part.values()).map(part -> draws.pick(List.copyOf(briefing.options(part).keySet()))).toList());
            String record = shift.toString();
            assertEquals(shift, Shift.of(record, briefing));
            String cut = record.substring(0, draws.nextInt(record.lastIndexOf('|')));
            assertTrue(assertThrows(IllegalArgumentException.class, () -> Shift.of(cut, briefing)).getMessage().endsWith("."));
        }
        assertThrows(IllegalArgumentException.class, () -> Incidents.incident(ID, "a|b"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> Incidents.incident("storm")).getMessage().contains(ID));
    }

    static final class Undiagnosed implements CellSoftware {
        @Override public String record() {
            return "Ada | wait |";
        }
    }

    static final class Throws implements CellSoftware {
        @Override public String record() {
            return "Ada | wait | gc, lists, retries";
        }

        @Override public int next(List<Renewal> waiting) {
            return 1 / (waiting.size() - 1);
        }
    }

    static final class AsksTheRoom implements CellSoftware {
        @Override public String record() {
            return Incidents.replay(ID, "Ada | wait | gc, lists, retries").record();
        }
    }

    @Test @DisplayName("refuses an answer that would only work on the learner's own machine")
    void asksTheRoom() {
        assertTrue(Grader.visible(ID, AsksTheRoom.class).text().contains("paste the line itself"));
    }

    @Test @DisplayName("grades nothing, and gives no hint, before the diagnosis")
    void noOracle() {
        Report report = Grader.visible(ID, Undiagnosed.class);
        assertEquals(List.of(0, 0), List.of(report.points(), report.hints().size()));
        assertTrue(report.findings().stream().allMatch(one -> one.detail().startsWith("Your record has no diagnosis.")), report::text);
    }

    @Test @DisplayName("blames an exception in a repair on the repair")
    void exception() {
        Report report = Grader.visible(ID, Throws.class);
        assertEquals(Verdict.FAIL, report.verdict());
        assertTrue(report.html().contains("ArithmeticException"), report::text);
    }
}

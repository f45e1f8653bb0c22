package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.algo.clock.LamportClock;
import distsys.algo.clock.LogicalClock;
import distsys.progress.Progress;
import distsys.see.touch.Responders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stages, and help on request. */
class HelpTest {

    private static final String CLOCK = "15-lamport-clock";

    @Asks(id = "abs", title = "Absolute value", type = IntUnaryOperator.class, answer = "Abs", explanation = "")
    @Stage(id = "positive", title = "Positive", task = "Keep them.", checks = {"sign", "keeps"}, seeds = 2)
    @Stage(id = "negative", title = "Negative", task = "Negate `x<0`.", checks = "negates", seeds = 2)
    static final class Abs implements Exercise {
        @Property(kind = Property.Kind.SAFETY, points = 1)
        void sign(Trials<IntUnaryOperator> trials) {
            trials.untestedIf("every result was 0").each(trial -> {
                if (trial.make().applyAsInt(1) != 0) trial.tested();
            });
        }

        @Property(kind = Property.Kind.GOAL, points = 0)
        void keeps(Trials<IntUnaryOperator> trials) {
            trials.each(trial -> expect(trial, 0));
        }

        @Property(kind = Property.Kind.GOAL, points = 2)
        void negates(Trials<IntUnaryOperator> trials) {
            trials.andOnce(trial -> expect(trial, -1000)).each(trial -> expect(trial, -1));
        }

        private static void expect(Trial<IntUnaryOperator> trial, int x) {
            if (trial.make().applyAsInt(x) != Math.abs(x)) throw Violation.broken("Wrong value.", "For " + x + ".");
        }
    }

    record Zero() implements IntUnaryOperator {
        @Override public int applyAsInt(int x) {
            return 0;
        }
    }

    record Same() implements IntUnaryOperator {
        @Override public int applyAsInt(int x) {
            return x;
        }
    }

    record Square() implements IntUnaryOperator {
        @Override public int applyAsInt(int x) {
            return x * x;
        }
    }

    record Unseeded() implements IntUnaryOperator {
        @Override public int applyAsInt(int x) {
            Nondeterminism.seen("it calls Math.random");
            return x;
        }
    }

    record Stopped() implements LogicalClock {
        @Override public long tick() {
            return 1;
        }

        @Override public long receive(long stamp) {
            return 1;
        }
    }

    private final Progress progress = Progress.nowhere();
    private final ExerciseResponder responder = new ExerciseResponder(progress);

    private Answer answer(Class<?> type) {
        return new Answer(new Abs(), () -> type, type.getSimpleName(), progress);
    }

    private JsonNode ask(String action, String... fields) {
        ObjectNode question = Responders.object().put("exercise", CLOCK).put("do", action);
        for (int i = 0; i < fields.length; i += 2) question.put(fields[i], fields[i + 1]);
        return responder.answer(question);
    }

    private JsonNode check(Class<?> type) {
        CellClasses.defined("HelpedClock", type.getSimpleName(), () -> type);
        return ask("check", "class", "HelpedClock");
    }

    @Test void aStageSavesItsVersionButNoPoints() {
        assertEquals("Stage 1: passed", answer(Same.class).check(0).label());
        assertEquals("Stage 1: not yet", answer(Zero.class).check(1).label(), "earlier stages are checked too");
        assertEquals(Map.of("positive", "Same"), progress.stages("abs"));
        assertEquals("", progress.best("abs"));
        assertEquals(1, answer(Zero.class).currentStage());
    }

    @Test void anUntestedPropertyEarnsNothingAndPassesNoStage() {
        Report report = answer(Zero.class).grade().published();
        assertEquals(List.of("negates", "sign"), report.findings().stream().map(Finding::key).toList());
        assertEquals(0, report.points());
        assertTrue(report.text().contains("Not tested yet, so no points: every result was 0."), report::text);
        assertTrue(report.text().contains("Stage 1: not yet. Not tested yet: every result was 0."), report::text);
        assertFalse(report.text().contains("✓"), report::text);
    }

    @Test void theLastStageNeedsTheWholeCheck() {
        Attempt attempt = answer(Square.class).check(1);
        assertEquals(List.of("Stage 2: not yet", "For -1000."), List.of(attempt.label(), attempt.detail()));
        assertEquals("1 of 3", progress.best("abs"));
        assertEquals(Map.of("positive", "Square"), progress.stages("abs"));
    }

    @Test void aReportShowsANewlyPassedStageOnceAndThenTheNextFailure() {
        assertTrue(answer(Same.class).grade().published().html().contains("Stage 1: passed"));
        String html = answer(Same.class).grade().published().html();
        assertTrue(html.contains("Stage 2: not yet") && html.contains("x&lt;0</code>"), html);
    }

    @Test void nondeterminismReplacesTheFailureButNotTheMarks() {
        Report report = answer(Unseeded.class).grade().published(), repaired = answer(Same.class).grade().published();
        assertEquals(repaired.findings(), report.findings());
        for (String shown : List.of(report.text(), report.html())) {
            assertTrue(shown.contains("it calls Math.random.") && !shown.contains("Wrong value."), shown);
        }
        assertFalse(repaired.text().contains("Math.random"));
    }

    @Test void eachFailedPropertyHasItsOwnRunAndHints() {
        List<String> keys = check(Stopped.class).get("rows").findValuesAsText("key");
        assertNotEquals(ask("run", "key", keys.get(0)), ask("run", "key", keys.get(1)));
        assertEquals(1, ask("hint", "key", keys.get(1)).get("hints").size());
        assertEquals(2, ask("hint", "key", keys.get(1)).get("hints").size());
        JsonNode again = check(Stopped.class);
        assertEquals(List.of(0, 2), List.of(again.at("/rows/0/hints").size(), again.at("/rows/1/hints").size()));
    }

    @Test void theVersionThatPassedOutlivesABrokenOne() {
        JsonNode solved = check(LamportClock.class);
        assertTrue(ask("run", "key", solved.get("shown").asText()).get("html").asText().contains("Your code at work"));
        assertTrue(check(Stopped.class).at("/stages/0/done").asBoolean());
        assertEquals("LamportClock", ask("passed", "stage", "all").get("source").asText());
    }

    @Test void aQuestionThatCannotBeAnsweredGetsASentence() {
        assertEquals("Check your code first.", ask("hint").get("problem").asText());
        assertEquals(Attempt.NO_SOLUTION, ask("solution").get("problem").asText());
        assertEquals(CLOCK + " has no stage \"x\".", ask("solution", "stage", "x").get("problem").asText());
        assertTrue(ask("check", "class", "Missing").get("problem").asText().startsWith("There is no class Missing"));
        assertTrue(check(Zero.class).get("headline").asText().startsWith("Zero is not of type LogicalClock"));
    }

    @Test void anOlderFileKeepsItsHintsAndCountsAsSolved(@TempDir Path desk) throws IOException {
        Files.writeString(desk.resolve("progress.json"), """
                {"version": 1, "exercises": {"abs": {"hints": {"negates Same": ["79fcccae", "1b"]}, "points": 3, "of": 3}}}""");
        Answer answer = Answer.of(new Abs(), Same.class, Progress.at(desk));
        assertEquals(1, answer.currentStage());
        assertEquals(2, answer.grade().report().hints().size());
        assertEquals("3 of 3", Progress.at(desk).best("abs"));
    }
}

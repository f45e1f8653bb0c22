package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.ids.Issuer;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Finding;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Property;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A report")
class ReportWordingTest {

    private static Report graded(String id, String mutant, int runs) {
        return graded(id, Stream.of(Answers.holder(Exercises.named(id)).getDeclaredClasses())
                .filter(c -> c.getSimpleName().equals(mutant)).findFirst().orElseThrow(), runs);
    }

    private static Report graded(String id, Class<?> answer, int runs) {
        Exercise exercise = Exercises.named(id);
        return Grader.grade(exercise, answer, exercise.visible().withRuns(runs));
    }

    private static String lineBelow(Report report, String property) {
        Finding row = report.findings().stream().filter(f -> f.key().equals(property)).findFirst().orElseThrow();
        return report.text().lines().dropWhile(line -> !line.contains(row.sentence())).skip(1).findFirst().orElse("").strip();
    }

    @Test @DisplayName("blames only the rule that was broken, though the others lose their points too")
    void blame() {
        Report report = graded("19b-retry-budget", "FourAttempts", 1);
        String blocked = "Not judged, because another mistake came first: A request gets too many attempts.";
        assertEquals("A request gets too many attempts.", lineBelow(report, "budget"));
        assertEquals(blocked, lineBelow(report, "spreads"));
        assertTrue(report.html().contains(blocked));
        assertEquals(0, report.findings().get(2).earned());
    }

    @Tag("slow")
    @ParameterizedTest @DisplayName("does so in other checks whose properties share code")
    @CsvSource({"55b-shared-text, SkipsSiblings, 42, converges, causal", "20-append, Majority, 12, everywhere, fills"})
    void blameElsewhere(String id, String mutant, int runs, String broken, String kept) {
        Report report = graded(id, mutant, runs);
        assertFalse(lineBelow(report, broken).startsWith("Not judged"), report::text);
        assertTrue(lineBelow(report, kept).startsWith("Not judged"), report::text);
    }

    @Test @DisplayName("tells an exception from an answer that is not written yet")
    void exception() {
        Report report = graded("03-unique-ids", Throws.class, 1);
        assertEquals("Your code failed:", report.failure().headline());
        assertEquals("Not judged, because your code failed first.", lineBelow(report, "sparing"));
        assertEquals("No answer:", graded("03-unique-ids", Stub.class, 1).failure().headline());
    }

    @Tag("slow")
    @Test @DisplayName("shows by what margin a balancer has passed")
    void margin() {
        Report report = graded("19c-balancer", Answers.right("19c-balancer"), 1);
        assertEquals(Verdict.PASS, report.verdict());
        for (Finding f : report.findings()) assertTrue(lineBelow(report, f.key()).matches("Your worst result: \\d.*"), report::text);
    }

    @Tag("slow")
    @ParameterizedTest @DisplayName("says which node or value it means")
    @CsvSource(delimiter = '|', textBlock = """
            41-two-phase-commit | BreaksItsWord | n\\d sent Decision\\(false\\) to n\\d without having called finish
            04-keeper | KeepsAThousand | The acknowledged value -?\\d+ is missing from a read
            19c-balancer | KeepsTheLast | Server \\d+ alone kept working until 3 s
            """)
    void culprit(String id, String mutant, String sentence) {
        Report report = graded(id, mutant, 1);
        assertTrue(report.findings().stream().anyMatch(f -> f.detail().matches("(?s).*" + sentence + ".*")), report::text);
    }

    @Test @DisplayName("never calls a promise about what happens eventually a safety property")
    void liveness() {
        Exercises.ids().stream().flatMap(id -> Exercises.named(id).properties().stream()).flatMap(c -> Stream.of(c.getDeclaredMethods()))
                .filter(m -> m.isAnnotationPresent(Property.class) && m.getAnnotation(Property.class).kind() == Property.Kind.SAFETY)
                .map(m -> m.getAnnotation(DisplayName.class).value())
                .forEach(sentence -> assertFalse(sentence.contains("eventually"), sentence));
    }

    static final class Throws extends Issuer {
        @Override protected Object nextId() {
            throw new IllegalStateException("a slip");
        }
    }

    static final class Stub extends Issuer {
        @Override protected Object nextId() {
            throw new UnsupportedOperationException("not written yet");
        }
    }
}

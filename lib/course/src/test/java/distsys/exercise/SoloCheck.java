package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Finding;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Property;
import distsys.judge.grade.Report;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Verdict;
import distsys.judge.source.Reference;
import distsys.model.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Tests an exercise's {@link SoloRuns} without the rest of its check.
 *
 * @param properties all that the referee may name
 * @param imports    what the reference answer needs besides the imports of every notebook
 */
public record SoloCheck(String id, SoloRuns runs, List<String> properties, String imports) {

    private static final long COHORT = 89;
    /** The grader makes the object that holds a property, so nothing can be passed to it. */
    private static final ScopedValue<Consumer<Trials<Node<?>>>> BODY = ScopedValue.newInstance();

    @Asks(id = "solo", title = "solo runs", type = Node.class, answer = "Answer", explanation = "")
    private static final class Judge implements Exercise {
        @Property(kind = Property.Kind.SAFETY, points = 1)
        void holds(Trials<Node<?>> trials) {
            BODY.get().accept(trials);
        }
    }

    public AnswerSource reference() {
        return new AnswerSource(imports + "\n" + Reference.source(Answers.notebook(id)));
    }

    /** The reference answer, and those annotated with {@link Right}. */
    public List<Class<?>> rightAnswers() {
        var all = new ArrayList<>(Answers.alternatives(Exercises.named(id)));
        all.add(Answers.right(id));
        return all;
    }

    public void assertNoAlarm(Class<?> answer) {
        Finding found = judge(answer, properties, Depth.of(20, 1_000));
        assertEquals(List.of(Verdict.PASS, ""), List.of(found.verdict(), found.detail()),
                () -> answer.getSimpleName() + ", seed " + found.seed());
    }

    /** Asserts that this mutant gets a note or a violation with these words. */
    public void assertFinds(String mutant, String property, Verdict verdict, String words) {
        assertFinds(Answers.beside(Exercises.named(id)).get(mutant), property, verdict, words);
    }

    public void assertFinds(Class<?> mutant, String property, Verdict verdict, String words) {
        Finding found = judge(mutant, List.of(property), 20);
        assertEquals(verdict, found.verdict(), found::detail);
        assertTrue(found.detail().contains(words), found::detail);
    }

    /** Asserts that the whole visible check gives full points, and a note with these words. */
    public void assertNoted(AnswerSource answer, String words) {
        Exercise exercise = Exercises.named(id);
        Report report = Grader.grade(exercise, answer.load(), exercise.visible());
        assertEquals(Verdict.PASS, report.verdict(), report::text);
        assertTrue(report.text().contains(words), report::text);
        assertTrue(report.html().contains(words), report::text);
    }

    private Finding judge(Class<?> answer, List<String> keys, int seeds) {
        Consumer<Trials<Node<?>>> body = trials -> trials.each(
                trial -> keys.forEach(key -> runs.judging(trials, key).accept(trial)));
        Scope scope = Scope.submission(seeds, 1, 1).withCohort(COHORT);
        Report report = ScopedValue.where(BODY, body)
                .call(() -> Grader.grade(new Judge(), answer, scope));
        assertNotEquals(Verdict.FAULT, report.verdict(), report::text);
        return report.findings().getFirst();
    }
}

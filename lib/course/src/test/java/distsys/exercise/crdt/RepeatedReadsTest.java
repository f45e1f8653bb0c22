package distsys.exercise.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.exercise.Answers;
import distsys.exercise.crdt.GlobalCounterMutants.KeepsOperations;
import distsys.exercise.crdt.GlobalCounterMutants.TellsAll;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Property;
import distsys.judge.grade.Report;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Verdict;
import distsys.model.Node;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The note on a global counter whose reads go back")
class RepeatedReadsTest {

    private static final String EXERCISE = "33-global-counter";

    /** Loses no addition, since push-pull brings back what it forgets of the others' totals. */
    static final class SavesOnlyItsOwnAdditions extends BaseCounter {
        private boolean isAdding;

        @Override void add(int delta) {
            isAdding = true;
            super.add(delta);
            isAdding = false;
        }

        @Override void save() {
            if (isAdding) super.save();
        }
    }

    @Asks(id = "reads", title = "reads", type = Node.class, answer = "Counter", explanation = "")
    private static final class OnlyTheNote implements Exercise {
        @Property(kind = Property.Kind.SAFETY, points = 1)
        void notes(Trials<Node<?>> trials) {
            trials.each(trial -> RepeatedReads.note(trial).ifPresent(trials::note));
        }
    }

    @Test void itIsOnAReportWithFullPoints() {
        Exercise exercise = Exercises.named(EXERCISE);
        Report report = Grader.grade(exercise, SavesOnlyItsOwnAdditions.class, exercise.visible());
        assertEquals(Verdict.PASS, report.verdict(), report::text);
        assertTrue(report.text().contains("a read can go back"), report::text);
    }

    @Test void rightAnswersDoNotGetIt() {
        Scope scope = Scope.submission(Depth.of(12, 1_000), 1, 2, 3, 4);
        for (Class<?> answer : List.of(Answers.right(EXERCISE), KeepsOperations.class,
                TellsAll.class)) {
            Report report = Grader.grade(new OnlyTheNote(), answer, scope);
            assertEquals(Verdict.PASS, report.verdict(), report::text);
            assertEquals("", report.findings().getFirst().detail(), answer.getName());
        }
    }
}

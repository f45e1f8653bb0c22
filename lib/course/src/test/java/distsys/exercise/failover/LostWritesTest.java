package distsys.exercise.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.failover.Controller;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Property;
import distsys.judge.grade.Report;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Verdict;
import distsys.run.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the check says about lost writes if the trace ends before the run does. */
@Tag("slow")
final class LostWritesTest {

    @Asks(id = "lost", title = "lost writes", type = Controller.class, answer = "Answer", explanation = "")
    private static final class Judge implements Exercise {
        @Property(kind = Property.Kind.SAFETY, points = 1)
        void keeps(Trials<Controller> trials) {
            trials.each(trial -> FailoverExercise.losesNothing(Service.of(trial, Weather.PLAIN_CRASH)));
        }
    }

    /** Gives the first primary a new epoch, and then fills the trace. Its failover is right, but unrecorded. */
    static class Chatty extends FailoverMutants.Base {
        int looks;

        @Override protected void look() {
            if (++looks == 1) promote(primary, ++epoch);
            if (looks == 2) for (int i = 0; i < Settings.KEEP; i++) log("");
            super.look();
        }
    }

    /** Its second primary shares that epoch, and acknowledges writes that the first one lacks. */
    static final class ReusesEpoch extends Chatty {
        @Override protected void look() {
            if (looks > 1 && !fencing) epoch = 1;
            super.look();
        }
    }

    private static Report grade(Class<?> answer) {
        return Grader.grade(new Judge(), answer, Scope.visible(1, 1, 1).briefly());
    }

    @Test void aWriteOfAnUnrecordedEpochIsNotLost() {
        Report report = grade(Chatty.class);
        assertEquals(Verdict.PASS, report.verdict(), report::text);
    }

    @Test void aLossIsReportedWithoutItsAcknowledgement() {
        Report report = grade(ReusesEpoch.class);
        assertTrue(report.text().contains("Acknowledged writes are lost.") && report.text().contains("The last primary is"), report::text);
    }
}

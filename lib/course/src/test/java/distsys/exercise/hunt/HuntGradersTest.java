package distsys.exercise.hunt;

import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.hunt.Hunter;
import distsys.algo.hunt.Plan;
import distsys.algo.hunt.Stay;
import distsys.exercise.GradersTest;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Grader;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The exercise on tests that find faults")
class HuntGradersTest extends GradersTest {

    static final class Planless implements Hunter {
        @Override public Plan plan(int run) {
            return null;
        }

        @Override public boolean keeps(List<Stay> stays, List<String> waiting) {
            return true;
        }
    }

    @Test @DisplayName("says that a plan is missing, and gives no hint on something else")
    void planless() {
        Exercise exercise = new HuntExercise();
        String report = Grader.grade(exercise, Planless.class, exercise.visible()).text();
        assertTrue(report.contains("plan(0) gave null; a run needs a Plan.") && !report.contains("promise"), report);
    }
}

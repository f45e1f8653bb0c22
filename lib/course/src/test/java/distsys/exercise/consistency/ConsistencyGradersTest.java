package distsys.exercise.consistency;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.algo.consistency.Call;
import distsys.algo.consistency.RegisterChecker;
import distsys.exercise.GradersTest;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The exercises on consistency")
class ConsistencyGradersTest extends GradersTest {

    static final class InPlace implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            return explains(calls, null);
        }

        private boolean explains(List<Call> left, Long value) {
            for (int i = 0; i < left.size(); i++) {
                Call call = left.get(i);
                if (left.stream().anyMatch(other -> other.returned() < call.called())) continue;
                if (!call.write() && !Objects.equals(call.value(), value)) continue;
                left.remove(i);
                if (explains(left, call.value())) return true;
                left.add(i, call);
            }
            return left.isEmpty();
        }
    }

    @Test @DisplayName("a checker may search in the list that it gets")
    void searchesInPlace() {
        Exercise exercise = Exercises.named("50-register-checker");
        Report report = Grader.grade(exercise, InPlace.class, exercise.visible());
        assertEquals(Verdict.PASS, report.verdict(), report::text);
    }
}

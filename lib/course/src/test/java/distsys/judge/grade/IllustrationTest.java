package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.consistency.Call;
import distsys.algo.consistency.RegisterChecker;
import distsys.algo.consistency.Separations;
import distsys.progress.Progress;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The pictures of stages that simulate nothing. */
class IllustrationTest {

    public static class InCallOrder implements RegisterChecker {
        @Override public boolean linearizable(List<Call> calls) {
            Long value = null;
            for (Call call : calls) {
                if (!call.write() && !Objects.equals(call.value(), value)) return false;
                value = call.value();
            }
            return true;
        }
    }

    public static class LostUpdate implements Separations {
        @Override public String history(String keeps, String breaks) {
            return keeps.equals("serializable") ? "a: write x 1\nb: read x nothing"
                    : "a: read x nothing, write x 1 | b: read x nothing, write x 2";
        }
    }

    @Test void aCheckerIsShownTheHistoryThatItJudged() {
        assertPictures("50-register-checker", InCallOrder.class, 1, "your checker agrees", "your checker must judge");
    }

    @Test void aLearnersHistoryIsDrawnWithItsVerdicts() {
        assertPictures("50-separations", LostUpdate.class, 2, "Read committed: yes", "Serializable: no");
    }

    private static void assertPictures(String id, Class<?> type, int stages, String working, String failing) {
        Answer answer = Answer.of(Exercises.named(id), type, Progress.nowhere());
        Attempt attempt = answer.check(answer.lastStage());
        assertEquals(stages, attempt.stagesPassed(), attempt.detail());
        assertTrue(attempt.workingRun(stages - 1).picture().contains(working), working);
        assertTrue(attempt.run(attempt.shown()).picture().contains(failing), failing);
    }
}

package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.detect.Clocks;
import distsys.algo.detect.Detector;
import distsys.algo.mapreduce.Protocol;
import distsys.exercise.Answers;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.progress.Progress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What particular answers to the first units' exercises are told and shown. */
class TopicFailuresTest {

    public static class WithPrior implements Detector {
        private final List<Long> gaps = new ArrayList<>(List.of(1_000L));
        private long last = -1;

        public WithPrior(double budget) {}

        @Override public void heartbeat(Clocks now) {
            if (last >= 0) gaps.add(now.steady() - last);
            last = now.steady();
        }

        @Override public boolean suspects(Clocks now) {
            return gaps.size() > 10 && now.steady() - last > 300;
        }
    }

    @Test void anInitialGuessIsNoWrongGap() {
        Attempt attempt = Answer.of(Exercises.named("14-detector"), WithPrior.class, Progress.nowhere()).check(0);
        assertTrue(attempt.isPassed(), attempt.detail());
    }

    @Test void aReduceTaskWithoutAFileIsTheMastersMistake() {
        assertEquals("A reduce task has no file.", checked("22-master", "NoFile").headline());
    }

    public static class WithoutParts extends Node<Object> {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Protocol.Started) send(from, new Protocol.MapTask(0, 0));
        }
    }

    @Test void aMapTaskWithoutPartsIsTheMastersMistake() {
        Attempt attempt = Answer.of(Exercises.named("22-master"), WithoutParts.class, Progress.nowhere()).check(0);
        assertEquals("A map task has the wrong number of parts.", attempt.headline());
    }

    @Test void aRunThatIsTooLongToKeepHasAStory() {
        assertShows("03-unique-ids", "ThirtyBits", "This is id number 1,137 of life 21.");
    }

    @Test void aFailureHasItsLessonsPicture() {
        assertShows("14-detector", "ZeroGaps", "The heartbeats, and your detector");
        assertShows("30-anti-entropy", "TakesAll", "means version number 3");
    }

    @Test void anyOtherFailureHasItsStepsOnLanes() {
        assertShows("31-belief", "Resigned", "The steps above, with lanes for");
    }

    private static void assertShows(String id, String mutant, String text) {
        Attempt attempt = checked(id, mutant);
        assertTrue(attempt.run(attempt.shown()).picture().contains(text), text);
    }

    private static Attempt checked(String id, String mutant) {
        Exercise exercise = Exercises.named(id);
        Answer answer = Answer.of(exercise, Answers.beside(exercise).get(mutant), Progress.nowhere());
        return answer.check(answer.lastStage());
    }
}

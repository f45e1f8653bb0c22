package distsys.exercise.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.exercise.Answers;
import distsys.exercise.GradersTest;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The exercises on clocks")
class ClockGradersTest extends GradersTest {

    @Test @DisplayName("the lock's mutants differ from the reference in what they say they do, and in nothing else")
    void seams() {
        Exercise lock = Exercises.named("15-lock");
        Report reference = Grader.grade(lock, Answers.right("15-lock"), lock.visible());
        Report copy = Grader.grade(lock, LockMutants.Base.class, lock.visible());
        assertEquals(List.of(), differing(reference, copy));
    }
}

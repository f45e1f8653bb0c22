package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RandomScheduleTest {

    /** Logs a line, and sends itself a message on which it throws. */
    private static final class Thrower extends Node<String> {
        @Override protected void start() {
            log("started");
            send(id(), "throw");
        }

        @Override protected void receive(NodeId from, String message) {
            throw new IllegalStateException();
        }
    }

    private static class Lenient extends RandomSchedule {
        Lenient(int seed) {
            super(seed, 1, _ -> Thrower::new, 10, false);
        }

        @Override protected void logged(NodeId node, String line) {}
    }

    @Test void anAnswerThatOnlyThrowsIsNotUnsafe() {
        assertEquals(Optional.empty(), RandomSchedule.firstViolation(3, 10, Lenient::new));
    }

    @Test void anExceptionHidesNoViolation() {
        assertEquals(Optional.of("on seed 2, started"), RandomSchedule.firstViolation(3, 10, seed -> new Lenient(seed) {
            @Override protected void logged(NodeId node, String line) {
                if (seed == 2) violate(line);
            }
        }));
    }

    @Test void aBrokenJudgeFailsTheTest() {
        assertThrows(ArithmeticException.class, () -> RandomSchedule.firstViolation(1, 10, seed -> new Lenient(seed) {
            @Override protected void received(Message message) {
                throw new ArithmeticException();
            }
        }));
    }

    @Test void aBrokenJudgeFailsTheTestEvenInsideAHandler() {
        var error = assertThrows(AssertionError.class, () -> RandomSchedule.firstViolation(1, 10, seed -> new Lenient(seed) {
            @Override protected void sent(Message message) {
                throw new ArithmeticException();
            }
        }));
        assertInstanceOf(ArithmeticException.class, error.getCause());
    }

    @Test void aBrokenNodeOfTheCourseFailsTheTest() {
        assertThrows(IllegalStateException.class, () -> RandomSchedule.firstViolation(1, 10, seed -> new Lenient(seed) {
            @Override protected boolean isAnswer(NodeId node) {
                return false;
            }
        }));
    }
}

package distsys.run.explore.handlers;

import distsys.model.Steps;
import distsys.run.world.Blame;
import distsys.run.world.CaughtErrors;
import java.util.function.Supplier;

/**
 * Calls code that a learner wrote to look at states: a claim, a decision or a monitor. It may throw anything or never return, so it gets
 * the same step budget as a handler, and a failure becomes one sentence that says who failed and how.
 */
public final class Guard {

    private Guard() {}

    /**
     * The answer.
     *
     * @param who is named if there is none
     * @throws Unanswered if the question throws or exceeds its budget
     */
    public static <T> T ask(String who, Supplier<T> question) {
        Steps.Meter meter = Steps.meter();                          // each thread has its own
        meter.begin(Steps.HANDLER_BUDGET);
        try {
            return question.get();
        } catch (Steps.Stopped | Unanswered passedOn) {
            throw passedOn;
        } catch (Throwable t) {
            CaughtErrors.report(t);
            throw new Unanswered(who + " failed to answer: " + what(t), null);
        } finally {
            meter.end();
        }
    }

    private static String what(Throwable t) {
        String name = t.getClass().getSimpleName(), message = t.getMessage();
        return switch (t) {
            case Steps.StepsExhausted e -> "it " + e.excess() + "; a loop in it does not end";
            case StackOverflowError e -> Blame.overflow("a method");
            case OutOfMemoryError e -> "it asked for more memory than there is";
            case ClassCastException e -> Blame.wrongClass(e);
            case IllegalStateException e when message != null -> message;
            case IllegalArgumentException e when message != null -> message;
            default -> message == null ? name : name + ": " + message;
        };
    }
}

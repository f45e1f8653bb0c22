package distsys.judge.grade;

import distsys.model.Node;
import distsys.run.world.MessageTypes;
import distsys.trace.Trace;

/**
 * The learner's class, wherever it runs: in this process, as in a notebook's cell, or in one of its own, as when a mark is at stake.
 * What its code does wrong is thrown as a {@link LearnersFault}.
 *
 * @param <T> what the exercise asks for
 */
public interface Subject<T> {

    /** A property begins, for which all calls together may take so many steps. The same number wherever the code runs, or two checks would give two marks. */
    void open(long steps);

    /** A property takes its next turn: of its {@code steps} in all, it has {@code left}. */
    default void resume(long steps, long left) {
        open(steps);
    }

    /** What the open property has left of its steps. */
    default long stepsLeft() {
        return Long.MAX_VALUE;
    }

    /** It is judged, or its turn is over. */
    default void close() {}

    /** A new run begins; nothing made earlier is used again. */
    default void begin() {}

    /** A simulation has ended. A trial may have many. */
    default void simulationEnded() {}

    /** A new object; each of its calls has a step budget of its own. */
    T make(Object... arguments);

    /** A new node, made where a simulator makes its nodes. */
    Node<?> node(Object... arguments);

    /**
     * What to say if the learner's code has changed a static field since its class was looked up: objects that stand for several machines
     * share it, and so do all runs. Empty if it has not.
     */
    default String shared() {
        return "";
    }

    /** Whether the exercise asks for a node. */
    boolean isNode();

    /** Whether this node runs the learner's code. */
    boolean isLearners(Node<?> node);

    /** The type of a message of the current run, which is the same wherever the learner's code runs. */
    default String typeOf(Object message) {
        return MessageTypes.of(message);
    }

    /** The same trace with the learner's messages as the learner would read them. */
    default Trace readable(Trace trace) {
        return trace;
    }
}

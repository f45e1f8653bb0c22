package distsys.run.sim;

import distsys.model.Draws;
import distsys.run.world.Purpose;
import distsys.trace.Event;

/**
 * The time, and the event that is being handled. There is no shared random generator: a draw is a
 * hash of this event's key, and so is the key of each event that it causes.
 */
final class CurrentEvent {

    /** True time, in nanoseconds. */
    long now;
    /** The index of the node whose handler runs, or ran last. */
    int node;
    /** The number of that handler's event in the trace. */
    long number;
    /** The number of the event that sent its message, or set its timer. */
    long cause = Event.NONE;

    private long key;
    private long caused;
    private long drawn;

    void enter(long eventKey) {
        key = eventKey;
        caused = 0;
        drawn = 0;
    }

    long key() {
        return key;
    }

    /** For the next message or timer that this event causes. */
    long nextKey() {
        return Purpose.CAUSED.draw(key, caused++);
    }

    /**
     * One for all nodes: a draw depends on the event being handled, not on who asks.
     *
     * @param choices the draws of the trace that is followed; null if none is
     */
    Draws draws(Confinement confinement, Choices choices) {
        return new Foreseeable() {
            @Override public long nextLong() {
                confinement.admits(null, "random()");
                long word = peek();
                drawn++;
                return word;
            }

            @Override public long peek() {
                if (choices != null && choices.prescribes(number, (int) drawn)) {
                    return choices.draw(number, (int) drawn);
                }
                return Purpose.NODE.draw(key, drawn);
            }
        };
    }
}

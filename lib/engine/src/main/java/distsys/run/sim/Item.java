package distsys.run.sim;

import distsys.run.world.Purpose;
import distsys.trace.Event;
import distsys.trace.Times;

/**
 * Something that will happen. One mutable class for all kinds: it is made for every message, and nothing is allocated beside it. Its
 * fields fill 64 bytes, which is as much as a processor fetches at once.
 */
final class Item {

    static final byte DELIVER = 0, FIRE = 1, FAULT = 2;
    /** Where a message is: under way; lost, for the link was cut when it was sent; here, where it waits for its node and no cut can take it back. */
    static final byte UNDER_WAY = 0, LOST = 1, HERE = 2;

    final byte kind;
    /** When, in nanoseconds. Later than planned, if its node is paused then. */
    long time;
    /** Index of the node whose event it is, or {@link Simulation#NOBODY} for faults. By index, as all nodes here: what is not looked at need not be fetched. */
    final int node;
    /** Index of the node that sent the message, or {@link Simulation#NOBODY}. */
    final int from;
    /** In whose name; differs from {@code from} only for a liar's message. */
    final int sender;
    /** The message, the timer's value, or the fault's action. */
    final Object what;
    /** Number of the send or of the timer's setting. */
    final long cause;
    /** What is known of the message or of the timer's value. */
    final Said said;
    /** What its draws, and those of all it causes, are made from; see {@link distsys.run.world.Purpose}. */
    final long key;
    /** A timer that was stopped or re-armed stays in the queue and is passed over when its time comes. */
    boolean cancelled;
    /** How far the message is. */
    byte way;
    /** The message holds something that can change: its text shows whether it did on the way. */
    boolean open;
    /** Which duplicate of its message this is; 0 for the original. The key follows from it. */
    int nth;

    Item(byte kind, long time, int node, int from, int sender, Object what, long cause, Said said, long key) {
        this.kind = kind;
        this.time = time;
        this.node = node;
        this.from = from;
        this.sender = sender;
        this.what = what;
        this.cause = cause;
        this.said = said;
        this.key = key;
    }

    /** Something that a fault does. */
    static Item action(long time, long key, Runnable action) {
        return new Item(FAULT, time, Simulation.NOBODY, Simulation.NOBODY, Simulation.NOBODY, action, Event.NONE, Said.NOTHING, key);
    }

    /** @param cause the number of the event that set it */
    static Item timer(long time, int node, Object value, long cause, Said said, long key) {
        return new Item(FIRE, time, node, Simulation.NOBODY, Simulation.NOBODY, value, cause, said, key);
    }

    /** The next duplicate of this message. */
    Item duplicate(long arrival) {
        Item duplicate = copy(arrival, Purpose.TWIN.draw(key));
        duplicate.nth++;
        return duplicate;
    }

    /** This message at another time. */
    Item copy(long arrival, long ownKey) {
        var copy = new Item(kind, arrival, node, from, sender, what, cause, said, ownKey);
        copy.way = way;
        copy.open = open;
        copy.nth = nth;
        return copy;
    }

    /** For a debugger, with nodes by index: {@code 3 ms: deliver Ping[n=1] from 0 to 1}. */
    @Override public String toString() {
        return Times.text(time) + ": " + switch (kind) {
            case DELIVER -> (way == LOST ? "drop " : "deliver ") + what + " from " + from + " to " + node;
            case FIRE -> (cancelled ? "cancelled timer " : "timer ") + what + " of " + node;
            default -> "a fault begins or ends";
        };
    }
}

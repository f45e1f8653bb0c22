package distsys.run.sim;

import distsys.trace.Detail;
import distsys.trace.Kind;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the simulator itself, in all our tests. It sees only the events that are recorded, so it
 * shares no state with the code that it checks.
 */
final class Invariants {

    /** Not tied to Java's assertions: notebooks have those on, and would run a tenth slower. */
    static final boolean ARE_ON = Boolean.getBoolean("distsys.invariants");
    /** Sends are remembered among this many events, which takes at most 128 KB. */
    private static final int REMEMBERED = 1 << 20;

    private record NotedFault(int node, Detail detail) {}

    private final BitSet running = new BitSet();
    private final BitSet sends = new BitSet();
    /** How many of each have begun, and not ended. */
    private final Map<NotedFault, Integer> inForce = new HashMap<>();
    private long latest;

    /**
     * @param number the event's, in the trace
     * @param cause  the number of the send, for a delivery or a loss
     * @param detail what is noted about a fault
     * @throws AssertionError if this event cannot follow the earlier ones
     */
    void check(long number, long time, Kind kind, int node, long cause, Detail detail) {
        require(time >= latest, number, "time goes back");
        latest = time;
        switch (kind) {
            case START, RESTART -> running.set(node);
            case CRASH -> running.clear(node);
            case SEND -> {
                if (number < REMEMBERED) sends.set((int) number);
            }
            case DELIVER -> {
                requireRunning(node, number);
                requireSent(cause, number);
            }
            case DROP -> requireSent(cause, number);
            case FIRE -> requireRunning(node, number);
            case CUT, FAULT -> inForce.merge(new NotedFault(node, detail), 1, Integer::sum);
            case HEAL, CALM -> require(
                    inForce.merge(new NotedFault(node, detail), -1, Integer::sum) >= 0,
                    number, "a fault ends that is not in force");
            case SET, CANCEL, LOG, SYNC, FAIL, PAUSE, RESUME -> { }
        }
    }

    private void requireRunning(int node, long number) {
        require(running.get(node), number, "a handler runs on a node that is down");
    }

    private void requireSent(long cause, long number) {
        boolean isEarlier = cause >= 0 && cause < number;
        require(isEarlier && (cause >= REMEMBERED || sends.get((int) cause)), number,
                "a message arrives that was not sent");
    }

    private static void require(boolean holds, long number, String otherwise) {
        if (holds) return;
        throw new AssertionError("the simulator has a bug, so please report it: in event "
                + number + ", " + otherwise);
    }
}

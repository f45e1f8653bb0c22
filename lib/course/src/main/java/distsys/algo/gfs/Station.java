package distsys.algo.gfs;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A machine that hands the packets it sends to its network card one by one, each when the last has left. A card sends in the order in which
 * it was asked, so an answer of a few bytes would else wait behind all megabytes that were sent before it.
 */
abstract class Station extends Node<Object> {

    private record Free() {}
    private record Waiting(NodeId to, Object packet) {}

    /** A megabyte travels in so many packets. */
    static final int PACKETS = 16;
    /** What a packet takes at 100 Mbit/s (§6.1). */
    private static final Duration TAKES = Duration.ofMillis(Chunk.BYTES / PACKETS / 12_500);

    private final Deque<Waiting> waiting = new ArrayDeque<>();              // the first has been handed over

    /** Sends a packet after those that are waiting. */
    final void queue(NodeId to, Object packet) {
        waiting.add(new Waiting(to, packet));
        if (waiting.size() == 1) transmit();
    }

    private void transmit() {
        send(waiting.getFirst().to(), waiting.getFirst().packet());
        after(TAKES, new Free());
    }

    @Override protected final void receive(NodeId from, Object message) {
        if (!(message instanceof Free)) {
            handle(from, message);
            return;
        }
        waiting.removeFirst();
        if (!waiting.isEmpty()) transmit();
    }

    /** What is not about sending. */
    abstract void handle(NodeId from, Object message);
}

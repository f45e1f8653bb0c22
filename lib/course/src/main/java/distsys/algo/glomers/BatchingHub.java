package distsys.algo.glomers;

import java.time.Duration;

/**
 * Challenge 3e: the hub that trades time for messages. Values wait up to 400 ms, at the node that heard them and again at the hub, and
 * travel together: the traffic depends on how many nodes there are, and hardly on how many values. Worst case 2 · (400 ms + a hop).
 */
public final class BatchingHub extends Hub {

    public BatchingHub() {
        super(Duration.ofMillis(400));
    }
}

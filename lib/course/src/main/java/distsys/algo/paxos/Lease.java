package distsys.algo.paxos;

import java.time.Duration;

/**
 * What a master knows of its lease. While it lasts nobody else can be elected, and the master may answer reads from its own memory.
 * Chandra, Griesemer and Redstone, "Paxos made live", 2007, §5.2.
 */
public interface Lease {

    /** So long a replica votes for nobody else once it was asked, by its own clock. */
    Duration TERM = Duration.ofSeconds(5);

    /** Each clock runs up to this share too fast or too slow. */
    double DRIFT = 0.01;

    /**
     * The master asks all replicas to promise that, for the {@code number}-th time. Each {@code now} is a time of the master's own clock.
     */
    void asked(int number, Duration now);

    /** This replica has promised it, when the {@code number}-th question reached it. */
    void granted(int number, int replica, Duration now);

    /** Whether the master may answer a read by itself. */
    boolean holds(Duration now);
}

package distsys.algo.oncall;

import java.util.List;

/** The code of a cell. Each storage server and each metadata service has its own instance. Times are in milliseconds. */
public interface CellSoftware extends Handover {

    /** A request to renew a lease. The server ignores a response that arrives after {@code due}. */
    record Renewal(long asked, long due) {}

    /** Storage server: how long to wait for a renewal. {@code configured} is the cell's setting. */
    default long timeout(long configured) {
        return configured;
    }

    /** Storage server: the pause before it asks again, after this many timeouts in a row. {@code random} is between 0 and 1. */
    default long retryDelay(int timeouts, double random) {
        return 0;
    }

    /** Storage server: whether it may answer a user. Once its lease has expired, its data may belong to another server. */
    default boolean mayServe(long now, long leaseEnd) {
        return now < leaseEnd;
    }

    /** Metadata service: whether a new request may join the queue. If not, it is dropped. */
    default boolean admits(int waiting) {
        return waiting < 30;
    }

    /** Metadata service: the index of the request to take next. The oldest is first in the list. */
    default int next(List<Renewal> waiting) {
        return 0;
    }

    /** Metadata service: whether to drop the request that it has taken. Serving it would take {@code cost}. */
    default boolean skips(Renewal request, long now, long cost) {
        return false;
    }

    /** Metadata service: how many requests it works on concurrently. The machine has one processor. */
    default int workers() {
        return 1;
    }
}

package distsys.algo.locking;

import distsys.model.NodeId;
import java.util.Comparator;

/**
 * One attempt at a transaction. Attempts are ordered by age, oldest first: by {@code born}, then by client, then by {@code start}.
 *
 * @param client the node that runs it, and gets all replies
 * @param born   when the transaction's first attempt began, in microseconds; a retry keeps this timestamp
 * @param start  when this attempt began, in microseconds
 */
public record Txn(NodeId client, long born, long start) implements Comparable<Txn> {

    private static final Comparator<Txn> AGE = Comparator.comparingLong(Txn::born).thenComparing(Txn::client).thenComparingLong(Txn::start);

    /** Whether this attempt has priority over the other. Of two different attempts, exactly one is older. */
    public boolean isOlderThan(Txn other) {
        return compareTo(other) < 0;
    }

    @Override public int compareTo(Txn other) {
        return AGE.compare(this, other);
    }
}

package distsys.algo.replica.internal;

import java.util.List;

/**
 * The messages between a {@code RaftReplica} and the abstract log of lab 60's check, a single node
 * that stands in for Raft's elections and replication. A store never sees them.
 */
public interface LogProtocol {

    /** A command, and the term in which it was proposed. */
    record Entry(int term, Object command) {}

    /** What the abstract log tells a server. Each may arrive late, twice or never. */
    sealed interface Move {}

    /**
     * The server wins this term, after it has followed a leader of the term before.
     *
     * @param log       from index 1; entries of its own after these stay unless they conflict
     * @param committed the last index that it knows to be committed
     */
    record Lead(int term, List<Entry> log, int committed) implements Move {}

    /** The server hears from this term's leader. The components are those of {@link Lead}. */
    record Follow(int term, List<Entry> log, int committed) implements Move {}

    /** The leader of this term hears that a majority has its log up to this index. */
    record Acknowledge(int term, int index) implements Move {}

    /** A leader reports all its entries after this index, which its snapshot covers. */
    record Proposed(int term, int after, List<Entry> entries) {}
}

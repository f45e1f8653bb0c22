package distsys.algo.oncall;

import java.util.List;

/** The code of a member. Each process has its own instance, so only the log and the saved database survive a restart. */
public interface MemberSoftware extends Handover {

    /** An entry of the log, which adds 1 to a counter. The first has index 1. */
    record Entry(int index, int counter) {}

    /** A counter in the database. {@code modified} is the index of the last entry that changed it, or 0. */
    record Row(int counter, long value, int modified) {}

    /** An atomic write to disk. It replaces these rows and the saved applied index, unless {@code applied} is {@link #KEEP}. */
    record Transaction(List<Row> rows, int applied) {}

    /** Leaves the saved applied index as it is. */
    int KEEP = -1;

    /** Leader: how many of the voting members must have an entry in their logs before it is committed. */
    default int quorum(int voters) {
        return voters / 2 + 1;
    }

    /** State machine: what a committed entry does to its counter's row in memory. */
    default Row apply(Row row, Entry entry) {
        return new Row(row.counter(), row.value() + 1, entry.index());
    }

    /** State machine: whether it may answer a user whose last acknowledged write has the index {@code needed}. If not, the read waits. */
    default boolean mayRead(int applied, int needed) {
        return applied >= needed;
    }

    /** Storage: whether to take a checkpoint, this many entries after the last one. One can also be forced, at any entry. */
    default boolean isCheckpointDue(int entries) {
        return entries >= 10;
    }

    /**
     * Storage: the transactions of a checkpoint, in order. Each takes 10 ms, and no entry is applied until the last has finished.
     * {@code changed} has the rows that differ from those on disk. {@code isIndexFirst} is a configuration flag, the same on all members.
     */
    default List<Transaction> checkpoint(List<Row> changed, int applied, boolean isIndexFirst) {
        var data = new Transaction(changed, KEEP);
        var index = new Transaction(List.of(), applied);
        return isIndexFirst ? List.of(index, data) : List.of(data, index);
    }

    /** Recovery: given the applied index and the rows on disk, the index after which a restarted member replays its log. */
    default int replayAfter(int savedIndex, List<Row> saved) {
        return savedIndex;
    }
}

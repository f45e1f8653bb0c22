package distsys.algo.replica.internal;

/**
 * Tells a {@code Replica} to take a snapshot at every multiple of this index, until it restarts.
 * Lab 46's fault search sends it, so that a short run has many snapshots. The replica's subclass
 * never sees this message.
 *
 * @param commits at least 1
 */
public record SnapshotInterval(int commits) {

    public SnapshotInterval {
        if (commits < 1) {
            throw new IllegalArgumentException("a snapshot interval is at least 1, not " + commits);
        }
    }
}

package distsys.algo.oncall;

/** The code of the shop and its message log. The shop and each replica have their own instance. */
public interface BrokerSoftware extends Handover {

    /**
     * Replica: how often it syncs its log to disk, in milliseconds; 0 means after every write.
     * A sync takes 50 ms and runs in the background.
     */
    default long syncInterval() {
        return 120_000;
    }

    /** Replica: how many entries it acknowledges. Its log has {@code written} entries, of which the first {@code synced} are on disk. */
    default int acknowledged(int written, int synced) {
        return written;
    }

    /**
     * Replica, after a restart: how many of its log's entries to keep. The first {@code intact} match their checksums. A follower then
     * copies what it lacks from the leader.
     */
    default int keeps(int entries, int intact) {
        return entries;
    }

    /** Leader: how many of the three replicas, including itself, must acknowledge an order before it is confirmed. */
    default int quorum() {
        return 2;
    }

    /** Follower: whether to adopt the leader's log even if that erases confirmed orders. If not, it stops following. */
    default boolean overwrites() {
        return false;
    }

    /** Shop: how many of its latest confirmed orders it sends again when the leader restarts. The leader ignores duplicates. */
    default int resends() {
        return 0;
    }

    /** Shop: whether to tell a customer that an order exists, given the replica's response. */
    default boolean shows(boolean isFound) {
        return isFound;
    }
}

package distsys.algo.oncall;

import java.util.ArrayList;
import java.util.List;

/** The code of the chat service. Each node has its own instance. Times are in milliseconds, and a start-up has 2,000 of them. */
public interface ChatSoftware extends Handover {

    /** Asks one of the shards 0, 1 and 2 for the members of channels that were not in the caches. */
    record Query(int shard, List<Integer> channels) {}

    /** Manager: whether to move a cache to a spare host. Its agent normally sends a heartbeat every second. */
    default boolean replaces(long silentFor) {
        return silentFor >= 3_000;
    }

    /** Cache: how long to keep an entry. */
    default long lifetime() {
        return 600_000;
    }

    /** Web server: whether a start-up may ask the database while {@code pending} others are waiting for it. If not, it is rejected. */
    default boolean mayQuery(int pending) {
        return true;
    }

    /** Web server: which shards to ask. If the table is sharded by user, every shard holds some members of every channel. */
    default List<Query> queries(List<Integer> missing, boolean isShardedByUser) {
        var queries = new ArrayList<Query>();
        for (int shard = 0; shard < 3; shard++) {
            var channels = new ArrayList<Integer>();
            for (int channel : missing) {
                if (isShardedByUser || channel % 3 == shard) channels.add(channel);
            }
            queries.add(new Query(shard, channels));
        }
        return queries;
    }

    /** Web server: whether to put a start-up's results in the caches, now that all its queries have been answered. */
    default boolean stores(boolean hasTimedOut) {
        return !hasTimedOut;
    }

    /** Web server: whether a start-up that cannot be completed should load the app with the channels found so far. */
    default boolean loadsWith(int found, int wanted) {
        return false;
    }

    /** Shard: whether to run the oldest query, or drop it. It would take {@code cost}, and its start-up times out in {@code left}. */
    default boolean runs(long waited, long cost, long left) {
        return waited < 3_000;
    }
}

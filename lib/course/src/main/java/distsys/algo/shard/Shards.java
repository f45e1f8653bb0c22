package distsys.algo.shard;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Call;
import distsys.model.NodeId;
import java.util.List;

/**
 * The shards of one group. Each of its servers has such an object, and all of them are told the same in the same order. So it must not ask
 * for the time, nor draw.
 */
public interface Shards {

    /** The next configuration. It comes only when {@link #isSettled} is true. */
    void configure(Config next);

    /**
     * A client's request, which may come more than once, and must be done once.
     *
     * @return the answer; null if this group does not serve the key now
     */
    Answer request(NodeId client, int number, Call what);

    /** What other groups must get from this one. It is sent again and again. */
    List<Parcel> parcels();

    /**
     * Another group has sent this. It may be early, late, or come twice.
     *
     * @return whether the other group may forget it
     */
    boolean receive(Parcel parcel);

    /** The other group has this shard, which the configuration with this number has moved. The news may be late, or come twice. */
    void delivered(int config, int shard);

    /** Whether all that had to move has moved, so that the next configuration may come. */
    boolean isSettled();
}

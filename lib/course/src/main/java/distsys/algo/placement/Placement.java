package distsys.algo.placement;

import java.util.List;

/** Says how long writes take, and where servers should stand for them to be short. */
public interface Placement {

    /** How long after the leader has a write it is committed, in ms: when the leader knows that a majority of all servers has stored it. */
    int commit(Sites sites, int leader, List<Integer> followers);

    /**
     * Where so many servers should stand, each at another place, so that clients wait as little as possible on the average of all writes.
     */
    Plan place(Sites sites, int servers);
}

package distsys.algo.shard;

/**
 * A shard on its way from one group to another.
 *
 * @param config  the number of the configuration that moves it
 * @param content all that the new group needs; it must not change any more
 */
public record Parcel(int config, int shard, int from, int to, Object content) {}

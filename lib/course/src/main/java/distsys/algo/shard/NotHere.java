package distsys.algo.shard;

/** This group does not serve the key of request {@code number} now. {@code config} is the one it knows: perhaps another group does. */
public record NotHere(int number, Config config) {}

package distsys.algo.shard;

import java.util.Collections;
import java.util.List;

/**
 * Which group has which shard.
 *
 * @param number 1 more than that of the configuration before
 * @param owner  by shard the number of its group, from 1 on; 0 if nobody has it
 */
public record Config(int number, List<Integer> owner) {

    /** How many shards there are. */
    public static final int SHARDS = 12;

    /** Before there are any groups. */
    public static final Config NONE = new Config(0, Collections.nCopies(SHARDS, 0));

    public Config {
        owner = List.copyOf(owner);
    }

    /** In which shard a key is. */
    public static int shard(String key) {
        return Math.floorMod(key.hashCode(), SHARDS);
    }

    /** Which group has this shard; 0 for none. */
    public int owner(int shard) {
        return owner.get(shard);
    }
}

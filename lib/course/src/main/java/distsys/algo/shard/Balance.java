package distsys.algo.shard;

import java.util.List;
import java.util.Set;

/** Divides the shards among the groups. */
public interface Balance {

    /**
     * Who shall have which shard: no group two more than another one, and as few as possible move. Equal questions get equal answers, on
     * every machine.
     *
     * @param owner  by shard who has it now; 0 if nobody has
     * @param groups those that are there now, in any order
     * @return the same for the new configuration; 0 only if there is no group
     */
    List<Integer> assign(List<Integer> owner, Set<Integer> groups);
}

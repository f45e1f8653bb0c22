package distsys.algo.shard;

import distsys.model.NodeId;
import java.util.List;

/**
 * Which node is what: node 0 is the controller, then come the servers of group 1, those of group 2, and so on.
 *
 * @param size servers a group
 */
public record Layout(int groups, int size) {

    /** The servers of a group; groups count from 1. */
    List<NodeId> servers(int group, List<NodeId> members) {
        return members.subList(1 + (group - 1) * size, 1 + group * size);
    }

    /** The group of the server with this index. */
    int group(int index) {
        return (index - 1) / size + 1;
    }
}

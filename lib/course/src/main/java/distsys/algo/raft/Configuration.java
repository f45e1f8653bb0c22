package distsys.algo.raft;

import distsys.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Who the servers are. While the cluster goes from one set of servers to another it is joint, C(old,new): whatever needs a majority needs
 * one of the old and one of the new servers (§6).
 *
 * @param servers the servers; while it is joint, the old ones
 * @param next    while it is joint, the new servers; otherwise empty
 */
public record Configuration(List<NodeId> servers, List<NodeId> next) implements Messages.Command {

    /** A configuration that is not joint. */
    public static Configuration of(Collection<NodeId> servers) {
        return new Configuration(List.copyOf(new TreeSet<>(servers)), List.of());
    }

    /** On the way from these servers to others. */
    Configuration joint(Collection<NodeId> others) {
        return new Configuration(servers, List.copyOf(new TreeSet<>(others)));
    }

    /** How many servers are in one of the two sets only. */
    int distance(Collection<NodeId> others) {
        var either = new TreeSet<>(servers);
        either.addAll(others);
        return 2 * either.size() - servers.size() - others.size();
    }

    /** Whether it is joint. */
    public boolean isJoint() {
        return !next.isEmpty();
    }

    /** Whether this server is one of it, old or new. */
    public boolean contains(NodeId server) {
        return servers.contains(server) || next.contains(server);
    }

    /** All its servers, old and new, by index. */
    public Collection<NodeId> all() {
        if (!isJoint()) return servers;
        var all = new TreeSet<>(servers);
        all.addAll(next);
        return all;
    }

    /** Whether these are enough to elect a leader or to commit an entry: a majority, of both sets while it is joint. */
    public boolean isQuorum(Collection<NodeId> some) {
        return isMajority(some, servers) && (!isJoint() || isMajority(some, next));
    }

    private static boolean isMajority(Collection<NodeId> some, List<NodeId> of) {
        int there = 0;
        for (NodeId server : of) if (some.contains(server)) there++;
        return 2 * there > of.size();
    }
}

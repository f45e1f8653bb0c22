package distsys.algo.raft;

import distsys.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Who the servers are, as one server knows it: the latest configuration in its log, committed or not (§6). And what the leader makes of
 * it.
 */
final class Membership {

    /** A change that a leader was asked for. */
    record Change(NodeId asker, List<NodeId> servers) {}

    private Configuration configuration;
    /** Its place in the log; 0 if it was there from the start. */
    private int index;
    private Change change;

    /** The configuration of this place in the log is the latest. */
    void use(Configuration latest, int at) {
        configuration = latest;
        index = at;
    }

    Configuration configuration() {
        return configuration;
    }

    int index() {
        return index;
    }

    // ------------------------------------------------------------------ the leader's part

    void begin(NodeId asker, List<NodeId> servers) {
        change = new Change(asker, List.copyOf(new TreeSet<>(servers)));
    }

    boolean isChanging() {
        return change != null || configuration.isJoint();
    }

    void forgetChange() {
        change = null;
    }

    /** The change that was asked for has come true, if there is one; who asked, or null. */
    NodeId done() {
        if (change == null || !configuration.servers().equals(change.servers())) return null;
        NodeId asker = change.asker();
        change = null;
        return asker;
    }

    /**
     * The configuration that the leader adds to its log now, or null. New servers first catch up, without a vote; then comes the joint
     * configuration; when that is committed, the new one alone (§6, figure 11).
     *
     * @param singly whether a change by one server needs no joint configuration (thesis, 4.1)
     */
    Configuration next(int commitIndex, Map<NodeId, Integer> matchIndex, boolean singly) {
        if (index > commitIndex) return null;
        if (configuration.isJoint()) return Configuration.of(configuration.next());
        if (change == null || configuration.servers().equals(change.servers())) return null;
        for (NodeId server : change.servers()) {
            if (!configuration.contains(server) && matchIndex.getOrDefault(server, 0) < commitIndex) return null;
        }
        boolean isSmall = singly && configuration.distance(change.servers()) == 1;
        return isSmall ? Configuration.of(change.servers()) : configuration.joint(change.servers());
    }
}

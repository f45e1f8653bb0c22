package distsys.algo.failover;

import distsys.model.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.TreeMap;

/**
 * Fences both other servers before it names one of them: without them the old primary can confirm nothing more, and what it has confirmed
 * is on at least one of them. So the log that goes further has it all. Once it has begun it does not stop, also if the old primary is heard
 * again: that one may have learned of the new epoch, and lead no more.
 */
public final class Watchman extends Controller {

    private final TreeMap<NodeId, Duration> heard = new TreeMap<>();
    private final TreeMap<NodeId, Integer> ends = new TreeMap<>();
    private final Duration patience;
    private NodeId primary = servers().getFirst();
    private int epoch = 1, changes;
    private boolean fencing;

    /** @param patience after how long a silent primary counts as gone */
    public Watchman(Duration patience) {
        this.patience = patience;
    }

    /** How often it has named another primary. */
    public int changes() {
        return changes;
    }

    @Override protected void alive(NodeId server) {
        heard.put(server, now());
    }

    @Override protected void look() {
        if (!fencing) {
            if (now().minus(heard.getOrDefault(primary, Duration.ZERO)).compareTo(patience) <= 0) return;
            fencing = true;
            epoch++;
        }
        for (NodeId server : servers()) if (!server.equals(primary)) fence(server, epoch);
    }

    @Override protected void fenced(NodeId server, int fencedEpoch, int end) {
        if (!fencing || fencedEpoch != epoch || server.equals(primary)) return;
        ends.put(server, end);
        if (ends.size() < servers().size() - 1) return;
        primary = ends.keySet().stream().max(Comparator.comparing(ends::get)).orElseThrow();
        ends.clear();
        fencing = false;
        heard.put(primary, now());
        promote(primary, epoch);
        changes++;
    }
}

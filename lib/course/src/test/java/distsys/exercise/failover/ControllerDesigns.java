package distsys.exercise.failover;

import distsys.algo.failover.Controller;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Right answers to 59-failover that are unusual in how they use epochs and replies. */
final class ControllerDesigns {

    private ControllerDesigns() {}

    @Right("fences all three in a new epoch at every look, counts any reply of this failover, and "
            + "promotes in yet another epoch")
    static final class BurnsEpochs extends Controller {
        private final Map<NodeId, Integer> ends = new TreeMap<>();
        private NodeId primary = servers().getFirst();
        private Duration heard = Duration.ZERO;
        private int leading = 1, latest = 1;

        @Override protected void alive(NodeId server) {
            if (server.equals(primary)) heard = now();
        }

        @Override protected void look() {
            if (ends.size() >= 2) {
                primary = Collections.max(ends.entrySet(), Map.Entry.comparingByValue()).getKey();
                ends.clear();
                leading = ++latest;
                heard = now();
                promote(primary, leading);
            } else if (latest > leading || now().minus(heard).compareTo(PATIENCE) > 0) {
                latest++;
                for (NodeId server : servers()) fence(server, latest);
            }
        }

        @Override protected void fenced(NodeId server, int of, int end) {
            if (of > leading) ends.put(server, end);
        }
    }

    @Right("fences a server only when it has just heard from it, breaks ties at random, and keeps "
            + "the primary if that returns during the failover")
    static final class Forgiving extends Controller {
        private final Map<NodeId, Integer> ends = new TreeMap<>();
        private NodeId primary = servers().getFirst();
        private Duration heard = Duration.ZERO;
        private int epoch = 1;
        private boolean isFencing;

        @Override protected void alive(NodeId server) {
            if (!server.equals(primary)) {
                if (isFencing && !ends.containsKey(server)) fence(server, epoch);
            } else if (isFencing) {
                install(primary);
            } else {
                heard = now();
            }
        }

        @Override protected void look() {
            if (isFencing || now().minus(heard).compareTo(PATIENCE) <= 0) return;
            isFencing = true;
            epoch++;
        }

        @Override protected void fenced(NodeId server, int of, int end) {
            if (!isFencing || of != epoch) return;
            ends.put(server, end);
            if (ends.size() < 2) return;
            int best = Collections.max(ends.values());
            ends.values().removeIf(other -> other < best);
            install(random().pick(List.copyOf(ends.keySet())));
        }

        private void install(NodeId server) {
            primary = server;
            heard = now();
            isFencing = false;
            ends.clear();
            promote(server, epoch);
        }
    }
}

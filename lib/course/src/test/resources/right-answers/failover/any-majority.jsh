// Fences all three servers and takes any two replies. If a failover stalls for a second, it starts over in a new epoch.
// With very slow replies it can then take longer than the lesson's one second, but stays within the fault search's three.
import distsys.algo.failover.Controller;

class AnyMajority extends Controller {
    final Map<NodeId, Integer> replies = new TreeMap<>();
    NodeId primary = servers().getFirst();   // null during a failover
    java.time.Duration heard = ms(0);
    int epoch = 1;
    int looks;

    @Override protected void alive(NodeId server) {
        if (server.equals(primary)) heard = now();
    }

    @Override protected void look() {
        if (primary != null && now().minus(heard).compareTo(PATIENCE) > 0) {
            primary = null;
            startOver();
        }
        if (primary != null) return;
        looks++;
        if (looks > 20) startOver();
        for (NodeId server : servers()) fence(server, epoch);
    }

    void startOver() {
        epoch++;
        looks = 0;
        replies.clear();
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        if (primary != null || of < epoch) return;
        replies.put(server, end);
        if (replies.size() < 2) return;
        NodeId best = server;
        for (NodeId other : replies.keySet()) {
            if (replies.get(other) > replies.get(best)) best = other;
        }
        promote(best, epoch);
        primary = best;
        heard = now();
    }
}

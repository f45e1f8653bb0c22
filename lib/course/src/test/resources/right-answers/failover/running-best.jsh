// Tracks every server's heartbeats, repeats a fence only to the servers that owe a reply, and keeps only the best reply.
import distsys.algo.failover.Controller;

class RunningBest extends Controller {
    final Map<NodeId, java.time.Duration> heard = new TreeMap<>();
    final Set<NodeId> owing = new TreeSet<>();
    NodeId primary = servers().getFirst();
    NodeId best;
    int bestEnd;
    int epoch = 1;

    @Override protected void alive(NodeId server) {
        heard.put(server, now());
    }

    @Override protected void look() {
        java.time.Duration silence = now().minus(heard.getOrDefault(primary, ms(0)));
        if (owing.isEmpty() && silence.compareTo(PATIENCE) > 0) {
            epoch++;
            bestEnd = -1;
            owing.addAll(servers());
            owing.remove(primary);
        }
        for (NodeId server : owing) fence(server, epoch);
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        if (of != epoch) return;
        if (!owing.remove(server)) return;
        if (end > bestEnd) {
            best = server;
            bestEnd = end;
        }
        if (owing.isEmpty()) {
            primary = best;
            heard.put(primary, now());
            promote(primary, epoch);
        }
    }
}

class MyController extends Controller {
    NodeId primary = servers().getFirst();
    java.time.Duration heard = ms(0);   // when the primary's last heartbeat arrived
    int epoch = 1;
    boolean fencing;   // true until the new epoch has a primary
    final Map<NodeId, Integer> ends = new TreeMap<>();   // this epoch's replies

    @Override protected void alive(NodeId server) {
        if (server.equals(primary)) heard = now();
    }

    @Override protected void look() {
        if (!fencing) {
            if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
            fencing = true;
            epoch++;
        }
        for (NodeId server : servers()) if (!server.equals(primary)) fence(server, epoch);
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        if (!fencing || of != epoch || server.equals(primary)) return;
        ends.put(server, end);
        if (ends.size() < 2) return;
        primary = Collections.max(ends.entrySet(), Map.Entry.comparingByValue()).getKey();
        ends.clear();
        fencing = false;
        heard = now();
        promote(primary, epoch);
    }
}

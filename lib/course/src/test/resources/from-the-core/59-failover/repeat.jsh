class MyController extends Controller {
    NodeId primary = servers().getFirst();
    java.time.Duration heard = ms(0);
    int epoch = 1;
    boolean fencing;
    final Map<NodeId, Integer> ends = new TreeMap<>();

    @Override protected void alive(NodeId server) {
        if (server.equals(primary)) heard = now();
    }

    @Override protected void look() {
        if (!fencing && now().minus(heard).compareTo(PATIENCE) > 0) {
            fencing = true;
            epoch++;
        }
        if (!fencing) return;
        for (NodeId server : servers()) if (!server.equals(primary)) fence(server, epoch);
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        if (!fencing || of != epoch) return;
        ends.put(server, end);
        if (ends.size() < 2) return;
        primary = server;
        for (NodeId other : ends.keySet()) if (ends.get(other) > ends.get(primary)) primary = other;
        promote(primary, epoch);
        heard = now();
        fencing = false;
        ends.clear();
    }
}

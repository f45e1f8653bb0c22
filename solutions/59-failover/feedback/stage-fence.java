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
        if (fencing || now().minus(heard).compareTo(PATIENCE) <= 0) return;
        fencing = true;
        epoch++;
        for (NodeId server : servers()) {
            if (!server.equals(primary)) fence(server, epoch);
        }
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        ends.put(server, end);
        if (ends.size() < 2) return;   // the other backup may have more
        primary = Collections.max(ends.keySet(), Comparator.comparing(ends::get));
        fencing = false;
        heard = now();   // the new primary gets a full timeout of its own
        promote(primary, epoch);
    }
}

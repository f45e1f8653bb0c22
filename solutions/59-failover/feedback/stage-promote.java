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
        if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
        epoch++;
        primary = servers().get((servers().indexOf(primary) + 1) % 3);
        heard = now();   // the new primary gets a full timeout of its own
        promote(primary, epoch);
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}

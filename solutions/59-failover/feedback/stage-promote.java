class MyController extends Controller {
    NodeId primary = servers().getFirst();
    java.time.Duration heard = ms(0);   // when the primary's last heartbeat arrived
    int epoch = 1;
    boolean fencing;   // true until the new epoch has a primary
    final Map<NodeId, Integer> ends = new TreeMap<>();   // this epoch's replies

    @Override protected void alive(NodeId server) {
        // Backups send heartbeats too, but those say nothing about the primary.
        if (server.equals(primary)) heard = now();
    }

    @Override protected void look() {
        // A heartbeat may just be late, so a short silence means nothing.
        if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
        epoch++;   // servers obey the highest epoch, so this outranks the old primary
        primary = servers().get((servers().indexOf(primary) + 1) % 3);
        heard = now();   // the new primary gets a full timeout of its own
        promote(primary, epoch);
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}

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
        if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
        primary = servers().get((servers().indexOf(primary) + 1) % 3);
        epoch++;
        promote(primary, epoch);
        heard = now();
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        throw new UnsupportedOperationException("not written yet");
    }
}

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
        // One epoch per failover: a new one would make the replies in flight useless.
        if (!fencing) {
            if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
            fencing = true;
            epoch++;
        }
        // Repeat the fences, since they or their replies may be lost. Go on even if
        // the primary returns: a fenced backup no longer accepts its writes.
        for (NodeId server : servers()) if (!server.equals(primary)) fence(server, epoch);
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        // A late reply describes an old log, or would make us choose a second time.
        if (!fencing || of != epoch || server.equals(primary)) return;
        ends.put(server, end);
        // Either backup may be the only one with an acknowledged write.
        if (ends.size() < 2) return;
        // Every acknowledged write is in the more up-to-date of the two logs.
        primary = Collections.max(ends.entrySet(), Map.Entry.comparingByValue()).getKey();
        ends.clear();    // the logs will have grown by the next failover
        fencing = false;
        heard = now();   // the new primary gets a full timeout of its own
        promote(primary, epoch);
    }
}

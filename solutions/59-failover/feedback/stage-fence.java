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
        // Replies can take longer than the next look(), which must not start over.
        if (fencing || now().minus(heard).compareTo(PATIENCE) <= 0) return;
        fencing = true;
        epoch++;   // servers obey the highest epoch, so this outranks the old primary
        // The old primary may be alive, but it needs a backup to acknowledge a write.
        for (NodeId server : servers()) {
            if (!server.equals(primary)) fence(server, epoch);
        }
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        ends.put(server, end);
        if (ends.size() < 2) return;   // the other backup may have more
        // Every acknowledged write is in the more up-to-date of the two logs.
        primary = Collections.max(ends.keySet(), Comparator.comparing(ends::get));
        fencing = false;
        heard = now();   // the new primary gets a full timeout of its own
        promote(primary, epoch);
    }
}

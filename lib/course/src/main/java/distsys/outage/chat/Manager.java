package distsys.outage.chat;

import distsys.algo.oncall.ChatSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import java.util.ArrayDeque;
import java.util.stream.IntStream;

/** Moves a cache to a spare host when its heartbeats stop. They come from the host's agent, and say nothing about the cache itself. */
final class Manager extends Service {

    static final String NAME = "manager";
    /** After a shorter silence, at most one heartbeat is overdue. */
    private static final long LEAST_SILENCE = 2 * Cache.HEARTBEAT;

    record Heartbeat(int cache) {}
    private enum Timer { CHECK }

    private final transient ChatSoftware software;
    private final transient long[] heard = new long[Cache.COUNT];
    private final transient int[] hosts = IntStream.rangeClosed(1, Cache.COUNT).toArray();
    /** Hosts that the operator has freed. They still send heartbeats, so they count as good spares. */
    private final transient ArrayDeque<Integer> freed = new ArrayDeque<>();
    private transient int lastHost = Cache.COUNT;

    Manager(Site<ChatSoftware> site) {
        super(site);
        software = site.software();
    }

    @Override protected void begin() {
        after(ms(500), Timer.CHECK);
    }

    @Override protected void handle(NodeId from, Object message) {
        if (message instanceof Heartbeat(int cache)) heard[cache] = time();
        if (message != Timer.CHECK) return;
        for (int cache = 0; cache < Cache.COUNT; cache++) {
            long silence = time() - heard[cache];
            if (!software.replaces(silence)) continue;
            if (silence < LEAST_SILENCE) tally().breach("The manager replaced a cache less than 2 s after its last heartbeat.");
            replace(cache, "no heartbeat for " + silence / 1_000 + " s");
        }
        after(ms(Cache.HEARTBEAT), Timer.CHECK);
    }

    private void replace(int cache, String reason) {
        heard[cache] = time();
        if (freed.isEmpty()) lastHost++;
        hosts[cache] = freed.isEmpty() ? lastHost : freed.remove();
        note("INFO moving " + Cache.nameOf(cache) + " to host " + hosts[cache] + ": " + reason);
        send(node(Cache.nameOf(cache)), new Cache.Move(hosts[cache]));
    }

    @Override protected void obey(Action action) {
        for (int cache = 0; cache < Cache.COUNT; cache++) {
            if (!action.is("replace", Cache.nameOf(cache))) continue;
            int old = hosts[cache];
            replace(cache, "requested by the operator");
            freed.add(old);
            note("INFO host " + old + " is now the next spare");
        }
    }
}

package distsys.outage.edge;

import distsys.algo.oncall.EdgeSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.edge.Builder.BotFile;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Serves requests one after another. It refuses the bots that its file lists, and reports any others to the database. */
final class Proxy extends Service {

    static final int COUNT = 3;
    static final List<String> NETWORKS = List.of("net-a", "net-b", "net-c");
    static final int OK = 200, CHALLENGED = 401, REFUSED = 403, BROKEN = 500, BUSY = 503;
    static final int MILLIS_PER_RULE = 3;
    /** In seconds: the age up to which a fingerprint counts as new. A file normally lists a bot well before that. */
    static final int NEW = 30;
    private static final int USUAL_REQUESTS = 15;
    private static final long RESTART = 4_000, BETWEEN_WARNINGS = 20_000;

    /** Only a browser can pass a challenge. */
    record Get(int request, int attempt, String network, int fingerprint, boolean isBrowser) {}
    record Got(Get get, int status) {}
    private record Done(NodeId client, Get get, long arrived, long cost) {}
    private enum Timer { RESTART }

    private final transient EdgeSoftware software;
    private final transient int rank, memory;
    /** The requests of each client in this slot. */
    private final transient TreeMap<String, Integer> clients = new TreeMap<>();
    private transient List<Integer> file;
    private transient String challenged = "";
    private transient int room;
    private transient long busyUntil, worked, quietUntil;
    private transient boolean isUpgraded, isNarrowed, hasPanicked;
    private int rules;

    Proxy(Site<EdgeSoftware> site, Variant variant, int rank) {
        super(site);
        software = site.software();
        this.rank = rank;
        memory = variant.memory();
        file = variant.known();
        rules = file.size();
    }

    static String nameOf(int rank) {
        return "proxy-" + (rank + 1);
    }

    @Override protected void begin() {
        room = software.room(memory);
        if (room > memory) tally().breach(name() + " reserved memory for " + room + " rules, but its machine can hold " + memory + ".");
        busyUntil = 0;
        if (time() > 0) send(node(Builder.NAME), new Builder.Fetch());
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Get get -> admit(from, get);
            case Done(NodeId client, Get get, long arrived, long cost) ->
                    respond(client, get, arrived, OK, "waited " + (time() - arrived - cost) + " ms, worked " + cost + " ms");
            case BotFile offered when software.loads(offered.rules(), file, room) -> {
                file = offered.rules();
                rules = file.size();
                hasPanicked = false;
            }
            case Timer.RESTART -> reboot(RESTART);
            default -> { }                                  // a file that the software has turned down
        }
    }

    private void admit(NodeId client, Get get) {
        observe(get);
        boolean canCheck = rules <= room;
        if (!canCheck && !software.servesUnchecked()) {
            if (!hasPanicked) note("ERROR worker exited with status 101");
            hasPanicked = true;
            worked += 100;                                  // each panic is written to a crash report
            respond(client, get, time(), BROKEN, "worker panicked: index " + room + " out of bounds");
        } else if (canCheck && file.contains(get.fingerprint())) {
            respond(client, get, time(), REFUSED, "known bot");
        } else if (isChallenged(get) && !get.isBrowser()) {
            respond(client, get, time(), CHALLENGED, "failed the challenge");
        } else if (software.admits(Math.max(0, busyUntil - time()))) {
            long cost = (long) MILLIS_PER_RULE * (canCheck ? rules : 0) * (isUpgraded ? 3 : 4) / 4;
            busyUntil = Math.max(busyUntil, time()) + cost;
            worked += cost;
            after(ms(busyUntil - time()), new Done(client, get, time(), cost));
        } else {
            respond(client, get, time(), BUSY, "shed: " + (busyUntil - time()) + " ms of work waiting");
        }
    }

    private boolean isChallenged(Get get) {
        return get.network().equals(challenged) && (!isNarrowed || Bots.age(get.fingerprint(), time()) < NEW);
    }

    /** Stands in for the analysis of traffic, which never mistakes a user for a bot. */
    private void observe(Get get) {
        measure("requests", get.network(), 1);
        boolean isFirst = clients.merge("fingerprint " + get.fingerprint() + " on " + get.network(), 1, Integer::sum) == 1;
        if (!isFirst || get.fingerprint() < Bots.FIRST || file.contains(get.fingerprint())) return;
        for (int i = 0; i < Replica.COUNT; i++) send(node(Replica.nameOf(i)), new Replica.Sighting(get.fingerprint()));
    }

    private void respond(NodeId client, Get get, long arrived, int status, String how) {
        if (status != OK) measure("errors", "error " + status, 1);
        String trace = client.name().equals("users") ? traceOf(client.name(), get.request()) : null;
        if (trace != null && (get.attempt() == 1 || status == OK)) span(trace, arrived, how);
        send(client, new Got(get, status));
    }

    @Override protected void gauges() {
        for (int status : List.of(CHALLENGED, REFUSED, BROKEN, BUSY)) measure("errors", "error " + status, 0);
        measure("cpu", name(), Math.min(100, worked / 50));
        int requests = clients.values().stream().mapToInt(Integer::intValue).sum();
        if (requests > 1.5 * USUAL_REQUESTS && time() >= quietUntil) {
            var top = Collections.max(clients.entrySet(), Map.Entry.comparingByValue());
            note("WARN possible flood: " + top.getValue() + " of the last " + requests + " requests had " + top.getKey());
            quietUntil = time() + BETWEEN_WARNINGS;
        }
        clients.clear();
        worked = 0;
    }

    @Override protected void obey(Action action) {
        if (action.is("restart", "proxies")) reboot(RESTART);
        if (action.is("rollback", "proxies")) after(ms(RESTART * rank), Timer.RESTART);
        if (action.is("add-capacity", "proxies")) isUpgraded = true;
        if (action.verb().equals("challenge")) challenged = action.target();
        if (action.verb().equals("narrow")) isNarrowed = true;
        if (action.verb().equals("lift")) challenged = "";
    }
}

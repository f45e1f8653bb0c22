package distsys.outage.edge;

import distsys.algo.oncall.EdgeSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import java.util.List;
import java.util.Objects;

/** Every 10 s, turns one replica's list of bots into a file, and sends it to all proxies. */
final class Builder extends Service {

    static final String NAME = "builder";
    private static final long PERIOD = 10_000;
    private static final int MOST_RULES = 2_000, RULES_PER_KILOBYTE = 12;

    record BotFile(int number, List<Integer> rules) {
        @Override public String toString() {
            return "BotFile(" + number + ", " + rules.size() + " rules)";
        }
    }
    /** A proxy that has restarted asks for the latest file. */
    record Fetch() {}
    private enum Timer { BUILD }

    private final transient EdgeSoftware software;
    private final transient BotFile original;
    private transient BotFile latest;
    private transient String drained = "";
    private transient long asked;
    private int round;
    private boolean isPaused;

    Builder(Site<EdgeSoftware> site, Variant variant) {
        super(site);
        software = site.software();
        round = 1_400 * Replica.COUNT + variant.suspect().first();          // so that the suspect's turn comes at 0:21
        original = new BotFile(round, variant.known());
        latest = original;
    }

    static String traceOf(int round) {
        return "file " + round;
    }

    @Override protected void begin() {
        after(seconds(1), Timer.BUILD);
    }

    @Override protected void handle(NodeId from, Object message) {
        if (message == Timer.BUILD) {
            if (!isPaused) query();
            after(ms(PERIOD), Timer.BUILD);
        }
        if (message instanceof Replica.Result result) build(from, result);
        if (message instanceof Fetch) send(from, latest);
    }

    private void query() {
        round++;
        int rank = Math.floorMod(software.replica(round, Replica.COUNT), Replica.COUNT);
        if (Replica.nameOf(rank).equals(drained)) rank = (rank + 1) % Replica.COUNT;
        asked = time();
        send(node(Replica.nameOf(rank)), new Replica.Query(round));
    }

    private void build(NodeId replica, Replica.Result result) {
        List<Integer> made = software.rules(result.rows());
        List<Integer> rules = made == null ? List.of() : made.stream().filter(Objects::nonNull).limit(MOST_RULES).toList();
        if (!software.publishes(rules, latest.rules())) return;
        List<Integer> added = rules.stream().distinct().filter(rule -> !latest.rules().contains(rule)).toList();
        span(traceOf(result.round()), asked, "queried " + replica.name() + "; new fingerprints: " + (added.isEmpty() ? "none" : added));
        publish(new BotFile(result.round(), rules));
    }

    private void publish(BotFile file) {
        latest = file;
        note("INFO published file " + file.number() + " (" + file.rules().size() / RULES_PER_KILOBYTE + " kB)");
        for (int rank = 0; rank < Proxy.COUNT; rank++) send(node(Proxy.nameOf(rank)), file);
    }

    @Override protected void obey(Action action) {
        switch (action.verb()) {
            case "pause" -> isPaused = true;
            case "resume" -> isPaused = false;
            case "drain" -> drained = action.target();
            case "restore" -> publish(original);
            default -> { }
        }
    }
}

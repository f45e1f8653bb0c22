package distsys.outage.regions;

import distsys.algo.oncall.WebsiteSoftware;
import distsys.algo.oncall.WebsiteSoftware.Replica;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Decides which server is the primary. It announces that once per second, and the servers' responses are their heartbeats. */
final class Manager extends Service {

    /** A server that has been silent for longer than this has missed a heartbeat. */
    private static final long PERIOD = 1_000;

    /** @param isManual whether the operator chose this primary, in which case replicas discard what it lacks */
    record View(int epoch, String primary, boolean isManual) {
        static View first(Variant variant) {
            return new View(0, variant.first(), false);
        }
    }

    record Status(int writes, boolean isInMaintenance) {}
    /** Tells the primary to stop taking writes, and to ship the rest of its log. */
    record Drain() {}
    private record Heard(long when, Replica replica) {}
    private record Drained(String successor) {}
    private enum Timer { TICK }

    private final transient WebsiteSoftware software;
    private final transient Map<String, Heard> heard = new TreeMap<>();
    private transient View view;
    private String primary;

    Manager(Site<WebsiteSoftware> site, Variant variant) {
        super(site);
        software = site.software();
        view = View.first(variant);
        primary = view.primary();
    }

    String primary() {
        return primary;
    }

    @Override protected void begin() {
        note("INFO config: mode=1 is in service, mode=2 is maintenance");
        after(ms(PERIOD / 2), Timer.TICK);
    }

    @Override protected void handle(NodeId from, Object message) {
        if (message instanceof Status(int writes, boolean isInMaintenance)) {
            String region = from.name().startsWith("east") ? "east" : "west";
            heard.put(from.name(), new Heard(time(), new Replica(from.name(), region, writes, isInMaintenance)));
            return;
        }
        if (message instanceof Drained(String successor)) {
            promote(successor, true);
        } else {
            if (!isReachable(primary) && software.isDead(silence(primary))) failOver();
            after(ms(PERIOD), Timer.TICK);
        }
        send(node("web"), view);
        Database.SERVERS.forEach(server -> send(node(server), view));
    }

    private long silence(String server) {
        return time() - (heard.containsKey(server) ? heard.get(server).when() : 0);
    }

    private boolean isReachable(String server) {
        return silence(server) <= PERIOD;
    }

    private void failOver() {
        List<Replica> reachable = heard.values().stream().map(Heard::replica).filter(one -> isReachable(one.name())).toList();
        String chosen = reachable.isEmpty() ? "" : software.successor(reachable);
        if (reachable.stream().noneMatch(one -> one.name().equals(chosen))) return;
        heard.forEach((server, last) -> note(isReachable(server)
                ? "INFO " + server + ": writes=" + last.replica().writes() + " mode=" + (last.replica().isInMaintenance() ? 2 : 1)
                : "WARN " + server + ": no heartbeat for " + silence(server) / 1_000 + " s"));
        promote(chosen, false);
    }

    private void promote(String server, boolean isManual) {
        view = new View(view.epoch() + 1, server, isManual);
        primary = server;
        note("INFO promoted " + server);
    }

    @Override protected void obey(Action action) {
        if (!action.verb().equals("promote")) return;
        String server = action.target();
        if (server.equals(primary) || !isReachable(server)) {
            refuse("ERROR promote refused: " + server + (server.equals(primary) ? " is already the primary" : " does not respond"));
        } else {
            send(node(primary), new Drain());
            after(ms(PERIOD), new Drained(server));
        }
    }
}

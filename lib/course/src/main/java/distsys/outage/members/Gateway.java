package distsys.outage.members;

import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.members.Clients.Add;
import distsys.outage.members.Clients.Added;
import distsys.outage.members.Clients.Get;
import distsys.outage.members.Clients.Got;
import distsys.outage.members.Variant.Weakness;
import java.util.Arrays;

/** Sends increments to the leader, and reads to the members in turn. It stands in for a silent member with that member's last answers. */
final class Gateway extends Service {

    static final String NAME = "gateway";
    private static final int MEMBERS = Replica.VOTERS + 1;
    private static final long PERIOD = 500, PATIENCE = 5_000, RESTART = 3_000;

    record Probe() {}
    record Alive(int rank) {}
    private enum Timer { PROBE }

    private final transient long[] heard = new long[MEMBERS];
    private final transient boolean[] isSilent = new boolean[MEMBERS];
    private final transient long[][] cache = new long[MEMBERS][Clients.COUNTERS];
    private transient int leader, turn, members = Replica.VOTERS, known = Replica.VOTERS;
    private transient boolean probesSilent, isRolledBack;

    Gateway(Site<?> site, Variant variant) {
        super(site);
        probesSilent = variant.weakness() != Weakness.PROBES;
        leader = variant.leader();
    }

    @Override protected void begin() {
        Arrays.fill(heard, time());
        if (isRolledBack) probesSilent = true;
        for (int rank = 0; rank < members; rank++) {
            if (isSilent[rank]) note("INFO loaded the saved state: " + Replica.nameOf(rank) + " is marked as not responding");
        }
        after(ms(PERIOD), Timer.PROBE);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Add _ -> send(node(Replica.nameOf(leader)), message);
            case Added _ -> send(node(Clients.NAME), message);
            case Get get -> route(get, turn++ % members);
            case Got(Get get, int rank, long value) -> {
                cache[rank][get.counter()] = value;
                send(node(Clients.NAME), message);
            }
            case Timer.PROBE -> probe();
            case Alive(int rank) -> {
                if (isSilent[rank]) note("INFO " + from.name() + " is responding");
                isSilent[rank] = false;
                heard[rank] = time();
                members = Math.max(members, rank + 1);
            }
            default -> { }
        }
    }

    private void route(Get get, int rank) {
        String trace = traceOf(Clients.NAME, get.request());
        if (trace != null) span(trace, time(), isSilent[rank] ? "answered from the cache" : "forwarded to " + Replica.nameOf(rank));
        if (isSilent[rank]) send(node(Clients.NAME), new Got(get, rank, cache[rank][get.counter()]));
        else send(node(Replica.nameOf(rank)), get);
    }

    private void probe() {
        for (int rank = 0; rank < known; rank++) {
            if (rank < members && !isSilent[rank] && time() - heard[rank] > PATIENCE) {
                isSilent[rank] = true;
                note("WARN " + Replica.nameOf(rank) + " is not responding");
            }
            if (probesSilent || !isSilent[rank]) send(node(Replica.nameOf(rank)), new Probe());
        }
        after(ms(PERIOD), Timer.PROBE);
    }

    @Override protected void obey(Action action) {
        if (action.is("restart", NAME)) reboot(RESTART);
        if (action.is("rollback", NAME)) {
            isRolledBack = true;
            note("INFO previous release installed; it takes effect at the next restart");
        }
        if (action.verb().equals("add-member")) known = MEMBERS;
        for (int rank = 0; rank < Replica.VOTERS; rank++) {
            if (action.is("promote", Replica.nameOf(rank))) leader = rank;
        }
    }
}

package distsys.outage.cells;

import distsys.algo.oncall.CellSoftware;
import distsys.algo.oncall.CellSoftware.Renewal;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.Timetable;

/** Answers users while it holds a lease, which it renews with its cell's metadata service. */
final class Storage extends Service {

    /** Per cell. */
    static final int SERVERS = 10;
    static final long USUAL_TIMEOUT = 1_000;
    private static final long PERIOD = 5_000, LEASE = 9_000, RESTART = 8_000;

    record Get(int request) {}
    record Got(int request, boolean ok) {}
    record Granted(long asked) {}
    private enum Timer { RENEW, LATE }
    private enum Standing { LEASED, RETRYING, EXPIRED }

    private final transient CellSoftware software;
    private final transient int cell, rank;
    private transient long timeout, asked, leaseEnd = LEASE;
    private transient boolean isPaused, isRolledBack;
    private transient int timeouts;
    /** For the cluster view, which has only a colour for each of this many nodes. */
    private Standing state = Standing.LEASED;

    Storage(Site<CellSoftware> site, int cell, int rank, long timeout) {
        super(site);
        software = site.software();
        this.cell = cell;
        this.rank = rank;
        this.timeout = timeout;
    }

    static String nameOf(int cell, int rank) {
        return "s" + cell + (char) ('a' + rank);
    }

    /** The name of a renewal's trace; null if it is not in the sample. */
    static String renewalTrace(String server, long asked) {
        return server.endsWith("a") ? "renewal " + server + " at " + asked + " ms" : null;
    }

    @Override protected void begin() {
        timeouts = 0;
        renewIn(time() == 0 ? untilTurn() : 0);
    }

    /** The servers of a cell take turns, so that a healthy metadata service never has a queue. */
    private long untilTurn() {
        return PERIOD - Math.floorMod(time() - rank * PERIOD / SERVERS - 1, PERIOD);
    }

    private void renewIn(long delay) {
        asked = -1;
        cancel(Timer.LATE);
        after(ms(delay), Timer.RENEW);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Get(int request) -> serve(from, request);
            case Timer.RENEW -> renew();
            case Granted(long when) when when == asked -> {
                trace("granted", false);
                leaseEnd = asked + LEASE;
                timeouts = 0;
                renewIn(untilTurn());
            }
            case Timer.LATE -> {
                trace("timed out", true);
                if (++timeouts == 1) note("WARN lease renewal: timeout after " + (time() - asked) + " ms");
                renewIn(Math.clamp(software.retryDelay(timeouts, random().nextDouble()), 0, 1_000L * Timetable.END));
            }
            default -> { }                                  // a response that came too late
        }
        state = time() >= leaseEnd ? Standing.EXPIRED : timeouts > 0 ? Standing.RETRYING : Standing.LEASED;
    }

    private void serve(NodeId user, int request) {
        boolean ok = software.mayServe(time(), leaseEnd);
        if (ok && time() >= leaseEnd) tally().breach(name() + " answered a user after its lease had expired.");
        String trace = traceOf(user.name(), request);
        if (trace != null) span(trace, time(), ok ? "read the item" : "refused: no lease");
        send(user, new Got(request, ok));
    }

    private void renew() {
        if (isPaused) return;
        long patience = Math.clamp(software.timeout(timeout), 1, 1_000L * Timetable.END);
        asked = time();
        measure("asked", "cell-" + cell, 1);
        send(node("meta-" + cell), new Renewal(asked, asked + patience));
        after(ms(patience), Timer.LATE);
    }

    private void trace(String outcome, boolean failed) {
        String trace = renewalTrace(name(), asked);
        if (trace != null) span(trace, asked, outcome, failed);
    }

    private void restart() {
        if (isRolledBack) timeout = USUAL_TIMEOUT;
        leaseEnd = 0;
        reboot(RESTART);
    }

    @Override protected void gauges() {
        measure("asked", "cell-" + cell, 0);
    }

    @Override protected void obey(Action action) {
        if (!action.target().equals("cell-" + cell)) return;
        switch (action.verb()) {
            case "restart" -> restart();
            case "rollback" -> isRolledBack = true;
            case "pause" -> isPaused = true;
            case "resume" -> {
                if (isPaused) renewIn(0);
                isPaused = false;
            }
            default -> { }
        }
    }
}

package distsys.outage.endpoint;

import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.endpoint.Variant.Trigger;
import java.util.List;
import java.util.stream.IntStream;

/** The fleet of load balancers, behind its firewall. One is replaced every minute, so a record that stops changing slowly goes stale. */
final class Balancers extends Service {

    static final String NAME = "balancers";
    private static final int SIZE = 4, FIRST_ADDRESS = 11;
    /** A balancer that is being replaced drops out of the health checks, and keeps serving for a while so that the record can follow. */
    private static final long TURN = 60_000, FIRST_REPLACEMENT = 25_000, DRAIN = 25_000, RESTART = 20_000;

    record Connect(int request, int address) {}
    record Connected(int request, boolean ok) {}
    record Probe() {}
    record Healthy(List<Integer> addresses) {}
    private enum Timer { RETIRE }

    private final transient Variant variant;
    private transient boolean isRolledBack;
    /** What one connection per second adds to the load, in percent. */
    private transient int weight = 8;

    Balancers(Site<?> site, Variant variant) {
        super(site);
        this.variant = variant;
    }

    /** The addresses that pass a health check at this time, oldest first. */
    static List<Integer> healthyAt(long time) {
        int oldest = FIRST_ADDRESS + (int) ((time + TURN - FIRST_REPLACEMENT) / TURN);
        return IntStream.range(oldest, oldest + SIZE).boxed().toList();
    }

    static String text(int address) {
        return "10.0.0." + address;
    }

    private int oldestOpen() {
        return healthyAt(time() - DRAIN).getFirst();
    }

    @Override protected void begin() {
        awaitRetirement();
    }

    private void awaitRetirement() {
        after(ms(TURN - Math.floorMod(time() - FIRST_REPLACEMENT - DRAIN, TURN)), Timer.RETIRE);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Connect(int request, int address) -> {
                boolean ok = address >= oldestOpen();
                if (ok) measure("load", name(), weight);
                String trace = traceOf(from.name(), request);
                if (trace != null) span(trace, time(), text(address) + (ok ? " accepted" : " is not in service"));
                send(from, new Connected(request, ok));
            }
            case Probe() when isRolledBack || !variant.strikes(Trigger.FIREWALL, time()) -> send(from, new Healthy(healthyAt(time())));
            case Timer.RETIRE -> {
                note("INFO " + text(oldestOpen() - 1) + " retired on schedule");
                awaitRetirement();
            }
            default -> { }                                  // a probe that the firewall has dropped
        }
    }

    @Override protected void gauges() {
        measure("load", name(), 0);
    }

    @Override protected void obey(Action action) {
        if (action.is("restart", name())) reboot(RESTART);
        if (action.is("rollback", "firewall")) {
            isRolledBack = true;
            note("INFO firewall: rule set 57 loaded");
        }
        if (action.is("add-capacity", name())) {
            weight = 4;
            note("INFO now running on larger machines");
        }
    }
}

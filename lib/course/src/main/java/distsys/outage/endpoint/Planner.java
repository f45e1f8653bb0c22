package distsys.outage.endpoint;

import distsys.algo.oncall.EndpointSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import java.util.List;

/** Checks the balancers' health, and publishes the addresses of those that answer as a new plan. */
final class Planner extends Service {

    static final String NAME = "planner";
    private static final long PERIOD = 8_000, TIMEOUT = 500, RESTART = 10_000;
    /** After this many timeouts in a row, it considers the balancers dead and stops checking them. */
    private static final int MOST_TIMEOUTS = 3;

    private enum Timer { PROBE, PUBLISH }

    private final transient EndpointSoftware software;
    private transient List<Integer> healthy = List.of();
    private transient int timeouts;

    Planner(Site<EndpointSoftware> site) {
        super(site);
        software = site.software();
    }

    @Override protected void begin() {
        timeouts = 0;
        awaitTurn();
    }

    private void awaitTurn() {
        after(ms(PERIOD - time() % PERIOD), Timer.PROBE);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Timer.PROBE -> {
                healthy = List.of();
                if (timeouts < MOST_TIMEOUTS) send(node(Balancers.NAME), new Balancers.Probe());
                after(ms(TIMEOUT), Timer.PUBLISH);
            }
            case Balancers.Healthy(List<Integer> addresses) -> healthy = addresses;
            case Timer.PUBLISH -> {
                if (healthy.isEmpty()) missAnswer();
                else timeouts = 0;
                if (software.publishes(healthy.size())) send(node(Dns.NAME), new Dns.Publish(healthy));
                awaitTurn();
            }
            default -> { }
        }
    }

    private void missAnswer() {
        timeouts++;
        note(timeouts <= MOST_TIMEOUTS ? "WARN health check timed out after " + TIMEOUT + " ms"
                : "WARN health check skipped: disabled after " + MOST_TIMEOUTS + " timeouts in a row");
    }

    @Override protected void obey(Action action) {
        if (action.is("restart", name()) || action.is("rollback", name())) reboot(RESTART);
    }
}

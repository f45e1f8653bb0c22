package distsys.outage.queue;

import distsys.algo.oncall.BrokerSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.queue.Customers.Confirmed;
import distsys.outage.queue.Customers.LookUp;
import distsys.outage.queue.Customers.Place;
import distsys.outage.queue.Customers.Result;
import java.util.ArrayList;
import java.util.List;

/** Passes new orders to the leader, and lookups to the three replicas in turn. */
final class Shop extends Service {

    static final String NAME = "shop";
    private static final long RESTART = 4_000;

    record LeaderRestarted() {}
    private enum Timer { CERTIFICATE }

    private final transient BrokerSoftware software;
    private final transient List<Integer> confirmed = new ArrayList<>();
    private transient int turn;
    private String leader = Replica.FIRST_LEADER;

    Shop(Site<BrokerSoftware> site) {
        super(site);
        software = site.software();
    }

    @Override protected void begin() {
        confirmed.clear();
        after(seconds(18), Timer.CERTIFICATE);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Place place -> send(node(leader), place);
            case LookUp lookUp -> send(node(Replica.NAMES.get(turn++ % Replica.NAMES.size())), lookUp);
            case Confirmed(int order) -> {
                confirmed.add(order);
                send(node(Customers.NAME), message);
            }
            case Result(int request, boolean isFound) -> {
                boolean isShown = software.shows(isFound);
                if (isShown && !isFound) tally().breach("The shop showed an order that the replica had not found.");
                send(node(Customers.NAME), new Result(request, isShown));
            }
            case LeaderRestarted() -> {
                int size = confirmed.size(), count = Math.clamp(software.resends(), 0, size);
                if (count > 0) send(from, new Replica.Merge(List.copyOf(confirmed.subList(size - count, size))));
            }
            case Timer.CERTIFICATE -> note("WARN TLS certificate expires in 20 days");
            default -> { }
        }
    }

    @Override protected void obey(Action action) {
        if (action.verb().equals("promote")) leader = action.target();
        if (action.is("rollback", NAME)) reboot(RESTART);
    }
}

package distsys.outage.queue;

import distsys.model.NodeId;
import distsys.outage.Damage;
import distsys.outage.Site;
import distsys.outage.Users;
import java.util.ArrayList;
import java.util.List;

/** They place an order every second, and in between look up confirmed ones. An order has the number of the request that placed it. */
final class Customers extends Users {

    static final String NAME = "customers";

    record Place(int order) {}
    record Confirmed(int order) {}
    record LookUp(int request, int order) {}
    record Result(int request, boolean isFound) {}

    private final transient List<Integer> confirmed = new ArrayList<>();

    Customers(Site<?> site) {
        super(site, 200, 1_000);
    }

    @Override protected void issue(int request) {
        boolean isOrder = request % 5 == 4 || confirmed.isEmpty();
        send(node(Shop.NAME), isOrder ? new Place(request) : new LookUp(request, random().pick(confirmed)));
    }

    @Override protected void hear(NodeId from, Object message) {
        if (message instanceof Confirmed(int order) && finish(order, true, "order " + order + " confirmed") >= 0) confirmed.add(order);
        if (message instanceof Result(int request, boolean isFound)) finish(request, isFound, isFound ? "ok" : "error 404");
    }

    /** The confirmed orders that the leader's log lacks, and its entries that cannot be orders. */
    Damage damageIn(List<Integer> leaders, List<List<Integer>> all) {
        List<Integer> missing = confirmed.stream().filter(order -> !leaders.contains(order)).toList();
        int stranded = (int) missing.stream().filter(order -> all.stream().anyMatch(log -> log.contains(order))).count();
        return new Damage(missing.size() - stranded, (int) leaders.stream().filter(order -> order < 0).count(), stranded);
    }
}

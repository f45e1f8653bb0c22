package distsys.outage.endpoint;

import distsys.algo.oncall.EndpointSoftware;
import distsys.algo.oncall.EndpointSoftware.Status;
import distsys.algo.oncall.EndpointSoftware.Update;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.Timetable;
import distsys.outage.endpoint.Variant.Trigger;
import java.util.List;
import java.util.TreeMap;

/** Stores the plans and the record. The record only names a plan, so it has no addresses if that plan is not in the store. */
final class Dns extends Service {

    static final String NAME = "dns";
    static final int MOST_PLANS = 8;
    private static final int FIRST_PLAN = 41;

    record Lookup(int request) {}
    record Resolved(int request, List<Integer> addresses) {}
    record Publish(List<Integer> addresses) {}
    record Read() {}
    record CleanUp(int oldestToKeep) {}
    enum Verdict { ACCEPTED, REJECTED, THROTTLED }

    private final transient EndpointSoftware software;
    private final transient Variant variant;
    private final transient TreeMap<Integer, List<Integer>> plans = new TreeMap<>();
    private transient String revoked = "";
    private transient boolean isQuotaRaised;
    private int newest = FIRST_PLAN, active = FIRST_PLAN;
    private List<Integer> stored = List.of(FIRST_PLAN);

    Dns(Site<EndpointSoftware> site, Variant variant) {
        super(site);
        software = site.software();
        this.variant = variant;
        plans.put(FIRST_PLAN, Balancers.healthyAt(0));
    }

    private List<Integer> addresses(int plan) {
        return plans.getOrDefault(plan, List.of());
    }

    @Override protected void handle(NodeId from, Object message) {
        if (revoked.equals(from.name())) return;
        switch (message) {
            case Lookup(int request) -> {
                String trace = traceOf(from.name(), request);
                if (trace != null) span(trace, time(), "answered with " + addresses(active).size() + " addresses");
                send(from, new Resolved(request, addresses(active)));
            }
            case Publish(List<Integer> addresses) -> {
                plans.put(++newest, addresses);
                audit("the planner published plan " + newest);
            }
            case Read() -> send(from, new Status(newest, addresses(newest).size(), active, plans.containsKey(active)));
            case Update update -> send(from, update(from.name(), update));
            case CleanUp(int oldestToKeep) -> cleanUp(from.name(), oldestToKeep);
            default -> { }
        }
    }

    private Verdict update(String enactor, Update update) {
        if (!isQuotaRaised && variant.strikes(Trigger.THROTTLING, time())) return Verdict.THROTTLED;
        if (!software.accepts(update, active, stored)) return Verdict.REJECTED;
        activate(update.plan(), enactor);
        return Verdict.ACCEPTED;
    }

    private void activate(int plan, String author) {
        if (plan == active) return;
        note("INFO record set to plan " + plan + " by " + author);
        String change = author + " changed the record from plan " + active + " to plan " + plan;
        boolean isOlder = plan < active;
        active = plan;
        audit(change);
        if (isOlder) breach(change, "The record must never go back to an older plan.");
    }

    private void cleanUp(String enactor, int oldestToKeep) {
        List<Integer> doomed = stored.stream().filter(plan -> software.deletes(plan, oldestToKeep, active)).toList();
        if (doomed.isEmpty()) return;
        doomed.forEach(plans::remove);
        note("INFO clean-up by " + enactor + " deleted " + doomed);
        audit("a clean-up by " + enactor + " deleted " + doomed + " while plan " + active + " was active");
    }

    /** The safety rules are checked after every change, because an empty record may be gone before any client has seen it. */
    private void audit(String change) {
        stored = List.copyOf(plans.keySet());
        if (addresses(active).isEmpty()) breach(change, "That left the record empty.");
        if (stored.size() > MOST_PLANS) breach(change, "The store then held more than " + MOST_PLANS + " plans.");
    }

    private void breach(String change, String consequence) {
        tally().breach("At " + Timetable.clock(time() / 1_000) + ", " + change + ". " + consequence);
    }

    @Override protected void gauges() {
        measure("plans", "newest", newest);
        measure("plans", "record", active);
        measure("addresses", "newest plan", addresses(newest).size());
        measure("addresses", "record", addresses(active).size());
    }

    @Override protected void obey(Action action) {
        if (action.is("repoint", "")) activate(newest, "the operator");
        if (action.verb().equals("revoke")) {
            if (revoked.isEmpty()) revoked = action.target();
            if (action.target().equals(revoked)) note("INFO credentials of " + revoked + " revoked");
            else refuse("WARN credentials of " + action.target() + " not revoked: two enactors must remain");
        }
        if (action.is("add-capacity", name())) {
            isQuotaRaised = true;
            note("INFO quota for updates raised");
        }
    }
}

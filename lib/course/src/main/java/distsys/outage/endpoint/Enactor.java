package distsys.outage.endpoint;

import distsys.algo.oncall.EndpointSoftware;
import distsys.algo.oncall.EndpointSoftware.Status;
import distsys.algo.oncall.EndpointSoftware.Update;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Counter;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.endpoint.Dns.Verdict;
import distsys.outage.endpoint.Variant.Trigger;
import java.util.List;
import java.util.Locale;

/** Points the record at the newest plan, and then has old plans deleted. It knows nothing of the other enactors. */
final class Enactor extends Service {

    static final List<String> NAMES = List.of("enactor-1", "enactor-2", "enactor-3");
    /** All enactors poll at the same moments and need a while to prepare an update, so each of them sends one for every plan. */
    private static final long POLL = 2_000, PREPARATION = 200, RESTART = 5_000;

    private enum Timer { POLL, PREPARED, GOT_THROUGH, MINOR_GC }

    private final transient EndpointSoftware software;
    private final transient Variant variant;
    private transient int seen;
    private transient long began, sent;
    private transient boolean hasChecked, hasFreshHeap;
    private transient String complaint = "";
    private int plan;

    Enactor(Site<EndpointSoftware> site, Variant variant) {
        super(site);
        software = site.software();
        this.variant = variant;
    }

    @Override protected void begin() {
        cancel(Timer.PREPARED);
        cancel(Timer.GOT_THROUGH);
        hasChecked = false;
        complaint = "";
        after(seconds(5 + random().nextInt(100)), Timer.MINOR_GC);
        awaitPoll();
    }

    private void awaitPoll() {
        after(ms(POLL - time() % POLL), Timer.POLL);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Timer.POLL -> tell(new Dns.Read());
            case Status status -> decide(status);
            case Timer.PREPARED -> transmit();
            case Timer.GOT_THROUGH -> {
                increase(Counter.RETRANSMITS, 6);
                tell(new Update(plan, seen));
            }
            case Verdict verdict -> finish(verdict);
            case Timer.MINOR_GC -> note("INFO minor GC took 12 ms");
            default -> { }
        }
    }

    private void decide(Status status) {
        boolean applies = software.applies(status);
        hasChecked = applies && !hasChecked && software.checksAgain();
        if (hasChecked) {
            tell(new Dns.Read());
        } else if (applies) {
            plan = status.newest();
            seen = status.active();
            began = time();
            after(ms(PREPARATION + (suffers(Trigger.GC) && !hasFreshHeap ? variant.delay() : 0)), Timer.PREPARED);
        } else {
            if (!status.isActiveStored()) complain("ERROR cannot compute changes against plan " + status.active());
            else if (status.addresses() == 0) complain("ERROR cannot compute changes: plan " + status.newest() + " failed validation");
            awaitPoll();
        }
    }

    /** A faulty link loses large packets only, so reads get through while an update has to be retransmitted. */
    private void transmit() {
        sent = time();
        if (sent - began > PREPARATION) increase(Counter.GC_SECONDS, (int) (sent - began) / 1_000);
        if (suffers(Trigger.NETWORK)) after(ms(variant.delay()), Timer.GOT_THROUGH);
        else tell(new Update(plan, seen));
    }

    private void finish(Verdict verdict) {
        boolean wasAccepted = verdict == Verdict.ACCEPTED;
        String outcome = verdict.name().toLowerCase(Locale.ROOT);
        measure("took", name(), time() - began);
        measure("failed", name(), wasAccepted ? 0 : 1);
        if (!wasAccepted) complain("WARN update to plan " + plan + " failed");
        span("update by " + name() + " at " + began + " ms", began, "read plan " + seen + ", prepared plan " + plan + " in "
                + (sent - began) + " ms, sent it: " + outcome + " after " + (time() - sent) + " ms", !wasAccepted);
        tell(new Dns.CleanUp(software.oldestToKeep(plan, wasAccepted)));
        awaitPoll();
    }

    private boolean suffers(Trigger trigger) {
        return name().equals(variant.enactor()) && variant.strikes(trigger, time());
    }

    private void tell(Object request) {
        send(node(Dns.NAME), request);
    }

    /** Repeats are left out, or every poll would add a line. */
    private void complain(String line) {
        if (!line.equals(complaint)) note(line);
        complaint = line;
    }

    @Override protected void gauges() {
        measure("took", name(), 0);
        measure("failed", name(), 0);
    }

    @Override protected void obey(Action action) {
        if (!action.is("restart", name())) return;
        hasFreshHeap = true;
        reboot(RESTART);
    }
}

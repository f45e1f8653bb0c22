package distsys.outage.cells;

import distsys.algo.oncall.CellSoftware;
import distsys.algo.oncall.CellSoftware.Renewal;
import distsys.model.NodeId;
import distsys.model.Work;
import distsys.outage.Action;
import distsys.outage.Counter;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.cells.Variant.Weakness;
import java.util.ArrayList;
import java.util.List;

/** Renews leases. Each response carries the cell's membership list, and takes 1 ms per kilobyte on a good host. */
final class Metadata extends Service {

    private static final int CONNECTIONS = 10, MOST_WORKERS = 64, MOST_WAITING = 2_000;
    /** After a restart, requests take this many times as long until the cache is warm. */
    private static final int COLD = 2;
    private static final long RESTART = 5_000, WARM_UP = 90_000, ADMIN_TIMEOUT = 1_000;

    private record Job(NodeId from, Renewal request, long arrived) {}
    private record Done(int number, int life, Job job, long began) {}
    private record Stalled(boolean isNetwork, int seconds) {}

    private final transient CellSoftware software;
    private final transient Variant variant;
    private final transient boolean isStalled;
    private final transient int cell, kilobytes;
    private final transient List<Job> queue = new ArrayList<>();
    private transient int busy, jobs, life, hosts = 1, leaked;
    private transient long warmAt;
    private transient boolean isRolledBack, isCellPaused;
    private int waiting;

    Metadata(Site<CellSoftware> site, Variant variant, int cell) {
        super(site);
        software = site.software();
        this.variant = variant;
        this.cell = cell;
        isStalled = site.mode() != Site.Mode.HEALTHY && (variant.isNetwork() || variant.cell() == cell);
        kilobytes = variant.has(cell, Weakness.LISTS) ? 200 : 50;
    }

    @Override protected void begin() {
        queue.clear();
        busy = 0;
        // The requests that timed out during a restart have abandoned their connections, too.
        leaked = leaked > 0 && !isRolledBack && !isCellPaused ? leaked : 0;
        if (life++ > 0) warmAt = time() + WARM_UP;
        else if (isStalled) after(seconds(variant.second() + variant.seconds()), new Stalled(variant.isNetwork(), variant.seconds()));
    }

    private long cost() {
        return (long) kilobytes * (variant.has(cell, Weakness.HOST) ? 4 : 1) * (time() < warmAt ? COLD : 1) / (hosts == 1 ? 1 : 3);
    }

    @Override protected void handle(NodeId from, Object message) {
        switch (message) {
            case Renewal request -> admit(new Job(from, request, time()));
            case Done done when done.life() == life -> finish(done);
            case Stalled(boolean isNetwork, int seconds) -> {
                note("WARN no requests handled for " + seconds + " s; see this host's totals");
                increase(isNetwork ? Counter.LINK_DOWN_SECONDS : Counter.GC_SECONDS, seconds);
                if (variant.has(cell, Weakness.CONNECTIONS)) leaked = CONNECTIONS - 1;
            }
            default -> { }                                  // work from before a restart
        }
        while (!queue.isEmpty() && busy < Math.min(software.workers(), MOST_WORKERS)) take();
        waiting = queue.size();
    }

    private void admit(Job job) {
        if (random().nextInt(CONNECTIONS) < leaked) trace(job, time(), "dropped: could not get a connection");
        else if (queue.size() < MOST_WAITING && software.admits(queue.size())) queue.add(job);
        else trace(job, time(), "dropped: queue full");
    }

    private void take() {
        int index = software.next(queue.stream().map(Job::request).toList());
        Job job = queue.remove(Math.clamp(index, 0, queue.size() - 1));
        if (software.skips(job.request(), time(), cost())) return;
        busy++;
        after(Work.compute(ms(cost())), new Done(jobs++, life, job, time()));
    }

    private void finish(Done done) {
        busy--;
        long took = time() - done.began();
        measure("answered", name(), 1);
        measure("cost", name(), took);
        trace(done.job(), done.job().arrived(), "waited " + (done.began() - done.job().arrived()) + " ms, worked " + took + " ms, sent "
                + kilobytes + " kB");
        send(done.job().from(), new Storage.Granted(done.job().request().asked()));
    }

    private void trace(Job job, long began, String text) {
        String trace = Storage.renewalTrace(job.from().name(), job.request().asked());
        if (trace != null) span(trace, began, text);
    }

    @Override protected void gauges() {
        measure("answered", name(), 0);
        measure("queue", name(), queue.size());
    }

    @Override protected void obey(Action action) {
        isRolledBack |= action.is("rollback", name());
        isCellPaused = action.is("pause", "cell-" + cell) || isCellPaused && !action.is("resume", "cell-" + cell);
        if (action.is("restart", name())) reboot(RESTART);
        if (!action.is("add-capacity", name())) return;
        // The administrative request waits behind the others.
        if (queue.size() * cost() > ADMIN_TIMEOUT || leaked > 0) {
            refuse("ERROR admin request add-capacity timed out");
        } else {
            hosts = 3;
            note("INFO now running on 3 hosts");
        }
    }
}

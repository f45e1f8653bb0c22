package distsys.outage.chat;

import distsys.algo.oncall.ChatSoftware;
import distsys.model.NodeId;
import distsys.outage.Action;
import distsys.outage.Service;
import distsys.outage.Site;
import distsys.outage.Timetable;
import distsys.outage.chat.Variant.Job;
import distsys.outage.chat.Variant.Weakness;
import distsys.trace.Plural;
import java.util.ArrayDeque;
import java.util.List;

/** Holds a third of the membership table, and runs one query at a time. */
final class Shard extends Service {

    static final int COUNT = 3;
    /** Per channel. With one cache empty, that keeps a shard half busy; three times the work is too much. */
    private static final long COST = 160;
    /** How many times as long a query takes on a slow host, and on a newly promoted replica. */
    private static final int SLOW = 3, COLD = 2;
    private static final long FAILOVER = 5_000, WARM_UP = 60_000;

    record Select(int request, List<Integer> channels, long due) {}
    record Rows(int request, List<Channel> channels) {}
    record Dropped(int request) {}
    private record Waiting(Select query, long arrived) {}
    private record Done(Waiting job, long began) {}
    private enum Timer { VISIT }

    private final transient ChatSoftware software;
    private final transient Variant variant;
    private final transient int index;
    private final transient ArrayDeque<Waiting> queue = new ArrayDeque<>();
    private transient boolean isSlow, isBusy;
    /** {@code unreported} is the work that has begun and is not yet on the dashboard. */
    private transient long warmAt, freeAt, unreported;
    private int waiting;

    Shard(Site<ChatSoftware> site, Variant variant, int index) {
        super(site);
        software = site.software();
        this.variant = variant;
        this.index = index;
        isSlow = variant.weakness() == Weakness.SHARD && variant.shard() == index;
    }

    static String nameOf(int index) {
        return "db-" + (index + 1);
    }

    @Override protected void begin() {
        queue.clear();
        isBusy = false;
        unreported = 0;
        if (time() == 0) after(seconds(variant.second() - 2 + index * Job.BETWEEN_HOSTS), Timer.VISIT);
    }

    @Override protected void handle(NodeId from, Object message) {
        if (message == Timer.VISIT) note(variant.job().other().logLine);
        if (message instanceof Select query) queue.add(new Waiting(query, time()));
        if (message instanceof Done(Waiting job, long began)) finish(job, began);
        while (!isBusy && !queue.isEmpty()) take(queue.remove());
        waiting = queue.size();
    }

    private void take(Waiting job) {
        long waited = time() - job.arrived();
        long cost = job.query().channels().size() * COST * (isSlow ? SLOW : time() < warmAt ? COLD : 1);
        measure("wait", name(), waited);
        if (software.runs(waited, cost, job.query().due() - time())) {
            isBusy = true;
            freeAt = time() + cost;
            unreported += cost;
            after(ms(cost), new Done(job, time()));
        } else {
            trace(job, waited, "was dropped");
            send(node(Web.NAME), new Dropped(job.query().request()));
        }
    }

    private void finish(Waiting job, long began) {
        isBusy = false;
        List<Integer> ids = job.query().channels();
        measure("cost", name(), (double) (time() - began) / ids.size());
        trace(job, began - job.arrived(), "ran for " + (time() - began) + " ms");
        send(node(Web.NAME), new Rows(job.query().request(), ids.stream().map(id -> new Channel(id, members(id))).toList()));
    }

    private int members(int channel) {
        if (variant.isShardedByUser()) return 1 << index;
        return channel % COUNT == index ? Channel.EVERYONE : 0;
    }

    private void trace(Waiting job, long waited, String outcome) {
        String trace = traceOf(Clients.NAME, job.query().request());
        if (trace == null) return;
        span(trace, job.arrived(), "a query for " + Plural.of(job.query().channels().size(), "channel") + " waited " + waited + " ms and "
                + outcome);
    }

    @Override protected void gauges() {
        long ahead = Math.max(0, freeAt - time());
        measure("busy", name(), (unreported - ahead) / (10.0 * Timetable.SLOT));
        measure("wait", name(), 0);
        unreported = ahead;
    }

    @Override protected void obey(Action action) {
        if (!action.is("failover", name())) return;
        isSlow = false;
        warmAt = time() + FAILOVER + WARM_UP;
        reboot(FAILOVER);
    }
}

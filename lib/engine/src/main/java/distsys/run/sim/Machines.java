package distsys.run.sim;

import distsys.model.Work;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.run.Use;
import distsys.run.world.Recorder;
import distsys.trace.Canon;
import java.util.ArrayList;
import java.util.List;

/** Decides when the {@link Work} that nodes give their machines begins and ends. */
final class Machines {

    private final Settings settings;
    private final CurrentEvent event;
    private final EventQueue queue;
    private final Recorder recorder;
    /** The faults that make machines slow: each piece of work asks them. */
    private final List<Fault.SlowsWork> slowdowns = new ArrayList<>();
    private final List<Use> uses = new ArrayList<>();

    Machines(Settings settings, CurrentEvent event, EventQueue queue, Recorder recorder) {
        this.settings = settings;
        this.event = event;
        this.queue = queue;
        this.recorder = recorder;
        settings.faults().forEach(this::heed);
    }

    void heed(Fault fault) {
        if (fault instanceof Fault.SlowsWork slowdown) slowdowns.add(slowdown);
    }

    /** What the machines were busy with. */
    List<Use> uses() {
        return uses;
    }

    /** @param done the timer that fires when the work is done */
    void start(SimNode node, Work work, Item done) {
        boolean isKept = uses.size() < settings.keep();
        var job = new Units.Job(work, done, event.now, isKept ? uses.size() : -1);
        if (isKept) uses.add(null);
        plan(node, job);
    }

    /** If this timer stands for work, gives that up, and lets the jobs behind it move forward. */
    void cancel(SimNode node, Item timer) {
        if (!node.hasUnits()) return;
        for (Units.Job next : node.units().without(timer, event.now, job -> giveUp(node, job))) {
            Item later = next.item;
            next.item = Item.timer(event.now, node.index, later.what, later.cause, later.said,
                    later.key);
            node.put(next.item);
            later.cancelled = true;
            plan(node, next);
        }
    }

    void crash(SimNode node) {
        node.clearUnits(job -> giveUp(node, job));
    }

    private void plan(SimNode node, Units.Job job) {
        node.units().place(job, event.now, placed -> duration(node, placed));
        keep(node, job, job.begins, job.ends);
        job.item.time = job.ends;
        recorder.due(job.item.cause, job.ends);
        queue.add(job.item);
    }

    /** In nanoseconds. */
    private long duration(SimNode node, Units.Job job) {
        long nanos = node.units().machine().nanos(job.work);
        for (Fault.SlowsWork slowdown : slowdowns) {
            double factor = slowdown.timesSlower(node.index, job.begins);
            if (factor != 1) nanos = Math.round(nanos * factor);
        }
        return nanos;
    }

    /** Nobody waits for this job any more: it ends here, begun or not. */
    private void giveUp(SimNode node, Units.Job job) {
        keep(node, job, Math.min(job.begins, event.now), event.now);
    }

    private void keep(SimNode node, Units.Job job, long begins, long ends) {
        if (job.kept < 0) return;
        uses.set(job.kept, new Use(node.id, job.work.part(), job.unit,
                Canon.name(job.item.what.getClass()), job.asked, begins, ends));
    }
}

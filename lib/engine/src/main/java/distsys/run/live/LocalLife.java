package distsys.run.live;

import distsys.model.Context;
import distsys.model.Disk;
import distsys.model.Draws;
import distsys.model.Interval;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Signed;
import distsys.model.Steps;
import distsys.model.Work;
import distsys.run.Fault;
import distsys.run.Script;
import distsys.run.world.Blame;
import distsys.run.world.CaughtErrors;
import distsys.run.world.Keyring;
import distsys.run.world.Outside;
import distsys.run.world.Purpose;
import distsys.trace.Canon;
import distsys.trace.Immutable;
import distsys.trace.LogLine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A node in this JVM, and what it sees of the world. */
final class LocalLife extends Life implements Context {

    private final LiveRun<?> run;
    private final Supplier<? extends Node<?>> factory;
    /** The incarnation before this one: handlers of one node never overlap, not even those of one that was killed. */
    private final Life before;
    private volatile Node<?> node;
    private final Disk disk;
    private long key, drawn;
    private volatile boolean stopped;
    /** At first the creator, which may construct a node only to inspect it. */
    private Thread handlerThread = Thread.currentThread();

    LocalLife(LiveRun<?> run, LiveHost host, Supplier<? extends Node<?>> factory, Life before) {
        super(host);
        this.run = run;
        this.factory = factory;
        this.before = before;
        disk = new GuardedDisk(run, this);
    }

    @Override boolean isThereAtOnce() {
        return true;
    }

    @Override Node<?> node() {
        return node;
    }

    @Override void kill() {
        if (crashed && node instanceof Script script) script.crash();
        super.kill();
    }

    @Override void body() throws InterruptedException {
        if (before != null) before.join(Duration.ofDays(1));
        if (before != null && before.node() instanceof Script script && Script.hasEnded(script)) node = script;
        handlerThread = Thread.currentThread();
        Steps.Meter meter = Steps.meter();
        try {
            for (Job job = run.next(this); job != null; job = run.next(this)) {
                meter.begin(Steps.HANDLER_BUDGET);
                try {
                    handle(job);
                } finally {
                    meter.end();
                }
            }
        } finally {
            if (node instanceof Script script && !crashed) script.close();
            if (node instanceof Lifecycle.Stoppable stoppable) {
                stopped = true;
                Thread.interrupted();                   // a crash interrupts this thread, but the node may have to wait for its own
                stoppable.stop(crashed);
            }
        }
    }

    private void handle(Job job) {
        key = job.key();
        drawn = 0;
        try {
            if (job.what() == null) {
                if (!Script.hasEnded(node)) node = Lifecycle.create(this, factory);
                Lifecycle.start(node);
            } else if (changed(job) instanceof String changed) {
                run.fails(this, changed);
                return;
            } else {
                Lifecycle.receive(node, job.sender() == null ? host.id() : job.sender(), job.what());
            }
            Outside.Changed shared = run.outside(node.getClass());
            if (shared != null) {
                run.fails(this, shared.getMessage(), shared);
                return;
            }
            Map<String, String> fields = run.settings.states() ? Canon.fields(node) : null;
            run.ends(this, fields);
        } catch (Steps.Stopped | Killed over) {
            throw new Killed();
        } catch (Throwable thrown) {
            CaughtErrors.report(thrown);
            run.fails(this, Blame.sentence(host.id(), node == null ? null : node.getClass(), job.what(), run.now(), thrown), thrown);
        }
    }

    /** What is wrong with a message that was changed on its way, or null. */
    private static String changed(Job job) {
        return job.sender() == null || Immutable.is(job.what()) ? null : Blame.changed(job.text(), job.sender(), job.what());
    }

    // ------------------------------------------------------------------ what the node sees

    @Override public NodeId id() {
        return host.id();
    }

    @Override public List<NodeId> members() {
        return run.ids;
    }

    @Override public List<NodeId> peers() {
        return host.peers;
    }

    @Override public List<NodeId> group() {
        return run.group(host.id().index());
    }

    @Override public Duration now() {
        return run.look(host::now);
    }

    @Override public long nanoTime() {
        return run.look(() -> host.clock().monotonic(run.now()));
    }

    @Override public boolean isActive(String call) {
        if (stopped || Thread.currentThread() == handlerThread) return !stopped;
        throw new IllegalStateException(id() + " used " + call + " from another thread; only its handlers and tasks may do that");
    }

    @Override public Interval trueTime() {
        return run.look(host::trueTime);
    }

    /** Drawn as the simulator draws: by the event that is handled, so an equal causal history has equal draws. */
    @Override public Draws random() {
        return () -> Purpose.NODE.draw(key, drawn++);
    }

    @Override public Disk disk() {
        return disk;
    }

    @Override public void send(NodeId to, Object msg) {
        if (!stopped) run.sends(this, to, msg, Canon.text(msg));
    }

    @Override public void after(Duration delay, Object msg) {
        if (!stopped) run.sets(this, delay, msg, Canon.text(msg));
    }

    /** Without machines it takes as long as it takes alone, on a straggler longer. */
    @Override public void after(Work work, Object msg) {
        double times = 1;
        for (Fault fault : run.settings.faults()) if (fault instanceof Fault.SlowsWork slow) times *= slow.timesSlower(host.id().index(), run.now());
        after(Duration.ofNanos(Math.round(work.alone().toNanos() * times)), msg);
    }

    @Override public void cancel(Object msg) {
        if (!stopped) run.cancels(this, msg);
    }

    @Override public void log(String text) {
        if (!stopped) run.logs(this, new LogLine(now(), text));
    }

    @Override public <T> Signed<T> sign(T content) {
        return new Signed<>(content, id(), Keyring.sign(run.settings.seed(), id(), content));
    }

    @Override public boolean genuine(Signed<?> signed) {
        return Keyring.verify(run.settings.seed(), signed);
    }
}

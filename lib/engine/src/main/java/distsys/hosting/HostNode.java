package distsys.hosting;

import distsys.model.Draws;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Steps;
import distsys.trace.hidden.DigestedLine;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.concurrent.ScheduledExecutorService;

/**
 * A node that hosts an ordinary Java library. Give the library this node's {@link #executor()}, {@link #clock()} and {@link #generator()},
 * and it runs in virtual time, the same way in every run of a seed. All three work in field initializers. Declare fields that hold the
 * library's objects {@code transient}, which keeps them out of pictures.
 *
 * <p>No JDK call is redirected: a library's own threads, sleeps, sockets, files and readings of the system clock are not simulated.
 *
 * @param <M> the messages and timers that this node handles
 */
public abstract class HostNode<M> extends Node<M> implements Lifecycle.Stoppable {

    /** Not 1970, because libraries take a timestamp of 0 to mean "long ago". */
    private static final Instant EPOCH = Instant.parse("2024-01-01T00:00:00Z");
    private static final ThreadLocal<HostNode<?>> RUNNING = new ThreadLocal<>();

    private final transient NodeExecutor tasks = new NodeExecutor(this);
    private final transient Clock wallClock = ((InstantSource) this::readClock).withZone(ZoneOffset.UTC);
    private final transient Random seeded = new Random(drawSeed());

    /** Called when the node starts, and on a new instance after each restart. */
    protected void boot() {}

    /** Called for each message, and for each timer that was set with {@code after(…)}. */
    protected abstract void handle(NodeId from, M msg);

    /**
     * Called after each event, once the tasks that it made ready have run. Poll the library here, or copy its state into fields.
     * If this submits tasks without a delay, they run and it is called again.
     */
    protected void idle() {}

    /** Override this to release what the library holds. Tasks no longer run, and closing the executor returns at once. */
    @Override public void stop(boolean crashed) {}

    /**
     * This node's executor, which behaves like a {@code ScheduledThreadPoolExecutor} with one thread. Tasks take no virtual time and are
     * never interrupted. Those without a delay run when the current handler returns, or earlier if it waits for them. A task's exception
     * goes to its future and to the node's log. The run fails if a task throws an {@link Error}, or if a call would have to block.
     * All nodes of a simulated run share one thread, and so the value of a {@link ThreadLocal}.
     *
     * <p>That value also survives a restart, and can reach the next run. Set it at the start of
     * each task, or keep it in the node instead.
     *
     * <p>A crash discards all tasks. In other respects, they behave as follows:
     * <ul>
     * <li>A task without a delay is part of the event that submitted it.
     * <li>A task with a delay has a timer, which is named after its class or the class that
     *     contains its lambda: {@code Task(name="Heartbeat", number=3)}.
     * <li>After a pause of the node, a fixed-rate task makes up the runs that it missed. A
     *     fixed-delay task does not.
     * <li>A {@code CompletableFuture} catches whatever its stages throw, even a failed assertion,
     *     so check its result yourself.
     * <li>If a handler waits in {@code get}, {@code invokeAll}, {@code invokeAny},
     *     {@code awaitTermination} or {@code close}, the tasks that are ready run. The run fails if
     *     time would have to pass, or if one task waits for another.
     * <li>If a task interrupts its own thread, the flag is cleared when the task ends. In a cell,
     *     the run fails if the task goes on for about 1,000 more steps.
     * <li>If the hosted code calls {@code Thread.interrupt} anywhere, an interrupt from outside,
     *     such as a test's timeout, can be cleared too. A notebook's stop button always works.
     * <li>The run fails if one event submits more than 100,000 tasks, or reads the clock 10 million
     *     times, because time cannot advance during an event.
     * </ul>
     */
    public final ScheduledExecutorService executor() {
        return tasks;
    }

    /**
     * This node's wall clock, in UTC: 2024-01-01T00:00Z plus {@code now()}. It is subject to the run's skew, drift and clock jumps.
     * It does not advance during an event, so a loop that waits for it, or for {@link #nanoTime}, fails the run.
     */
    public final Clock clock() {
        return wallClock;
    }

    /** A {@link java.util.random.RandomGenerator} whose seed comes from the run's, and differs between nodes and restarts. */
    public final Random generator() {
        return seeded;
    }

    /** The counterpart of {@link System#nanoTime}, which the executor uses too. It drifts with the node's clock, but never jumps. */
    public final long nanoTime() {
        return tasks.read();
    }

    /**
     * For logging adapters: writes to the log of the host node that is running on this thread, and returns whether there is one.
     * Identity hashes, as in {@code Object@1b6d3586}, are removed because they differ between runs. A number of up to six
     * digits after a simple name, as in {@code Entry@1024}, is kept, but left out of the digest, since a hash may be that short.
     *
     * <p>The same goes for up to four hexadecimal digits. Digests and {@code repeatable()} ignore
     * all such numbers, even those that are data. A number of seven or eight digits cannot be told
     * from a hash, so log it in another form.
     */
    public static boolean logInRun(String text) {
        String shown = IdentityHashes.removeFrom(text), digested = IdentityHashes.removeAllFrom(text);
        HostNode<?> node = RUNNING.get();
        if (node == null) return DigestedLine.during(shown, digested, () -> Lifecycle.logInConstructor(shown));
        if (Lifecycle.isActive(node, "log(…)")) DigestedLine.log(node, shown, digested);
        return true;
    }

    /** Override {@link #boot} instead. */
    @Override protected final void start() {
        runEvent(this::boot);
    }

    /** Override {@link #handle} instead. */
    @Override protected final void receive(NodeId from, M msg) {
        runEvent(msg instanceof NodeExecutor.Task timer ? () -> tasks.fired(timer) : () -> handle(from, msg));
    }

    private void runEvent(Runnable handler) {
        HostNode<?> outer = RUNNING.get();
        RUNNING.set(this);
        try {
            handler.run();
            tasks.drain();
            Steps.step();                   // throws again if a CompletableFuture caught the error that ended an endless loop
        } finally {
            RUNNING.set(outer);
        }
    }

    private Instant readClock() {
        tasks.read();
        return EPOCH.plus(now()).plusNanos(tasks.lead());
    }

    private long drawSeed() {
        Draws draws = random();
        try {
            return draws.nextLong();
        } catch (IllegalStateException explorerRefuses) {
            throw new IllegalStateException("a HostNode cannot be explored, because a library's state cannot be copied;"
                    + " use cluster(…).seeds(…) instead", explorerRefuses);
        }
    }

    @SuppressWarnings("unchecked")          // receive(…) intercepts these timers, so no subclass sees one as an M
    final void setTaskTimer(long nanos, NodeExecutor.Task timer) {
        after(Duration.ofNanos(nanos), (M) timer);
    }

    @SuppressWarnings("unchecked")
    final void cancelTaskTimer(NodeExecutor.Task timer) {
        cancel((M) timer);
    }
}

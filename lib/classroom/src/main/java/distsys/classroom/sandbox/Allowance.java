package distsys.classroom.sandbox;

import distsys.run.Heap;
import distsys.trace.Plural;
import java.time.Duration;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * What one submission may use in all of its processes together: time, and the grader's memory, which holds what its nodes send and log.
 * Only the limits on bytes cost points, because they are the same on every machine. Safe for several threads.
 */
final class Allowance implements AutoCloseable {

    /** Why a submission was ended. */
    enum Cause {
        /** It would happen on any machine, and costs the property that was being checked. */ BYTES,
        /** A faster machine might have finished. */ BUDGET,
        /** The grader's heap filled up, or something else killed the process. */ MACHINE
    }

    /** @param why as the words after "it" */
    private record Ending(Cause cause, String why) {}

    /** Bytes of one simulated run: over 3 KB for each of the 20,000 events that a run usually may have. */
    private static final long RUN = 64_000_000;
    /** Bytes of one trial, which keeps the traces of all its runs. */
    private static final long TRIAL = 200_000_000;
    /** The heap is looked at whenever a submission has sent this many more bytes. */
    private static final long LOOK = 4_000_000;
    /** The share of the grader's heap that may be in use after a collection. */
    private static final double HEAP = 0.6;
    private static final Set<Allowance> RUNNING = ConcurrentHashMap.newKeySet();

    private final Duration budget;
    private final BooleanSupplier heapIsFull;
    private final AtomicLong used = new AtomicLong();
    private final AtomicReference<Ending> ending = new AtomicReference<>();
    private long bytes, trialBegan, runBegan;
    /** The most bytes of any one trial. */
    private volatile long peak;

    /** @param budget the time that the submission may spend computing or blocked; waiting for a core is free */
    Allowance(Duration budget) {
        this(budget, () -> Heap.isFullerThan(HEAP));
    }

    Allowance(Duration budget, BooleanSupplier heapIsFull) {
        this.budget = budget;
        this.heapIsFull = heapIsFull;
        RUNNING.add(this);
    }

    /** Why the submission is not to be asked anything more, as the words after "it"; empty while it is within its limits. */
    String spent() {
        return ending.get() == null ? "" : ending.get().why();
    }

    /** Null while it is within its limits. */
    Cause cause() {
        return ending.get() == null ? null : ending.get().cause();
    }

    void used(Duration time) {
        if (used.addAndGet(time.toNanos()) <= budget.toNanos()) return;
        end(Cause.BUDGET, "used up its budget of " + Plural.of(budget.toSeconds(), "second"));
    }

    /** A signal that the grader did not send has ended one of its processes. */
    void killed() {
        end(Cause.MACHINE, "was killed by the system");
    }

    /** Another property is about to be checked, in another process. */
    void forgiveBytes() {
        if (cause() != Cause.BYTES) return;
        ending.set(null);
        beginTrial();
        peak = 0;
    }

    void beginTrial() {
        trialBegan = bytes;
        beginRun();
    }

    /** A simulated run begins. Only the thread that grades calls this and {@link #received}. */
    void beginRun() {
        runBegan = bytes;
    }

    void received(int count) {
        bytes += count;
        peak = Math.max(peak, bytes - trialBegan);
        if (bytes - runBegan > RUN) end(Cause.BYTES, "sent, logged or wrote more than " + RUN / 1_000_000 + " MB in one run");
        if (peak > TRIAL) end(Cause.BYTES, "sent, logged or wrote more than " + TRIAL / 1_000_000 + " MB on one seed");
        if (bytes / LOOK == (bytes - count) / LOOK || !heapIsFull.getAsBoolean()) return;
        // By the trial, not in total: a right answer to a long check sends a lot, too, but in small trials.
        RUNNING.stream().max(Comparator.comparingLong(one -> one.peak)).orElse(this)
                .end(Cause.MACHINE, "needed more memory than the grader has");
    }

    private void end(Cause cause, String why) {
        ending.compareAndSet(null, new Ending(cause, why));
    }

    @Override public void close() {
        RUNNING.remove(this);
    }
}

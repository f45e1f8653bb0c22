package distsys.judge.workload;

import distsys.judge.check.Verdict;
import distsys.model.Steps;
import distsys.run.Prints;
import distsys.run.Thrown;
import distsys.run.maelstrom.LockStep;
import distsys.trace.Plural;
import java.util.Comparator;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;

/**
 * A workload on {@code count} consecutive seeds, up to the lowest one that does not pass.
 *
 * @param run     of that seed; if all pass, of the lowest seed that has tested all that was asked, or else of the first
 * @param repeats whether a second run of it had the same events and the same result
 */
public record SeedSweep(long first, long count, Examination run, boolean repeats) {

    /** How many events a run keeps if somebody will debug it: enough for all of challenge 3d. */
    public static final int LONG_TRACE = 500_000;

    /**
     * Runs the seeds from that of {@code options} on, on all cores. Memory does not grow with {@code count}.
     *
     * @param simulator makes one run that keeps this many events
     * @param finished  called after each run, from any thread
     * @throws IllegalArgumentException if the last seed does not fit into a {@code long}
     */
    public static SeedSweep of(Options options, long count, BiFunction<Options, Integer, Examination> simulator, Runnable finished) {
        long first = options.seed();
        if (first + count - 1 < first) throw new IllegalArgumentException("the highest possible seed is " + Long.MAX_VALUE);
        var next = new AtomicLong();
        var failed = new ConcurrentSkipListMap<Long, Examination>();
        var notable = new AtomicReference<Examination>();
        var passesFirst = Comparator.comparing((Examination run) -> run.verdict() != Verdict.PASS)
                .thenComparing(run -> run.options().seed());
        try (var _ = Prints.leftOut()) {
            // Seeds are taken in order and a run that has begun is finished, so timing cannot hide a lower failure.
            onAllCores(() -> {
                while (failed.isEmpty() && !Thread.currentThread().isInterrupted()) {
                    long i = next.getAndIncrement();
                    if (i >= count) return;
                    Examination run = simulator.apply(options.withSeed(first + i), 0);
                    notable.updateAndGet(best -> best == null || passesFirst.compare(run, best) < 0 ? run : best);
                    if (!run.isSound()) failed.put(i, run);
                    finished.run();
                }
            });
            Examination found = failed.isEmpty() ? notable.get() : failed.firstEntry().getValue();
            Examination again = simulator.apply(found.options(), LONG_TRACE);
            boolean repeats = again.account().trace().digest() == found.account().trace().digest()
                    && LockStep.isSameReason(again.why(), found.why());
            if (!repeats) again.doubt("seed " + again.options().seed() + " did not repeat, so not everything was simulated");
            // Only the second run has a trace, but it must not hide a failure of the first.
            return new SeedSweep(first, count, failed.isEmpty() || again.verdict() == found.verdict() ? again : found, repeats);
        }
    }

    private static void onAllCores(Runnable work) {
        int cores = Runtime.getRuntime().availableProcessors();
        ExecutorService pool = Executors.newFixedThreadPool(cores, Thread.ofPlatform().daemon().name("sweep-", 0).factory());
        try {
            var workers = new ExecutorCompletionService<Void>(pool);
            for (int i = 0; i < cores; i++) workers.submit(work, null);
            for (int i = 0; i < cores; i++) workers.take().get();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            Steps.poll();                                   // throws if the learner pressed stop
            throw new IllegalStateException("interrupted", stopped);
        } catch (ExecutionException e) {
            throw Thrown.again(e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }

    /** Whether the chosen run did not pass, so that the user will want to repeat it. */
    public boolean needsALook() {
        return run.verdict() != Verdict.PASS;
    }

    /** What the sweep found, and whether it can be repeated. */
    public String summary() {
        long seed = run.options().seed();
        String range = first + " to " + (first + count - 1);
        String found = switch (run.verdict()) {
            case PASS -> Plural.of(count, "seed") + " passed (" + range + ").";
            case FAIL -> "Seed " + seed + " is the first of seeds " + range + " that fails.";
            case UNKNOWN -> run.isSound() ? "None of seeds " + range + " failed, but none tested all that was asked."
                    : "Seed " + seed + " is the first of seeds " + range + " without a verdict, so the sweep stopped there.";
        };
        return found + " A second run of seed " + seed + (repeats ? " was identical."
                : " was different, so it is not repeatable: the node depends on something outside the simulator, such as a file.");
    }
}

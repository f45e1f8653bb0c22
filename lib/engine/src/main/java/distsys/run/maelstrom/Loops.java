package distsys.run.maelstrom;

import distsys.model.Steps;
import distsys.run.Heap;
import distsys.trace.Times;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Finds the line of an endless loop in a Java node that the workbench has compiled. The workbench inserts calls of the public methods.
 *
 * <p>No count proves that a loop is endless. A process therefore only warns and keeps running, and {@link Silence} decides. In virtual
 * time nothing else could end the run, so the handler is stopped, at limits far above those of a notebook's cell. A slow loop would take
 * minutes to reach them, so real time and memory are limited too.
 */
public final class Loops {

    /** A method counts this many iterations in a local variable before they are added up, which keeps a tight loop fast. */
    private static final int BATCH = 1 << 10;
    /** Most loops end before this iteration, and so never read the clock. */
    private static final int FIRST_TIMED = 8;
    /** Reporting fewer iterations than this would take longer than running them. */
    private static final int FEWEST_REPORTED = 32;
    /** A few seconds of the tightest loop. */
    private static final long MOST_ITERATIONS = 2_000_000_000L;
    /** Long enough that a tight loop reaches that count first, and so gets a verdict, even on a slow machine. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(20);
    /** These limits only protect the memory. A broadcast is a message to each peer. */
    private static final int MOST_EFFECTS = 1_000_000, MOST_BROADCASTS = 100_000;
    /** Low enough that even a slow loop gets there before its node's silence ends the run. */
    private static final long FIRST_WARNING = 10_000_000;
    /** For a loop that is slower still, in nanoseconds. It may be noticed twice as late, which is still within {@link Silence#LIMIT}. */
    private static final long SLOW_WARNING = Duration.ofSeconds(4).toNanos();
    /** Nanoseconds between two checks of the heap, each of which takes a lock. */
    private static final long HEAP_CHECK_INTERVAL = Duration.ofMillis(1).toNanos();
    /**
     * The rest of the heap is needed to report the failure, since the node's fields may keep what the loop has allocated. The serial
     * collector can give up when only 92% is in use, and {@link Heap} looks halfway between this share and all of it.
     */
    private static final double FULL_HEAP = 0.75;
    private static final String WARNING = "a handler is still running after ", LAST_SEEN = "last seen in the loop at ";

    private static final ThreadLocal<Usage> USAGE = ThreadLocal.withInitial(Usage::new);

    /** What a thread's current handler has done. */
    static final class Usage {
        private long iterations, effects, broadcasts, nextWarning;
        /** The loop that last read the clock; null if none has. */
        private String place;
        /** By {@link System#nanoTime}; valid only if there is a place. */
        private long startedAt, heapCheckedAt;
        private long timeLimit = TIME_LIMIT.toNanos();
        private boolean hasWarned;
        /** Null unless the thread runs the handlers of a process. */
        private Consumer<String> warnings;

        /** For the end of a sentence, as in " (last seen in the loop at Echo.java, line 7)"; empty if the handler was in no loop. */
        String lastLoop() {
            return place == null ? "" : " (" + LAST_SEEN + place + ")";
        }
    }

    /** A simulated handler has used up its real time. That depends on the machine, so it is not a verdict on the node. */
    static final class TimedOut extends Error implements distsys.run.world.Spoken {
        private static final long serialVersionUID = 1;

        private TimedOut(Usage usage) {
            super("the handler was stopped after " + Times.text(usage.timeLimit) + " of real time" + usage.lastLoop()
                    + "; is that loop, or one around it, endless?");
        }
    }

    /** An {@code Error}, so that {@code catch (Exception e)} lets it through. */
    private static final class LimitExceeded extends Error implements distsys.run.world.Spoken {
        private static final long serialVersionUID = 1;

        LimitExceeded(long limit, String what, String place) {
            super("the handler was stopped after " + describe(limit, what, place) + "; is there an endless loop?");
        }
    }

    private Loops() {}

    /**
     * Called whenever a method's count of iterations is a power of two, so that a slow loop is noticed long before it completes a batch.
     *
     * @param place of the loop that ran the last iteration, such as {@code Echo.java, line 7}
     * @return the count with which the method continues
     */
    public static int iterate(int count, String place) {
        if (count < FIRST_TIMED) return count;
        Usage usage = USAGE.get();
        boolean limited = isLimited(usage);
        if (count == BATCH) countBatch(usage, limited, place);
        if (limited || usage.warnings != null) checkTimeAndMemory(usage, place);
        return count % BATCH;
    }

    private static void countBatch(Usage usage, boolean limited, String place) {
        usage.iterations += BATCH;
        if (limited && usage.iterations > MOST_ITERATIONS) throw new LimitExceeded(MOST_ITERATIONS, "loop iterations", place);
        if (usage.warnings != null && usage.iterations >= usage.nextWarning) {
            warn(usage, describe(usage.nextWarning, "loop iterations", place));
            usage.nextWarning *= 10;                    // it may have been in an earlier, finite loop
        }
    }

    private static void checkTimeAndMemory(Usage usage, String place) {
        long now = System.nanoTime();
        if (usage.place == null) {
            usage.startedAt = now;
            usage.heapCheckedAt = now;
        }
        usage.place = place;
        long elapsed = now - usage.startedAt;
        if (usage.warnings != null) {
            if (elapsed >= SLOW_WARNING && !usage.hasWarned) warn(usage, Times.text(SLOW_WARNING) + usage.lastLoop());
            return;
        }
        if (elapsed >= usage.timeLimit) throw new TimedOut(usage);
        if (now - usage.heapCheckedAt >= HEAP_CHECK_INTERVAL) {
            usage.heapCheckedAt = now;
            if (Heap.isFullerThan(FULL_HEAP)) throw new OutOfMemoryError("the heap is almost full");
        }
    }

    private static void warn(Usage usage, String extent) {
        usage.hasWarned = true;
        usage.warnings.accept(WARNING + extent);
    }

    /** Counts the iterations that a returning method has not reported yet. */
    public static void leave(int iterations) {
        if (iterations >= FEWEST_REPORTED) USAGE.get().iterations += iterations;
    }

    /** Counts one message, timer or log line. */
    public static void effect(String place) {
        Usage usage = USAGE.get();
        if (isLimited(usage) && ++usage.effects > MOST_EFFECTS) {
            throw new LimitExceeded(MOST_EFFECTS, "messages, timers and log lines", place);
        }
    }

    /** Counts one broadcast. */
    public static void broadcast(String place) {
        Usage usage = USAGE.get();
        if (isLimited(usage) && ++usage.broadcasts > MOST_BROADCASTS) throw new LimitExceeded(MOST_BROADCASTS, "broadcasts", place);
    }

    /** Whether this thread is in a simulated handler. Resets the counts if that handler is a new one. */
    private static boolean isLimited(Usage usage) {
        Steps.Meter meter = Steps.meter();
        if (usage.warnings != null || !meter.inScope()) return false;
        // The simulator gives each handler a fresh budget of steps. Taking one marks the handler as seen.
        if (meter.left() == Steps.HANDLER_BUDGET) {
            meter.step();
            usage.iterations = 0;
            usage.effects = 0;
            usage.broadcasts = 0;
            usage.place = null;
        }
        return true;
    }

    /** A process calls this before each handler, on the handler's thread. {@code warnings} gets one line at a time. */
    static void beginHandler(Consumer<String> warnings) {
        Usage usage = USAGE.get();
        usage.iterations = 0;
        usage.nextWarning = FIRST_WARNING;
        usage.place = null;
        usage.hasWarned = false;
        usage.warnings = warnings;
    }

    /** A simulation calls this between handlers, on their thread. The result describes the next handler. */
    static Usage nextHandler() {
        Usage usage = USAGE.get();
        usage.place = null;
        return usage;
    }

    /** Sets how much real time a simulated handler may take on this thread, and returns the previous limit. For tests. */
    public static Duration limitTime(Duration limit) {
        Usage usage = USAGE.get();
        Duration previous = Duration.ofNanos(usage.timeLimit);
        usage.timeLimit = limit.toNanos();
        return previous;
    }

    /** The sentence without {@link Usage#lastLoop}, which is a matter of timing if loops are nested. */
    static String withoutLastLoop(String sentence) {
        return sentence.replaceFirst(" \\(" + LAST_SEEN + ".*\\)", "");
    }

    /** Whether a process's line is one of those warnings. */
    static boolean isWarning(String line) {
        return line.startsWith(WARNING);
    }

    private static String describe(long count, String what, String place) {
        return String.format(Locale.ROOT, "%,d %s (%s)", count, what, place);
    }
}

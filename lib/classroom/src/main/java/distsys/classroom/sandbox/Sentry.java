package distsys.classroom.sandbox;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.locks.LockSupport;

/**
 * In a submission's process: ends it when the learner's code waits in real time, or goes on asking for memory that is not there. Neither
 * takes steps. From outside, waiting cannot be told from being starved on a busy machine; in here it can, so a right answer is never hit.
 */
final class Sentry {

    /** Exit codes of the process. */
    private static final int WAITED = 75, FULL = 76;

    private static final long LOOK_NANOS = 25_000_000;
    /** Looks at which the learner's code was waiting: half a second. */
    private static final int WAITS = 20;
    /** Collections of the whole heap within one call. One OutOfMemoryError takes a few. */
    private static final int COLLECTIONS = 20;

    private final Thread learners = Thread.currentThread();
    private final GarbageCollectorMXBean whole = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> collector.getName().equals("MarkSweepCompact")).findFirst().orElseThrow();     // of -XX:+UseSerialGC
    private volatile int calls;

    private Sentry() {}

    /** Watches the current thread from now on. */
    static Sentry post() {
        // halt(…) needs the class behind this call, and there may be no memory left to load it then.
        Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
        var sentry = new Sentry();
        Thread.ofPlatform().daemon().name("sentry").start(sentry::watch);
        return sentry;
    }

    /** What the call did that ended the process with this exit code, as the words after its name; empty if no sentry ended it. */
    static String reason(int exitCode) {
        return switch (exitCode) {
            case WAITED -> "waits in real time. No verdict does: leave the wait out; what a node does later is a timer.";
            case FULL -> "asked for more memory than there is, again and again: does something grow without bound?";
            default -> "";
        };
    }

    /** The next call of the learner's code begins. */
    void call() {
        calls++;
    }

    /** Allocates nothing: the heap may be full. */
    private void watch() {
        long before = whole.getCollectionCount();
        for (int waits = 0, call = calls; ; LockSupport.parkNanos(LOOK_NANOS)) {
            Thread.State state = learners.getState();
            if (state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING) waits++;
            if (waits >= WAITS) Runtime.getRuntime().halt(WAITED);
            if (call != calls) before = whole.getCollectionCount();
            call = calls;
            if (whole.getCollectionCount() - before >= COLLECTIONS) Runtime.getRuntime().halt(FULL);
        }
    }
}

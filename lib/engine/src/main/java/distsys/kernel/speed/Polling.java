package distsys.kernel.speed;

/**
 * How long a channel waits before it looks for the next request. JJava always sleeps 50 ms, even between the cells of "Run All". We look
 * again soon after a request, and back off while none comes. Public because JJava's classes call it; not for cells.
 */
public final class Polling {

    private static final long SHORTEST_MILLIS = 2, LONGEST_MILLIS = 50;
    /** Milliseconds since the last request. Each channel has its own thread. */
    private static final ThreadLocal<Long> IDLE = ThreadLocal.withInitial(() -> 0L);

    private Polling() {}

    /** This thread's channel has received a request. */
    public static void received() {
        IDLE.remove();
    }

    /** Sleeps for at most this many milliseconds. */
    public static void sleep(long millis) throws InterruptedException {
        Thread.sleep(Math.min(millis, nextPause()));
    }

    /** In milliseconds. */
    static long nextPause() {
        long idle = IDLE.get(), pause = Math.clamp(idle / 4, SHORTEST_MILLIS, LONGEST_MILLIS);
        IDLE.set(idle + pause);
        return pause;
    }
}

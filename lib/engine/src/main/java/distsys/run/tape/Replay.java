package distsys.run.tape;

import distsys.trace.Trace;

/** A way to make a run again and record its lines. */
@FunctionalInterface
public interface Replay {

    /** Records the handlers of the events numbered from {@code first} to {@code last}, both included. */
    Recording record(long first, long last);

    /**
     * @param shown the run, or its beginning with the digest of the whole
     * @param again makes it again, perhaps among other simulations and explorations; the one with the same digest is recorded.
     *              It may throw and start threads, and it runs twice if a handler is very long
     */
    static Replay of(Trace shown, Runnable again) {
        return (first, last) -> Session.record(shown, again, first, last);
    }

    /**
     * For code that runs without a trace: records the last few hundred outermost calls into probed code, whatever the window.
     *
     * @param again makes the calls on the thread that runs it; it may throw, and may be run several times
     */
    static Replay ofCalls(Runnable again) {
        return (_, _) -> Session.recordCalls(again);
    }
}

package distsys.run.tape;

import distsys.trace.Trace;

/** A way to make a run again and record its lines. */
@FunctionalInterface
public interface Replay {

    /** Records the handlers of the events numbered from {@code first} to {@code last}, both included. */
    Recording record(long first, long last);

    /**
     * @param shown the run, or its beginning with the digest of the whole
     * @param again makes it again, perhaps among other simulations and explorations; the one with the same digest is recorded
     */
    static Replay of(Trace shown, Runnable again) {
        return (first, last) -> Recording.refused("The source of these nodes is not known.");
    }
}

package distsys.run.search;

import distsys.model.Keyed;

/**
 * The runs of one search. Its amount is fixed in steps, each of which is a delivery, a loss, a timer
 * or a fault. So the same program and seed give the same runs on any machine.
 */
public final class Searcher {

    private static final long CHAINS = 0xC4A1;
    /** An ordinary run heals after this many steps at the latest. */
    private static final long SHORT_RUN = 2_000;
    /** What it costs to set a run up, in steps. */
    private static final long OVERHEAD = 20;
    /** One step in this many goes to long outages. */
    private static final int LONG_SHARE = 5;
    /** A long run's trace stays in memory. */
    private static final long LONGEST_RUN = 100_000;

    final Signals signals = new Signals();
    long timeScales;
    private final long seed, budget;
    private long spent, spentOnLong;
    private int runs;
    private Chain last;
    private boolean wasLong;

    /** @param steps how many the search takes; its last run is finished all the same */
    public Searcher(long seed, long steps) {
        this.seed = seed;
        budget = steps;
    }

    /** The faults for the next run, once the previous one is over; null if no steps are left. */
    public FaultSource next() {
        account();
        if (spent >= budget) return null;
        long leftForLong = (long) (budget / Tune.of("longShare", LONG_SHARE)) - spentOnLong;
        // They come last, because short runs find most bugs, and are easier to read.
        wasLong = leftForLong > 0 && budget - spent <= leftForLong;
        long most = wasLong ? Math.clamp(leftForLong, SHORT_RUN, LONGEST_RUN) : SHORT_RUN;
        last = new Chain(this, Keyed.stream(seed, CHAINS, runs++), most, wasLong);
        return last;
    }

    private void account() {
        if (last == null) return;
        long steps = last.run().steps() + OVERHEAD;
        spent += steps;
        if (wasLong) spentOnLong += steps;
        // Later runs show timeouts that have backed off, or that a fault has stretched.
        if (runs <= 3) timeScales |= last.run().timeScales();
        last = null;
    }

    /** How many runs it has handed out. */
    public int runs() {
        return runs;
    }

    /** How many steps they have taken, once the last of them is over. */
    public long steps() {
        account();
        return spent;
    }
}

package distsys.run.search;

import distsys.model.Keyed;

/**
 * The runs of one search. Its amount is fixed in steps, each of which is a delivery, a loss, a
 * timer or a fault. So the same program and seed give the same runs on any machine.
 */
public final class Chains {

    private static final long CHAINS = 0xC4A1;
    /** What it costs to set a run up, in steps. */
    private static final long OVERHEAD = 20;
    /** A long run's trace stays in memory. */
    private static final long LONGEST_RUN = 50_000;

    final Signals signals = new Signals();
    long timeScales;
    private final long seed, budget, forOutages;
    private long spent;
    private int runs, finished;
    private boolean couldStrike;
    private Chain last;

    /**
     * @param steps      how many the search takes; its last run is finished all the same
     * @param forOutages how many of them go to long outages. Those come last, because short runs
     *                   find most bugs, and are easier to read
     */
    public Chains(long seed, long steps, long forOutages) {
        this.seed = seed;
        budget = steps;
        this.forOutages = forOutages;
    }

    /** The faults for the next run, once the previous one is over; null if no steps are left. */
    public FaultSource next() {
        account();
        long left = budget - spent;
        if (left <= 0) return null;
        long longSteps = left <= forOutages ? Math.min(left, LONGEST_RUN) : 0;
        last = new Chain(this, Keyed.stream(seed, CHAINS, runs++), longSteps);
        return last;
    }

    /** Counts steps that a run has caused outside of its chain. */
    public void charge(long more) {
        spent += more;
    }

    private void account() {
        if (last == null) return;
        spent += last.run().steps() + OVERHEAD;
        if (last.hasRunDry()) finished++;
        couldStrike |= last.couldStrike();
        // Later runs show timeouts that have backed off, or that a fault has stretched.
        if (runs <= 3) timeScales |= last.run().timeScales();
        last = null;
    }

    /** Whether the program often has nothing left to do before a chain ends. */
    boolean isShortLived() {
        return 4 * finished > runs;
    }

    /** Whether a fault had anything to strike in one of the runs that are over. */
    boolean couldStrike() {
        return couldStrike;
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

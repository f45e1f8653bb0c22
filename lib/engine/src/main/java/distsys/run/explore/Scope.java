package distsys.run.explore;

import distsys.model.Copyable;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;

/** What an exploration covers: the verdict holds for this and no more. */
public final class Scope extends Copyable<Scope> {

    /** No limit, or for the clock: none. */
    public static final int ANY = -1;

    /** The default budget where the heap has 1.2 GB or more: some hundred megabytes, and a few seconds. */
    public static final long STATES = 3_000_000;

    /** Bytes of heap per state of the budget: a state takes up to 100, a level may triple their number, and the notebook needs room. */
    private static final long BYTES = 400;

    /** How a result describes an exploration with {@link #settling}. */
    private static final String SETTLING = "each step is one timer, command or fault, then the network settles; reorderings are not explored";

    /** A network that loses and doubles nothing, and nodes that do not crash. */
    public static final Scope DEFAULT = new Scope();

    private Network network = Network.UNORDERED;
    private boolean noOps, timersFifo, settling, crashesBetween;
    private int crashes, restarts, losses, duplicates;
    /** The indices of the nodes that may crash; null for all. */
    private List<Integer> crashing;
    private int timeouts = ANY;
    private int cuts = ANY;
    private int clock = ANY;
    private int depth = ANY;
    private long states = fitting(Runtime.getRuntime().maxMemory());
    private int threads = Math.max(1, Math.min(2, Runtime.getRuntime().availableProcessors()));
    private int samples;

    private Scope() {}

    /** The default budget for a heap of so many bytes, as a round number. */
    static long fitting(long heap) {
        return Math.clamp(heap / BYTES / 100_000 * 100_000, 100_000, STATES);
    }

    @Override protected void validate() {
        atLeast(0, crashes, "crashes");
        atLeast(0, restarts, "restarts");
        atLeast(0, losses, "losses");
        atLeast(0, duplicates, "duplicates");
        atLeast(ANY, timeouts, "timeouts");
        atLeast(ANY, cuts, "steps with cut links");
        atLeast(ANY, clock, "clock steps");
        atLeast(ANY, depth, "depth");
        atLeast(0, samples, "random runs");
        if (states < 1) throw new IllegalArgumentException("an exploration needs a budget of at least one state, not " + states);
        if (threads < 1 || threads > 64) throw new IllegalArgumentException("an exploration has 1 to 64 threads, not " + threads);
    }

    /** What may happen to messages. */
    public Network network() {
        return network;
    }

    public Scope withNetwork(Network network) {
        return with(copy -> copy.network = network);
    }

    /** Whether each step is one timer, command or fault, after which all messages arrive in one order; see {@code Settling}. */
    public boolean settling() {
        return settling;
    }

    public Scope withSettling(boolean settling) {
        return with(copy -> copy.settling = settling);
    }

    /** In how many steps links may be cut, where the network settles after each step; {@link #ANY}: no limit. */
    public int cuts() {
        return cuts;
    }

    public Scope withCuts(int cuts) {
        return with(copy -> copy.cuts = cuts);
    }

    /** Whether a delivery or timer that changes nothing and sends nothing counts as a step. */
    public boolean noOps() {
        return noOps;
    }

    public Scope withNoOps(boolean noOps) {
        return with(copy -> copy.noOps = noOps);
    }

    /** Whether a timer waits for those that were set earlier and for no longer; otherwise timers fire in any order. */
    public boolean timersFifo() {
        return timersFifo;
    }

    public Scope withTimersFifo(boolean timersFifo) {
        return with(copy -> copy.timersFifo = timersFifo);
    }

    /** How many crashes there may be in one run. */
    public int crashes() {
        return crashes;
    }

    public Scope withCrashes(int crashes) {
        return with(copy -> copy.crashes = crashes);
    }

    /** The indices of the only nodes that may crash, in order; null if all may. */
    public List<Integer> crashing() {
        return crashing;
    }

    public Scope withCrashing(List<Integer> nodes) {
        return with(copy -> copy.crashing = nodes.stream().sorted().distinct().toList());
    }

    /** Whether the node with this index crashes in some runs. */
    public boolean mayCrash(int node) {
        return crashes > 0 && (crashing == null || crashing.contains(node));
    }

    /**
     * Whether a node may also crash inside a handler, after any of its sends and syncs. Not where the network settles after each step: there a
     * crash falls between messages.
     */
    public boolean crashesInside() {
        return crashes > 0 && !crashesBetween && !settling;
    }

    /** @param between whether crashes fall between handlers only */
    public Scope withCrashesBetween(boolean between) {
        return with(copy -> copy.crashesBetween = between);
    }

    /** How many of the crashed nodes may start again. */
    public int restarts() {
        return restarts;
    }

    public Scope withRestarts(int restarts) {
        return with(copy -> copy.restarts = restarts);
    }

    /** How many messages may be lost. */
    public int losses() {
        return losses;
    }

    public Scope withLosses(int losses) {
        return with(copy -> copy.losses = losses);
    }

    /** How many messages may be doubled. */
    public int duplicates() {
        return duplicates;
    }

    public Scope withDuplicates(int duplicates) {
        return with(copy -> copy.duplicates = duplicates);
    }

    /** How many timers may fire; {@link #ANY}: no limit. */
    public int timeouts() {
        return timeouts;
    }

    public Scope withTimeouts(int timeouts) {
        return with(copy -> copy.timeouts = timeouts);
    }

    /** How many steps each node's clock may advance; {@link #ANY}: {@code now()} is refused. */
    public int clock() {
        return clock;
    }

    public Scope withClock(int clock) {
        return with(copy -> copy.clock = clock);
    }

    /** How many steps a run may have; {@link #ANY}: no limit. */
    public int depth() {
        return depth;
    }

    public Scope withDepth(int depth) {
        return with(copy -> copy.depth = depth);
    }

    /** The budget: no new level is begun with more states than that. */
    public long states() {
        return states;
    }

    public Scope withStates(long states) {
        return with(copy -> copy.states = states);
    }

    /** How many explore; the result does not depend on it. */
    public int threads() {
        return threads;
    }

    public Scope withThreads(int threads) {
        return with(copy -> copy.threads = threads);
    }

    /** How many random runs are made once the budget is used up. */
    public int samples() {
        return samples;
    }

    public Scope withSamples(int samples) {
        return with(copy -> copy.samples = samples);
    }

    private static void atLeast(int least, int n, String what) {
        if (n < least) {
            throw new IllegalArgumentException("the number of " + what + " is at least 0"
                    + (least == ANY ? ", or " + ANY + (what.startsWith("clock") ? " for no clock" : " for no limit") : "") + ", not " + n);
        }
    }

    /** What may happen, in words. */
    public String words() {
        var words = new ArrayList<String>(settling ? List.of(SETTLING, cuts == ANY ? "links cut in any step" : "links cut in at most " + Plural.of(cuts, "step")) : List.of(network.words()));
        if (crashes > 0) {
            words.add("at most " + Plural.of(crashes, "crash") + (crashesInside() ? ", also inside a handler," : restarts > 0 ? "" : ",")
                    + (restarts > 0 ? " and " + Plural.of(restarts, "restart") : " no restart"));
        }
        if (losses > 0) words.add("at most " + Plural.of(losses, "message") + " lost");
        if (duplicates > 0) words.add("at most " + Plural.of(duplicates, "message") + " doubled");
        words.add(timersFifo ? "timers in the order of their delays" : "timers in any order");
        if (timeouts != ANY) words.add("at most " + Plural.of(timeouts, "timer") + " firing");
        if (clock != ANY) words.add("each clock at most " + Plural.of(clock, "step"));
        if (depth != ANY) words.add("runs of at most " + Plural.of(depth, "step"));
        if (noOps) words.add("steps without effect counted");
        return String.join("; ", words);
    }
}

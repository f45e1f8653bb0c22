package distsys;

import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.Prints;
import distsys.run.Supervision;
import distsys.run.search.Chains;
import distsys.run.search.FaultScript;
import distsys.run.search.FaultSource;
import distsys.run.search.FaultWords;
import distsys.run.search.Searcher;
import distsys.run.search.Searcher.Attempt;
import distsys.run.search.Searcher.Failed;
import distsys.run.search.Searcher.Passed;
import distsys.run.search.Searcher.Result;
import distsys.run.search.Searcher.Unrepeatable;
import distsys.running.ScriptedWork;
import distsys.see.Shown;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A search for faults that break a cluster: see {@link Cluster#searchFaults}. It runs when its
 * result is first asked for, and gives the same result on any machine.
 *
 * @param <N> the class of the cluster's nodes
 */
public final class FaultSearch<N extends Node<?>> implements Shown {

    private static final long STEPS = 500_000;
    /** One in this many steps goes to long outages. */
    private static final int OUTAGE_SHARE = 5;

    /** How a run can miss its goal without failing. */
    private enum Missed { TIME, EVENTS }

    /** In one run, the scripts get this fraction of the steps to reach their end. */
    private static final int SCRIPTS_SHARE = 20;

    private final Cluster<N> cluster;
    private final String goal;
    private final Predicate<? super List<N>> isMet;
    private final FaultModel model;
    private final OptionalLong chosenSteps;
    private final long steps;
    /** Null if the cluster has no scripts. */
    private ScriptedWork work;
    private Chains chains;
    /** The faults of the latest attempt if it went on for the scripts' sake; else null. */
    private FaultScript prolonged;
    /** Null until the search has run. A failure that repeats is in it with its script shrunk. */
    private Result<Run<N>> result;
    /** Why runs without a failure prove nothing; empty if all of them were simulated whole. */
    private String doubt = "";
    /** When the last fault of any run so far has ended, in nanoseconds. */
    private long lastHealed;
    /** Whether the run without faults has missed the goal, once its scripts had ended. */
    private boolean isMissedAfterScripts;

    FaultSearch(Cluster<N> cluster, String goal, Predicate<? super List<N>> isMet, FaultModel model,
                OptionalLong chosenSteps) {
        this.cluster = cluster;
        this.goal = goal;
        this.isMet = isMet;
        this.model = model;
        this.chosenSteps = chosenSteps;
        steps = chosenSteps.orElse(STEPS);
    }

    /**
     * The same search with only the faults of this model.
     *
     * @throws IllegalArgumentException if it allows no fault
     */
    public FaultSearch<N> within(FaultModel allowed) {
        if (allowed.client() >= 0) {
            throw new IllegalArgumentException("only a check's search cues a client; in a cluster,"
                    + " let the client send its requests on a timer");
        }
        if (!allowed.allowsNodeFaults() && !allowed.allowsLinkFaults()) {
            throw new IllegalArgumentException("this model allows no fault: a lost, late or"
                    + " duplicated message needs two nodes, and a crash or a pause needs one");
        }
        return new FaultSearch<>(cluster, goal, isMet, allowed, chosenSteps);
    }

    /**
     * The same search for this many deliveries, losses and timers in all; 500,000 if not set. With
     * a bound that you chose, a script that keeps sending need not end.
     */
    public FaultSearch<N> steps(long count) {
        if (count < 1) throw new IllegalArgumentException("a search takes at least 1 step");
        return new FaultSearch<>(cluster, goal, isMet, model, OptionalLong.of(count));
    }

    /** Whether some run has failed, even if that did not repeat. If not, that proves nothing. */
    public boolean failed() {
        return !(result() instanceof Passed);
    }

    /**
     * The faults that the failure needs, on the seed of its {@link #run}; else empty. If the
     * failure did not repeat, they are all the faults of its run.
     */
    public List<Fault> faults() {
        return failed() ? script().plan() : List.of();
    }

    /**
     * The run that fails, with only those faults, and without probes. If the failure did not
     * repeat, it is the run in which it was seen, which has no record of the nodes' fields.
     *
     * @throws IllegalStateException if none has failed
     */
    public Run<N> run() {
        return failing().refuting("the goal “" + goal + "” was not met");
    }

    private Run<N> failing() {
        return switch (result()) {
            case Failed<Run<N>> failed -> failed.failure();
            case Unrepeatable<Run<N>> once -> once.failure();
            case Passed<?> _ ->
                    throw new IllegalStateException("no run has failed; ask failed() first");
        };
    }

    /**
     * This search, if no run has failed.
     *
     * @throws Run.NodeFailure with the failure; or with "Cannot tell" if no fault had anything to
     *                         strike, or if a node uses a thread or real time
     */
    public FaultSearch<N> orThrow() {
        if (failed()) throw new Run.NodeFailure(script().runSeed(), failure(), run().cause());
        if (!doubt.isEmpty()) throw new Run.NodeFailure(text(), null);
        return this;
    }

    private FaultScript script() {
        return result() instanceof Failed<?> failed ? failed.script()
                : ((Unrepeatable<?>) result()).script();
    }

    private Result<Run<N>> result() {
        if (result != null) return result;
        var searcher = new Searcher<Run<N>>((faults, _) -> attempt(faults), FaultSearch::kindOf);
        chains = new Chains(cluster.ownSeed(), steps, steps / OUTAGE_SHARE);
        try (var _ = Prints.leftOut("while faults were tried")) {
            work = cluster.scriptedWork(scriptSteps()).orElse(null);
            Result<Run<N>> found = failureWithoutFaults().orElseGet(
                    () -> searcher.search(chains, Set.of(goal), Set.of(goal)).get(goal));
            if (found instanceof Passed<?> passed && !passed.couldStrike()) {
                doubt = "Cannot tell: no fault had anything to strike, because the nodes "
                        + model.network() + " of the model send each other no message.";
            }
            if (doubt.isEmpty() && work != null) {
                doubt = work.doubt(lastHealed, chosenSteps.isPresent());
            }
            result = found instanceof Failed<Run<N>> failed ? shrunk(searcher, failed) : found;
        }
        return result;
    }

    private long scriptSteps() {
        return 1 + steps / SCRIPTS_SHARE;
    }

    private Optional<Result<Run<N>>> failureWithoutFaults() {
        if (work == null) return Optional.empty();
        FaultScript calm = work.withoutFaults(model.recovery());
        Run<N> run = attempt(calm).failures().get(goal);
        lastHealed = 0;
        // This run is longer than the others, so using up its events is no fault of the program.
        if (run == null || !run.failed() && run.isCutShort()) return Optional.empty();
        isMissedAfterScripts = !run.failed();
        return Optional.of(new Failed<>(1, calm, run));
    }

    private Result<Run<N>> shrunk(Searcher<Run<N>> searcher, Failed<Run<N>> failed) {
        FaultScript script = searcher.shrink(goal, failed, model.longest());
        Run<N> again = attempt(script).failures().get(goal);
        isMissedAfterScripts |= prolonged != null && again != null && !again.failed();
        Run<N> shown = cluster.replay(prolonged == null ? script : prolonged, model);
        // By chance, a failure that depends on something outside the run may repeat once.
        boolean repeats = searcher.isAlike(failed.failure(), again)
                && (shown.failed() || !failed.failure().failed());
        return repeats ? new Failed<>(failed.runs(), script, shown)
                : new Unrepeatable<>(failed.runs(), failed.script(), failed.failure());
    }

    private Attempt<Run<N>> attempt(FaultSource faults) {
        prolonged = null;
        Judged<N> first = judged(faults), last = first;
        lastHealed = Math.max(lastHealed, faults.healed());
        if (first.passes && work != null) last = afterScripts(first, faults);
        return new Attempt<>(last.passes ? Map.of() : Map.of(goal, last.run),
                last.run.trace().total());
    }

    private record Judged<N extends Node<?>>(Run<N> run, boolean passes) {}

    private Judged<N> judged(FaultSource faults) {
        boolean[] hasRecovered = {false};
        Run<N> run = cluster.underFaults(faults, model, nodes -> {
            hasRecovered[0] = isMet.test(nodes);
            return hasRecovered[0];
        });
        if (doubt.isEmpty()) doubt = run.escapes().doubt();
        return new Judged<>(run, hasRecovered[0] && !run.failed());
    }

    /**
     * The goal may be met while a script still waits. What a fault has done may then make it fail,
     * or undo the goal, so the same run is judged again once the scripts have got that far.
     */
    private Judged<N> afterScripts(Judged<N> early, FaultSource source) {
        FaultScript faults = source.script();
        ScriptedWork.Backlog backlog = work.backlogIn(early.run.nodes(), faults);
        if (backlog.firstIn(early.run.nodes()).isEmpty()) return early;
        Run<N> whole = cluster.replayUntil(nodes -> backlog.firstIn(nodes).isEmpty(), faults,
                scriptSteps());
        if (source != faults) chains.charge(whole.trace().total());
        OptionalInt stuck = backlog.firstIn(whole.nodes());
        if (whole.failed() || stuck.isEmpty()) {
            prolonged = faults.prolonged(whole.end() + 1, whole.trace().total());
            return judged(prolonged);
        }
        if (doubt.isEmpty()) {
            doubt = "Cannot tell: after some faults, " + cluster.ids().get(stuck.getAsInt())
                    + " did not finish its script for as long as the search could follow it.";
        }
        return early;
    }

    private static Object kindOf(Run<?> run) {
        if (!run.failed()) return run.isCutShort() ? Missed.EVENTS : Missed.TIME;
        return switch (run.cause()) {
            case null -> run.failure();
            case Supervision.Violated broken -> broken.claim();
            default -> run.cause().getClass();
        };
    }

    private String failure() {
        String limit = run().isCutShort()
                ? "before the run had used up its events; allow more with .events(n)."
                : "within " + Times.text(model.recovery())
                        + (faults().isEmpty() ? "." : " after the last fault.");
        long from = (prolonged == null ? script() : prolonged).healed();
        String missed = isMissedAfterScripts
                ? "was not true in the end: not from " + Times.text(from) + " to "
                        + Times.text(from + model.recovery().toNanos()) + "."
                : "did not come true " + limit;
        String what = run().failed() ? run().failure() : "“" + goal + "” " + missed;
        if (result() instanceof Unrepeatable) {
            return what + "\nThe same seed and faults did not repeat this, so the program depends"
                    + " on something outside the run: unseeded random numbers, the system clock,"
                    + " identity hash codes, another thread, or state left from an earlier run.";
        }
        long end = run().failed() ? run().trace().end() : Long.MAX_VALUE;
        List<String> told = FaultWords.of(script(), end, cluster.ids());
        return what + (told.isEmpty() ? "\nThat takes no fault at all."
                : "\nThat takes " + Plural.of(told.size(), "fault") + ":\n  "
                + String.join("\n  ", told));
    }

    @Override public String text() {
        int runs = result().runs();
        if (failed()) {
            return "Run " + Plural.number(runs) + " failed (seed " + script().runSeed() + "). "
                    + failure() + "\nTo look at it, call .run().view() on this search.";
        }
        if (!doubt.isEmpty()) return doubt + " None of " + Plural.of(runs, "run") + " failed.";
        return "No failure in " + Plural.of(runs, "run") + ": “" + goal
                + "” came true after the faults of each. A search samples, and proves nothing.";
    }

    @Override public String toString() {
        return text();
    }
}

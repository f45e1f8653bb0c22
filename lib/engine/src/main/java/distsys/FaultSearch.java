package distsys;

import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.Outcome;
import distsys.run.Outcome.Ending;
import distsys.run.Prints;
import distsys.run.Supervision;
import distsys.run.search.FaultScript;
import distsys.run.search.FaultSource;
import distsys.run.search.FaultWords;
import distsys.run.search.ScriptShrinker;
import distsys.run.search.ScriptShrinker.Replayed;
import distsys.run.search.Searcher;
import distsys.see.Shown;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.util.List;
import java.util.function.Predicate;

/**
 * A search for faults that break a cluster: see {@link Cluster#searchFaults}. It runs when its
 * result is first asked for, and gives the same result on any machine.
 *
 * @param <N> the class of the cluster's nodes
 */
public final class FaultSearch<N extends Node<?>> implements Shown {

    static final long STEPS = 500_000;

    /** @param failure its kind; null if the run has met the goal */
    private record Tried(String failure, long events) {}

    private final Cluster<N> cluster;
    private final String goal;
    private final Predicate<? super List<N>> isMet;
    private final FaultModel model;
    private final long steps;
    /** Null until the search has run. */
    private Searcher searcher;
    /** Null if no run has failed. */
    private FaultScript found;
    private Run<N> run;

    FaultSearch(Cluster<N> cluster, String goal, Predicate<? super List<N>> isMet, FaultModel model,
                long steps) {
        this.cluster = cluster;
        this.goal = goal;
        this.isMet = isMet;
        this.model = model;
        this.steps = steps;
    }

    /** The same search with only the faults of this model. */
    public FaultSearch<N> within(FaultModel allowed) {
        if (allowed.client() >= 0) {
            throw new IllegalArgumentException("only a check's search cues a client; in a cluster,"
                    + " let the client send its requests on a timer");
        }
        return new FaultSearch<>(cluster, goal, isMet, allowed, steps);
    }

    /** The same search for this many deliveries, losses and timers in all; 500,000 if not set. */
    public FaultSearch<N> steps(long count) {
        if (count < 1) throw new IllegalArgumentException("a search takes at least 1 step");
        return new FaultSearch<>(cluster, goal, isMet, model, count);
    }

    /** Whether some run has failed. If none has, that proves nothing. */
    public boolean failed() {
        search();
        return found != null;
    }

    /** The faults that the failure needs, on the seed of its {@link #run}; else empty. */
    public List<Fault> faults() {
        return failed() ? found.plan() : List.of();
    }

    /**
     * The run that fails, with only those faults, and without probes.
     *
     * @throws IllegalStateException if none has failed
     */
    public Run<N> run() {
        if (!failed()) throw new IllegalStateException("no run has failed; ask failed() first");
        if (run == null) run = cluster.replay(found, model);
        return run;
    }

    /** This search, or its failure as an exception. */
    public FaultSearch<N> orThrow() {
        if (failed()) throw new Run.NodeFailure(found.runSeed(), failure(), run().cause());
        return this;
    }

    private void search() {
        if (searcher != null) return;
        var started = new Searcher(cluster.ownSeed(), steps, steps / 5);
        try (var _ = Prints.leftOut("while faults were tried")) {
            for (FaultSource faults = started.next(); faults != null; faults = started.next()) {
                String kind = tryOut(faults).failure();
                if (kind == null || !kind.equals(tryOut(faults.script()).failure())) continue;
                found = ScriptShrinker.shrink(faults.script(), model.longest(), smaller -> {
                    Tried again = tryOut(smaller);
                    return new Replayed(kind.equals(again.failure()), again.events());
                });
                break;
            }
        }
        searcher = started;
    }

    private Tried tryOut(FaultSource faults) {
        boolean[] hasRecovered = {false};
        Outcome<N> outcome = cluster.underFaults(faults, model, nodes -> {
            hasRecovered[0] = isMet.test(nodes);
            return hasRecovered[0];
        });
        return new Tried(hasRecovered[0] && outcome.failure() == null ? null : kindOf(outcome),
                outcome.trace().total());
    }

    private static String kindOf(Outcome<?> failed) {
        if (failed.failure() == null) return failed.ending() == Ending.BUDGET ? "flood" : "late";
        Throwable cause = failed.failure().cause();
        return cause instanceof Supervision.Violated broken ? "always " + broken.claim()
                : cause == null ? failed.failure().sentence() : cause.getClass().getName();
    }

    private String failure() {
        String limit = run().isCutShort()
                ? "before the run had used up its events; allow more with .events(n)."
                : "within " + Times.text(model.recovery())
                        + (faults().isEmpty() ? "." : " after the last fault.");
        String what = run().failed() ? run().failure()
                : "“" + goal + "” did not come true " + limit;
        long end = run().failed() ? run().trace().end() : Long.MAX_VALUE;
        List<String> told = FaultWords.of(found, end, cluster.ids());
        return what + (told.isEmpty() ? "\nThat takes no fault at all."
                : "\nThat takes " + Plural.of(told.size(), "fault") + ":\n  "
                + String.join("\n  ", told));
    }

    @Override public String text() {
        if (!failed()) {
            return "No failure in " + Plural.of(searcher.runs(), "run") + ": “" + goal
                    + "” came true after the faults of each. A search samples, and proves nothing.";
        }
        return "Run " + Plural.number(searcher.runs()) + " failed (seed " + found.runSeed() + "). "
                + failure() + "\nTo look at it, call .run().view() on this search.";
    }

    @Override public String toString() {
        return text();
    }
}

package distsys.run.search;

import distsys.run.search.ScriptShrinker.Replayed;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds faults under which a claim fails, confirms that the same faults at fixed times make it
 * fail again, and shrinks them. Users' searches and exercises' checks both run this.
 *
 * @param <F> what describes a failure
 */
public final class Searcher<F> {

    /** The program under test. */
    @FunctionalInterface
    public interface Scenario<F> {
        /** Makes one run under these faults, and judges these claims on it. */
        Attempt<F> run(FaultSource faults, Set<String> claims);
    }

    /**
     * What came of one run.
     *
     * @param failures by claim; without those that hold
     * @param events   how long the run was
     */
    public record Attempt<F>(Map<String, F> failures, long events) {}

    /** What the search says about one claim. */
    public sealed interface Result<F> {
        /** How many runs it took. */
        int runs();
    }

    /**
     * No run has failed.
     *
     * @param couldStrike whether a fault of the model had anything to strike in some run
     */
    public record Passed<F>(int runs, boolean couldStrike) implements Result<F> {}

    /** A run has failed, and the script makes it fail in the same way every time. */
    public record Failed<F>(int runs, FaultScript script, F failure) implements Result<F> {}

    /** A run has failed, but its script does not repeat that: the program is not deterministic. */
    public record Unrepeatable<F>(int runs, FaultScript script, F failure) implements Result<F> {}

    /** The most events that {@link #shrink} simulates. */
    public static final long SHRINKING_BUDGET = ScriptShrinker.BUDGET;

    private final Scenario<F> scenario;
    private final Function<F, ?> kind;

    /** @param kind two failures count as the same if this is equal for them */
    public Searcher(Scenario<F> scenario, Function<F, ?> kind) {
        this.scenario = scenario;
        this.kind = kind;
    }

    /**
     * Makes runs until the chains are used up, or all the {@code awaited} claims have failed.
     *
     * @return by claim. If it ends early, it has only those that have failed by then
     */
    public Map<String, Result<F>> search(Chains chains, Set<String> claims, Set<String> awaited) {
        var results = new HashMap<String, Result<F>>();
        var open = new LinkedHashSet<>(claims);
        while (!results.keySet().containsAll(awaited)) {
            FaultSource chain = chains.next();
            if (chain == null) {
                var passed = new Passed<F>(chains.runs(), chains.couldStrike());
                open.forEach(claim -> results.put(claim, passed));
                break;
            }
            Map<String, F> failures = scenario.run(chain, open).failures();
            if (failures.isEmpty()) continue;
            FaultScript script = chain.script();
            Map<String, F> again = scenario.run(script, failures.keySet()).failures();
            failures.forEach((claim, failure) -> results.put(claim, again.containsKey(claim)
                    ? new Failed<>(chains.runs(), script, again.get(claim))
                    : new Unrepeatable<>(chains.runs(), script, failure)));
            open.removeAll(failures.keySet());
        }
        return results;
    }

    /**
     * A script with only the faults that this failure needs. It need not be the smallest.
     *
     * @param longest how long the model lets a fault last
     */
    public FaultScript shrink(String claim, Failed<F> failed, Duration longest) {
        return ScriptShrinker.shrink(failed.script(), longest, smaller -> {
            Attempt<F> attempt = scenario.run(smaller, Set.of(claim));
            return new Replayed(isAlike(failed.failure(), attempt.failures().get(claim)),
                    attempt.events());
        });
    }

    /** Whether the other one, which may be null, is the same kind of failure. */
    public boolean isAlike(F failure, F other) {
        return other != null && kind.apply(other).equals(kind.apply(failure));
    }
}

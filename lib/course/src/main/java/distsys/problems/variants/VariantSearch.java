package distsys.problems.variants;

import distsys.Exploration;
import distsys.Run;
import distsys.run.explore.Finding;
import distsys.trace.Trace;
import java.util.Optional;
import java.util.function.Supplier;

/** Looks for a run of real nodes that breaks a guarantee. Nothing runs until it is asked. */
interface VariantSearch {

    /**
     * A run that breaks it, which the simulator has carried out; empty if there is none within the
     * search's bounds.
     *
     * @throws IllegalStateException if a node fails, or the search cannot finish
     */
    Optional<Trace> violation();

    /** Tries every order of events. The exploration has one claim, made with {@code always}. */
    static VariantSearch explored(Supplier<Exploration<?>> model) {
        return () -> {
            Exploration<?> search = model.get();
            if (search.hasError()) throw new IllegalStateException(search.failure());
            Finding found = search.explored().findings().getFirst();
            if (found.verdict() == Finding.Verdict.HOLDS) return Optional.empty();
            if (found.trace() == null) throw new IllegalStateException(found.sentence());
            requireBroken(search.replay(found.claim()).with(), found.claim());
            return Optional.of(found.trace());
        };
    }

    /** Finds a run if either search does. */
    default VariantSearch or(VariantSearch other) {
        return () -> violation().or(other::violation);
    }

    /** Finds a run only if both searches do. */
    default VariantSearch and(VariantSearch other) {
        return () -> violation().flatMap(_ -> other.violation());
    }

    /** @throws IllegalStateException unless the run has failed for breaking this claim */
    static void requireBroken(Run<?> run, String claim) {
        if (!run.failed() || !run.failure().contains(claim)) {
            throw new IllegalStateException("In the simulator, the run does not break “" + claim
                    + "”: " + run.failure());
        }
    }
}

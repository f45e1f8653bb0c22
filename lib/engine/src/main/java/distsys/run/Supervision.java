package distsys.run;

import distsys.model.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What is wanted of a simulated run beside its end: values sampled over its time, what must hold after every event, and faults that
 * depend on how the run goes.
 *
 * @param over ends the run at the first event after which it is true; null: the run ends as its settings say
 */
public record Supervision<N extends Node<?>>(List<Probe<N>> probes, List<Always<N>> always, List<Aimed<N>> aimed,
        Predicate<? super List<N>> over) {

    /** What must hold after every event; the run ends at the first one after which it does not. A node that has not started yet is null. */
    public record Always<N>(String name, Predicate<? super List<N>> holds) {}

    /**
     * A fault chosen when its time has come, by what the nodes are then; null if there is nobody to strike.
     *
     * @param isByRole whether it is meant to strike, so that a run in which it does not has no verdict
     */
    public record Aimed<N>(Duration at, boolean isByRole, Function<? super List<N>, ? extends Fault> fault) {}

    /** What a run ends with when something that must always hold does not. */
    public static final class Violated extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private final String claim;

        public Violated(String claim) {
            super("“" + claim + "” no longer holds");
            this.claim = claim;
        }

        /** Its name. */
        public String claim() {
            return claim;
        }

        /** No code threw it. */
        @Override public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    public Supervision {
        probes = List.copyOf(probes);
        always = List.copyOf(always);
        aimed = List.copyOf(aimed);
    }

    /** Nothing is wanted. */
    public static <N extends Node<?>> Supervision<N> none() {
        return new Supervision<>(List.of(), List.of(), List.of(), null);
    }

    /** One more probe. */
    public Supervision<N> with(Probe<N> probe) {
        return new Supervision<>(and(probes, probe), always, aimed, over);
    }

    /** One more thing that must hold. */
    public Supervision<N> with(Always<N> claim) {
        return new Supervision<>(probes, and(always, claim), aimed, over);
    }

    /** One more fault that is chosen in the run. */
    public Supervision<N> with(Aimed<N> fault) {
        return new Supervision<>(probes, always, and(aimed, fault), over);
    }

    /** A condition for {@link #until} that is asked only about the nodes that are up. Otherwise a crashed node counts as it was last. */
    public interface OfRunning<N> extends Predicate<List<N>> {}

    /** The same, over when this is true. */
    public Supervision<N> until(Predicate<? super List<N>> over) {
        return new Supervision<>(probes, always, aimed, over);
    }

    /** The same without those faults: they are in the plan now. */
    public Supervision<N> withoutAimed() {
        return new Supervision<>(probes, always, List.of(), over);
    }

    private static <T> List<T> and(List<T> some, T one) {
        var all = new ArrayList<>(some);
        all.add(one);
        return all;
    }
}

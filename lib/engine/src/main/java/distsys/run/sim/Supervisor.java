package distsys.run.sim;

import distsys.model.Node;
import distsys.run.Outcome.Series;
import distsys.run.Probe;
import distsys.run.Samples;
import distsys.run.Supervision;
import distsys.run.world.Blame;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Looks at all nodes of one run, which no node can do: takes the samples of its probes and asks whether what must hold does. */
final class Supervisor<N extends Node<?>> {

    private final Supervision<N> wanted;
    private final Supplier<List<N>> nodes, running;
    /** Sets the run's time, so that the nodes' clocks can be read at a sample's instant. */
    private final LongConsumer clock;
    private final List<Sampler> samplers;
    /** Is told each time up to which the nodes will stay as they are; may be null. */
    LongConsumer observer;

    Supervisor(Supervision<N> wanted, Supplier<List<N>> nodes, Supplier<List<N>> running, LongConsumer clock) {
        this.wanted = wanted;
        this.nodes = nodes;
        this.running = running;
        this.clock = clock;
        samplers = wanted.probes().stream().map(Sampler::new).toList();
    }

    boolean hasClaims() {
        return !wanted.always().isEmpty();
    }

    boolean isOver() {
        return wanted.over() != null && wanted.over().test((wanted.over() instanceof Supervision.OfRunning ? running : nodes).get());
    }

    /** The first claim that does not hold now; null if all do. */
    Supervision.Violated violated() {
        List<N> all = nodes.get();
        for (var claim : wanted.always()) {
            try {
                if (!claim.holds().test(all)) return new Supervision.Violated(claim.name());
            } catch (RuntimeException e) {
                String what = e instanceof ClassCastException cast ? Blame.wrongClass(cast)
                        : e.getClass().getSimpleName() + ": " + e.getMessage();
                throw new IllegalStateException("“" + claim.name() + "” could not be judged: " + what, e);
            }
        }
        return null;
    }

    /** Takes every sample due at or before {@code time}. */
    void upTo(long time) {
        for (var s : samplers) s.upTo(time);
        if (observer != null) observer.accept(time);
    }

    Map<String, Series> series() {
        var series = new LinkedHashMap<String, Series>();
        samplers.forEach(s -> series.put(s.probe.name(), s.samples.series()));
        return series;
    }

    /** Takes a probe's samples as virtual time passes them. */
    private final class Sampler {
        final Probe<N> probe;
        final Samples samples = new Samples();
        private long next;

        Sampler(Probe<N> probe) {
            this.probe = probe;
            next = probe.every().toNanos();
        }

        void upTo(long time) {
            while (next <= time) {
                clock.accept(next);
                samples.add(next, probe.value().applyAsDouble(nodes.get()));
                next += probe.every().toNanos();
            }
        }
    }
}

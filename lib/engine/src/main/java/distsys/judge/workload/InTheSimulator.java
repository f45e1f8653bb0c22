package distsys.judge.workload;

import distsys.model.Node;
import distsys.run.Outcome;
import distsys.run.Prints;
import distsys.run.maelstrom.LockStep;
import distsys.run.maelstrom.Plan;
import distsys.run.maelstrom.Virtual;
import distsys.run.program.Launch;
import distsys.run.world.Inspector;
import java.util.LinkedHashSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A workload in virtual time. Except in a check, messages get {@linkplain Options#simulated a small delay} unless a latency is given. */
public final class InTheSimulator {

    private static final int KEEP = Virtual.SHORT_TRACE;

    private InTheSimulator() {}

    /** What a run needs, apart from the program. */
    public static Plan plan(Load load) {
        return plan(load, KEEP);
    }

    private static Plan plan(Load load, int keep) {
        Options o = load.options;
        return new Plan(load.nodes, load.workers(), o.distribution(), o.faults(), o.seed(), load.most(), keep);
    }

    /**
     * Runs the workload for a check: on nodes whose class does not say what they hear, and with less patience.
     *
     * @param family what the nodes hear
     * @param events the run ends after so many
     * @param look   told what came of the run before it is examined
     */
    public static Examination run(Options options, Class<?> family, long events, boolean withFields, Supplier<? extends Node<?>> factory,
                                  UnaryOperator<Outcome<Node<?>>> look) {
        var load = new Load(options);
        return Examination.of(load, Virtual.run(plan(load), family, events, withFields, factory, look));
    }

    /** Runs the workload without examining it, and keeps the nodes' fields for a picture. */
    public static Outcome<Node<?>> simulate(Options options, Supplier<? extends Node<?>> factory) {
        return Virtual.simulate(plan(new Load(options.simulated())), factory);
    }

    /** Runs the workload on nodes that {@code factory} makes, and examines what happened. */
    public static Examination run(Options options, Supplier<? extends Node<?>> factory) {
        return examined(options, KEEP, false, factory);
    }

    private static Examination examined(Options options, int keep, boolean withFields, Supplier<? extends Node<?>> factory) {
        var load = new Load(options.simulated());
        var classes = new LinkedHashSet<Class<?>>();
        Examination run = Examination.of(load, Virtual.run(plan(load, keep), withFields, () -> {
            Node<?> node = factory.get();
            classes.add(node.getClass());
            return node;
        }));
        classes.stream().flatMap(type -> Inspector.realTimeAmong(Inspector.callsIn(type)).stream()).findFirst()
                .ifPresent(run::doubt);
        return run;
    }

    /**
     * The same run, keeping at most {@code keep} events. Fields are costly to record, so it keeps up to {@value #KEEP} events with them.
     * A longer run that does not pass is repeated, to keep more events without them.
     */
    public static Examination run(Options options, Supplier<? extends Node<?>> factory, int keep) {
        Examination run = examined(options, Math.min(keep, KEEP), keep > 0, factory);
        if (keep <= KEEP || run.isSound() || run.account().trace().isWhole()) return run;
        try (var _ = Prints.leftOut()) {
            Examination longer = examined(options, keep, false, factory);
            return longer.why().equals(run.why()) ? longer : run;
        }
    }

    /** Runs it with {@link LockStep#run}, keeping the first {@code keep} events. The digest covers all events, including stderr. */
    public static Examination run(Options options, Launch launch, int keep) {
        var load = new Load(options.simulated());
        return Examination.of(load, LockStep.run(plan(load, keep), launch));
    }
}

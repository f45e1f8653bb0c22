package distsys;

import distsys.model.Node;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.run.explore.Asker;
import distsys.run.explore.Claim;
import distsys.run.explore.Program;
import distsys.run.explore.State;
import distsys.run.sim.Guide;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Repeats a run that the explorer found, in the simulator and with further faults. A claim of kind "always" is asked again. */
final class Counterexample<N extends Node<?>> implements Run.Source<N> {

    /** How many events a changed run may have beyond the example's: enough to see it settle. */
    private static final int BEYOND = 60;

    private final Program<N> program;
    private final Trace example;
    /** Null if it cannot be judged on one run of the simulator. */
    private final Claim<N> claim;

    Counterexample(Program<N> program, String name, Trace example) {
        this.program = program;
        this.example = example;
        claim = program.monitor() != null ? null
                : program.claims().stream().filter(c -> c.name().equals(name) && c.kind() == Claim.Kind.ALWAYS).findFirst().orElse(null);
    }

    @Override public Run<N> run(Settings settings) {
        long steps = example.events().stream().filter(e -> e.kind().runsHandler()).count();
        Settings bounded = settings.withEvents(Math.min(settings.events(), 2 * steps + BEYOND));
        Outcome<N> o = Cluster.onVirtualThread(() -> Guide.<N>run(example, bounded, program.factories(),
                now -> claim == null || claim.holds().test(State.of(now)) ? null : claim.name()));
        Trace t = o.trace();
        var words = new LinkedHashMap<>(Map.of(Trace.EXPLORED, "with changes"));
        words.putAll(TraceDetails.ofClients(t.nodes().stream().filter(id -> TraceDetails.clients(example).contains(id.name())).toList()));
        var inSteps = new Trace(words, t.nodes(), t.events(), t.changes(), t.digest(), t.total());
        List<N> nodes = o.nodes().getLast() instanceof Asker ? o.nodes().subList(0, o.nodes().size() - 1) : o.nodes();
        return Run.of(o.with(inSteps, nodes), settings, this).repeatedBy(_ -> run(settings));
    }

    @Override public List<String> claims() {
        return claim == null ? List.of() : List.of(claim.name());
    }
}

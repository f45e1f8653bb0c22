package distsys.exercise;

import distsys.judge.grade.LearnersFault;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.explore.Claim;
import distsys.run.explore.Explored;
import distsys.run.explore.Explorer;
import distsys.run.explore.Finding;
import distsys.run.explore.Network;
import distsys.run.explore.Program;
import distsys.run.explore.Scope;
import distsys.run.explore.State;
import distsys.trace.Trace;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * What a check does besides drawing runs: it tries every order of events of a small system.
 */
public final class EveryOrder {

    /** Breadth first: of two locks some fifteen steps, of three eight. */
    private static final int STATES = 1_000;

    private EveryOrder() {}

    /** The shortest run to a state that breaks a promise. */
    public record Broken(int processes, int steps, Trace trace) {

        /** For the sentence of a violation. */
        public String words() {
            return "The check tries every order of events of " + processes + " processes. This one breaks the rule after " + steps
                    + " steps.";
        }
    }

    /**
     * The shortest run to a state in which {@code holds} is false; null if there is none as far as was looked. What else an exploration
     * refuses, such as a node that does not do the same twice, is another property's business; but not that it does not end, or takes all
     * the steps that there are.
     */
    public static <N extends Node<?>> Broken broken(int processes, Network network, Supplier<N> node, Predicate<State<N>> holds) {
        var claims = List.of(new Claim<>("holds", Claim.Kind.ALWAYS, holds));
        Explored<N> found = explored(processes, node,
                p -> p.withScope(p.scope().withNetwork(network).withStates(STATES)).withClaims(claims));
        Throwable thrown = found.failure() == null ? null : found.failure().cause();
        LearnersFault fault = thrown == null ? null : LearnersFault.of("the answer", thrown);
        if (fault != null && fault.reason() == LearnersFault.Reason.ENDLESS) throw fault;
        Finding f = found.failure() != null ? null : found.findings().getFirst();
        return f == null || f.verdict() != Finding.Verdict.FAILS ? null : new Broken(processes, f.steps(), f.trace());
    }

    /** All that can happen to so many equal processes, by one thread; {@code more} says what else is asked. */
    public static <N extends Node<?>> Explored<N> explored(int processes, Supplier<N> node, UnaryOperator<Program<N>> more) {
        List<NodeId> ids = IntStream.range(0, processes).mapToObj(NodeId::of).toList();
        Program<N> program = Program.of(Scope.DEFAULT.withThreads(1), ids, Collections.nCopies(processes, node));
        return Explorer.explore(more.apply(program), (depth, states, frontier) -> { });
    }
}

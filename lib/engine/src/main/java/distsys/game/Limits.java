package distsys.game;

import distsys.model.NodeId;
import distsys.run.explore.Asker;
import distsys.run.explore.Claim;
import distsys.run.explore.Network;
import distsys.run.explore.Program;
import distsys.run.explore.Scope;
import java.util.List;

/** What the board cannot show. Ignoring such a setting would change which levels can be won, so it is refused. */
final class Limits {

    /** More cards do not fit side by side on a phone. */
    private static final int MOST_NODES = 5;

    private Limits() {}

    static void requirePlayable(Program<?> program, Rules rules) {
        Scope scope = program.scope();
        require(program.claims().size() == 1
                && List.of(Claim.Kind.ALWAYS, Claim.Kind.SOMETIMES).contains(program.claims().getFirst().kind()),
                "needs exactly one claim, made with always(…) or sometimes(…)");
        require(!(program.factories().getLast() instanceof Asker.Maker), "cannot use commands(…); name a timer in actions(…) instead");
        require(program.ids().size() <= MOST_NODES, "has room for at most " + MOST_NODES + " nodes");
        require(scope.network() == Network.UNORDERED, "cannot use fifo() or duplicating(); duplicates(n) works");
        require(!scope.settling(), "cannot use settling(); try play().conversations()");
        require(scope.clock() == Scope.ANY, "cannot use clock(…), because the board has no clocks");
        require(program.monitor() == null, "cannot use monitor(…); let a node remember what the claim needs");
        require(program.within() == null && scope.depth() == Scope.ANY, "cannot use within(…) or depth(…); limit it with timeouts(n)");
        require(scope.crashes() <= scope.restarts(), "restarts each node that crashes, so it needs restarts(" + scope.crashes() + ")");
        List<String> names = program.ids().stream().map(NodeId::name).toList();
        require(names.containsAll(rules.crashing()), "can crash only its own nodes, which are " + String.join(", ", names));
    }

    private static void require(boolean isSo, String predicate) {
        if (!isSo) throw new IllegalArgumentException("A level " + predicate + ".");
    }
}

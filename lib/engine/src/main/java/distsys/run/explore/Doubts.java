package distsys.run.explore;

import distsys.model.NodeId;
import distsys.run.explore.handlers.Local;
import distsys.run.explore.handlers.Parcel;
import distsys.run.explore.moves.Model;
import distsys.run.world.Inspector;
import distsys.trace.Canon;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds out whether a claim that holds in every state may do so for the wrong reason. */
final class Doubts {

    private Doubts() {}

    /** The same finding, or "not known" in place of a proof that is in doubt. */
    static Finding about(Finding found, Model model) {
        // An example or a counterexample is a real run, whatever else was missed.
        Finding.Verdict aboutAllStates = found.kind() == Claim.Kind.SOMETIMES
                ? Finding.Verdict.FAILS : Finding.Verdict.HOLDS;
        if (found.verdict() != aboutAllStates) return found;
        Optional<String> doubt = uncontrolled(model);
        if (found.kind() == Claim.Kind.ALWAYS) doubt = doubt.or(() -> bystander(model));
        return doubt.map(why -> new Finding(found.claim(), found.kind(), Finding.Verdict.OPEN,
                found.sentence() + ", but " + why, null, -1, -1)).orElse(found);
    }

    /** Running a handler twice does not expose a coarse clock, or a rare draw. */
    static Optional<String> uncontrolled(Model model) {
        return model.locals().stream()
                .flatMap(local -> Inspector.callsOf(local.node).stream()).findFirst()
                .map(call -> call.sentence().substring(0, call.sentence().length() - 1))
                .or(model::dependenceOnDelay);
    }

    /**
     * A kind of node that takes no part in any run, such as a reader that waits for a write that
     * never ends. A claim about it then holds only because nothing happens.
     */
    private static Optional<String> bystander(Model model) {
        Set<Integer> active = new HashSet<>();
        for (Parcel parcel : model.parcels()) {
            active.add(parcel.from().index());
            active.add(parcel.to().index());
        }
        boolean needsNoMessages = model.ids.size() == 1
                || model.locals().stream().anyMatch(local -> !local.timers.isEmpty());
        if (active.isEmpty() && needsNoMessages) return Optional.empty();
        // By class, because under symmetry one node's messages stand for those of its twins.
        Map<Class<?>, NodeId> idle = new LinkedHashMap<>();
        for (Local local : model.locals()) {
            idle.putIfAbsent(local.node.getClass(), model.ids.get(local.index));
        }
        for (Local local : model.locals()) {
            if (active.contains(local.index)) idle.remove(local.node.getClass());
        }
        return idle.entrySet().stream().findFirst()
                .map(one -> one.getValue() + " (" + Canon.name(one.getKey())
                        + ") never sends or gets a message, so the claim may never be put to the"
                        + " test; let that node take part, or leave it out");
    }
}

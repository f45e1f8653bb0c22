package distsys.run.explore;

import distsys.model.NodeId;
import distsys.run.explore.handlers.Local;
import distsys.run.explore.handlers.Parcel;
import distsys.run.explore.moves.Model;
import distsys.trace.Canon;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Finds a kind of node that takes no part in any run, such as a reader that waits for a write that
 * never ends. A claim about it then holds only because nothing happens.
 */
final class Bystanders {

    private Bystanders() {}

    /** A clause that follows "it holds in every state"; empty if there is no such node. */
    static String caveat(Model model) {
        Set<Integer> active = new HashSet<>();
        for (Parcel parcel : model.parcels()) {
            active.add(parcel.from().index());
            active.add(parcel.to().index());
        }
        if (active.isEmpty()) return "";
        // By class, because under symmetry one node's messages stand for those of its twins.
        Map<Class<?>, NodeId> idle = new LinkedHashMap<>();
        for (Local local : model.locals()) {
            idle.putIfAbsent(local.node.getClass(), model.ids.get(local.index));
        }
        for (Local local : model.locals()) {
            if (active.contains(local.index)) idle.remove(local.node.getClass());
        }
        return idle.entrySet().stream().findFirst()
                .map(one -> ", but " + one.getValue() + " (" + Canon.name(one.getKey())
                        + ") never sends or gets a message, "
                        + "so the claim may never be put to the test")
                .orElse("");
    }
}

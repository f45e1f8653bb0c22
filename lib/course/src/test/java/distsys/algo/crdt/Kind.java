package distsys.algo.crdt;

import distsys.model.NodeId;
import java.util.List;

/** Every type, and for each some updates that competing replicas might make. */
enum Kind {

    G_COUNTER(GCounter.ZERO) {
        @Override Crdt<?> delta(Crdt<?> now, NodeId who, int choice) {
            return ((GCounter) now).addDelta(who, choice + 1);
        }
    },
    PN_COUNTER(PnCounter.ZERO) {
        @Override Crdt<?> delta(Crdt<?> now, NodeId who, int choice) {
            return ((PnCounter) now).addDelta(who, choice < 2 ? choice + 1 : 1 - choice);
        }
    },
    G_SET(GSet.<String>empty()) {
        @SuppressWarnings("unchecked")
        @Override Crdt<?> delta(Crdt<?> now, NodeId who, int choice) {
            return ((GSet<String>) now).addDelta(WORDS.get(choice));
        }
    };

    /** How many updates each type has. */
    static final int CHOICES = 4;
    private static final List<String> WORDS = List.of("a", "b", "c", "d");

    final Crdt<?> empty;

    Kind(Crdt<?> empty) {
        this.empty = empty;
    }

    /** The news of an update that {@code who} makes to {@code now}; {@code choice} says which. */
    abstract Crdt<?> delta(Crdt<?> now, NodeId who, int choice);

    @SuppressWarnings({"unchecked", "rawtypes"})
    static Crdt<?> merge(Crdt<?> a, Crdt<?> b) {
        return ((Crdt) a).merge((Crdt) b);
    }
}

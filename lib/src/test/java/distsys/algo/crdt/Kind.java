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
    },
    TWO_PHASE_SET(TwoPhaseSet.<String>empty()) {
        @SuppressWarnings("unchecked")
        @Override Crdt<?> delta(Crdt<?> now, NodeId who, int choice) {
            var set = (TwoPhaseSet<String>) now;
            return choice < 2 ? set.addDelta(WORDS.get(choice)) : set.removeDelta(WORDS.get(choice - 2));
        }
    },
    OR_SET(OrSet.<String>empty()) {
        @SuppressWarnings("unchecked")
        @Override Crdt<?> delta(Crdt<?> now, NodeId who, int choice) {
            var set = (OrSet<String>) now;
            return choice < 2 ? set.addDelta(who, WORDS.get(choice)) : set.removeDelta(WORDS.get(choice - 2));
        }
    },
    LWW_REGISTER(LwwRegister.<String>empty()) {
        @SuppressWarnings("unchecked")
        @Override Crdt<?> delta(Crdt<?> now, NodeId who, int choice) {
            return ((LwwRegister<String>) now).writeDelta(who, choice, WORDS.get(choice));
        }
    },
    MV_REGISTER(MvRegister.<String>empty()) {
        @SuppressWarnings("unchecked")
        @Override Crdt<?> delta(Crdt<?> now, NodeId who, int choice) {
            return ((MvRegister<String>) now).writeDelta(who, WORDS.get(choice));
        }
    },
    OR_MAP(OrMap.<String, Integer>empty()) {
        @SuppressWarnings("unchecked")
        @Override Crdt<?> delta(Crdt<?> now, NodeId who, int choice) {
            var map = (OrMap<String, Integer>) now;
            return choice < 2 ? map.putDelta(who, WORDS.get(choice), choice) : map.removeDelta(WORDS.get(choice - 2));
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

package distsys.run.sim;

import distsys.run.Fault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The messages that are lost whatever the network does, because someone has picked them out. */
sealed interface ChosenLosses {

    /**
     * Null if there are none, which every message can tell quicker than a type.
     *
     * @param keys those that the {@link Shrinker} has picked; null if it is not at work
     */
    static ChosenLosses of(List<Fault> faults, Set<Long> keys) {
        var sends = new HashSet<Long>();
        for (Fault fault : faults) {
            if (fault instanceof Fault.LostMessage lost) sends.add(lost.event());
        }
        if (keys != null) return new Shrinking(sends, keys, new ArrayList<>());
        return sends.isEmpty() ? null : new Planned(sends);
    }

    boolean include(Item message);

    default void delivered(Item message) {}

    /** @param sends the numbers of their events */
    record Planned(Set<Long> sends) implements ChosenLosses {
        @Override public boolean include(Item message) {
            return sends.contains(message.cause);
        }
    }

    /** @param deliveredKeys of the messages that the shrinker can try to lose next */
    record Shrinking(Set<Long> sends, Set<Long> keys, List<Long> deliveredKeys)
            implements ChosenLosses {

        @Override public boolean include(Item message) {
            return sends.contains(message.cause) || keys.contains(message.key);
        }

        @Override public void delivered(Item message) {
            deliveredKeys.add(message.key);
        }
    }
}

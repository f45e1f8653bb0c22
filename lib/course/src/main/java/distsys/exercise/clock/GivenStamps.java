package distsys.exercise.clock;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The very lists that vector clocks have returned, in the order of their events. */
final class GivenStamps {

    final List<List<Integer>> lists = new ArrayList<>();
    private final List<List<Integer>> copies = new ArrayList<>();
    private final Map<Integer, Integer> changedBy = new HashMap<>();

    /**
     * Returns the number of this event. Only the same clock's previous stamp is checked for a change, which keeps a run linear.
     *
     * @param previous the number of that clock's previous event; -1 if there is none
     */
    int add(List<Integer> list, List<Integer> copy, int previous) {
        int event = lists.size();
        if (previous >= 0 && !copies.get(previous).equals(reread(lists.get(previous)))) changedBy.put(previous, event);
        lists.add(list);
        copies.add(copy);
        return event;
    }

    /** The list, or words to print instead: a sublist cannot be read once the list behind it has grown. */
    static Object reread(List<Integer> list) {
        try {
            list.size();
            return list;
        } catch (ConcurrentModificationException _) {
            return "nothing (it throws ConcurrentModificationException)";
        }
    }

    /** The number of the event that changed this one's stamp, if that is known. */
    Optional<Integer> changedBy(int event) {
        return Optional.ofNullable(changedBy.get(event));
    }
}

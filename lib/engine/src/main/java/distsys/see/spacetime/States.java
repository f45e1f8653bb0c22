package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The fields below a space-time diagram: those that have changed in the picture come first, and those that tell nothing are left out. */
public final class States {

    private static final Set<String> EMPTY = Set.of("{}", "[]", "null", "\"\"");

    private States() {}

    /** The event after which the states are shown: the selected one, else the last; null if there is none, or no node has a field. */
    static Event instant(DiagramContent of) {
        if (of.trace().changes().isEmpty() || of.drawn().events().isEmpty()) return null;
        return of.selected() != null ? of.selected() : of.drawn().events().getLast();
    }

    /** The fields at the {@link #instant}, for each node that has some to show. */
    public static Map<NodeId, Map<String, String>> of(Diagram diagram) {
        DiagramContent of = diagram.content();
        long now = instant(of).seq(), begin = begin(of.drawn().events());
        var all = new LinkedHashMap<NodeId, Map<String, String>>();
        var changed = new HashSet<String>();
        var values = new HashMap<String, Map<String, Integer>>();
        for (NodeId node : diagram.nodes()) {
            Map<String, String> state = of.trace().state(node, now), before = of.trace().state(node, Math.min(begin, now));
            all.put(node, state);
            state.forEach((field, value) -> {
                if (before.containsKey(field) && !value.equals(before.get(field))) changed.add(field);
                values.computeIfAbsent(field, _ -> new HashMap<>()).merge(value, 1, Integer::sum);
            });
        }
        all.replaceAll((_, state) -> {
            var chosen = new LinkedHashMap<String, String>();
            for (String field : of.chosenFields()) if (state.containsKey(field)) chosen.put(field, state.get(field));
            if (!of.chosenFields().isEmpty()) return chosen;
            state.forEach((field, value) -> {
                if (changed.contains(field) && !EMPTY.contains(value)) chosen.put(field, value);
            });
            state.forEach((field, value) -> {
                boolean alike = values.get(field).size() == 1 && values.get(field).get(value) > 1;
                if (changed.contains(field) || !EMPTY.contains(value) && !alike) chosen.putIfAbsent(field, value);
            });
            return changed.isEmpty() ? state : chosen;
        });
        if (all.values().stream().anyMatch(state -> !state.isEmpty())) all.values().removeIf(Map::isEmpty);
        return all;
    }

    /** The event after which all nodes have started, or the last one before the picture. */
    private static long begin(List<Event> events) {
        long seq = events.getFirst().seq() - 1;
        for (Event e : events) if (e.kind() == Kind.START) seq = e.seq();
        return seq;
    }
}

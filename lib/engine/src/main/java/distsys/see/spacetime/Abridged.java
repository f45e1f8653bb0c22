package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.trace.ClockStretch;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Makes traces that hold only what a picture is about. Events keep their numbers. Each method takes time linear in the trace. */
public final class Abridged {

    private Abridged() {}

    /** What a left-out event changed is added to its node's next event, so that a node's state is still true at each of its events. */
    public static Trace toEvents(Trace trace, Predicate<Event> kept) {
        var events = new ArrayList<Event>();
        var changes = new HashMap<Long, Map<String, String>>();
        var pending = new HashMap<NodeId, Map<String, String>>();
        for (Event e : trace.events()) {
            if (e.kind() == Kind.CRASH) pending.remove(e.node());
            Map<String, String> changed = trace.changes().get(e.seq());
            if (changed != null) pending.computeIfAbsent(e.node(), _ -> new LinkedHashMap<>()).putAll(changed);
            if (!kept.test(e)) continue;
            events.add(e);
            if (pending.containsKey(e.node())) changes.put(e.seq(), pending.remove(e.node()));
        }
        return new Trace(trace.settings(), trace.nodes(), events, changes, trace.clocks(), trace.digest(), trace.total());
    }

    /** Only these nodes and the messages between them. They are numbered in this order, because every form of a trace counts on that. */
    public static Trace toNodes(Trace trace, List<NodeId> nodes) {
        var ids = new LinkedHashMap<NodeId, NodeId>();
        for (NodeId node : nodes) ids.put(node, new NodeId(ids.size(), node.name()));
        Predicate<NodeId> shown = node -> node == null || ids.containsKey(node);
        Trace part = toEvents(trace, e -> shown.test(e.node()) && shown.test(e.from()) && shown.test(e.to()));
        List<Event> events = part.events().stream().map(e -> e.among(ids::get)).toList();
        var clocks = new HashMap<NodeId, List<ClockStretch>>();
        for (NodeId node : nodes) if (trace.clocks().containsKey(node)) clocks.put(ids.get(node), trace.clocks().get(node));
        return new Trace(trace.settings(), List.copyOf(ids.values()), events, part.changes(), clocks, trace.digest(), trace.total());
    }

    public static Trace withoutFields(Trace trace) {
        return new Trace(trace.settings(), trace.nodes(), trace.events(), Map.of(), trace.clocks(), trace.digest(), trace.total());
    }
}

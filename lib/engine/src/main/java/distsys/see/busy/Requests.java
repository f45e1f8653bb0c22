package distsys.see.busy;

import distsys.model.NodeId;
import distsys.run.Use;
import distsys.see.text.Value;
import distsys.trace.Event;
import distsys.trace.FieldReader;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads from a run when each request arrived at a server, when its service began, and when it left. */
public final class Requests {

    public static final long NEVER = Long.MAX_VALUE;
    private static final int MOST_SERVERS = 32;
    private static final long MOST_CHARACTERS = 50_000_000;

    /** Times are in nanoseconds. A request that leaves without being {@code served} was dropped, cancelled or lost in a crash. */
    public record Request(Value value, long arrives, long begins, long leaves, boolean served) {

        boolean waits(long time) {
            return arrives <= time && time < begins;
        }
    }

    private final Trace trace;
    /** The event that fired or cancelled a timer, by the number of the event that set it. */
    private final Map<Long, Event> endings = new HashMap<>();
    private final List<Event> crashes;

    public Requests(Trace trace) {
        this.trace = trace;
        crashes = trace.keptOfKind(Kind.CRASH);
        for (Event e : trace.events()) if (e.kind() == Kind.FIRE || e.kind() == Kind.CANCEL) endings.put(e.cause(), e);
    }

    /** The work that nodes gave their machines. A request's value is the message that ends its work. */
    public Map<NodeId, List<Request>> ofWork(List<Use> uses) {
        var timers = new HashMap<List<?>, Deque<Event>>();
        for (Event e : trace.keptOfKind(Kind.SET)) at(timers, List.of(e.node(), e.time(), e.type())).add(e);
        var all = new TreeMap<NodeId, List<Request>>();
        for (Use use : uses) {
            Event set = at(timers, List.of(use.node(), use.asked(), use.what())).poll();
            all.computeIfAbsent(use.node(), _ -> new ArrayList<>()).add(
                    new Request(Value.of(set == null ? "" : set.payload()), use.asked(), use.begins(), use.ends(), fires(set)));
        }
        return limited(all);
    }

    /** The elements of a collection, at each node that has this field. */
    public Map<NodeId, List<Request>> ofField(String field) {
        if (trace.changes().values().stream().mapToLong(FieldReader::length).sum() > MOST_CHARACTERS) {
            throw new IllegalArgumentException("queues are read from traces of up to 50 million characters; end the run earlier");
        }
        var known = new TreeSet<String>();
        var all = new TreeMap<NodeId, List<Request>>();
        for (Event e : trace.events()) {
            Map<String, String> changed = trace.changes().getOrDefault(e.seq(), Map.of());
            known.addAll(changed.keySet());
            if (changed.getOrDefault(field, "").startsWith("[")) all.put(e.node(), List.of());
        }
        if (all.isEmpty()) {
            throw new IllegalArgumentException(known.isEmpty() ? "this run recorded no fields; remove withoutFields() if it has that call"
                    : "no node has a list or queue named " + field + "; the fields are " + known);
        }
        limited(all).replaceAll((node, _) -> withService(node, stays(node, field)));
        return all;
    }

    private List<Request> stays(NodeId node, String field) {
        var all = new ArrayList<Request>();
        var inside = new HashMap<String, Deque<Integer>>();
        for (Event e : trace.events()) {
            if (!node.equals(e.node())) continue;
            String text = e.kind() == Kind.CRASH ? "[]" : trace.changes().getOrDefault(e.seq(), Map.of()).get(field);
            if (text == null) continue;
            var next = new HashMap<String, Deque<Integer>>();
            for (Value.Part part : Value.of(text).parts()) {
                Integer index = at(inside, part.value().text()).pollLast();          // of equal elements, the oldest leaves first
                if (index != null) {
                    at(next, part.value().text()).addFirst(index);
                } else {
                    at(next, part.value().text()).addLast(all.size());
                    all.add(new Request(part.value(), e.time(), NEVER, NEVER, false));
                }
            }
            inside.values().stream().flatMap(Deque::stream).forEach(i ->
                    all.set(i, new Request(all.get(i).value(), all.get(i).arrives(), e.time(), e.time(), e.kind() != Kind.CRASH)));
            inside = next;
        }
        return all;
    }

    /** An element that moves from the field into a timer is in service until that fires. If none does, leaving counts as being served. */
    private List<Request> withService(NodeId node, List<Request> stays) {
        var timers = new TreeMap<Long, Deque<Event>>();
        for (Event e : trace.keptOfKind(Kind.SET)) if (node.equals(e.node())) at(timers, e.time()).add(e);
        var places = new HashMap<String, Integer>();
        var all = new ArrayList<Request>();
        for (Request stay : stays) {
            String text = stay.value().text();
            Event set = at(timers, stay.leaves()).stream().filter(e -> carried(e).contains(text)).findFirst().orElse(null);
            if (set == null) {
                all.add(new Request(stay.value(), stay.arrives(), stay.begins(), stay.leaves(), false));
            } else {
                timers.get(set.time()).remove(set);
                places.put(set.type(), carried(set).indexOf(text));
                all.add(serving(text, stay.arrives(), set));
            }
        }
        // A request that finds the server idle enters and leaves the field within one handler, so only its timer is in the trace.
        timers.values().stream().flatMap(Deque::stream).filter(e -> places.containsKey(e.type()))
                .forEach(e -> all.add(serving(carried(e).get(places.get(e.type())), e.time(), e)));
        return places.isEmpty() ? stays : all;
    }

    private static List<String> carried(Event timer) {
        var texts = new ArrayList<>(List.of(timer.payload()));
        Value.of(timer.payload()).parts().forEach(part -> texts.add(part.value().text()));
        return texts;
    }

    private Request serving(String text, long arrives, Event set) {
        long leaves = endings.containsKey(set.seq()) ? endings.get(set.seq()).time() : crashes.stream()
                .filter(e -> e.node().equals(set.node()) && e.seq() > set.seq()).mapToLong(Event::time).findFirst().orElse(NEVER);
        return new Request(Value.of(text), arrives, set.time(), leaves, fires(set));
    }

    private boolean fires(Event set) {
        return set != null && endings.containsKey(set.seq()) && endings.get(set.seq()).kind() == Kind.FIRE;
    }

    private static <K, V> Deque<V> at(Map<K, Deque<V>> map, K key) {
        return map.computeIfAbsent(key, _ -> new ArrayDeque<>());
    }

    private static Map<NodeId, List<Request>> limited(Map<NodeId, List<Request>> all) {
        if (all.size() <= MOST_SERVERS) return all;
        throw new IllegalArgumentException("the picture has room for " + MOST_SERVERS + " queues, not " + Plural.number(all.size()));
    }
}

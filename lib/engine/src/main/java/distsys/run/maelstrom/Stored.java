package distsys.run.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import distsys.model.NodeId;
import distsys.run.wire.LostOrdering;
import distsys.trace.copy.Ordering;
import distsys.trace.records.RecordType;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Values as they lie on a disk. Unlike a message, which says what it is by its type, a value must come back just as it was put down,
 * whatever it was: so everything but text, truth and Integer is an array that begins with its kind, a record's with its class.
 */
final class Stored {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final Set<String> COLLECTIONS = Set.of("list", "linked list", "heap", "deque", "set", "sorted set", "map", "sorted map");

    private Stored() {}

    static JsonNode json(Object value) {
        if (value instanceof Collection<?> || value instanceof Map<?, ?>) LostOrdering.warn(value, "a process's disk");
        return switch (value) {
            case null -> JSON.nullNode();
            case String s -> JSON.textNode(s);
            case Boolean b -> JSON.booleanNode(b);
            case Integer n -> JSON.numberNode(n);
            case Long n -> JSON.arrayNode().add("long").add(n);
            case Double n -> JSON.arrayNode().add("double").add(n);
            case Duration d -> JSON.arrayNode().add("duration").add(d.toNanos());
            case NodeId id -> JSON.arrayNode().add("node").add(id.index()).add(id.name());
            case Enum<?> e -> JSON.arrayNode().add("enum").add(e.getDeclaringClass().getName()).add(e.name());
            case SortedSet<?> s -> all("sorted set", s);
            case Set<?> s -> all("set", s);
            case LinkedList<?> l -> all("linked list", l);
            case PriorityQueue<?> q when !Ordering.isCustom(q) -> all("heap", q);
            case ArrayDeque<?> d -> all("deque", d);
            case Queue<?> q -> all("linked list", q);
            case Collection<?> c -> all("list", c);
            case Map<?, ?> m -> {
                var flat = new ArrayList<>();
                m.forEach((k, v) -> {
                    flat.add(k);
                    flat.add(v);
                });
                yield all(m instanceof SortedMap ? "sorted map" : "map", flat);
            }
            case Record r -> {
                ArrayNode array = JSON.arrayNode().add("record").add(r.getClass().getName());
                var type = RecordType.of(r.getClass());
                for (int i = 0; i < type.size(); i++) array.add(json(type.get(r, i)));
                yield array;
            }
            default -> throw new IllegalArgumentException("a " + value.getClass().getSimpleName() + " cannot be written to a disk; write a record, a number, a string, an id, or a collection of those");
        };
    }

    private static ArrayNode all(String kind, Collection<?> values) {
        ArrayNode array = JSON.arrayNode().add(kind);
        for (Object v : values) array.add(json(v));
        return array;
    }

    static Object value(JsonNode json) {
        if (json.isNull()) return null;
        if (json.isTextual()) return json.textValue();
        if (json.isBoolean()) return json.booleanValue();
        if (json.isInt()) return json.intValue();
        var rest = new ArrayList<>();
        String kind = json.get(0).textValue();
        if (COLLECTIONS.contains(kind)) for (int i = 1; i < json.size(); i++) rest.add(value(json.get(i)));
        return switch (kind) {
            case "long" -> json.get(1).longValue();
            case "double" -> json.get(1).doubleValue();
            case "duration" -> Duration.ofNanos(json.get(1).longValue());
            case "node" -> new NodeId(json.get(1).intValue(), json.get(2).textValue());
            case "enum" -> Arrays.stream(type(json).getEnumConstants()).filter(e -> ((Enum<?>) e).name().equals(json.get(2).textValue())).findFirst().orElseThrow();
            // Copies that can be changed, as a simulated disk gives them.
            case "list" -> rest;
            case "linked list" -> new LinkedList<>(rest);
            case "heap" -> new PriorityQueue<>(rest);
            case "deque" -> new ArrayDeque<>(rest);
            case "set" -> new LinkedHashSet<>(rest);
            case "sorted set" -> new TreeSet<>(rest);
            case "map", "sorted map" -> {
                Map<Object, Object> map = kind.equals("map") ? new LinkedHashMap<>() : new TreeMap<>();
                for (int i = 0; i < rest.size(); i += 2) map.put(rest.get(i), rest.get(i + 1));
                yield map;
            }
            case "record" -> record(json);
            default -> throw new IllegalArgumentException("the disk holds a \"" + kind + "\", which nobody wrote");
        };
    }

    private static Class<?> type(JsonNode json) {
        try {
            return Class.forName(json.get(1).textValue());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("the disk holds a " + json.get(1) + ", which this program does not have", e);
        }
    }

    private static Object record(JsonNode json) {
        var type = RecordType.of(type(json));
        var values = new Object[type.size()];
        for (int i = 0; i < values.length; i++) {
            Object value = value(json.get(i + 2));
            values[i] = type.type(i) == long.class && value instanceof Integer n ? (Object) n.longValue() : value;
        }
        try {
            return type.make(values);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("the disk's " + type(json).getSimpleName() + " cannot be made again", e);
        }
    }
}

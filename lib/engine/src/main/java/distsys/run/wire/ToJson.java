package distsys.run.wire;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.model.NodeId;
import java.lang.reflect.Array;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * Values as JSON. The trees equal those that are read from their text, so that a simulated run, which writes no text, sees the same
 * values as one on processes.
 */
final class ToJson {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Codec codec;

    ToJson(Codec codec) {
        this.codec = codec;
    }

    ObjectNode message(Object message) {
        Codec.Shape shape = Codec.of(message.getClass());
        var body = JSON.objectNode().put("type", shape.name());
        for (int i = 0; i < shape.keys().length; i++) {
            Object value = shape.components().get(message, i);
            if (value instanceof Optional<?> o && o.isEmpty()) continue;
            body.set(shape.keys()[i], value(value));
        }
        return body;
    }

    JsonNode value(Object value) {
        if (value instanceof Collection<?> || value instanceof Map<?, ?>) LostOrdering.warn(value, "a message in JSON");
        return switch (value) {
            case null -> JSON.nullNode();
            case JsonNode node -> node;
            case String s -> JSON.textNode(s);
            case Boolean b -> JSON.booleanNode(b);
            case Integer n -> JSON.numberNode(n);
            case Long n -> whole(n);
            case Short n -> JSON.numberNode(n.intValue());
            case Byte n -> JSON.numberNode(n.intValue());
            case Double n -> decimal(n);
            case Float n -> decimal(Double.parseDouble(n.toString()));
            case BigInteger n -> n.bitLength() < Long.SIZE ? whole(n.longValue()) : JSON.numberNode(n);
            case Character c -> JSON.textNode(c.toString());
            case Enum<?> e -> JSON.textNode(e.name());
            case NodeId id -> JSON.textNode(id.name());
            case Duration d -> whole(d.toNanos());
            case Optional<?> o -> value(o.orElse(null));
            case Map<?, ?> m -> map(m);
            case Collection<?> c -> {
                ArrayNode array = JSON.arrayNode();
                for (Object element : c) array.add(value(element));
                yield array;
            }
            case Record r -> codec.isNamed(r.getClass()) ? message(r) : tuple(r);
            default -> other(value);
        };
    }

    /** JSON has one kind of whole number; Jackson has three, none equal to another, and reads each number as the smallest that holds it. */
    private static JsonNode whole(long n) {
        return n == (int) n ? JSON.numberNode((int) n) : JSON.numberNode(n);
    }

    /** What is no number, or infinite, is written as text, for JSON has no word for it. */
    private static JsonNode decimal(double n) {
        return Double.isFinite(n) ? JSON.numberNode(n) : JSON.textNode(Double.toString(n));
    }

    private JsonNode map(Map<?, ?> map) {
        ObjectNode object = JSON.objectNode();
        map.forEach((key, value) -> object.set(key instanceof Enum<?> e ? e.name() : String.valueOf(key), value(value)));
        return object;
    }

    private ArrayNode tuple(Record r) {
        Codec.Shape shape = Codec.of(r.getClass());
        ArrayNode array = JSON.arrayNode();
        for (int i = 0; i < shape.keys().length; i++) array.add(value(shape.components().get(r, i)));
        return array;
    }

    private JsonNode other(Object value) {
        if (!value.getClass().isArray()) {
            throw new IllegalArgumentException("a " + value.getClass().getSimpleName() + " inside a message has no JSON form; use a record, a number, a string, an enum, or a collection of those");
        }
        ArrayNode array = JSON.arrayNode();
        for (int i = 0; i < Array.getLength(value); i++) array.add(value(Array.get(value, i)));
        return array;
    }
}

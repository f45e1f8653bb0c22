package distsys.see.play;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a level shows of one node in one state. Each method adds to this card and returns it. Keep the words short enough for a phone. */
public final class NodeCard {

    static final List<String> COLORS = List.of("blue", "violet", "orange", "green", "red", "gray", "id1", "id2", "id3");

    private final ObjectNode json = JsonNodeFactory.instance.objectNode().put("status", "").put("color", "gray");
    private final String name;
    private final Map<String, Object> disk;

    NodeCard(String name, Map<String, Object> disk) {
        this.name = name;
        this.disk = disk;
        json.putArray("rows");
    }

    /** The node's name. */
    public String name() {
        return name;
    }

    /** What the node has synced to its disk under this key; null if nothing. */
    public Object saved(String key) {
        return disk.get(key);
    }

    /**
     * The word beside the node's name, such as its role.
     *
     * @throws IllegalArgumentException unless the color is blue, violet, orange, green, red, gray, or id1 to id3 for a value
     */
    public NodeCard status(String word, String color) {
        json.put("status", word).put("color", checked(color));
        return this;
    }

    /** A line with a value. Null, or an empty collection, shows as a dash. */
    public NodeCard row(String label, Object value) {
        String text = switch (value) {
            case null -> "";
            case Collection<?> all -> all.stream().map(String::valueOf).collect(Collectors.joining(", "));
            default -> value.toString();
        };
        json.withArrayProperty("rows").addArray().add(label).add(text.isEmpty() ? "–" : text);
        return this;
    }

    /** A line of boxes, one for each entry of a log, with its term. The first {@code committed} are filled. */
    public NodeCard log(String label, List<Integer> terms, int committed) {
        json.withArrayProperty("rows").addArray().add(label).add(terms.stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .add(committed);
        return this;
    }

    ObjectNode json() {
        return json;
    }

    static String checked(String color) {
        if (COLORS.contains(color)) return color;
        throw new IllegalArgumentException("There is no color \"" + color + "\"; choose from " + String.join(", ", COLORS) + ".");
    }
}

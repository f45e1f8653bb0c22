package distsys.trace;

import distsys.model.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Follows the fields through a trace, event by event, so that a long value can be told as an
 * {@link Edit} of the one before it. A file then grows with a log's entries, not with their square.
 */
public final class Edits {

    private record Field(NodeId node, String name) {}

    /** Only long values are here. */
    private final Map<Field, Rope> previous = new HashMap<>();
    private boolean hasRanges;

    /** Whether this event changes the same as the one that the other is at; both move on. */
    public boolean agrees(NodeId node, Map<String, String> changed, Edits other,
            Map<String, String> theirs) {
        return write(node, changed).equals(other.write(node, theirs));
    }

    Map<String, Edit> write(NodeId node, Map<String, String> changed) {
        if (changed.isEmpty()) return Map.of();
        var edits = new LinkedHashMap<String, Edit>();
        for (Map.Entry<String, String> change : changed.entrySet()) {
            Rope now = FieldReader.rope(change), old = replace(node, change.getKey(), now);
            Edit edit = old == null || now.length() < Rope.LONG ? Edit.of(now.toString())
                    : Edit.between(old, now);
            hasRanges |= edit.whole() == null;
            edits.put(change.getKey(), edit);
        }
        return edits;
    }

    /** @throws IllegalArgumentException if an edit does not fit the value before it */
    Map<String, String> read(NodeId node, Map<String, Edit> edits) {
        var parts = new LinkedHashMap<String, Part>();
        edits.forEach((name, edit) -> {
            String whole = edit.whole();
            Rope now = whole != null ? Rope.of(whole)
                    : edit.applyTo(previous.getOrDefault(new Field(node, name), Rope.of("")));
            replace(node, name, now);
            parts.put(name, whole != null ? new Part.Written(whole) : new Part.Shared(now, edit));
        });
        return FieldReader.changes(parts);
    }

    private Rope replace(NodeId node, String name, Rope now) {
        if (now.length() >= Rope.LONG) return previous.put(new Field(node, name), now);
        return previous.isEmpty() ? null : previous.remove(new Field(node, name));
    }

    static boolean isKnown(String version) {
        return version.equals("1") || version.equals("2");
    }

    /** @throws IllegalArgumentException if this library cannot read that version of the format */
    static void requireKnown(String version) {
        if (isKnown(version)) return;
        throw new IllegalArgumentException(version.matches("\\d+")
                ? "this trace is in a newer format; update the course to open it"
                : "this trace is damaged: its format has no version number");
    }

    /** The version of the format that is needed to read what has been written. */
    int version() {
        return hasRanges ? 2 : 1;
    }
}

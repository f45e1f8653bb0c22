package distsys.see.view;

import distsys.see.text.Value;
import distsys.trace.FieldReader;
import distsys.trace.Rope;
import java.util.HashMap;
import java.util.Map;

/** The fields of one node while a trace is read. A field's text may be long, so it is fetched and taken apart only if a card shows it. */
public final class Memory {

    /** What follows the value of a key that is not durable yet (docs/traces.md). */
    static final String UNSYNCED = " (not synced";

    private final Map<String, Map<String, String>> lastWrites = new HashMap<>();
    private final Map<String, Map<String, String>> firstWrites = new HashMap<>();
    private final Map<String, Value> values = new HashMap<>(), earlier = new HashMap<>();
    private final Map<String, Integer> notes = new HashMap<>();

    public void write(Map<String, String> changed) {
        for (String field : changed.keySet()) {
            firstWrites.putIfAbsent(field, changed);
            lastWrites.put(field, changed);
            notes.remove(field);
            Value old = values.remove(field);
            if (old != null) earlier.put(field, old);
        }
    }

    /** For a crash, whose event lists only the keys that have survived. */
    public void loseUnsynced() {
        lastWrites.keySet().removeIf(this::isUnsynced);
    }

    /** Null if it has no such field. */
    public Value get(String field) {
        Map<String, String> changed = lastWrites.get(field);
        return changed == null ? null : values.computeIfAbsent(field, _ -> value(field, changed));
    }

    private Value value(String field, Map<String, String> changed) {
        Rope text = FieldReader.rope(changed, field);
        int note = noteIn(field);
        return Value.of(note < 0 ? text : text.slice(0, note), earlier.get(field));
    }

    /** Where the note on a value that is not synced begins; -1 if there is none. */
    private int noteIn(String field) {
        return !Template.isOnDisk(field) ? -1 : notes.computeIfAbsent(field, _ -> {
            Rope text = FieldReader.rope(lastWrites.get(field), field);
            return text.length() > 0 && text.charAt(text.length() - 1) == ')' ? text.indexOf(UNSYNCED) : -1;
        });
    }

    /** What the field held first; null if it has no such field. */
    Value initial(String field) {
        return firstWrites.containsKey(field) ? value(firstWrites.get(field).get(field)) : null;
    }

    public boolean isUnsynced(String field) {
        return lastWrites.containsKey(field) && noteIn(field) >= 0;
    }

    /** The value in the text of a field or of a key on the disk. */
    static Value value(String text) {
        int note = text.endsWith(")") ? text.indexOf(UNSYNCED) : -1;
        return Value.of(note < 0 ? text : text.substring(0, note));
    }
}

package distsys.trace;

import distsys.model.Node;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the fields of one node again and again, and tells which of them changed. What it hands over is written out only when somebody
 * reads it, and shares with earlier texts all that stayed, so a run may have large nodes: a look costs a comparison for each element
 * that a node holds, and the text of those that are new.
 */
public final class FieldReader {

    private final Map<String, Part> latest = new LinkedHashMap<>();
    private final Map<String, Part> changed = new LinkedHashMap<>();
    private final Map<String, LongText> longTexts = new HashMap<>();
    private final Map<String, OnDisk> onDisk = new HashMap<>();

    /** The values that were read last under a key. */
    private record OnDisk(Object late, Object safe) {
        static final OnDisk NOTHING = new OnDisk(null, null);
    }

    /** The same text twice: as its part wrote it, which is quick to compare with the next, and as the trace has it. */
    private record LongText(Rope written, Rope kept) {}

    /** Reads each field of {@code node}, in declared order, superclasses first. A value without a canonical text shows its type. */
    public void fields(Node<?> node) {
        List<String> names = Canon.names(node.getClass());
        Object[] values = Canon.parts(node);
        for (int i = 0; i < values.length; i++) note(names.get(i), look(latest.get(names.get(i)), values[i]));
    }

    /** Takes texts that somebody else wrote. */
    public void texts(Map<String, String> fields) {
        fields.forEach((name, text) -> {
            Part before = latest.get(name);
            boolean same = before != null && before.length == text.length() && text.equals(before.toString());
            note(name, same ? before : new Part.Written(text));
        });
    }

    /**
     * Reads what stands under {@code key} on a disk: {@code late} is not synced yet, or null; {@code safe} would survive a crash, or
     * null. Neither may be changed afterwards, so a value that is met again need not be read again.
     */
    public void stored(String key, Object late, Object safe) {
        String name = onDisk(key);
        Part.Stored before = latest.get(name) instanceof Part.Stored s ? s : null;
        Part newest = before == null ? null : before.late != null ? before.late : before.safe;
        OnDisk last = before == null ? OnDisk.NOTHING : onDisk.get(name);
        Part durable = safe == null ? null : safe == last.safe ? before.safe : safe == last.late ? before.late
                : look(late == null || before == null ? newest : before.safe, safe);
        var now = new Part.Stored(late == null ? null : look(newest, late), durable);
        onDisk.put(name, new OnDisk(late, safe));
        note(name, now.isSame(before) ? before : now);
    }

    /** Notes that nothing stands under {@code key} any more; {@code safe} would be back after a crash, or is null. */
    public void deleted(String key, Object safe) {
        onDisk.remove(onDisk(key));
        texts(Map.of(onDisk(key), safe == null ? "deleted" : "deleted (not synced; durable " + Canon.textOrType(safe) + ")"));
    }

    private static String onDisk(String key) {
        return "disk[" + Canon.text(key) + "]";
    }

    private static Part look(Part before, Object value) {
        try {
            if (before != null && before.isStill(value)) return before;
            var around = new ArrayList<Object>();
            return before == null ? Part.of(value, around) : before.again(value, around);
        } catch (RuntimeException | StackOverflowError tangledOrUnreadable) {
            String text = Canon.textOrType(value);
            return before != null && text.equals(before.toString()) ? before : new Part.Written(text);
        }
    }

    private void note(String name, Part now) {
        Part before = latest.put(name, now);
        if (before == now) return;
        if (now.length >= Rope.LONG) {
            noteLong(name, now.rope());
            return;
        }
        if (before != null && before.length >= Rope.LONG) longTexts.remove(name);
        if (before == null || before.length != now.length || !before.toString().equals(now.toString())) changed.put(name, now);
    }

    private void noteLong(String name, Rope written) {
        LongText before = longTexts.get(name);
        Edit edit = before == null ? Edit.of(written.toString()) : Edit.between(before.written, written);
        boolean isSame = before != null && before.kept.length() == written.length()
                && edit.pieces().equals(List.of(new Edit.Range(0, written.length())));
        Rope kept = isSame ? before.kept : edit.applyTo(before == null ? null : before.kept);
        longTexts.put(name, new LongText(written, kept));
        if (!isSame) changed.put(name, new Part.Shared(kept, edit));
    }

    /** What reads otherwise than at the last call, by name; it cannot be changed. */
    public Map<String, String> changes() {
        if (changed.isEmpty()) return Map.of();
        var changes = new Changes(changed);
        changed.clear();
        return changes;
    }

    static Map<String, String> changes(Map<String, Part> parts) {
        return new Changes(parts);
    }

    /** How many characters the texts of {@code changes} have together, without writing them. */
    public static long length(Map<String, String> changes) {
        long sum = 0;
        for (var e : changes.entrySet()) sum += e instanceof Change c ? c.part.length : e.getValue().length();
        return sum;
    }

    /** About how many they take in a file, where a long one is an edit. */
    static long savedLength(Map<String, String> changes) {
        long sum = length(changes);
        for (var e : changes.entrySet()) if (e instanceof Change c && c.part instanceof Part.Shared s) sum -= s.length - s.size;
        return sum;
    }

    /** The text of one of the changes, without copying it if it is long. The field must be among them. */
    public static Rope rope(Map<String, String> changes, String field) {
        for (var e : changes.entrySet()) if (e.getKey().equals(field)) return rope(e);
        throw new IllegalArgumentException("the field " + field + " has not changed");
    }

    static Rope rope(Map.Entry<String, String> change) {
        return change instanceof Change c ? c.part.rope() : Rope.of(change.getValue());
    }

    /** Texts that are written when they are read. */
    private static final class Changes extends AbstractMap<String, String> {

        private final List<Entry<String, String>> entries = new ArrayList<>();

        Changes(Map<String, Part> changed) {
            changed.forEach((name, part) -> entries.add(new Change(name, part)));
        }

        @Override public Set<Entry<String, String>> entrySet() {
            return new AbstractSet<>() {
                @Override public Iterator<Entry<String, String>> iterator() {
                    return Collections.unmodifiableList(entries).iterator();
                }

                @Override public int size() {
                    return entries.size();
                }
            };
        }
    }

    private record Change(String getKey, Part part) implements Map.Entry<String, String> {

        @Override public String getValue() {
            return part.toString();
        }

        @Override public String setValue(String value) {
            throw new UnsupportedOperationException("a trace does not change");
        }

        @Override public boolean equals(Object other) {
            return other instanceof Map.Entry<?, ?> e && getKey.equals(e.getKey()) && getValue().equals(e.getValue());
        }

        @Override public int hashCode() {
            return getKey.hashCode() ^ getValue().hashCode();
        }
    }
}

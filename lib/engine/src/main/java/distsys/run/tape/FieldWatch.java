package distsys.run.tape;

import distsys.model.Node;
import distsys.trace.Immutable;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Finds changes that assign no field, such as {@code votes.add(voter)}, by comparing what each field leads to after every line. */
final class FieldWatch {

    /** Of a larger value only the size and some parts are compared: for a list, the last ones. */
    private static final int MAX_PARTS = 400, MAX_DEPTH = 8;

    final Object owner;
    private final Track track;
    private final List<Field> fields = new ArrayList<>();
    /** For each field, the references that it led to; null while nothing is recorded. */
    private List<List<Object>> before;

    FieldWatch(Object owner, Track track) {
        this.owner = owner;
        this.track = track;
    }

    void start() {
        if (before != null) return;
        before = new ArrayList<>();
        fields.clear();
        for (Field field : track.read(() -> Values.fields(owner), List.<Field>of())) {
            if (field.getType().isPrimitive() || Immutable.isLeaf(field.getType())) continue;
            fields.add(field);
            before.add(parts(field));
        }
    }

    void stop() {
        before = null;
    }

    /** This field's new value has been reported already. */
    void assigned(String name) {
        for (int i = 0; before != null && i < fields.size(); i++) {
            if (fields.get(i).getName().equals(name)) before.set(i, parts(fields.get(i)));
        }
    }

    /** Reports the name and value of each field that has changed since the last call. */
    void changes(BiConsumer<String, Object> changed) {
        for (int i = 0; before != null && i < fields.size(); i++) {
            Field field = fields.get(i);
            List<Object> now = parts(field);
            if (!areSame(before.set(i, now), now)) changed.accept(field.getName(), Values.get(field, owner));
        }
    }

    private static boolean areSame(List<Object> some, List<Object> others) {
        if (some.size() != others.size()) return false;
        for (int i = 0; i < some.size(); i++) {
            Object part = some.get(i), other = others.get(i);
            if (part != other && (part == null || !Immutable.isLeaf(part.getClass()) || !part.equals(other))) return false;
        }
        return true;
    }

    private List<Object> parts(Field field) {
        return track.read(() -> {
            var parts = new ArrayList<Object>();
            collect(Values.get(field, owner), 0, parts);
            return parts;
        }, List.of());
    }

    private static void collect(Object value, int depth, List<Object> parts) {
        if (depth > MAX_DEPTH || parts.size() > MAX_PARTS) return;
        if (value == null || value instanceof Node || value instanceof Enum || Immutable.type(value.getClass())) {
            parts.add(value);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            collect(entry.getKey(), depth + 1, parts);
            collect(entry.getValue(), depth + 1, parts);
        } else if (value instanceof Optional<?> optional) {
            collect(optional.orElse(null), depth + 1, parts);
        } else if (value instanceof Number || value instanceof BitSet || value instanceof CharSequence) {
            parts.add(Values.text(value));
        } else {
            collectInside(value, depth + 1, parts);
        }
    }

    private static void collectInside(Object value, int depth, List<Object> parts) {
        Collection<?> elements = Values.elements(value);
        if (elements == null) {
            parts.add(value.getClass());
            for (Field field : Values.fields(value)) collect(Values.get(field, value), depth, parts);
            return;
        }
        parts.add(elements.size());
        if (depth > MAX_DEPTH) return;
        for (Object element : elements instanceof List<?> list ? list.reversed() : elements) {
            if (parts.size() > MAX_PARTS) return;
            collect(element, depth, parts);
        }
    }
}

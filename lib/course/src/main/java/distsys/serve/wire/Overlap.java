package distsys.serve.wire;

import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * What a sequence has kept of its earlier version. A log loses its front, keeps a stretch, and grows
 * at its end.
 *
 * @param from        where the new sequence's first element was in the old one
 * @param length      how many elements from there on are the same
 * @param isIdentical whether all of those are the very same objects
 */
record Overlap(int from, int length, boolean isIdentical) {

    private static final Object[] NONE = {};

    /** Takes linear time. */
    static Overlap of(Object[] now, Object[] old) {
        if (now.length == 0) return new Overlap(0, 0, true);
        int from = 0;
        while (from < old.length && !same(now[0], old[from])) from++;
        int limit = Math.min(now.length, old.length - from);
        int identical = 0;
        while (identical < limit && now[identical] == old[from + identical]) identical++;
        int length = identical;
        while (length < limit && same(now[length], old[from + length])) length++;
        return new Overlap(length == 0 ? 0 : from, length, length == identical);
    }

    /** The elements, if the value has an order that is the same at both ends of a stream. */
    static Object[] elements(Object value) {
        return switch (Form.of(value)) {
            case LIST, ARRAY_LIST, LINKED_LIST, DEQUE, TREE_SET, LINKED_SET -> ((Collection<?>) value).toArray();
            case ARRAY -> {
                var boxed = new Object[Array.getLength(value)];
                Arrays.setAll(boxed, i -> Array.get(value, i));
                yield boxed;
            }
            default -> NONE;
        };
    }

    /** True only if one can stand in for the other. A learner's {@code equals} may ignore a field. */
    static boolean same(Object one, Object other) {
        return same(one, other, 0);
    }

    private static boolean same(Object one, Object other, int depth) {
        if (one == other) return true;
        Encoder.checkDepth(depth);
        if (one instanceof String || one instanceof Integer) return one.equals(other);
        Form form = Form.of(one);
        if (form != Form.of(other)) return false;
        return switch (form) {
            case RECORD, OBJECT -> one.getClass() == other.getClass() && sameComponents(one, other, depth + 1);
            case ARRAY -> one.getClass() == other.getClass() && allSame(elements(one), elements(other), depth + 1);
            case STRING_BUILDER -> one.toString().equals(other.toString());
            case OPTIONAL -> same(((Optional<?>) one).orElse(null), ((Optional<?>) other).orElse(null), depth + 1);
            case MAP, TREE_MAP, LINKED_MAP -> sameEntries((Map<?, ?>) one, (Map<?, ?>) other, depth + 1);
            default -> form.isContainer()
                    ? allSame(((Collection<?>) one).toArray(), ((Collection<?>) other).toArray(), depth + 1)
                    : one.equals(other);
        };
    }

    private static boolean sameComponents(Object one, Object other, int depth) {
        var type = Struct.of(one.getClass());
        for (int i = 0; i < type.size(); i++) {
            if (!same(type.get(one, i), type.get(other, i), depth)) return false;
        }
        return true;
    }

    private static boolean sameEntries(Map<?, ?> one, Map<?, ?> other, int depth) {
        return one.size() == other.size() && allSame(one.keySet().toArray(), other.keySet().toArray(), depth)
                && allSame(one.values().toArray(), other.values().toArray(), depth);
    }

    private static boolean allSame(Object[] some, Object[] others, int depth) {
        return Arrays.equals(some, others, (one, other) -> same(one, other, depth) ? 0 : 1);
    }
}

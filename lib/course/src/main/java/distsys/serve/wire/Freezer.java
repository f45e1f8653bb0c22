package distsys.serve.wire;

import distsys.trace.Immutable;
import distsys.trace.copy.DeepCopy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes copies that the node cannot change any more. Unlike {@link DeepCopy}, it does not look inside
 * the parts that a value shares with its previous version, such as all the old entries of a log.
 */
public final class Freezer {

    private final Map<Class<?>, Object> lastMessages = new HashMap<>();
    private final LossWarnings warnings = new LossWarnings();
    private Object snapshot;
    private Object frozenSnapshot;

    /** A snapshot never changes, by {@code Replica}'s contract, so one copy serves for every save. */
    public void remember(Object latestSnapshot) {
        snapshot = latestSnapshot;
        frozenSnapshot = copy(latestSnapshot);
    }

    public Object message(Object message) {
        Object frozen = freeze(message, lastMessages.get(message.getClass()));
        lastMessages.put(message.getClass(), frozen);
        return frozen;
    }

    /**
     * @param before an earlier result, or null
     * @throws IllegalArgumentException if its objects are nested too deeply to be encoded
     */
    public Object freeze(Object value, Object before) {
        return freeze(value, before, 0);
    }

    private Object freeze(Object value, Object before, int depth) {
        Encoder.checkDepth(depth);
        if (value == before || value == null || Immutable.type(value.getClass())) return value;
        if (value == snapshot) return frozenSnapshot;
        return switch (Form.of(value)) {
            case RECORD, OBJECT -> record(value, value.getClass().isInstance(before) ? before : null, depth + 1);
            case LIST -> list(value, before, false);
            case ARRAY_LIST -> value.getClass() == ArrayList.class ? list(value, before, true) : copy(value);
            default -> Overlap.same(value, before) ? before : copy(value);
        };
    }

    private Object record(Object value, Object before, int depth) {
        var type = Struct.of(value.getClass());
        var parts = new Object[type.size()];
        boolean isFrozen = value instanceof Record;
        for (int i = 0; i < parts.length; i++) {
            Object part = type.get(value, i);
            parts[i] = freeze(part, before == null ? null : type.get(before, i), depth);
            isFrozen &= parts[i] == part;
            warnings.ifView(part, type, value);
        }
        return isFrozen ? value : type.make(parts);
    }

    private Object copy(Object value) {
        return DeepCopy.of(value, warnings::about);
    }

    private Object list(Object value, Object before, boolean isMutable) {
        Object[] elements = Overlap.elements(value);
        Object[] old = Overlap.elements(before);
        var kept = Overlap.of(elements, old);
        boolean isFrozen = kept.isIdentical();
        if (!isFrozen) System.arraycopy(old, kept.from(), elements, 0, kept.length());
        for (int i = kept.length(); i < elements.length; i++) {
            Object copy = copy(elements[i]);
            isFrozen &= copy == elements[i];
            elements[i] = copy;
        }
        if (isMutable) return new ArrayList<>(Arrays.asList(elements));
        return isFrozen ? value : Decoder.immutableList(elements);
    }
}

package distsys.trace.copy;

import distsys.trace.Immutable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a copy may share a comparator or a lambda with its original. */
final class Captures {

    private Captures() {}

    /** Whether nothing that this code can reach through its fields can change. Linear in that. */
    static boolean areFixed(Object code) {
        if (code == null || hasNoFields(code.getClass())) return true;
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        var reached = new ArrayList<>(List.of(code));
        while (!reached.isEmpty()) {
            Object next = reached.removeLast();
            if (Immutable.is(next) || next instanceof Enum<?> || !seen.add(next)) continue;
            Optional<? extends Collection<?>> parts = finalParts(next);
            if (parts.isEmpty()) return false;
            reached.addAll(parts.get());
        }
        return true;
    }

    /** Empty if the object itself can change. */
    private static Optional<? extends Collection<?>> finalParts(Object value) {
        Class<?> type = value.getClass();
        if (type.isArray()) return Optional.empty();
        if (hasNoFields(type)) return Optional.of(List.of());
        if (!JdkValues.isOfJdk(type)) return finalFields(value);
        if (value instanceof Comparator<?> || type.isHidden()) return References.of(value);
        if (JdkValues.isImmutableCollection(value)) {
            return Optional.of(value instanceof Map<?, ?> map
                    ? Stream.concat(map.keySet().stream(), map.values().stream()).toList()
                    : (Collection<?>) value);
        }
        return JdkValues.copyOfLeaf(value).filter(copy -> copy == value).map(_ -> List.of());
    }

    private static Optional<List<Object>> finalFields(Object value) {
        Layout layout = Layout.of(value.getClass());
        boolean isPlain = layout.jdkBase() == Object.class || value instanceof Record;
        if (!isPlain || !layout.isReadable() || !layout.isFinal()) return Optional.empty();
        return Optional.of(layout.fields().stream().map(one -> Layout.get(one, value)).toList());
    }

    private static boolean hasNoFields(Class<?> type) {
        return type == null || hasNoFields(type.getSuperclass())
                && Arrays.stream(type.getDeclaredFields())
                        .allMatch(field -> Modifier.isStatic(field.getModifiers()));
    }
}

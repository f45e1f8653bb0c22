package distsys.trace;

import distsys.model.NodeId;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * Tells which values can never change, nor anything in them. A message that can change is one that its sender and its receiver share,
 * which no network allows.
 */
public final class Immutable {

    /** What a class says of its values. */
    private enum Kind {
        /** None of them can change. */ FIXED,
        /** A record: as fixed as its components. */ RECORD,
        /** A collection that cannot change: as fixed as its elements. */ COLLECTION, MAP, OPTIONAL,
        OPEN
    }

    /** Of a class: its kind, and of a record the components whose types do not say that they are fixed. */
    private record Look(Kind kind, Field[] open) {}

    /** From so many elements on, {@link #fixedPrefix} saves time. */
    public static final int MANY = 64;

    private static final Field[] NONE = {};
    private static final int MAX_DEPTH = 100;

    private static final ClassValue<Look> LOOKS = new ClassValue<>() {
        @Override protected Look computeValue(Class<?> type) {
            return look(type);
        }
    };

    private Immutable() {}

    /** Whether nothing in {@code value} can ever change. Takes time in what it holds, if its class does not say so by itself. */
    public static boolean is(Object value) {
        if (value == null || type(value.getClass())) return true;
        var deeper = new ArrayDeque<Object>(0);
        for (Object next = value; next != null; next = deeper.poll()) if (!is(next, MAX_DEPTH, deeper)) return false;
        return true;
    }

    /** Leaves what lies below this many levels in {@code deeper}, so that a long chain cannot overflow the stack. */
    private static boolean is(Object value, int levels, Queue<Object> deeper) {
        if (value == null) return true;
        if (levels == 0) return deeper.add(value);
        Look look = LOOKS.get(value.getClass());
        return switch (look.kind) {
            case FIXED -> true;
            case RECORD -> areFixed(look.open, value, levels - 1, deeper);
            case COLLECTION -> value instanceof List<?> list && list.size() >= MANY
                    ? fixedPrefix(list.toArray(), levels - 1, deeper) == list.size() : areFixed((Collection<?>) value, levels - 1, deeper);
            case MAP -> areFixed(((Map<?, ?>) value).keySet(), levels - 1, deeper)
                    && areFixed(((Map<?, ?>) value).values(), levels - 1, deeper);
            case OPTIONAL -> is(((Optional<?>) value).orElse(null), levels - 1, deeper);
            case OPEN -> false;
        };
    }

    /**
     * How many of these, from the first on, can never change. A log is asked about again after each append, so the answers for the last
     * few lists are remembered, and only the new elements are examined.
     *
     * @param elements at least {@link #MANY}; the array must not be changed afterwards
     */
    public static int fixedPrefix(Object[] elements) {
        var deeper = new ArrayDeque<Object>(0);
        int fixed = fixedPrefix(elements, MAX_DEPTH, deeper);
        return deeper.isEmpty() ? fixed : 0;
    }

    private static int fixedPrefix(Object[] elements, int levels, Queue<Object> deeper) {
        int known = FixedLists.sharedPrefix(elements), fixed = known;
        while (fixed < elements.length && is(elements[fixed], levels, deeper)) fixed++;
        if (fixed > known && deeper.isEmpty()) FixedLists.remember(elements, fixed);
        return fixed;
    }

    /** Whether it is made by {@code List.of}, {@code Set.copyOf} or the like. Its elements may still change. */
    static boolean isFixedCollection(Object value) {
        return LOOKS.get(value.getClass()).kind == Kind.COLLECTION;
    }

    /** Whether no value of this class, nor anything it holds, can ever change: the class says so. */
    public static boolean type(Class<?> type) {
        return LOOKS.get(type).kind == Kind.FIXED;
    }

    /** Whether this is a class of values without parts: numbers, strings, ids, instants. */
    public static boolean isLeaf(Class<?> type) {
        return type == String.class || Number.class.isAssignableFrom(type) && isNumber(type) || type == Boolean.class
                || type == Character.class || type == NodeId.class || type == Class.class || isTime(type);
    }

    /** Whether this enum has constants with a field that can be set: everybody shares them. */
    public static boolean isOpenEnum(Class<?> type) {
        for (Class<?> c = type; c != Enum.class && c != null; c = c.getSuperclass()) {
            for (Field f : c.getDeclaredFields()) {
                if (!Modifier.isStatic(f.getModifiers()) && !Modifier.isFinal(f.getModifiers())) return true;
            }
        }
        return false;
    }

    private static boolean isNumber(Class<?> type) {
        return type == Integer.class || type == Long.class || type == Short.class || type == Byte.class || type == Double.class
                || type == Float.class || type == BigInteger.class || type == BigDecimal.class;
    }

    private static boolean isTime(Class<?> type) {
        return type.getName().startsWith("java.time.") && (TemporalAccessor.class.isAssignableFrom(type)
                || TemporalAmount.class.isAssignableFrom(type));
    }

    private static boolean areFixed(Field[] components, Object of, int levels, Queue<Object> deeper) {
        for (Field f : components) {
            try {
                if (!is(f.get(of), levels, deeper)) return false;
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);        // made accessible in look
            }
        }
        return true;
    }

    private static boolean areFixed(Collection<?> values, int levels, Queue<Object> deeper) {
        for (Object v : values) if (!is(v, levels, deeper)) return false;
        return true;
    }

    private static Look look(Class<?> type) {
        if (isLeaf(type) || Enum.class.isAssignableFrom(type) && !isOpenEnum(type)) return new Look(Kind.FIXED, NONE);
        if (type == Optional.class) return new Look(Kind.OPTIONAL, NONE);
        if (type.isRecord()) {
            Field[] open = Arrays.stream(type.getDeclaredFields())
                    .filter(f -> !Modifier.isStatic(f.getModifiers())
                            && !isFixed(f.getType(), new HashSet<>())).toArray(Field[]::new);
            try {
                for (Field f : open) f.setAccessible(true);
            } catch (InaccessibleObjectException hidden) {             // a record of the JDK's own
                return new Look(Kind.OPEN, NONE);
            }
            return new Look(open.length == 0 ? Kind.FIXED : Kind.RECORD, open);
        }
        if (type.getName().startsWith("java.util.ImmutableCollections$")) {          // List.of, Set.copyOf, …
            Kind kind = Map.class.isAssignableFrom(type) ? Kind.MAP : Collection.class.isAssignableFrom(type) ? Kind.COLLECTION : Kind.OPEN;
            return new Look(kind, NONE);
        }
        return new Look(Kind.OPEN, NONE);
    }

    /**
     * Whether a component declared so is always fixed.
     *
     * @param above the records around it: one that holds itself is as fixed as the rest of it
     */
    private static boolean isFixed(Class<?> declared, Set<Class<?>> above) {
        if (declared.isPrimitive() || declared.isEnum() && !isOpenEnum(declared)) return true;
        if (!Modifier.isFinal(declared.getModifiers())) return false;
        if (isLeaf(declared)) return true;
        if (!declared.isRecord()) return false;
        if (!above.add(declared)) return true;
        for (Field f : declared.getDeclaredFields()) {
            if (!Modifier.isStatic(f.getModifiers()) && !isFixed(f.getType(), above)) return false;
        }
        return true;
    }
}

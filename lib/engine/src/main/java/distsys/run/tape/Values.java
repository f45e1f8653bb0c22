package distsys.run.tape;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Canon;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Writes values as {@link Canon} does, but for any variable: the work is bounded, no accessor or lookup is called, and an engine's
 * objects stay closed.
 */
public final class Values {

    static final int MAX_LENGTH = 240;
    private static final int MAX_DEPTH = 12, MAX_SORTED = 200, MAX_PARTS = 2_000;
    /** Of a text that is compared with an earlier one, to find what has changed. */
    private static final int MAX_COMPARED = 4_000;

    /** Empty for a class that stays closed. */
    private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {
        @Override protected Optional<List<Field>> computeValue(Class<?> type) {
            var fields = new ArrayList<Field>();
            for (Class<?> c = type; c != Object.class && c != Record.class && c != Node.class; c = c.getSuperclass()) {
                if (isClosed(c)) return fields.isEmpty() ? Optional.empty() : Optional.of(fields);
                int at = 0;
                for (Field field : c.getDeclaredFields()) {
                    if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) != 0 || field.isSynthetic()) continue;
                    field.setAccessible(true);
                    fields.add(at++, field);
                }
            }
            return Optional.of(fields);
        }
    };

    private final List<Object> enclosing = new ArrayList<>();
    /** In characters. */
    private final int limit;
    private int parts;

    private Values(int limit) {
        this.limit = limit;
    }

    static String text(Object value) {
        return value instanceof Integer || value instanceof Boolean ? value.toString() : new Values(MAX_LENGTH).write(value);
    }

    /** The value's text, or only its type if it is a collection of the learner's own that throws when it is read. */
    public static String textOrType(Object value) {
        try {
            return new Values(MAX_COMPARED).write(value);
        } catch (RuntimeException | StackOverflowError _) {
            return opaque(value);
        }
    }

    /** The texts of an object's fields, by name; empty for null, and for a class that stays closed. */
    public static Map<String, String> ofFields(Object owner) {
        var texts = new LinkedHashMap<String, String>();
        if (owner != null) for (Field field : fields(owner)) texts.put(field.getName(), textOrType(get(field, owner)));
        return texts;
    }

    static String opaque(Object value) {
        // A lambda's name has an address in it.
        return value.getClass().isHidden() ? "lambda(…)" : Canon.name(value.getClass()) + "(…)";
    }

    static String shorten(String text) {
        return shorten(text, MAX_LENGTH);
    }

    static String shorten(String text, int length) {
        if (text.length() <= length) return text;
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length) + "…";
    }

    /** What a check hands to an answer may hold the expected result, so it is closed like an engine's objects. */
    private static boolean isClosed(Class<?> type) {
        String name = type.getName();
        if (type.isHidden() || isJdk(type)) return true;
        if (type.isRecord() || Sources.isKnown(type)) return false;
        return !name.startsWith("distsys.") || name.startsWith("distsys.run.") || name.startsWith("distsys.judge.")
                || name.startsWith("distsys.exercise.") || type.isAnonymousClass();
    }

    private static boolean isJdk(Class<?> type) {
        return type.getName().startsWith("java.") || type.getName().startsWith("jdk.") || type.getName().startsWith("sun.");
    }

    static List<Field> fields(Object owner) {
        return FIELDS.get(owner.getClass()).orElse(List.of());
    }

    static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The elements of a collection or array, or the entries of a map; null for any other value. */
    static Collection<?> elements(Object value) {
        if (value instanceof Collection<?> collection) return collection;
        if (value instanceof Map<?, ?> map) return map.entrySet();
        if (!value.getClass().isArray()) return null;
        return new AbstractList<>() {
            @Override public Object get(int index) {
                return Array.get(value, index);
            }

            @Override public int size() {
                return Array.getLength(value);
            }
        };
    }

    private String write(Object value) {
        parts++;
        if (value == null) return "null";
        if (parts > MAX_PARTS || enclosing.size() > MAX_DEPTH) return "…";
        if (value instanceof CharSequence text && isJdk(value.getClass())) {
            return shorten(readable(text.subSequence(0, Math.min(text.length(), limit)).toString()), limit);
        }
        if (value instanceof BigInteger n && n.bitLength() > MAX_PARTS || value instanceof BitSet b && b.cardinality() > MAX_PARTS) {
            return opaque(value);
        }
        if (isSimple(value)) return shorten(readable(value), limit);
        for (Object outer : enclosing) if (outer == value) return "^";
        enclosing.add(value);
        String text = composite(value);
        enclosing.removeLast();
        return shorten(text, limit);
    }

    /** Only a trace file needs a bar to be escaped. Escaped backslashes are matched too, so that the text after one is left alone. */
    private static String readable(Object value) {
        String text = Canon.text(value);
        if (!text.contains("u007c")) return text;
        return Pattern.compile("\\\\(\\\\|u007c)").matcher(text).replaceAll(escape -> escape.group(1).length() == 1 ? "$0" : "|");
    }

    private static boolean isSimple(Object value) {
        return value instanceof NodeId || value instanceof Enum || value instanceof Boolean || value instanceof Character
                || isJdk(value.getClass()) && (value instanceof Number || value instanceof TemporalAmount
                        || value instanceof TemporalAccessor || value instanceof BitSet || value instanceof Class);
    }

    private String composite(Object value) {
        if (value instanceof Optional<?> optional) return optional.isEmpty() ? "none" : write(optional.get());
        if (value instanceof Map.Entry<?, ?> pair && isJdk(value.getClass())) return write(pair.getKey()) + ": " + write(pair.getValue());
        Collection<?> elements = elements(value);
        if (elements != null) return collection(value, elements);
        if (value instanceof Node || FIELDS.get(value.getClass()).isEmpty()) return opaque(value);
        var text = new StringJoiner(", ", "(", ")").setEmptyValue("");
        for (Field field : fields(value)) if (text.length() <= limit) text.add(field.getName() + "=" + write(get(field, value)));
        return Canon.name(value.getClass()) + text;
    }

    private String collection(Object value, Collection<?> elements) {
        boolean braces = value instanceof Set || value instanceof Map;
        var text = new StringJoiner(", ", braces ? "{" : "[", braces ? "}" : "]");
        boolean unordered = braces && !(value instanceof SortedSet || value instanceof SortedMap) || value instanceof PriorityQueue;
        if (unordered && elements.size() > MAX_SORTED) return text.add("… " + elements.size() + " in all").toString();
        for (Object element : unordered ? sorted(elements, value instanceof Map) : elements) {
            if (text.length() > limit) break;
            text.add(write(element));
        }
        return text.toString();
    }

    @SuppressWarnings("unchecked")
    private List<Object> sorted(Collection<?> elements, boolean areEntries) {
        var list = new ArrayList<Object>(elements);
        if (list.size() < 2) return list;
        var keys = new IdentityHashMap<Object, Object>();
        for (Object element : list) keys.put(element, areEntries ? ((Map.Entry<?, ?>) element).getKey() : element);
        Object any = keys.get(list.getFirst());
        boolean natural = any instanceof Integer || any instanceof Long || any instanceof String || any instanceof NodeId
                || any instanceof Enum;
        for (Object key : keys.values()) natural = natural && key != null && key.getClass() == any.getClass();
        if (!natural) for (Object element : list) keys.put(element, write(keys.get(element)));
        list.sort((a, b) -> ((Comparable<Object>) keys.get(a)).compareTo(keys.get(b)));
        return list;
    }
}

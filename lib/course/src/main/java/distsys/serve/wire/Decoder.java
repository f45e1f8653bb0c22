package distsys.serve.wire;

import distsys.model.NodeId;
import distsys.trace.Canon;
import distsys.trace.Shortened;
import distsys.trace.copy.DeepCopy;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The reading end of an {@link Encoder}'s stream. Time and memory are linear in the input plus the
 * earlier value. Malformed input gives an {@link IllegalArgumentException}, and ends the stream.
 */
public final class Decoder {

    private final KnownTypes types;
    private final List<Class<?>> numberedTypes = new ArrayList<>();
    private final Map<Class<?>, Object> lastMessages = new HashMap<>();
    /** A cache, since building an id's name costs more than decoding a small message. */
    private final NodeId[] ids = new NodeId[Ids.MAX_SERVERS * Ids.SESSIONS * 2 - 1];
    private final List<String> longTexts = new ArrayList<>();
    private long lastStamp;
    private boolean hasMutableValues;

    public Decoder(KnownTypes types) {
        this.types = types;
    }

    public Packet packet(ByteBuffer in) {
        NodeId from = id(in);
        NodeId to = id(in);
        int life = Buffer.readUpTo(in, Integer.MAX_VALUE);
        int serial = Buffer.readUpTo(in, Integer.MAX_VALUE);
        long stamp = stamp(in);
        Class<?> type = type(in);
        Object message = value(in, lastMessages.get(type));
        if (message == null) throw new IllegalArgumentException("a message is null");
        lastMessages.put(type, message);
        return new Packet(from, to, life, serial, stamp, message);
    }

    public long stamp(ByteBuffer in) {
        long encoded = Buffer.readNumber(in);
        lastStamp += encoded >>> 1 ^ -(encoded & 1);
        return lastStamp;
    }

    /** The result must not be changed, because later values share its parts: see {@link #detach}. */
    public Object value(ByteBuffer in, Object before) {
        longTexts.clear();
        try {
            return read(in, before, 0);
        } catch (ClassCastException | NullPointerException refused) {       // by a sorted or immutable collection
            throw new IllegalArgumentException("an element does not fit its collection", refused);
        }
    }

    /** A decoded value in a form that a node may keep and change. */
    public Object detach(Object value) {
        return hasMutableValues ? DeepCopy.of(value) : value;
    }

    private Object read(ByteBuffer in, Object before, int depth) {
        if (depth > Encoder.MAX_DEPTH) throw new IllegalArgumentException("a value is nested too deeply");
        Form form = Form.ALL.get(Buffer.readUpTo(in, Form.ALL.size() - 1));
        hasMutableValues |= form.isMutable();
        return switch (form) {
            case UNCHANGED -> before;
            case NULL -> null;
            case BOOLEAN -> Buffer.readUpTo(in, 1) == 1;
            case BYTE -> (byte) Buffer.readNumber(in);
            case SHORT -> (short) Buffer.readNumber(in);
            case CHAR -> (char) Buffer.readNumber(in);
            case INT -> (int) Buffer.readNumber(in);
            case LONG -> Buffer.readNumber(in);
            case FLOAT -> (float) Double.longBitsToDouble(Buffer.readNumber(in));
            case DOUBLE -> Double.longBitsToDouble(Buffer.readNumber(in));
            case TEXT -> text(in);
            case REPEATED_TEXT -> longTexts.get(Buffer.readUpTo(in, longTexts.size() - 1));
            case DURATION -> Duration.ofSeconds(Buffer.readNumber(in), Buffer.readUpTo(in, 999_999_999));
            case ID -> id(in);
            case ENUM -> constant(type(in), Buffer.readText(in));
            case RECORD, OBJECT -> record(in, form, before, depth + 1);
            case STRING_BUILDER -> new StringBuilder(Buffer.readText(in));
            case OPTIONAL -> Optional.ofNullable(read(in, null, depth + 1));
            case ARRAY -> array(type(in), sequence(in, before, depth + 1));
            case LIST -> immutableList(sequence(in, before, depth + 1).toArray());
            case ARRAY_LIST -> sequence(in, before, depth + 1);
            case LINKED_LIST -> new LinkedList<>(sequence(in, before, depth + 1));
            case DEQUE -> new ArrayDeque<>(sequence(in, before, depth + 1));
            case SET -> Set.copyOf(sequence(in, before, depth + 1));
            case TREE_SET -> new TreeSet<>(sequence(in, before, depth + 1));
            case LINKED_SET -> new LinkedHashSet<>(sequence(in, before, depth + 1));
            case MAP -> Map.copyOf(map(in, new HashMap<>(), before, depth + 1));
            case TREE_MAP -> map(in, new TreeMap<>(), before, depth + 1);
            case LINKED_MAP -> map(in, new LinkedHashMap<>(), before, depth + 1);
        };
    }

    private String text(ByteBuffer in) {
        String text = Buffer.readText(in);
        if (text.length() >= Encoder.LONG_TEXT) longTexts.add(text);
        return text;
    }

    private NodeId id(ByteBuffer in) {
        int index = Buffer.readUpTo(in, Integer.MAX_VALUE);
        int slot = index % ids.length;
        if (ids[slot] == null || ids[slot].index() != index) ids[slot] = Ids.of(index);
        return ids[slot];
    }

    private Class<?> type(ByteBuffer in) {
        int number = Buffer.readUpTo(in, numberedTypes.size());
        if (number == numberedTypes.size()) {
            Class<?> type = types.named(Buffer.readText(in));
            if (numberedTypes.contains(type)) throw new IllegalArgumentException("a type is named twice");
            numberedTypes.add(type);
        }
        return numberedTypes.get(number);
    }

    private static Object constant(Class<?> type, String name) {
        if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                if (((Enum<?>) constant).name().equals(name)) return constant;
            }
        }
        throw new IllegalArgumentException(Canon.name(type) + " has no constant " + Shortened.of(name, 80));
    }

    private Object record(ByteBuffer in, Form form, Object before, int depth) {
        Class<?> named = type(in);
        if (Form.ofClass(named) != form) throw new IllegalArgumentException(Canon.name(named) + " is encoded in the wrong form");
        var type = Struct.of(named);
        var parts = new Object[type.size()];
        for (int i = 0; i < parts.length; i++) {
            boolean hasEarlier = named.isInstance(before) && !type.type(i).isPrimitive();
            parts[i] = read(in, hasEarlier ? type.get(before, i) : null, depth);
        }
        return type.make(parts);
    }

    private List<Object> sequence(ByteBuffer in, Object before, int depth) {
        Object[] old = Overlap.elements(before);
        int from = Buffer.readUpTo(in, old.length);
        int kept = Buffer.readUpTo(in, old.length - from);
        int added = Buffer.readUpTo(in, in.remaining());
        Encoder.requireSize(kept + added);
        var elements = new ArrayList<>(Arrays.asList(Arrays.copyOfRange(old, from, from + kept)));
        for (int i = 0; i < added; i++) elements.add(read(in, null, depth));
        return elements;
    }

    private Map<Object, Object> map(ByteBuffer in, Map<Object, Object> map, Object before, int depth) {
        if (Buffer.readUpTo(in, 1) == 1) map.putAll((Map<?, ?>) before);
        var changed = new HashSet<Object>();
        for (int left = Buffer.readUpTo(in, in.remaining()); left > 0; left--) {
            Object key = read(in, null, depth);
            if (!changed.add(key)) throw new IllegalArgumentException("a map has the same key twice");
            map.put(key, read(in, map.get(key), depth));
            Encoder.requireSize(map.size());
        }
        return map;
    }

    private static Object array(Class<?> elementType, List<Object> elements) {
        Object array = Array.newInstance(elementType, elements.size());
        for (int i = 0; i < elements.size(); i++) Array.set(array, i, elements.get(i));
        return array;
    }

    /** Unlike {@code List.of}, it allows null. */
    static List<Object> immutableList(Object[] elements) {
        return Arrays.stream(elements).toList();
    }
}

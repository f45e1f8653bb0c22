package distsys.serve.wire;

import distsys.model.NodeId;
import distsys.run.wire.LostOrdering;
import distsys.trace.Immutable;
import distsys.trace.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The writing end of a stream of values. They must be {@linkplain Freezer frozen}, since later ones
 * refer to them. After an {@link IllegalArgumentException}, which names what cannot be encoded, the
 * stream cannot be continued.
 */
public final class Encoder {

    static final int MAX_DEPTH = 64;
    static final int MAX_ELEMENTS = 4_000_000;
    /** Such a string is written once per value. A snapshot holds it again for each session that read it last. */
    static final int LONG_TEXT = 256;

    private final KnownTypes types;
    private final Buffer out;
    private final Map<Class<?>, Integer> typeNumbers = new HashMap<>();
    private final Map<Class<?>, Object> lastMessages = new HashMap<>();
    /** By identity, so that the size on disk also bounds the size in memory. */
    private final Map<Object, Integer> longTexts = new IdentityHashMap<>();
    private final LossWarnings warnings = new LossWarnings();
    private long lastStamp;

    public Encoder(KnownTypes types, Buffer out) {
        this.types = types;
        this.out = out;
    }

    public void packet(Packet packet) {
        out.number(packet.from().index()).number(packet.to().index());
        out.number(packet.life()).number(packet.serial());
        stamp(packet.stamp());
        Object message = packet.message();
        Class<?> type = message instanceof Record ? message.getClass() : Object.class;
        type(type);
        value(message, lastMessages.put(type, message));
    }

    /** Writes a time as its distance from the previous one, with the sign in the lowest bit. */
    public void stamp(long stamp) {
        long distance = stamp - lastStamp;
        out.number(distance << 1 ^ distance >> 63);
        lastStamp = stamp;
    }

    /** @param before null, or an earlier value, whose decoded form the reader must supply */
    public void value(Object value, Object before) {
        if (!longTexts.isEmpty()) longTexts.clear();        // which takes time even on an empty table
        write(value, before, 0);
        requireRoom();
    }

    private void requireRoom() {
        if (out.size() > Buffer.MAX_FRAME) {
            throw new IllegalArgumentException("a message or the saved state takes more than 64 MB");
        }
    }

    /** For code that walks a value. It throws an IllegalArgumentException where the encoder would, before the stack overflows. */
    public static void checkDepth(int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("a value contains itself, or is nested more than " + MAX_DEPTH + " levels deep");
        }
    }

    private void write(Object value, Object before, int depth) {
        checkDepth(depth);
        requireRoom();
        Form form = value == before ? Form.UNCHANGED : Form.of(value);
        if (form == Form.TEXT && ((String) value).length() >= LONG_TEXT
                && longTexts.putIfAbsent(value, longTexts.size()) != null) {
            form = Form.REPEATED_TEXT;
        }
        out.number(form.ordinal());
        switch (form) {
            case UNCHANGED, NULL -> { }
            case BOOLEAN -> out.number((Boolean) value ? 1 : 0);
            case BYTE, SHORT, INT, LONG -> out.number(((Number) value).longValue());
            case CHAR -> out.number((Character) value);
            case FLOAT, DOUBLE -> out.number(Double.doubleToLongBits(((Number) value).doubleValue()));
            case TEXT, STRING_BUILDER -> out.text(value.toString());
            case REPEATED_TEXT -> out.number(longTexts.get(value));
            case DURATION -> out.number(((Duration) value).getSeconds()).number(((Duration) value).getNano());
            case ID -> out.number(((NodeId) value).index());
            case ENUM -> {
                type(((Enum<?>) value).getDeclaringClass());
                out.text(((Enum<?>) value).name());
            }
            case RECORD, OBJECT -> record(value, value.getClass().isInstance(before) ? before : null, depth + 1);
            case OPTIONAL -> write(((Optional<?>) value).orElse(null), null, depth + 1);
            case ARRAY -> {
                type(value.getClass().componentType());
                sequence(Overlap.elements(value), before, depth + 1);
            }
            case MAP, TREE_MAP, LINKED_MAP -> map((Map<?, ?>) value, before, depth + 1);
            default -> {
                if (form == Form.TREE_SET) requireNaturalOrder(((SortedSet<?>) value).comparator());
                if (form == Form.LINKED_SET) LostOrdering.warn(value, "a real server");
                sequence(((Collection<?>) value).toArray(), before, depth + 1);
            }
        }
    }

    /** A class is named at its first use, and numbered from then on. */
    private void type(Class<?> type) {
        Integer number = typeNumbers.get(type);
        if (number != null) {
            out.number(number);
            return;
        }
        String shape = KnownTypes.shape(type);
        out.number(typeNumbers.size()).text(shape);
        typeNumbers.put(types.named(shape), typeNumbers.size());
    }

    private void record(Object value, Object before, int depth) {
        type(value.getClass());
        var type = Struct.of(value.getClass());
        for (int i = 0; i < type.size(); i++) {
            Object part = type.get(value, i);
            boolean isPrimitive = type.type(i).isPrimitive();
            if (!isPrimitive) requireReadable(part, type, i);
            warnings.ifView(part, type, value);
            write(part, before == null || isPrimitive ? null : type.get(before, i), depth);
        }
    }

    /** Otherwise the mistake would show only after a restart, when it is too late for the data. */
    private static void requireReadable(Object part, Struct type, int component) {
        Form form = Form.of(part);
        if (form.isContainer() && !type.type(component).isAssignableFrom(form.type)) {
            throw new IllegalArgumentException("for a real server, declare the component "
                    + type.names().get(component) + " as a List, Set or Map");
        }
    }

    private void sequence(Object[] elements, Object before, int depth) {
        requireSize(elements.length);
        var kept = Overlap.of(elements, Overlap.elements(before));
        out.number(kept.from()).number(kept.length()).number(elements.length - kept.length());
        for (int i = kept.length(); i < elements.length; i++) write(elements[i], null, depth);
    }

    private void map(Map<?, ?> map, Object before, int depth) {
        requireSize(map.size());
        if (map instanceof SortedMap<?, ?> sorted) requireNaturalOrder(sorted.comparator());
        LostOrdering.warn(map, "a real server");
        Map<?, ?> old = isExtension(map, before) ? (Map<?, ?>) before : Collections.emptyMap();
        var changed = new ArrayList<Object>();
        map.forEach((key, value) -> {
            if (value == null || !Overlap.same(value, old.get(key))) changed.add(key);
        });
        out.number(old.isEmpty() ? 0 : 1).number(changed.size());
        for (Object key : changed) {
            write(key, null, depth);
            write(map.get(key), old.get(key), depth);
        }
    }

    /** Whether putting entries into a copy of {@code before} can give this map, in its order. */
    private static boolean isExtension(Map<?, ?> map, Object before) {
        Form form = Form.of(map);
        if (form != Form.of(before)) return false;
        Set<?> oldKeys = ((Map<?, ?>) before).keySet();
        if (!oldKeys.stream().allMatch(Immutable::is)) return false;        // a decoded copy of such a key may not equal it
        if (form == Form.MAP) return map.keySet().containsAll(oldKeys);
        Iterator<?> keys = map.keySet().iterator();
        for (Object oldKey : oldKeys) {
            boolean isFound = keys.hasNext() && Overlap.same(keys.next(), oldKey);
            while (!isFound && form == Form.TREE_MAP && keys.hasNext()) {
                isFound = Overlap.same(keys.next(), oldKey);
            }
            if (!isFound) return false;
        }
        return true;
    }

    static void requireSize(int elements) {
        if (elements > MAX_ELEMENTS) {
            throw new IllegalArgumentException("a collection has more than " + Plural.of(MAX_ELEMENTS, "element"));
        }
    }

    private static void requireNaturalOrder(Comparator<?> comparator) {
        if (comparator != null) {
            throw new IllegalArgumentException("a real server cannot send or save a comparator;"
                    + " copy the collection with List.copyOf or Map.copyOf");
        }
    }
}

package distsys.serve.wire;

import distsys.trace.Shortened;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;

/** The only classes that bytes may name. No class is ever loaded because a message asks for it. */
public final class KnownTypes {

    private static final List<Class<?>> ARRAY_ELEMENTS = List.of(boolean.class, byte.class, short.class,
            char.class, int.class, long.class, float.class, double.class, Object.class, Number.class,
            Collection.class, Queue.class, Deque.class, HashSet.class, SortedSet.class, NavigableSet.class,
            HashMap.class, SortedMap.class, NavigableMap.class);
    private static final String ARRAY = "[]";

    private final Map<String, Class<?>> byShape = new HashMap<>();

    /** Allows the records, enums, interfaces and plain data classes among and nested in these classes, and arrays of them. */
    public KnownTypes(Collection<Class<?>> classes) {
        ARRAY_ELEMENTS.forEach(type -> byShape.put(shape(type), type));
        Form.ALL.forEach(form -> byShape.put(shape(form.type), form.type));
        classes.forEach(this::allow);
    }

    private void allow(Class<?> type) {
        if (type.isRecord() || type.isEnum() || type.isInterface() || Struct.isPlain(type)) byShape.put(shape(type), type);
        for (Class<?> nested : type.getDeclaredClasses()) allow(nested);
    }

    /** Includes a record's components, so that data is never read into a record that was edited. */
    static String shape(Class<?> type) {
        if (type.isArray()) return shape(type.componentType()) + ARRAY;
        String name = type.getName().replaceFirst("^Cells\\$", "").replace('$', '.');
        return type.isRecord() || Struct.isPlain(type) ? name + "(" + String.join(", ", Struct.of(type).names()) + ")" : name;
    }

    Class<?> named(String shape) {
        int end = shape.length(), dimensions = 0;
        for (; dimensions < Encoder.MAX_DEPTH && shape.startsWith(ARRAY, end - ARRAY.length()); dimensions++) end -= ARRAY.length();
        Class<?> type = byShape.get(shape.substring(0, end));
        for (; type != null && dimensions > 0; dimensions--) type = type.arrayType();
        if (type != null) return type;
        throw new IllegalArgumentException(Shortened.of(shape, 200) + " is not one of this program's types");
    }
}

package distsys.serve.wire;

import distsys.model.NodeId;
import distsys.trace.Shortened;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The only classes that bytes may name. No class is ever loaded because a message asks for it. */
public final class KnownTypes {

    private static final List<Class<?>> ARRAY_ELEMENTS = List.of(boolean.class, byte.class, short.class,
            char.class, int.class, long.class, float.class, double.class, Integer.class, Long.class,
            String.class, NodeId.class, Object.class);

    private final Map<String, Class<?>> byShape = new HashMap<>();

    /** Allows the records, enums and plain data classes among these classes, and those nested in them. */
    public KnownTypes(Collection<Class<?>> classes) {
        ARRAY_ELEMENTS.forEach(type -> byShape.put(shape(type), type));
        classes.forEach(this::allow);
    }

    private void allow(Class<?> type) {
        if (type.isRecord() || type.isEnum() || Struct.isPlain(type)) byShape.put(shape(type), type);
        for (Class<?> nested : type.getDeclaredClasses()) allow(nested);
    }

    /** Includes a record's components, so that data is never read into a record that was edited. */
    static String shape(Class<?> type) {
        String name = type.getName().replaceFirst("^Cells\\$", "").replace('$', '.');
        return type.isRecord() || Struct.isPlain(type) ? name + "(" + String.join(", ", Struct.of(type).names()) + ")" : name;
    }

    Class<?> named(String shape) {
        Class<?> type = byShape.get(shape);
        if (type != null) return type;
        throw new IllegalArgumentException(Shortened.of(shape, 200) + " is not one of this program's types");
    }
}

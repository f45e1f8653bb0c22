package distsys.serve.wire;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Canon;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The first byte of an encoded value. Disks hold these ordinals, so add new forms at the end. */
enum Form {
    UNCHANGED(Void.class), NULL(Void.class),
    BOOLEAN(Boolean.class), BYTE(Byte.class), SHORT(Short.class), CHAR(Character.class),
    INT(Integer.class), LONG(Long.class), FLOAT(Float.class), DOUBLE(Double.class),
    TEXT(String.class), DURATION(Duration.class), ID(NodeId.class), ENUM(Enum.class),
    RECORD(Record.class), OPTIONAL(Optional.class), ARRAY(Void.class),
    LIST(List.class), LINKED_LIST(LinkedList.class), ARRAY_LIST(ArrayList.class), DEQUE(ArrayDeque.class),
    SET(Set.class), TREE_SET(TreeSet.class), LINKED_SET(LinkedHashSet.class),
    MAP(Map.class), TREE_MAP(TreeMap.class), LINKED_MAP(LinkedHashMap.class),
    OBJECT(Void.class), STRING_BUILDER(StringBuilder.class), REPEATED_TEXT(Void.class);

    static final List<Form> ALL = List.of(values());

    private static final ClassValue<Form> BY_CLASS = new ClassValue<>() {
        @Override protected Form computeValue(Class<?> type) {
            return find(type);
        }
    };

    /** The class of a decoded value. */
    final Class<?> type;

    Form(Class<?> type) {
        this.type = type;
    }

    /** @throws IllegalArgumentException if the value cannot be encoded */
    static Form of(Object value) {
        return value == null ? NULL : BY_CLASS.get(value.getClass());
    }

    static Form ofClass(Class<?> type) {
        return BY_CLASS.get(type);
    }

    boolean isContainer() {
        return compareTo(LIST) >= 0 && compareTo(LINKED_MAP) <= 0;
    }

    boolean isMutable() {
        return this == ARRAY || this == OBJECT || this == STRING_BUILDER || isContainer() && !type.isInterface();
    }

    private static Form find(Class<?> type) {
        if (type.isArray()) return ARRAY;
        boolean isImmutable = type.getName().startsWith("java.util.ImmutableCollections$");
        boolean isOfJdk = type.getName().startsWith("java.");
        for (Form form : ALL) {
            if (form.isContainer() && (!isOfJdk || isImmutable == form.isMutable())) continue;
            if (form.accepted().isAssignableFrom(type)) return form;
        }
        if (Struct.isPlain(type)) return OBJECT;
        if (Node.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException("a real server cannot send or save a node; if an inner class holds it, make that static");
        }
        throw new IllegalArgumentException("a real server cannot send or save the class " + Canon.name(type)
                + "; use records of numbers, strings, enums, ids, lists, sets and maps");
    }

    private Class<?> accepted() {
        return switch (this) {
            case ARRAY_LIST -> List.class;
            case TREE_SET -> SortedSet.class;
            case LINKED_SET -> Set.class;
            case TREE_MAP -> SortedMap.class;
            case LINKED_MAP -> Map.class;
            default -> type;
        };
    }
}

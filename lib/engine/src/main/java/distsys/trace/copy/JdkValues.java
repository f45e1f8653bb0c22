package distsys.trace.copy;

import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** How to copy the JDK's classes, whose fields are closed to reflection. */
final class JdkValues {

    private JdkValues() {}

    static boolean isOfJdk(Class<?> type) {
        String name = type.getName();
        return name.startsWith("java.") || name.startsWith("javax.") || name.startsWith("jdk.") || name.startsWith("sun.");
    }

    /** {@code List.of}, {@code Map.copyOf} and the like, whose elements may still change. */
    static boolean isImmutableCollection(Object collection) {
        return collection.getClass().getName().startsWith("java.util.ImmutableCollections$");
    }

    /** A collection or map with the same elements and storage of its own; null if we know no way to make one. Not for views. */
    static Object cloneOf(Object original) {
        return switch (original) {
            case ArrayList<?> list -> list.clone();
            case LinkedList<?> list -> list.clone();
            case ArrayDeque<?> deque -> deque.clone();
            case Vector<?> vector -> vector.clone();
            case CopyOnWriteArrayList<?> list -> list.clone();
            case TreeSet<?> set -> set.clone();
            case EnumSet<?> set -> set.clone();
            case HashSet<?> set -> set.clone();
            case TreeMap<?, ?> map -> map.clone();
            case EnumMap<?, ?> map -> map.clone();
            case HashMap<?, ?> map -> map.clone();
            case ConcurrentSkipListMap<?, ?> map -> map.clone();
            default -> null;
        };
    }

    /** An empty collection that fits every variable that this one of the JDK's fits, and has the same ordering; null if we know of none. */
    @SuppressWarnings("unchecked")
    static Collection<Object> emptyLike(Collection<?> original) {
        Class<?> type = original.getClass();
        // The clone of a view, such as a reversed LinkedList, would still write through to what it shows.
        var copy = (Collection<Object>) switch (original) {
            case EnumSet<?> set -> set.clone();
            case SortedSet<?> set when isView(type) -> new TreeSet<>(set.comparator());
            // Still wrapped, because a set that is visibly sorted has a different text.
            case Set<?> _ when Ordering.isSortedBehindWrapper(original) ->
                    Collections.synchronizedSet(new TreeSet<>(Ordering.comparator(original)));
            case Set<?> _ when isView(type) -> new LinkedHashSet<>();
            case Queue<?> _ when Ordering.isStack(original) -> Collections.asLifoQueue(new LinkedList<>());
            case Queue<?> _ when isView(type) -> new LinkedList<>();
            case Collection<?> _ when isView(type) -> new ArrayList<>();
            case HashSet<?> _ when type == HashSet.class -> new HashSet<>();
            case PriorityQueue<?> heap when type == PriorityQueue.class -> new PriorityQueue<>(heap.comparator());
            default -> cloneOf(original);
        };
        if (copy != null) copy.clear();
        return copy;
    }

    /** The same for a map. */
    @SuppressWarnings("unchecked")
    static Map<Object, Object> emptyLike(Map<?, ?> original) {
        Class<?> type = original.getClass();
        var copy = (Map<Object, Object>) switch (original) {
            case SortedMap<?, ?> map when isView(type) -> new TreeMap<>(map.comparator());
            case Map<?, ?> _ when Ordering.isSortedBehindWrapper(original) ->
                    Collections.synchronizedMap(new TreeMap<>(Ordering.comparator(original)));
            case Map<?, ?> _ when isView(type) -> new LinkedHashMap<>();
            case HashMap<?, ?> _ when type == HashMap.class -> new HashMap<>();
            case ConcurrentHashMap<?, ?> _ when type == ConcurrentHashMap.class -> new ConcurrentHashMap<>();
            default -> cloneOf(original);
        };
        if (copy != null) copy.clear();
        return copy;
    }

    /** Sublists, key sets and unmodifiable wrappers have classes that no program can name, so any class of their interface will do. */
    static boolean isView(Class<?> type) {
        return !Modifier.isPublic(type.getModifiers()) && isOfJdk(type) && !type.getName().startsWith("java.util.concurrent.");
    }

    /** A copy of a value that holds no objects of the program's; the value itself if it is immutable; empty if we do not know its class. */
    static Optional<Object> copyOfLeaf(Object value) {
        return Optional.ofNullable(switch (value) {
            case UUID _, URI _, Path _, Locale _, Pattern _, ZoneId _, OptionalInt _, OptionalLong _, OptionalDouble _ -> value;
            case StringBuilder text -> new StringBuilder(text);
            case StringBuffer text -> new StringBuffer(text);
            case BitSet bits -> bits.clone();
            case Date date -> date.clone();
            case Calendar calendar -> calendar.clone();
            case AtomicInteger number -> new AtomicInteger(number.get());
            case AtomicLong number -> new AtomicLong(number.get());
            case AtomicBoolean flag -> new AtomicBoolean(flag.get());
            case ByteBuffer buffer -> ByteBuffer.allocate(buffer.capacity()).put(buffer.duplicate().clear())
                    .order(buffer.order()).limit(buffer.limit()).position(buffer.position());
            default -> value.getClass() == Object.class ? value : null;
        });
    }
}

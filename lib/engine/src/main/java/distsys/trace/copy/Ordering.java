package distsys.trace.copy;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;

/** Where a collection or a map puts a new element, which its present elements do not show. */
public final class Ordering {

    private static final Class<?> STACK = Collections.asLifoQueue(new ArrayDeque<>()).getClass();

    private Ordering() {}

    /** Whether a plain collection of the same interface would put or find elements elsewhere. */
    public static boolean isCustom(Object collection) {
        Comparator<?> comparator = comparator(collection);
        return comparator != null && comparator != Comparator.naturalOrder()
                || isStack(collection) || isSortedBehindWrapper(collection);
    }

    /** Null if it has none, or sorts in natural order. */
    static Comparator<?> comparator(Object collection) {
        return switch (collection) {
            case SortedSet<?> set -> set.comparator();
            case SortedMap<?, ?> map -> map.comparator();
            case PriorityQueue<?> heap -> heap.comparator();
            default -> sortedKeys(collection) instanceof Spliterator<?> keys
                    ? keys.getComparator() : null;
        };
    }

    static boolean isSorted(Object collection) {
        return collection instanceof SortedSet<?> || collection instanceof SortedMap<?, ?>
                || collection instanceof PriorityQueue<?> || sortedKeys(collection) != null;
    }

    /** A result of {@code Collections.asLifoQueue}. */
    static boolean isStack(Object collection) {
        return collection.getClass() == STACK;
    }

    /** As in {@code synchronizedSet(new TreeSet<>())}, if a program could tell. */
    static boolean isSortedBehindWrapper(Object collection) {
        Spliterator<?> keys = sortedKeys(collection);
        return keys != null && (keys.getComparator() != null || JdkViews.canChange(collection));
    }

    /** A wrapper returns the spliterator of what it wraps. Null unless that is sorted. */
    private static Spliterator<?> sortedKeys(Object collection) {
        if (!JdkViews.isWrapper(collection.getClass())) return null;
        Spliterator<?> keys = switch (collection) {
            case SortedSet<?> _, SortedMap<?, ?> _ -> null;
            case Set<?> set -> set.spliterator();
            case Map<?, ?> map -> map.keySet().spliterator();
            default -> null;
        };
        return keys != null && keys.hasCharacteristics(Spliterator.SORTED) ? keys : null;
    }
}

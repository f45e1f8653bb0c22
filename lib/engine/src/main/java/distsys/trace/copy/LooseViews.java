package distsys.trace.copy;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds a view whose copy would no longer follow another part of the same value. The JDK does not
 * say which collection a {@code subList}, a {@code headSet} or a map's entry belongs to, so any
 * part of the right class that holds the view's very elements counts as that collection.
 */
final class LooseViews {

    private static final Class<?> ITERATOR_OF_WHOLE_SET = new TreeSet<>().iterator().getClass();

    private LooseViews() {}

    /**
     * @param copies by original, for the whole value
     * @param tied   the views that are put over a copy of what they show
     */
    static boolean anyShowsAnotherPart(Map<Object, Object> copies, Set<Object> tied) {
        for (Object part : copies.keySet()) {
            if (tied.contains(part) || !isView(part)) continue;
            Object view = JdkViews.unwrapped(part);
            for (Object other : copies.keySet()) {
                boolean canChange = other != part && copies.get(other) != other;
                if (canChange && mayShow(view, other)) return true;
            }
        }
        return false;
    }

    private static boolean isView(Object part) {
        // A view of a TreeSet is a TreeSet too, and only its iterator tells them apart.
        if (part.getClass() == TreeSet.class) {
            return ((TreeSet<?>) part).iterator().getClass() != ITERATOR_OF_WHOLE_SET;
        }
        return JdkValues.isView(part.getClass()) && !JdkValues.isImmutableCollection(part)
                && !(part instanceof EnumSet<?>);
    }

    private static boolean mayShow(Object view, Object other) {
        // Beneath the wrappers is a collection of its own, which the value does not hold.
        if (!isView(view) || !JdkValues.isOfJdk(other.getClass()) || isView(other)) return false;
        return switch (view) {
            case List<?> some when other instanceof List<?> all ->
                    view.getClass().getName().endsWith("SubList") && holdsAll(all, some)
                            && Collections.indexOfSubList(all, some) >= 0;
            case TreeSet<?> some when other instanceof TreeSet<?> all -> holdsAll(all, some);
            case NavigableSet<?> keys when other instanceof TreeMap<?, ?> map ->
                    !(view instanceof TreeSet<?>) && holdsAll(map.keySet(), keys);
            case Map.Entry<?, ?> entry when other instanceof Map<?, ?> map ->
                    holdsAll(map.entrySet(), List.of(entry));
            default -> false;
        };
    }

    private static boolean holdsAll(Collection<?> all, Collection<?> some) {
        if (some.isEmpty() || some.size() > all.size()) return false;
        Set<Object> held = Collections.newSetFromMap(new IdentityHashMap<>());
        held.addAll(all);
        return held.containsAll(some);
    }
}

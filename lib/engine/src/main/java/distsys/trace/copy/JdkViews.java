package distsys.trace.copy;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A view of another collection is usually copied as a collection of its own. This finds the views
 * for which that is wrong, and says how to put each over a copy of what it shows.
 */
public final class JdkViews {

    /** @param over makes such a view of a copy of {@code shown}; null if we know no way */
    record Link(Object shown, UnaryOperator<Object> over) {}

    private static final Pattern WRAPPER = Pattern.compile("java\\.util\\.(Arrays\\$ArrayList"
            + "|TreeMap\\$\\w+SubMap|Collections\\$(Unmodifiable|Synchronized|Checked|AsLIFO"
            + "|\\w*SetFromMap)\\w*)");

    private static final ClassValue<Boolean> IS_WRAPPER = new ClassValue<>() {
        @Override protected Boolean computeValue(Class<?> type) {
            return WRAPPER.matcher(type.getName()).matches();
        }
    };

    /** The key sets, values and entry sets of the value's maps. */
    private final Map<Object, Link> viewsOfMaps = new IdentityHashMap<>();

    private JdkViews(Collection<Object> parts) {
        for (Object part : parts) {
            if (!(part instanceof Map<?, ?> map) || !hasViewsOfJdk(map)) continue;
            // The JDK's maps return the same view each time.
            viewsOfMaps.put(map.keySet(), new Link(map, copy -> ((Map<?, ?>) copy).keySet()));
            viewsOfMaps.put(map.values(), new Link(map, copy -> ((Map<?, ?>) copy).values()));
            viewsOfMaps.put(map.entrySet(), new Link(map, copy -> ((Map<?, ?>) copy).entrySet()));
        }
    }

    /** A program's own methods must not run. */
    private static boolean hasViewsOfJdk(Map<?, ?> map) {
        if (JdkValues.isOfJdk(map.getClass())) return !JdkValues.isImmutableCollection(map);
        Layout layout = Layout.of(map.getClass());
        return Map.class.isAssignableFrom(layout.jdkBase()) && Collections.disjoint(
                layout.overridden(), List.of("keySet", "values", "entrySet"));
    }

    /** Whether a change to {@code other} shows in {@code view}, as far as we can tell. */
    public static boolean shows(Object view, Object other) {
        if (view == null || other == null || !JdkValues.isView(view.getClass())
                || JdkValues.isImmutableCollection(view)) {
            return false;
        }
        return new JdkViews(List.of(other)).chain(view).stream().anyMatch(to -> to.shown == other);
    }

    /** What is beneath this view's wrappers, as far as we can follow them. */
    static Object unwrapped(Object view) {
        List<Link> chain = new JdkViews(List.of()).chain(view);
        return chain.isEmpty() ? view : chain.getLast().shown;
    }

    /** Whether its fields refer to the collection or array that it shows. */
    static boolean isWrapper(Class<?> type) {
        return IS_WRAPPER.get(type);
    }

    /** Whether a program can change a collection through this view. */
    static boolean canChange(Object view) {
        return !view.getClass().getName().contains("$Unmodifiable");
    }

    /**
     * By view, the links of those that show another part of the value, or a collection whose rules
     * a plain copy would lose. Takes linear time.
     *
     * @param copies by original, for the whole value
     */
    static Map<Object, Link> tied(List<Object> views, Map<Object, Object> copies) {
        if (views.isEmpty()) return Map.of();
        var all = new JdkViews(copies.keySet());
        Map<Object, Link> links = new IdentityHashMap<>();
        Map<Object, Object> viewOf = new IdentityHashMap<>();
        for (Object view : views) {
            for (Link link : all.chain(view)) {
                Object other = viewOf.put(link.shown, view);
                boolean isShared = other != null && (canChange(view) || canChange(other));
                if (isShared) all.addLinks(other, links);
                if (isShared || copies.getOrDefault(link.shown, link.shown) != link.shown
                        || hasOwnRules(link.shown, canChange(view))) {
                    all.addLinks(view, links);
                }
            }
        }
        return links;
    }

    private void addLinks(Object view, Map<Object, Link> links) {
        for (Link link : chain(view)) {
            links.put(view, link);
            view = link.shown;
        }
    }

    /** Such as a bound on its size, which only a program's subclass can have. */
    private static boolean hasOwnRules(Object shown, boolean canChange) {
        if (shown instanceof IdentityHashMap<?, ?>) return true;
        if (!canChange || shown instanceof Object[]) return false;
        return !JdkValues.isOfJdk(shown.getClass()) || shown instanceof PriorityQueue<?>
                || shown instanceof LinkedHashMap<?, ?> map && isInAccessOrder(map);
    }

    private static boolean isInAccessOrder(LinkedHashMap<?, ?> map) {
        Map<Object, Object> probe = JdkValues.emptyLike(map);
        for (int key : new int[] {1, 2, 1}) probe.put(key, key);
        return probe.keySet().iterator().next().equals(2);
    }

    /** From a view down to the collection that holds the elements. */
    private List<Link> chain(Object view) {
        var chain = new ArrayList<Link>();
        for (Link link = link(view); link != null; link = link(link.shown)) chain.add(link);
        return chain;
    }

    /** Null unless this is a view whose collection we can find. */
    private Link link(Object view) {
        Class<?> type = view.getClass();
        if (viewsOfMaps.containsKey(view)) return viewsOfMaps.get(view);
        boolean isReversed = JdkValues.isView(type) && type.getName().contains("Reverse");
        if (isReversed && view instanceof SequencedCollection<?> elements) {
            return new Link(elements.reversed(),
                    copy -> ((SequencedCollection<?>) copy).reversed());
        }
        if (isReversed && view instanceof SequencedMap<?, ?> map) {
            return new Link(map.reversed(), copy -> ((SequencedMap<?, ?>) copy).reversed());
        }
        if (!isWrapper(type)) return null;
        // Its other fields hold a checked collection's element type, or the bounds of a submap.
        return References.of(view).orElse(List.of()).stream()
                .filter(part -> part instanceof Collection<?> || part instanceof Map<?, ?>
                        || part instanceof Object[])
                .findFirst().map(shown -> new Link(shown, wrapping(type))).orElse(null);
    }

    /** {@code Collections.unmodifiableSet} makes an {@code UnmodifiableSet}, and so on. */
    private static UnaryOperator<Object> wrapping(Class<?> wrapper) {
        if (wrapper.getEnclosingClass() == Arrays.class) {
            return copy -> Arrays.asList((Object[]) copy);
        }
        String name = wrapper.getSimpleName().replace("RandomAccess", "");
        if (!name.startsWith("Unmodifiable") && !name.startsWith("Synchronized")) return null;
        return copy -> {
            try {
                for (Method factory : Collections.class.getMethods()) {
                    if (factory.getName().equalsIgnoreCase(name)) return factory.invoke(null, copy);
                }
                throw new NoSuchMethodException(name);
            } catch (ReflectiveOperationException unknown) {
                throw new IllegalStateException(unknown);
            }
        };
    }
}

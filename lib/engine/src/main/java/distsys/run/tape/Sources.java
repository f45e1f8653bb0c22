package distsys.run.tape;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * The sources that the debugger may show. Whoever loads a class with {@link Probes} registers its
 * source; nothing else is recorded.
 *
 * <p>The kernel's {@code CellSources} registers each version of a snippet under its class name, so
 * an old object shows its old text.
 */
public final class Sources {

    private static final Map<ClassLoader, Map<String, List<Source>>> BY_LOADER = new WeakHashMap<>();
    private static final Map<String, String> REFUSALS = new HashMap<>();

    private Sources() {}

    /**
     * Registers the source of a top-level class and of all classes inside it, for as long as their loader lives.
     *
     * @param loader null for a cell's class, whose name is unique in its kernel
     * @param type   its binary name; JShell puts overloads into one class, which then has several sources
     */
    public static synchronized void register(ClassLoader loader, String type, Source source) {
        Map<String, List<Source>> byName = BY_LOADER.computeIfAbsent(loader, _ -> new HashMap<>());
        var all = new ArrayList<>(byName.getOrDefault(type, List.of()));
        all.removeIf(earlier -> earlier.linesAbove() == source.linesAbove());
        all.add(source);
        byName.put(type, all);
    }

    /** Gives the reason why the class with this binary name cannot be shown, for recordings in which it or a subclass is a node. */
    public static synchronized void refuse(String type, String sentence) {
        REFUSALS.put(type, sentence);
    }

    static synchronized String refusal(Class<?> type) {
        return type == null ? "" : REFUSALS.getOrDefault(type.getName(), refusal(type.getSuperclass()));
    }

    /** Whether any source is registered. */
    public static synchronized boolean any() {
        return !BY_LOADER.isEmpty();
    }

    /** Whether the source of this class or of a superclass is registered. */
    public static boolean isKnown(Class<?> type) {
        return type != null && (!of(type).isEmpty() || isKnown(type.getSuperclass()));
    }

    /** The snippets in the class of this name that JShell has wrapped around them. */
    public static synchronized List<Source> ofCell(String wrapper) {
        return BY_LOADER.getOrDefault(null, Map.of()).getOrDefault(wrapper, List.of());
    }

    /** The registered sources that declare this class; empty if there are none. */
    public static synchronized List<Source> of(Class<?> type) {
        Map<String, List<Source>> byName = BY_LOADER.getOrDefault(type.getClassLoader(), BY_LOADER.get(null));
        String name = type.getName();
        for (int end = name.length(); byName != null && end > 0; end = name.lastIndexOf('$', end - 1)) {
            List<Source> found = byName.get(name.substring(0, end));
            if (found != null) return found;
        }
        return List.of();
    }
}

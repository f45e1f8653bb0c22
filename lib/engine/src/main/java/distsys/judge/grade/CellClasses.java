package distsys.judge.grade;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import jdk.jshell.Snippet;

/** The classes that cells have defined, by name, so that a page can have one checked without compiling a call. Public for the kernel. */
public final class CellClasses {

    private record Definition(String cell, Supplier<Class<?>> type) {}

    private static final Map<String, Definition> LATEST = new ConcurrentHashMap<>();
    private static volatile Supplier<List<Snippet>> snippets = List::of;

    private CellClasses() {}

    /** From now on, {@code active} answers {@link #snippets()}. */
    public static void snippets(Supplier<List<Snippet>> active) {
        snippets = active;
    }

    /** The snippets that are in force, oldest first; none outside a notebook. */
    public static List<Snippet> snippets() {
        return snippets.get();
    }

    /**
     * @param cell the whole text of the cell, which may have other declarations that the class needs
     * @param type gives null while the class cannot be used
     */
    public static void defined(String name, String cell, Supplier<Class<?>> type) {
        LATEST.put(name, new Definition(cell, type));
    }

    /** Null if there is none that can be used. */
    public static Class<?> type(String name) {
        return LATEST.containsKey(name) ? LATEST.get(name).type().get() : null;
    }

    /** Empty if no cell has defined it. */
    static String source(String name) {
        return LATEST.containsKey(name) ? LATEST.get(name).cell() : "";
    }
}

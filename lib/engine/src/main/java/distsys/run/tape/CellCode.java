package distsys.run.tape;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** What JShell gave to javac and got back, so that a cell's class can be compiled again without one of its rules. Names are binary. */
public final class CellCode {

    private static final Map<String, String> WRAPPED = new ConcurrentHashMap<>();
    private static final Map<String, byte[]> FILES = new ConcurrentHashMap<>();

    /** True while this thread defines a second class under the name of a cell's class. A tab tells no transformer the loader. */
    public static final ThreadLocal<Boolean> DEFINES_COPY = ThreadLocal.withInitial(() -> false);

    private CellCode() {}

    /** Keeps the compilation unit that JShell has wrapped around a snippet. */
    public static void keepWrapped(String wrapper, String text) {
        WRAPPED.put(wrapper, text);
    }

    /** Keeps a class file as javac wrote it, before it counts steps. */
    public static void keepFile(String name, byte[] file) {
        FILES.put(name, file);
    }

    /** Null if none was kept. */
    public static String wrapped(String wrapper) {
        return WRAPPED.get(wrapper);
    }

    /** A copy, sorted by name. */
    public static TreeMap<String, byte[]> files() {
        return new TreeMap<>(FILES);
    }
}

package distsys.run;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Finds a script's code, so that it can be inspected as a node's class is. A lambda does not say
 * where its code is, so that is read from the stack of its first call to the engine.
 */
public final class ScriptCode {

    /** The names of the class and the method in which a script begins. */
    public record Entry(String type, String method) {}

    /** By the class of a script's program; empty until it has called the engine. */
    private static final ClassValue<AtomicReference<Entry>> ENTRIES = new ClassValue<>() {
        @Override protected AtomicReference<Entry> computeValue(Class<?> program) {
            return new AtomicReference<>();
        }
    };

    private ScriptCode() {}

    /**
     * To be called from within the script's calls.
     *
     * @param engine with {@code method}, what has called the script's program
     */
    public static void locate(Script script, Class<?> engine, String method) {
        AtomicReference<Entry> entry = ENTRIES.get(script.program().getClass());
        if (entry.get() != null) return;
        StackTraceElement[] stack = new Throwable().getStackTrace();
        for (int i = 1; i < stack.length; i++) {
            if (stack[i].getClassName().equals(engine.getName())
                    && stack[i].getMethodName().equals(method)) {
                entry.set(new Entry(stack[i - 1].getClassName(), stack[i - 1].getMethodName()));
                return;
            }
        }
    }

    /** Empty if the script has never called an engine. */
    public static Optional<Entry> entryOf(Script script) {
        return Optional.ofNullable(ENTRIES.get(script.program().getClass()).get());
    }
}

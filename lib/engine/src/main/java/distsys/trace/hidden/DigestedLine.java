package distsys.trace.hidden;

import distsys.model.Lifecycle;
import distsys.model.Node;
import java.util.function.BooleanSupplier;

/**
 * Lets a log line show more than a strict digest covers. The text for the digest cannot be derived from the line, and a node's context
 * takes only one string, so it is kept with the thread while the line is being logged.
 */
public final class DigestedLine {

    private record Texts(String shown, String digested) {}

    private static final ThreadLocal<Texts> CURRENT = new ThreadLocal<>();

    private DigestedLine() {}

    /** Writes {@code shown} to the node's log; a strict digest hashes {@code digested} instead. */
    public static void log(Node<?> node, String shown, String digested) {
        during(shown, digested, () -> {
            Lifecycle.log(node, shown);
            return true;
        });
    }

    /** The same for any code that logs {@code shown} on this thread. Returns that code's result. */
    public static boolean during(String shown, String digested, BooleanSupplier logging) {
        if (shown.equals(digested)) return logging.getAsBoolean();
        CURRENT.set(new Texts(shown, digested));
        try {
            return logging.getAsBoolean();
        } finally {
            CURRENT.remove();
        }
    }

    /** What a strict digest hashes for this line. */
    public static String of(String line) {
        Texts current = CURRENT.get();
        return current == null ? line : line.replace(current.shown, current.digested);
    }
}

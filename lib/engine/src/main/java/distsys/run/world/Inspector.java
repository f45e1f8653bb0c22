package distsys.run.world;

import distsys.model.Node;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reads a node's code for what no engine controls. The rules are the kernel's, which the engines
 * may not depend on, so they come as a service.
 */
public abstract class Inspector {

    /**
     * A call whose result does not follow from the run.
     *
     * @param isRandom whether it draws without a seed; otherwise it involves real time or a thread
     * @param sentence where it is, and what to use instead
     */
    public record Call(boolean isRandom, String sentence) {}

    /** Whether a class has yet to get its notes. The kernel watches those of cells as they run. */
    private static final ClassValue<AtomicBoolean> DUE = new ClassValue<>() {
        @Override protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean(!type.getName().startsWith("REPL.") && !isOurs(type));
        }
    };

    private static final ClassValue<List<Call>> CALLS = new ClassValue<>() {
        @Override protected List<Call> computeValue(Class<?> type) {
            if (isOurs(type)) return List.of();
            return services().stream().flatMap(one -> one.get().calls(type).stream()).toList();
        }
    };

    protected Inspector() {}

    /** Prints a note on each kind of fault in the code of this node, which has had its run. */
    protected abstract void inspect(Node<?> node);

    /** The first call of each kind that the class's own code can make. */
    protected abstract List<Call> calls(Class<?> node);

    /** The course tests its own classes. */
    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("distsys.");
    }

    private static ServiceLoader<Inspector> services() {
        return ServiceLoader.load(Inspector.class, Inspector.class.getClassLoader());
    }

    /**
     * Inspects the first node of each class that this JVM has not met yet. After that it costs a
     * look at each node; some may be null.
     */
    public static void meet(List<? extends Node<?>> nodes) {
        Class<?> last = null;
        for (Node<?> node : nodes) {
            if (node == null || node.getClass() == last) continue;
            last = node.getClass();
            AtomicBoolean due = DUE.get(last);
            if (!due.get() || !due.getAndSet(false)) continue;
            services().forEach(inspector -> inspector.inspect(node));
        }
    }

    /** The calls of this class of nodes that no engine controls. The class is read only once. */
    public static List<Call> callsIn(Class<?> node) {
        return CALLS.get(node);
    }

    /** The sentences of those that involve real time or a thread. */
    public static List<String> realTimeIn(Class<?> node) {
        return callsIn(node).stream().filter(call -> !call.isRandom()).map(Call::sentence).toList();
    }
}

package distsys.run.world;

import distsys.model.Node;
import distsys.run.Script;
import distsys.run.ScriptCode;
import java.lang.reflect.Field;
import java.time.Clock;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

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

    private static final ClassValue<Map<String, List<Call>>> CALLS_BY_METHOD = new ClassValue<>() {
        @Override protected Map<String, List<Call>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /** The fields of a class and its superclasses that are declared as clocks. */
    private static final ClassValue<List<Field>> CLOCKS = new ClassValue<>() {
        @Override protected List<Field> computeValue(Class<?> type) {
            if (isOurs(type)) return List.of();
            Stream<Field> own = Stream.of(type.getDeclaredFields())
                    .filter(field -> InstantSource.class.isAssignableFrom(field.getType()) && field.trySetAccessible());
            return Stream.concat(own, get(type.getSuperclass()).stream()).toList();
        }
    };

    protected Inspector() {}

    /** Prints a note on each kind of fault in the code of this node, which has had its run. */
    protected abstract void inspect(Node<?> node);

    /** The first call of each kind that the class's own code can make. */
    protected abstract List<Call> calls(Class<?> node);

    /** The same for the methods of this name, and what they call. */
    protected abstract List<Call> calls(Class<?> type, String method);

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

    /** The same for this node: those of a script's program, or of its class and of the clocks that it was given. */
    public static List<Call> callsOf(Node<?> node) {
        if (node instanceof Script script) return ScriptCode.entryOf(script).map(entry -> callsFrom(script, entry)).orElse(List.of());
        Stream<Call> clocks = CLOCKS.get(node.getClass()).stream().filter(field -> holdsSystemClock(field, node)).map(field -> new Call(
                false, "the field " + field.getName() + " holds the system clock, which no engine controls; use now() instead."));
        return Stream.concat(callsIn(node.getClass()).stream(), clocks).toList();
    }

    private static List<Call> callsFrom(Script script, ScriptCode.Entry entry) {
        Class<?> type;
        try {
            type = Class.forName(entry.type(), false, script.program().getClass().getClassLoader());
        } catch (ClassNotFoundException impossible) {
            throw new IllegalStateException("a script's code has gone", impossible);
        }
        if (isOurs(type)) return List.of();
        return CALLS_BY_METHOD.get(type).computeIfAbsent(entry.method(),
                method -> services().stream().flatMap(one -> one.get().calls(type, method).stream()).toList());
    }

    private static boolean holdsSystemClock(Field field, Node<?> node) {
        try {
            return field.get(node) instanceof InstantSource clock
                    && (clock.getClass() == Clock.systemUTC().getClass() || clock == InstantSource.system());
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The sentences of those that involve real time or a thread. */
    public static List<String> realTimeAmong(List<Call> calls) {
        return calls.stream().filter(call -> !call.isRandom()).map(Call::sentence).toList();
    }
}

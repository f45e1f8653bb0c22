package distsys.model;

import java.util.function.Supplier;

/** How an engine makes a node and hands it events: the one door to what learners override as {@code protected}. */
public final class Lifecycle {

    private static final ThreadLocal<Context> ATTACHING = new ThreadLocal<>();

    /** A node that holds threads, files or the like implements this to release them. Simulated runs and {@code live(…)} call it. */
    public interface Stoppable {

        /**
         * Called once for each instance: when it has crashed, or else when the run is over. The node is no longer part of the run, so
         * its messages, timers and log lines are ignored, and it cannot save anything. An exception fails a simulated run.
         */
        void stop(boolean crashed);
    }

    private Lifecycle() {}

    /**
     * Lets {@code thread} act for the node while a handler runs {@code wait}, which must wake that thread and then wait until it has
     * paused again. Since only one of the two runs at a time, the run stays deterministic. The simulator rejects all other threads.
     */
    public static void handOver(Node<?> node, Thread thread, Runnable wait) {
        node.context.handOver(thread, wait);
    }

    /** Makes a node whose constructor and field initialisers can already use {@code context}. */
    public static <N extends Node<?>> N create(Context context, Supplier<? extends N> factory) {
        Context outer = ATTACHING.get();
        ATTACHING.set(context);
        try {
            return factory.get();
        } finally {
            if (outer == null) ATTACHING.remove(); else ATTACHING.set(outer);
        }
    }

    /** Runs the node's {@code start()}. */
    public static void start(Node<?> node) {
        node.start();
    }

    /**
     * Runs the node's {@code receive}.
     *
     * @throws ClassCastException if {@code msg} is not of the kind this node receives
     */
    @SuppressWarnings("unchecked")
    public static void receive(Node<?> node, NodeId from, Object msg) {
        ((Node<Object>) node).receive(from, msg);
    }

    /** Writes a line into the node's log. */
    public static void log(Node<?> node, String text) {
        node.log(text);
    }

    /** Numbers the operations that this instance records, from 1. */
    public static int nextOperation(Node<?> node) {
        return ++node.lastOperationNumber;
    }

    /** Null unless the node runs as a real service, or in the replay of one. */
    public static Context.Compaction compaction(Node<?> node) {
        return node.context instanceof Context.Compaction compaction ? compaction : null;
    }

    /** Whether an engine runs it. */
    public static boolean isAttached(Node<?> node) {
        return node.isAttached();
    }

    /**
     * False if the node has crashed or is being stopped.
     *
     * @throws IllegalStateException naming {@code call}, if the run does not control this thread
     */
    public static boolean isActive(Node<?> node, String call) {
        return node.context.isActive(call);
    }

    /** The node's clock without its jumps, in nanoseconds. */
    public static long nanoTime(Node<?> node) {
        return node.context.nanoTime();
    }

    /** Writes to the log of the node that this thread is constructing, and returns whether there is one. */
    public static boolean logInConstructor(String text) {
        Context context = attaching();
        if (context != null) context.log(text);
        return context != null;
    }

    static Context attaching() {
        return ATTACHING.get();
    }
}

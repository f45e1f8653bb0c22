package distsys.hosting;

import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Canon;

/**
 * Lets any node record operations for {@code run.history()}, as a client script does with its calls. Each invocation and each result is a
 * line in the node's log, so it shows in pictures and is saved with the run.
 *
 * <p>Calls may overlap. Each goes to the first of the processes {@code ann}, {@code ann#2}, {@code ann#3}, … that has no open call.
 * Linearizability ignores these names, but sequential consistency and session guarantees treat each as a separate client.
 *
 * <p>A record of yours counts as a reply, and is unwrapped. If the value itself is a record, wrap it: {@code call.ok(new Value(point))}.
 * The log lines look like {@code history#1 invoke Read}, so don't start your own with {@code history#}. Operations are for simulated and
 * live runs; in the explorer, use scripts.
 */
public final class Operations {

    private record Result(Object value) {}

    private Operations() {}

    /**
     * Records that an operation begins. Call this before sending its request, and only once however often that is retried.
     *
     * @param request names the operation and holds its arguments: {@code new Put("x", 1)} is {@code put ["x", 1]}
     * @throws IllegalArgumentException if the request is not a record
     * @throws IllegalStateException    if the node is not part of a run
     */
    public static Call invoke(Node<?> node, Object request) {
        if (!(request instanceof Record)) {
            throw new IllegalArgumentException("an operation must be a record, such as new Write(1), not " + request);
        }
        if (!Lifecycle.isAttached(node)) throw new IllegalStateException("Operations.invoke(…) works only inside a run");
        var call = new Call(node);
        call.log("invoke ", request);
        return call;
    }

    /**
     * An operation that has begun. Only its first completion counts. If it is never completed, or its node crashes first, it is
     * indeterminate: it may take effect at any later time, or never.
     */
    public static final class Call {

        private final transient Node<?> node;
        private final int number;
        private transient boolean isDone;

        private Call(Node<?> node) {
            this.node = node;
            number = Lifecycle.nextOperation(node);
        }

        /** It took effect. The result is a plain value, or a record of yours that wraps it: {@code new Value(1)} counts as 1. */
        public void ok(Object result) {
            boolean isReply = result instanceof Record && !(result instanceof NodeId || result instanceof Bytes);
            if (!isDone) log("ok ", isReply ? result : new Result(result));
            isDone = true;
        }

        /** It had no effect, and never will. A timeout does not prove that, so leave the call open after one. */
        public void fail() {
            if (!isDone) Lifecycle.log(node, line("fail"));
            isDone = true;
        }

        private void log(String what, Object value) {
            Lifecycle.log(node, line(what + Canon.text(value)));
        }

        /** {@code ClientCalls} reads these lines, in saved runs too, so their format must not change. */
        private String line(String what) {
            return "history#" + number + " " + what;
        }
    }
}

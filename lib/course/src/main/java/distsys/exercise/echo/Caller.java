package distsys.exercise.echo;

import distsys.algo.echo.Echo;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/** A client that sends its requests at fixed times, as if every response were lost. */
final class Caller extends Node<Object> {

    /** Requests that are sent together, this long after the previous ones. */
    record Batch(Duration pause, List<Echo> requests) {}

    private record Due(int batch) {}

    private final transient List<Batch> batches;

    Caller(List<Batch> batches) {
        this.batches = batches;
    }

    @Override protected void start() {
        after(batches.getFirst().pause(), new Due(0));
    }

    @Override protected void receive(NodeId from, Object msg) {
        if (!(msg instanceof Due(int batch))) return;                    // a response: the trace has it
        for (Echo request : batches.get(batch).requests()) send(members().getFirst(), request);
        if (batch + 1 < batches.size()) after(batches.get(batch + 1).pause(), new Due(batch + 1));
    }
}

package distsys.algo.tail;

import distsys.algo.tail.FrontEnd.Answer;
import distsys.algo.tail.FrontEnd.Cancel;
import distsys.algo.tail.FrontEnd.Request;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import java.time.Duration;
import java.util.List;

/**
 * A server with one processor, which a request takes for a millisecond on average, and housekeeping now and then for much longer. Requests
 * that come meanwhile wait.
 */
public final class Replica extends Node<Object> {

    private record Untidy() {}
    private record Tidy() {}
    private record Served(NodeId by, Request request) {}

    private static final Duration SERVICE = Duration.ofMillis(1);

    private final transient Duration every, takes;
    private int requests;

    /** Tidies up for 400 ms every 20 seconds, on average: 2 % of the time. */
    public Replica() {
        this(Duration.ofSeconds(20), Duration.ofMillis(400));
    }

    /**
     * @param every how much time lies between one housekeeping and the next, on average
     * @param takes how long each takes
     */
    public Replica(Duration every, Duration takes) {
        this.every = every;
        this.takes = takes;
    }

    @Override protected void start() {
        after(random().exponential(every), new Untidy());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Request request -> {
                requests++;
                after(Work.compute(random().exponential(SERVICE)), new Served(from, request));
            }
            case Cancel(Request request) -> cancel(new Served(from, request));
            case Served(NodeId by, Request request) -> send(by, new Answer(request));
            case Untidy() -> after(Work.compute(takes), new Tidy());
            case Tidy() -> start();
            default -> throw new IllegalArgumentException("a replica does not understand " + message);
        }
    }

    /** How many requests have come to the replicas among these nodes. */
    public static int requests(List<? extends Node<?>> nodes) {
        return nodes.stream().mapToInt(node -> node instanceof Replica replica ? replica.requests : 0).sum();
    }
}

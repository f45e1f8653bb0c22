package distsys.algo.tail;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/**
 * A front end: an application on it asks for something every 5 ms on average, and servers, which are its peers, have the answers. One
 * request in ten writes. How the front end gets from one to the other is its subclass's matter. What the application wants and gets stands
 * in the log, too.
 */
public abstract class FrontEnd extends Node<Object> {

    /** What the application wants. Two servers have it; a write belongs to the first, which tells the others. */
    public record Request(int id, boolean writes, NodeId first, NodeId second) {}

    /** What a server says when it is done. */
    public record Answer(Request request) {}

    /** Tells a server that nobody waits for its answer any more. */
    public record Cancel(Request request) {}

    private record Next() {}

    private static final Duration GAP = Duration.ofMillis(5);

    /**
     * What became of a request.
     *
     * @param at       when the application asked, by this node's clock
     * @param finished when it got an answer; more than once if the front end gave it more than one
     */
    public record Asked(Request request, Duration at, List<Duration> finished) {}

    private final transient TreeMap<Integer, Asked> asked = new TreeMap<>();

    /** The application asks for this. */
    protected abstract void ask(Request request);

    /** A server has said something, or a timer of this node has fired. */
    protected abstract void hear(NodeId from, Object message);

    /** Hands the answer to the application. */
    protected final void finish(Request request) {
        Asked known = asked.get(request.id());
        if (known == null) throw new IllegalArgumentException("the application never asked for " + request);
        known.finished.add(now());
        log("finished " + request.id());
    }

    @Override protected final void start() {
        after(random().exponential(GAP), new Next());
    }

    @Override protected final void receive(NodeId from, Object message) {
        if (!(message instanceof Next)) {
            hear(from, message);
            return;
        }
        int first = random().nextInt(peers().size()), other = 1 + random().nextInt(peers().size() - 1);
        var request = new Request(asked.size() + 1, random().chance(0.1), peers().get(first),
                peers().get((first + other) % peers().size()));
        asked.put(request.id(), new Asked(request, now(), new ArrayList<>(1)));
        log((request.writes() ? "write " : "read ") + request.id() + ": " + request.first() + ", else " + request.second());
        start();
        ask(request);
    }

    /** All requests so far, in order. */
    public final Collection<Asked> asked() {
        return Collections.unmodifiableCollection(asked.values());
    }

    /** How long each read took that has its answer, in milliseconds. */
    public final double[] readTimes() {
        return asked.values().stream().filter(a -> !a.request.writes() && !a.finished.isEmpty())
                .mapToDouble(a -> a.finished.getFirst().minus(a.at).toNanos() / 1e6).toArray();
    }

    /** The front end among these nodes. */
    public static FrontEnd in(List<? extends Node<?>> nodes) {
        for (Node<?> node : nodes) if (node instanceof FrontEnd found) return found;
        throw new IllegalArgumentException("there is no front end among these nodes");
    }
}

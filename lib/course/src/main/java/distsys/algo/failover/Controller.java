package distsys.algo.failover;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/** Watches three servers, and names another primary when the present one is gone. When that is so, and whom it names, a subclass says. */
public abstract class Controller extends Node<Object> {

    /** Each server sends a sign of life twenty times a second. One that was silent for so long counts as gone. */
    public static final Duration PATIENCE = Duration.ofMillis(300);

    private record Tick() {}

    /** The three servers; the first one begins as primary, in epoch 1. */
    protected final List<NodeId> servers() {
        return members().subList(1, 4);
    }

    /** Tells a server to obey no epoch before this one. It answers: see {@link #fenced}. */
    protected final void fence(NodeId server, int epoch) {
        send(server, new Server.Fence(epoch));
    }

    /** Makes a server the primary of this epoch, unless it has heard of a later one. */
    protected final void promote(NodeId server, int epoch) {
        send(server, new Server.Promote(epoch));
    }

    @Override protected void start() {
        after(ms(50), new Tick());
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Server.Beat beat -> alive(from);
            case Server.Fenced fenced -> fenced(from, fenced.epoch(), fenced.end());
            case Tick tick -> {
                after(ms(50), tick);
                look();
            }
            default -> throw new IllegalArgumentException("a controller does not understand " + message);
        }
    }

    /** A sign of life. */
    protected abstract void alive(NodeId server);

    /** Called twenty times a second. */
    protected abstract void look();

    /**
     * This server obeys no earlier epoch any more.
     *
     * @param end how far its log goes: the greater, the further. Who has followed a later primary is further than who has not
     */
    protected abstract void fenced(NodeId server, int epoch, int end);
}

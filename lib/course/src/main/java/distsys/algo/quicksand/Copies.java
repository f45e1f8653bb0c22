package distsys.algo.quicksand;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;

/**
 * One value on several machines, and a client: the last node. It writes to all of them and goes on when so many have confirmed it; after a
 * while it asks all of them and takes the latest of the first so many answers. Vogels 2009, section "Server-side consistency".
 */
public final class Copies extends Node<Object> {

    private record Write() {}
    private record Confirm() {}
    private record Read() {}
    private record Value(boolean latest) {}

    private final int reads, writes;
    private final Duration later;
    private boolean latest;
    private int confirmed, answers;
    private Boolean seen;

    /**
     * @param reads  how many answers a read waits for, and {@code writes} how many confirmations a write
     * @param later  how long after its confirmation the value is read
     */
    public Copies(int reads, int writes, Duration later) {
        this.reads = reads;
        this.writes = writes;
        this.later = later;
    }

    /** Whether the client has read its old value; null if it has read none. */
    public Boolean stale() {
        return seen == null ? null : !seen;
    }

    @Override protected void start() {
        if (id().index() == size() - 1) broadcast(new Write());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Write _ -> {
                latest = true;
                send(from, new Confirm());
            }
            case Confirm _ -> {
                if (++confirmed == writes) after(later, new Read());
            }
            case Read _ -> {
                if (from.equals(id())) broadcast(new Read());
                else send(from, new Value(latest));
            }
            case Value value -> {
                latest |= value.latest();
                if (++answers == reads) seen = latest;
            }
            default -> throw new IllegalArgumentException("nobody here understands " + message);
        }
    }
}

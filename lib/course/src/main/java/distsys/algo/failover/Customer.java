package distsys.algo.failover;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Writes something every so often, to all servers at once: only a primary takes it. */
public final class Customer extends Node<Object> implements ClientNode {

    private record Next() {}

    private final Duration every;
    private final List<String> confirmed = new ArrayList<>();
    private int written;

    public Customer(Duration every) {
        this.every = every;
    }

    /** What it was told is written. */
    public List<String> confirmed() {
        return List.copyOf(confirmed);
    }

    /** How many writes it has asked for. */
    public int written() {
        return written;
    }

    @Override protected void start() {
        after(every, new Next());
    }

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Server.Done done) {
            if (!confirmed.contains(done.what())) confirmed.add(done.what());
            return;
        }
        String what = id() + "-" + ++written;
        for (NodeId server : members().subList(1, 4)) send(server, new Server.Write(what));
        after(every, new Next());
    }
}

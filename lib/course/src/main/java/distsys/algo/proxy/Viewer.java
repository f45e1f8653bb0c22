package distsys.algo.proxy;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Wants one picture after the other, each when the last one was answered. */
public final class Viewer extends Node<Object> implements ClientNode {

    private record Next() {}

    /** What was asked for and answered; {@code answered} is null if nothing came. */
    public record Visit(String key, Duration asked, Duration answered, Forwarder.Answer answer) {}

    private final int keys, visits;
    private final Duration pause;
    private final List<Visit> all = new ArrayList<>();

    /**
     * @param keys   how many different pictures there are
     * @param visits how many it wants to see
     * @param pause  on average, before each
     */
    public Viewer(int keys, int visits, Duration pause) {
        this.keys = keys;
        this.visits = visits;
        this.pause = pause;
    }

    @Override protected void start() {
        after(random().exponential(pause), new Next());
    }

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Next) {
            String key = "cat " + random().nextInt(keys);
            all.add(new Visit(key, now(), null, null));
            send(members().getFirst(), new Forwarder.Ask(key));
        } else if (message instanceof Forwarder.Answer answer && !all.isEmpty() && all.getLast().answered() == null) {
            Visit open = all.removeLast();
            all.add(new Visit(open.key(), open.asked(), now(), answer));
            if (all.size() < visits) after(random().exponential(pause), new Next());
        }
    }
}

package distsys.algo.order;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** Consensus for each place: the first text that is proposed for it is decided, and everybody hears of it. */
public final class Agreement extends Node<Object> {

    record Propose(int place, String text) {}
    record Decided(int place, String text) {}

    private final Map<Integer, String> decided = new TreeMap<>();

    @Override protected void receive(NodeId from, Object message) {
        if (!(message instanceof Propose(int place, String text))) throw new IllegalArgumentException("nothing to agree on in " + message);
        if (decided.putIfAbsent(place, text) == null) broadcast(new Decided(place, text));
    }
}

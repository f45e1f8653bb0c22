package distsys.algo.incremental;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** A node that sends what it asks again and again until it has an answer. So what it asks may arrive twice, and late. */
abstract class Asking extends Node<Object> {

    /** What is asked, and what is answered, with the same number. */
    interface Numbered {
        int number();
    }

    private record Again(int number) {}
    private record Open(NodeId to, Numbered request) {}

    /** More than a round trip takes. */
    static final Duration PATIENCE = Duration.ofMillis(50);

    private final Map<Integer, Open> open = new TreeMap<>();
    private int numbers;

    /** A number for the next request. */
    final int next() {
        return ++numbers;
    }

    final void ask(NodeId to, Numbered request) {
        open.put(request.number(), new Open(to, request));
        after(PATIENCE, new Again(request.number()));
        send(to, request);
    }

    /** Whether this answers something that had no answer yet. */
    final boolean isNews(Numbered answer) {
        if (open.remove(answer.number()) == null) return false;
        cancel(new Again(answer.number()));
        return true;
    }

    @Override protected final void receive(NodeId from, Object message) {
        if (message instanceof Again(int number)) {
            Open late = open.get(number);
            ask(late.to, late.request);
        } else {
            hear(from, message);
        }
    }

    abstract void hear(NodeId from, Object message);
}

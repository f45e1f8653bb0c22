package distsys.exercise.bigtable;

import distsys.algo.bigtable.Tablet.PowerFails;
import distsys.algo.bigtable.Tablet.Read;
import distsys.exercise.bigtable.Customer.Step;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The client of the fault search. The search cannot crash a tablet between two file operations, so
 * this client makes the power fail there, and the tablet does nothing more until the search has
 * crashed and restarted it. After a request without an answer, the client reads every key.
 */
final class Persistent extends Node<Object> {

    /** From one request to the next, which is longer than a round trip. */
    static final Duration PACE = Duration.ofMillis(2);

    private record Next() {}

    private final transient Deque<Step> planned;
    private final transient List<Step> made;
    private final transient List<Read> everyKey;

    /** @param made gets each request as it is sent */
    Persistent(List<Step> plan, List<Step> made) {
        planned = new ArrayDeque<>(plan);
        this.made = made;
        everyKey = plan.stream().map(step -> step.request).filter(Read.class::isInstance)
                .map(Read.class::cast).distinct().toList();
    }

    @Override protected void start() {
        askNext();
    }

    @Override protected void receive(NodeId from, Object message) {
        Step last = made.getLast();
        if (!(message instanceof Next)) {
            last.answer = message;
            return;
        }
        if (last.answer == null) {
            List<Read> again = last.request instanceof Read read ? List.of(read) : everyKey;
            for (Read read : again) planned.addFirst(new Step(read, Customer.NEVER));
        }
        if (!planned.isEmpty()) askNext();
    }

    private void askNext() {
        Step next = planned.removeFirst();
        if (next.crashes()) send(members().getFirst(), new PowerFails(next.power));
        send(members().getFirst(), next.request);
        // Only the trace tells in which step the power really fails.
        made.add(new Step(next.request, Customer.NEVER));
        after(PACE, new Next());
    }
}

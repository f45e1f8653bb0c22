package distsys.exercise.crdt;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.crdt.Asked.Add;
import distsys.algo.crdt.Asked.Read;
import distsys.algo.crdt.Asked.ReadOk;
import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** Three clients, two of them at one server. Each numbers its own requests, so a number does not identify an addition. */
final class SameNumber {

    private static final int SIZE = 2, CLIENTS = 3, AMOUNT = 7;

    private static final class Client extends Node<Object> implements ClientNode {
        private Long shown;

        @Override protected void start() {
            after(ms(100), new Add(1, AMOUNT));
            after(ms(10_200), new Read(2));
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (from.equals(id())) send(NodeId.of(id().index() % SIZE), msg);
            if (msg instanceof ReadOk(_, long value)) shown = value;
        }
    }

    private SameNumber() {}

    static void allCount(Trial<Node<?>> trial) {
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(Collections.nCopies(SIZE, trial.nodes()));
        for (int i = 0; i < CLIENTS; i++) nodes.add(Client::new);
        var run = trial.<Node<?>>run(SIZE, trial.settings().withUntil(Duration.ofMillis(10_400)), nodes);
        for (int i = SIZE; i < nodes.size(); i++) {
            Long shown = ((Client) run.nodes().get(i)).shown;
            if (shown == null || shown == CLIENTS * AMOUNT) continue;       // the other runs report a read that is not answered
            throw broken("sum-wrong", "The sum is wrong.",
                    "Three clients each added " + AMOUNT + " with their first request, which has the number 1. "
                    + "Ten seconds later n" + i % SIZE + " shows " + shown + ".").expected(CLIENTS * AMOUNT, shown).in(run.trace());
        }
    }
}

package distsys.exercise.cache;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.cache.Asked.Put;
import distsys.algo.cache.Asked.PutOk;
import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Two clients that ask one member at the same moment. Each numbers its own requests, so a number does not tell whom to answer. */
final class TwoClients {

    private static final int SIZE = 3, PUTS = 8;

    private static final class Client extends Node<Object> implements ClientNode {
        private final Set<Integer> acknowledged = new TreeSet<>();

        @Override protected void start() {
            after(seconds(1), 1);
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof PutOk(int number)) acknowledged.add(number);
            if (!from.equals(id()) || !(msg instanceof Integer next)) return;
            send(NodeId.of(0), new Put(next, id() + "-k" + next, next));
            if (next < PUTS) after(ms(20), next + 1);
        }
    }

    private TwoClients() {}

    static void areAnswered(Trial<Node<?>> trial) {
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(Collections.nCopies(SIZE, trial.nodes()));
        nodes.add(Client::new);
        nodes.add(Client::new);
        var settings = trial.settings().withLatency(Distribution.constant(Duration.ofMillis(2))).withUntil(Duration.ofSeconds(4));
        var run = trial.<Node<?>>run(SIZE, settings, nodes);
        for (int i = SIZE; i < nodes.size(); i++) {
            for (int number = 1; number <= PUTS; number++) {
                if (((Client) run.nodes().get(i)).acknowledged.contains(number)) continue;
                throw broken("client-not-answered", "A client is not answered.",
                        "Two clients each sent n0 a Put with the number " + number + " at the same "
                        + "moment. " + run.trace().nodes().get(i) + " heard no PutOk with that number.").in(run.trace());
            }
        }
    }
}

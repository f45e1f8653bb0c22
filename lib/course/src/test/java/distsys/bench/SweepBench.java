package distsys.bench;

import distsys.Lab;
import distsys.bench.Main.Row;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.Arrays;
import java.util.List;

/** Many short runs, as lessons, graders and tests make them: an election among five nodes, whose first leader then keeps its place. */
final class SweepBench {

    private static final int RUNS = 10_000, WARM_UPS = 3, REPETITIONS = 7;

    private SweepBench() {}

    static final class Voter extends Node<Voter.Message> {
        sealed interface Message {}

        record Timeout() implements Message {}

        record Beat() implements Message {}

        record RequestVote(int term) implements Message {}

        record Vote(int term, boolean granted) implements Message {}

        record Heartbeat(int term) implements Message {}

        int term, votes;
        boolean leads;

        @Override protected void start() {
            after(ms(150 + random().nextInt(150)), new Timeout());
        }

        @Override protected void receive(NodeId from, Message message) {
            switch (message) {
                case Timeout _ -> {
                    votes = 1;
                    broadcast(new RequestVote(++term));
                    start();
                }
                case RequestVote(int asked) -> {
                    send(from, new Vote(asked, asked > term));
                    if (asked > term) follow(asked);
                }
                case Vote(int of, boolean granted) -> {
                    if (!granted || of != term || ++votes != size() / 2 + 1) return;
                    leads = true;
                    cancel(new Timeout());
                    beat();
                }
                case Beat _ -> beat();
                case Heartbeat(int of) -> {
                    if (of >= term) follow(of);
                }
            }
        }

        private void follow(int later) {
            term = later;
            votes = 0;
            leads = false;
            start();
        }

        private void beat() {
            if (!leads) return;
            broadcast(new Heartbeat(term));
            after(ms(50), new Beat());
        }
    }

    /** The median rate of a sweep on all cores, with the cluster's default settings. */
    static List<Row> rows() {
        var rates = new double[REPETITIONS];
        for (int i = -WARM_UPS; i < REPETITIONS; i++) {
            long start = System.nanoTime();
            long elected = Lab.cluster(5, Voter::new).until(Lab.ms(500)).seeds(1, RUNS)
                    .map(run -> run.nodes().stream().anyMatch(node -> node.leads)).stream().filter(Boolean::booleanValue).count();
            if (elected < RUNS * 0.99) throw new AssertionError("only " + elected + " runs elected a leader");
            if (i >= 0) rates[i] = RUNS * 1e9 / (System.nanoTime() - start);
        }
        Arrays.sort(rates);
        int cores = Runtime.getRuntime().availableProcessors();
        return List.of(new Row("sim", "sweep", "runs-per-second", Main.round(rates[REPETITIONS / 2]), "1/s", cores));
    }
}

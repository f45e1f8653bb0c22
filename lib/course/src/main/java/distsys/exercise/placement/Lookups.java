package distsys.exercise.placement;

import distsys.algo.raft.Raft;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A run in which the answer is n0, the leader of term 1, and each client reads once. The other two servers follow a script. */
record Lookups(Trace trace) {

    /** How long a round takes when no message is late. */
    static final Duration ROUND = Duration.ofMillis(20);

    private record NewLeader() {}
    private record Ask() {}

    /** Reads come in bursts, with an occasional pause in which all rounds end. */
    static Lookups calm(Trial<Node<?>> trial) {
        Draws draws = trial.draws(1);
        var times = new ArrayList<>(List.of(10));
        for (int i = 0; i < trial.length(); i++) times.add(times.getLast() + (draws.chance(0.2) ? 60 : 1 + draws.nextInt(12)));
        return run(trial, times, 0, List.of());
    }

    /** n0 is replaced while confirmations are in flight. One read follows before they arrive, and one afterwards. */
    static Lookups withTakeover(Trial<Node<?>> trial) {
        Draws draws = trial.draws(2);
        // A second early read moves the takeover into a round that was started for waiting reads.
        boolean queued = draws.chance(0.5);
        int takeover = 200 + draws.nextInt(50);
        var late = new Fault.Late(Duration.ofMillis(queued ? 45 : 0), Duration.ofSeconds(1), "LeaderConfirmed", Duration.ofMillis(300));
        return run(trial, queued ? List.of(10, 15, 280, 400) : List.of(10, 280, 400), takeover, List.of(late));
    }

    private static Lookups run(Trial<Node<?>> trial, List<Integer> times, int takeover, List<Fault> faults) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(trial.nodes());
        for (int i = 0; i < 2; i++) nodes.add(() -> new Follower(takeover));
        for (int at : times) nodes.add(() -> new Reader(at));
        var settings = trial.settings().withLatency(Distribution.constant(ROUND.dividedBy(2))).withFaults(faults)
                .withUntil(Duration.ofMillis(times.getLast() + 200));
        return new Lookups(trial.run(3, settings, nodes).trace());
    }

    List<Event> reads() {
        return events(Kind.DELIVER, "Get");
    }

    List<Event> confirmations() {
        return events(Kind.DELIVER, "LeaderConfirmed");
    }

    List<Event> answersTo(Event read) {
        return events(Kind.SEND, "Value").stream().filter(e -> e.to().equals(read.from())).toList();
    }

    /** One request of each round. */
    List<Event> rounds() {
        return events(Kind.SEND, "ConfirmLeader").stream().filter(e -> e.to().index() == 1).toList();
    }

    /** The new leader's write; null if there was none. */
    Event write() {
        return trace.ofKind(Kind.LOG).stream().filter(e -> e.node().index() == 2).findFirst().orElse(null);
    }

    private List<Event> events(Kind kind, String type) {
        return trace.ofKind(kind).stream().filter(e -> e.type().equals(type)).toList();
    }

    /** One timer stands for the election and the write, since n0 sees neither. */
    private static final class Follower extends Node<Object> {
        /** In ms; 0 for never. */
        private final int takeover;
        private int term = 1;

        Follower(int takeover) {
            this.takeover = takeover;
        }

        @Override protected void start() {
            if (takeover > 0) after(Duration.ofMillis(takeover), new NewLeader());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Raft.ConfirmLeader m && term == 1) send(from, new Raft.LeaderConfirmed(term, m.round()));
            if (!(msg instanceof NewLeader)) return;
            term = 2;
            if (id().index() == 2) log("leads term 2, and acknowledges db = new");
        }
    }

    private static final class Reader extends Node<Object> {
        private final int at;

        Reader(int at) {
            this.at = at;
        }

        @Override protected void start() {
            after(Duration.ofMillis(at), new Ask());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Ask) send(NodeId.of(0), new Raft.Get("db"));
        }
    }
}

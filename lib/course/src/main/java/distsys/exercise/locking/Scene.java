package distsys.exercise.locking;

import static distsys.judge.grade.Violation.broken;
import static java.time.Duration.ofMillis;

import distsys.algo.locking.Shard;
import distsys.algo.locking.Shard.Read;
import distsys.algo.locking.Shard.Write;
import distsys.algo.locking.Txn;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A short run for a stage: one shard, and clients that each make one attempt on a timetable. All times are in milliseconds. */
final class Scene {

    private enum Action { READ, UPDATE, PREPARE, COMMIT, ABORT }

    private record Step(int at, Action action, String key) {}

    private record Next() {}

    private final List<List<Step>> timetables = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();

    /** Adds a client that is younger than those before it. The steps that follow are its own. */
    Scene client() {
        timetables.add(new ArrayList<>());
        return this;
    }

    Scene reads(int at, String key) {
        return step(at, Action.READ, key);
    }

    Scene updates(int at, String key) {
        return step(at, Action.UPDATE, key);
    }

    Scene prepares(int at) {
        return step(at, Action.PREPARE, "");
    }

    Scene commits(int at) {
        return step(at, Action.COMMIT, "");
    }

    /** Prepares, and commits as soon as the shard has voted yes. */
    Scene finishes(int at) {
        return prepares(at).commits(at);
    }

    Scene aborts(int at) {
        return step(at, Action.ABORT, "");
    }

    /** Sends a Read, and then an Abort that arrives before it. */
    Scene overtakesItsRead(int at, String key) {
        faults.add(new Fault.Lag(ofMillis(at - 1), ofMillis(at + 1), List.of(timetables.size()), List.of(0), ofMillis(6)));
        return updates(at, key).aborts(at + 2);
    }

    /** The shard is down for 5 ms. No message may be in flight then, and no read waiting. */
    Scene crash(int at) {
        faults.add(new Fault.Crash(ofMillis(at), ofMillis(at + 5), 0));
        return this;
    }

    private Scene step(int at, Action action, String key) {
        timetables.getLast().add(new Step(at, action, key));
        return this;
    }

    /** Runs the scene, and throws the earliest violation of any rule. */
    void check(Trial<Shard> trial) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(List.of(trial.nodes()));
        for (List<Step> timetable : timetables) nodes.add(() -> new Client(timetable));
        Outcome<Node<?>> outcome;
        try {
            outcome = trial.run(1, trial.settings().withUntil(ofMillis(1_000)).withFaults(faults)
                    .withLatency(Distribution.uniform(ofMillis(2), ofMillis(3))), nodes);
        } catch (LearnersFault fault) {
            // A shard that has dropped an attempt tends to throw at its Commit, long after the mistake.
            if (fault.trace() != null) new Watch(fault.trace(), NodeId.of(0), 1).judgeAll();
            throw fault;
        }
        Trace trace = outcome.trace();
        // An attempt without a vote never releases its locks, which the watch has no rule against.
        for (Event e : trace.ofKind(Kind.DELIVER)) {
            if (!e.type().equals("Prepare") || !(outcome.nodes().get(e.from().index()) instanceof Client client)) continue;
            if (!client.awaitsVote) continue;
            throw broken("prepare-gets-no-vote", "A Prepare gets no vote.",
                    "At " + Times.text(e.time()) + " shard " + e.to() + " received Prepare from " + e.from()
                    + ", and answered neither Prepared nor Aborted.").in(trace, e);
        }
        new Watch(trace, NodeId.of(0), 1).judgeAll();
    }

    /** Takes each step at its time, or later if it is still waiting for a reply. Only an abort does not wait. */
    private static final class Client extends Node<Object> implements ClientNode {
        private final transient List<Step> steps;
        private final transient List<Read> reads = new ArrayList<>();
        private transient Txn txn;
        private transient boolean awaitsValue, awaitsVote;

        Client(List<Step> timetable) {
            steps = new ArrayList<>(timetable);
        }

        @Override protected void start() {
            txn = new Txn(id(), id().index(), id().index());
            proceed();
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Shard.Value reply when txn.equals(reply.txn()) -> awaitsValue = false;
                case Shard.Prepared yes when txn.equals(yes.txn()) -> awaitsVote = false;
                case Shard.Aborted no when txn.equals(no.txn()) && !steps.isEmpty() -> {
                    awaitsVote = false;
                    steps.clear();
                    cancel(new Next());
                    send(from, new Shard.Abort(txn));
                }
                default -> { }
            }
            proceed();
        }

        private void proceed() {
            while (!steps.isEmpty() && (!awaitsValue && !awaitsVote || steps.getFirst().action() == Action.ABORT)) {
                var wait = ofMillis(steps.getFirst().at()).minus(now());
                if (wait.isPositive()) {
                    after(wait, new Next());
                    return;
                }
                send(members().getFirst(), request(steps.removeFirst()));
            }
        }

        private Object request(Step step) {
            return switch (step.action()) {
                case READ, UPDATE -> {
                    awaitsValue = true;
                    reads.add(new Read(txn, step.key(), step.action() == Action.UPDATE));
                    yield reads.getLast();
                }
                case PREPARE -> {
                    awaitsVote = true;
                    yield new Shard.Prepare(txn, List.copyOf(reads),
                            reads.stream().filter(Read::forUpdate).map(read -> new Write(read.key(), 10L * id().index())).toList());
                }
                case COMMIT -> new Shard.Commit(txn, now().toNanos() / 1_000);
                case ABORT -> new Shard.Abort(txn);
            };
        }
    }
}

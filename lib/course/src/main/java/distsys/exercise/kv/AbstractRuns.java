package distsys.exercise.kv;

import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.exercise.kv.Customer.Errand;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.run.sim.Steering;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.lazy.LazyList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Short random runs of stores on an {@link AbstractLog}. Only safety can be judged in them, since
 * no leader is given time to finish anything.
 *
 * <p>Each server's own state is one that Raft can reach, so a store may read its Raft's fields. But
 * the servers' states need not fit together, so a run ends before one server hears from another.
 * That exempts a store with messages of its own, and a store on the learner's own Raft.
 */
final class AbstractRuns {

    private static final int RUNS_PER_SEED = 8;
    private static final int SERVERS = 3;
    private static final Duration LENGTH = Duration.ofMillis(600);
    private static final Distribution LATENCY =
            Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(3));
    /** Scripted runs use the lower numbers of a trial's random streams. */
    private static final int FIRST_STREAM = 100;
    private static final String SETTING = "In this run the node “log” stands in for Raft. It "
            + "chooses the leaders and delays the news of commits and elections, as Raft may.";

    private AbstractRuns() {}

    /** The clients share one key, and each of a seed's histories must be linearizable. */
    static void linearizable(Trial<Node<?>> trial) {
        for (int run = 0; run < RUNS_PER_SEED; run++) {
            Claims.linearizable(trial, run(trial, trial.draws(FIRST_STREAM + run)));
        }
    }

    static Serving run(Trial<Node<?>> trial, Draws draws) {
        Settings settings = trial.settings().withSeed(draws.nextLong() >>> 32).withLatency(LATENCY)
                .withDuplication(draws.chance(0.3) ? 0.2 : 0).withFaults(restarts(draws))
                .withUntil(LENGTH).withStrict(false);
        return new Serving(SERVERS, errands(draws), _ -> { }, customers -> {
            List<Supplier<? extends Node<?>>> nodes =
                    new ArrayList<>(Collections.nCopies(SERVERS, trial.nodes()));
            nodes.add(() -> new AbstractLog(SERVERS));
            nodes.addAll(customers);
            return trial.run(SERVERS, settings, ids(), nodes, new EndsWhenServersTalk());
        }).described(SETTING);
    }

    private static List<NodeId> ids() {
        var ids = new ArrayList<NodeId>();
        for (int server = 0; server < SERVERS; server++) ids.add(NodeId.of(server));
        ids.add(new NodeId(ids.size(), "log"));
        for (int i = 0; i < Serving.CUSTOMERS; i++) ids.add(new NodeId(ids.size(), "c" + i));
        return ids;
    }

    private static List<Fault> restarts(Draws draws) {
        var faults = new ArrayList<Fault>();
        for (int server = 0; server < SERVERS; server++) {
            if (!draws.chance(0.3)) continue;
            Duration at = draws.delay(Duration.ofMillis(1), LENGTH);
            faults.add(new Fault.Crash(at, at.plusMillis(2), server));
        }
        return faults;
    }

    /** A client begins each request at any server, so that a deposed leader gets its share. */
    private static List<List<Errand>> errands(Draws draws) {
        var errands = new ArrayList<List<Errand>>();
        for (int customer = 0; customer < Serving.CUSTOMERS; customer++) {
            var mine = new ArrayList<Errand>();
            for (Duration at = Duration.ofMillis(5); at.compareTo(LENGTH) < 0;
                    at = at.plusMillis(draws.nextInt(60))) {
                String text = Serving.key(customer) + mine.size();
                Call write = draws.chance(0.3) ? new Put("x", text) : new Append("x", text);
                Call call = draws.chance(0.6) ? new Get("x") : write;
                mine.add(new Errand(at, call, draws.nextInt(SERVERS)));
            }
            errands.add(mine);
        }
        return errands;
    }

    private static final class EndsWhenServersTalk implements Predicate<Steering> {

        private int eventsRead;

        @Override public boolean test(Steering run) {
            List<Event> events = LazyList.outline(run.events());
            while (eventsRead < events.size()) {
                Event e = events.get(eventsRead++);
                if (e.kind() == Kind.SEND && e.from().index() < SERVERS && e.to().index() < SERVERS
                        && !e.from().equals(e.to())) {
                    return true;
                }
            }
            return false;
        }
    }
}

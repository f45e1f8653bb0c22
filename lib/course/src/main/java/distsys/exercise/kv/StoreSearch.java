package distsys.exercise.kv;

import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.exercise.Latencies;
import distsys.exercise.kv.Customer.Errand;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.FaultModel;
import distsys.run.Settings;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The runs of lab 60's fault search, whose faults also hit the links to the customers. */
final class StoreSearch {

    static final long STEPS = 250_000;
    /**
     * Five times what the lab allows, because among thousands of runs a right answer has bad luck.
     */
    private static final Duration RECOVERY = Serving.PATIENCE.multipliedBy(5);
    /** Longer than the faults of most runs. */
    private static final Duration LOAD = Duration.ofSeconds(4);
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(270);
    /**
     * A leader that is cut off appends every retry to its log, and keeps sending all of them. In a
     * longer outage that grows beyond what the grader lets one run send.
     */
    private static final Duration LONGEST = Duration.ofSeconds(5);

    private StoreSearch() {}

    /**
     * Each customer has a key of its own, and its reads show whether each write was executed once.
     */
    static Serving apart(Trial<Node<?>> trial) {
        return run(trial, false);
    }

    /** The customers share two keys. */
    static Serving together(Trial<Node<?>> trial) {
        return run(trial, true);
    }

    private static Serving run(Trial<Node<?>> trial, boolean sharesKeys) {
        Draws draws = trial.draws(0);
        int servers = draws.chance(0.6) ? 3 : trial.size();
        int count = 2 + draws.nextInt(Serving.CUSTOMERS - 1);
        List<List<Errand>> errands = load(draws, count, sharesKeys, LOAD);
        boolean stutters = draws.chance(0.6);
        var customers = new ArrayList<Customer>();
        FaultModel model = FaultModel.among(draws.chance(0.5) ? servers : servers + count)
                .crashing(IntStream.range(0, servers).boxed().toList()).surviving((servers - 1) / 2)
                .timingOutAfter(ELECTION_TIMEOUT).lastingAtMost(LONGEST).recoveringWithin(RECOVERY);
        trial.underFaults(model)
                .endingWhen(Kind.FIRE, _ -> customers.stream().allMatch(Customer::isServed));
        // Enough events for a whole recovery, even if the answer ticks every millisecond.
        Settings settings = trial.settings().withLatency(Latencies.draw(draws)).withEvents(70_000);
        var run = new Serving(trial, servers, settings, errands, customer -> {
            if (stutters) customer.stutter();
            customer.finishAfter(trial::healed);
            customers.add(customer);
        });
        return run.healedAt(trial.healed());
    }

    /** The customers hardly pause until this time, and each ends with a read. */
    static List<List<Errand>> load(Draws draws, int customers, boolean sharesKeys, Duration until) {
        var errands = new ArrayList<List<Errand>>();
        double puts = draws.chance(0.75) ? 0.15 : 0.7;
        for (int customer = 0; customer < customers; customer++) {
            var mine = new ArrayList<Errand>();
            int pause = draws.pick(List.of(40, 150, 400));
            for (Duration at = Weather.BEGIN; at.compareTo(until) < 0;
                    at = at.plusMillis(draws.nextInt(pause))) {
                String key = Serving.key(sharesKeys ? draws.nextInt(2) : customer);
                String text = Serving.key(customer) + mine.size();
                // Some writes change nothing.
                Call write = !draws.chance(puts) ? new Append(key, text)
                        : new Put(key, draws.chance(0.5) ? text : draws.pick(List.of("", "on")));
                mine.add(new Errand(at, draws.chance(0.45) ? new Get(key) : write));
            }
            mine.add(new Errand(until, new Get(Serving.key(sharesKeys ? 0 : customer))));
            errands.add(mine);
        }
        return errands;
    }
}

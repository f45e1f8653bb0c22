package distsys.outage;

import distsys.algo.oncall.Handover;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.run.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The machines of one run. A scenario fills it, and it is run once.
 *
 * @param <S> the code on its machines
 */
public final class Site<S extends Handover> {

    /** HEALTHY has the weakness but no trigger. EXAM tests a repair: no operator helps, and the trigger's severity varies. */
    public enum Mode { HEALTHY, INCIDENT, EXAM }

    /** An entry of the change log. A negative second is before the run began. */
    public record Change(int second, String text) {}

    /** Ten times what a scenario should need. Only a repair that floods the network gets this far. */
    private static final long MOST_EVENTS = 400_000;

    private final Scenario<S> scenario;
    private final long seed;
    private final Mode mode;
    private final Supplier<? extends S> software;
    private final List<NodeId> ids = new ArrayList<>();
    private final Map<String, NodeId> byName = new HashMap<>();
    private final List<Supplier<? extends Node<?>>> factories = new ArrayList<>();
    /** In the order in which they were added. Each is made once, since a reboot keeps the object. */
    private final List<Service> services = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final Tally tally = new Tally();
    private final Monitor.Records records = new Monitor.Records();
    private final Map<String, BitSet> samples = new HashMap<>();
    private Settings settings;

    /** The actions are taken one {@linkplain Timetable#STEP step} apart. */
    public Site(Scenario<S> scenario, long seed, Mode mode, Supplier<? extends S> software, List<Action> actions) {
        this.scenario = scenario;
        this.seed = seed;
        this.mode = mode;
        this.software = software;
        settings = Settings.DEFAULT.withSeed(seed).withEvents(MOST_EVENTS).withKeep(0, false);
        enrol(Monitor.NAME, () -> new Monitor(actions, records, step -> tally.actions().beginning(step, scenario.damage(services))));
        scenario.build(this);
        changes.sort(Comparator.comparingInt(Change::second));
    }

    /** An incident on the code as it was. */
    public static <S extends Handover> Site<S> of(Scenario<S> scenario, long seed, List<Action> actions) {
        return new Site<>(scenario, seed, Mode.INCIDENT, scenario::shipped, actions);
    }

    public long seed() {
        return seed;
    }

    public Mode mode() {
        return mode;
    }

    /** A new instance of the code, for one node. Keep it in a transient field. */
    public S software() {
        return software.get();
    }

    public void add(String name, Supplier<? extends Service> factory) {
        enrol(name, () -> {
            services.add(factory.get());
            return services.getLast();
        });
    }

    private void enrol(String name, Supplier<? extends Node<?>> factory) {
        ids.add(new NodeId(ids.size(), name));
        byName.put(name, ids.getLast());
        factories.add(factory);
    }

    /** @throws IllegalArgumentException if no such node has been added */
    public NodeId node(String name) {
        NodeId found = byName.get(name);
        if (found == null) throw new IllegalArgumentException("the site has no node " + name);
        return found;
    }

    /** Adds a fault, except in the mode HEALTHY. Instead of a crash, use {@link Service#reboot}, which keeps the fields for the audit. */
    public void trigger(Fault fault) {
        if (mode != Mode.HEALTHY) settings = settings.withMore(List.of(fault));
    }

    /** Changes the network or the machines. */
    public void configure(UnaryOperator<Settings> change) {
        settings = change.apply(settings);
    }

    /** Adds an entry to the change log. The operator sees it from that second on. */
    public void change(int second, String text) {
        changes.add(new Change(second, text));
    }

    /** Oldest first. */
    public List<Change> changes() {
        return changes;
    }

    public Tally tally() {
        return tally;
    }

    /** The numbers of these users' traced requests. It stands in for a flag in each request's headers. */
    BitSet sample(String users) {
        return samples.computeIfAbsent(users, _ -> new BitSet());
    }

    /** The nodes' own log lines and their routine ones, oldest first. */
    public List<Monitor.Line> log() {
        var all = new ArrayList<>(records.lines());
        for (RoutineLog routine : scenario.routineLogs()) all.addAll(routine.lines(this));
        all.sort(Comparator.comparingLong(Monitor.Line::millis));
        return all;
    }

    /** What has reached the monitor. */
    public Monitor.Records records() {
        return records;
    }

    /** Runs to this second, and just long enough beyond it for the last reports to arrive. */
    public Outcome<Node<?>> simulate(int second) {
        Duration end = Duration.ofSeconds(second).plus(Monitor.GRACE);
        return Simulation.<Node<?>>among(ids.size(), ids.size(), settings.withUntil(end), ids, factories, () -> false).run();
    }

    /** The tally of a run that has not failed, with its damage. */
    public Tally audit(Outcome<Node<?>> outcome) {
        if (outcome.handled() >= MOST_EVENTS) tally.breach("The system was still sending messages after 400,000 events.");
        tally.damaged(scenario.damage(services));
        return tally;
    }

    /**
     * Simulates and audits a run of our own code.
     *
     * @throws IllegalStateException if a node throws
     */
    public Tally run(int second) {
        Outcome<Node<?>> outcome = simulate(second);
        if (outcome.failure() != null) throw new IllegalStateException(outcome.failure().sentence(), outcome.failure().cause());
        return audit(outcome);
    }
}

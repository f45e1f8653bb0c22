package distsys;

import distsys.model.Client;
import distsys.model.Machine;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Steps;
import distsys.platform.Platform;
import distsys.run.Distance;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultPlan;
import distsys.run.Outcome;
import distsys.run.Prints;
import distsys.run.Probe;
import distsys.run.Script;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.run.Swarm;
import distsys.run.Thrown;
import distsys.run.Uplink;
import distsys.run.live.LiveRun;
import distsys.run.live.Processes;
import distsys.run.search.FaultScript;
import distsys.run.search.FaultSource;
import distsys.run.sim.Controls;
import distsys.run.sim.Shrinker;
import distsys.run.sim.Simulation;
import distsys.running.DeferredFaults;
import distsys.running.Escapes;
import distsys.running.NodesOfType;
import distsys.running.Role;
import distsys.running.ScriptedWork;
import distsys.running.Splits;
import distsys.see.view.Census;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * A cluster and the world it runs in, as a value: every method gives a new cluster and leaves this one as it was, so a cell can keep one
 * and vary it. Without settings the network is calm (1–10 ms, nothing lost) and all clocks agree.
 *
 * <p>A statement such as {@code c.seed(9);} changes nothing. A notebook points that out, except inside a loop or a method.
 *
 * <p>Claims, probes and faults apply to the finished cluster, so it does not matter whether they come before or after a node. A function
 * of the nodes sees every node of the class that it was written for. Its last parameter, {@code N... type}, is how the compiler names that
 * class: leave it out. Only three things go by the order of the calls: the nodes' indices, {@link #machine(Machine)}, and the order of the
 * faults in the plan, on which a seed's draws depend. A function is refused if it cannot take a later node whose class is related to its
 * own.
 *
 * <p>In the examples, {@code Chatter} and {@code Server} are node classes, and {@code run} is a {@link Run}.
 *
 * @param <N> the class of its nodes
 */
public final class Cluster<N extends Node<?>> {

    private final List<Supplier<? extends N>> factories;
    private final List<String> names;
    private final Settings settings;
    private final Supervision<N> wanted;
    private final DeferredFaults drawn;
    private final boolean scripted;

    private Cluster(List<Supplier<? extends N>> factories, List<String> names, Settings settings, Supervision<N> wanted,
                    DeferredFaults drawn, boolean scripted) {
        this.factories = List.copyOf(factories);
        this.names = List.copyOf(names);
        this.settings = settings;
        this.wanted = wanted;
        this.drawn = drawn;
        this.scripted = scripted;
    }

    static <N extends Node<?>> Cluster<N> of(int n, Supplier<? extends N> factory) {
        if (n < 1) throw new IllegalArgumentException("a cluster needs at least one node, not " + n);
        return new Cluster<>(java.util.Collections.nCopies(n, factory), List.of(), Settings.DEFAULT.withSeed(Long.getLong("distsys.seed", 1)), Supervision.none(),
                DeferredFaults.NONE, false);
    }

    /** The cluster of what was explored. */
    static <N extends Node<?>> Cluster<N> of(List<NodeId> ids, List<? extends Supplier<? extends N>> factories) {
        List<String> names = ids.stream().map(NodeId::name).toList();
        return new Cluster<>(List.copyOf(factories), names, Settings.DEFAULT, Supervision.none(), DeferredFaults.NONE, true);       // there may be scripts among them
    }

    /**
     * Adds {@code n} more nodes, which may be of another class. They come after those already there. Example: {@code cluster(3,
     * Chatter::new).with(2, Server::new)}
     */
    @SuppressWarnings("unchecked")
    public Cluster<Node<?>> with(int n, Supplier<? extends Node<?>> factory) {
        var all = new ArrayList<Supplier<? extends Node<?>>>(factories);
        // Nodes are one group if one object makes them: see Context.group. Who is added by a call of its own is another group.
        boolean isKnown = factories.stream().anyMatch(known -> known == factory);
        Supplier<? extends Node<?>> own = isKnown ? (Supplier<Node<?>> & Serializable) () -> factory.get() : factory;
        for (int i = 0; i < n; i++) all.add(own);
        return new Cluster<>(all, names, settings, (Supervision<Node<?>>) wanted, drawn, scripted);
    }

    /** Adds one node with this name. Example: {@code cluster(3, Chatter::new).with("watcher", Chatter::new)} */
    public Cluster<Node<?>> with(String name, Supplier<? extends Node<?>> factory) {
        var all = new ArrayList<String>();
        for (NodeId id : ids()) all.add(id.name());
        all.add(name);
        return with(1, factory).names(all.toArray(String[]::new));
    }

    /**
     * Adds a client that runs {@code program}: sequential code whose calls take the run's time. It comes after the nodes already there.
     * {@code call} returns the node's next message, which may be a late reply to an earlier call. Use {@code ask}, which numbers its
     * requests, whenever calls can time out or messages can arrive twice. Example: {@code cluster(3, Chatter::new).client("c", c ->
     * c.call(c.node(0), "hello", ms(500)))}
     */
    public Cluster<Node<?>> client(String name, Consumer<? super Client> program) {
        var grown = with(name, new Scripted(program));
        return new Cluster<>(grown.factories, grown.names, settings, grown.wanted, drawn, true);
    }

    /**
     * As {@link #with}, for nodes that act as clients: they reach both sides of a {@link #split}, random faults spare them, and pictures
     * draw them as people. Example: {@code cluster(3, Chatter::new).withClients(2, Server::new)}
     */
    public Cluster<Node<?>> withClients(int n, Supplier<? extends Node<?>> factory) {
        var clients = new ArrayList<>(settings.clients());
        for (int i = 0; i < n; i++) clients.add(factories.size() + i);
        return set(settings.withClients(clients)).with(n, factory);
    }

    /**
     * Names the nodes, from the first on; the others keep their names: a client the one it was given, nodes {@code n3}, {@code n4}, …
     * Example: {@code cluster(3, Chatter::new).names("A", "B", "C")}
     */
    public Cluster<N> names(String... names) {
        if (names.length > factories.size()) {
            throw new IllegalArgumentException(Plural.of(names.length, "name") + " for " + Plural.of(factories.size(), "node"));
        }
        var all = new ArrayList<>(List.of(names));
        if (new HashSet<>(all).size() < all.size()) throw new IllegalArgumentException("two nodes have the same name");
        for (int i = names.length; i < this.names.size(); i++) {
            all.add(all.contains(this.names.get(i)) ? NodeId.of(i).name() : this.names.get(i));
        }
        for (String name : names) {
            if (!name.matches("[\\p{L}\\p{N}_.-]+")) throw new IllegalArgumentException("a node's name has letters, digits, - _ and . only, not \"" + name + "\"");
        }
        return new Cluster<>(factories, all, settings, wanted, drawn, scripted);
    }

    /**
     * Sets the seed of every random draw: the same seed gives the same run. The default is what {@code %seed} says, or 1. Example:
     * {@code cluster(3, Chatter::new).seed(7)}
     */
    public Cluster<N> seed(long seed) {
        return set(settings.withSeed(seed));
    }

    /**
     * One-way delay of a message. Other distributions are {@code constant(ms(5))} and {@code exponential(ms(1), ms(10))}. Example:
     * {@code cluster(3, Chatter::new).latency(uniform(ms(1), ms(40)))}
     */
    public Cluster<N> latency(Distribution latency) {
        return set(settings.withLatency(latency));
    }

    /** Probability that a message is lost. Example: {@code cluster(3, Chatter::new).loss(0.1)} */
    public Cluster<N> loss(double p) {
        return set(settings.withLoss(p));
    }

    /** Probability that a message arrives twice. Example: {@code cluster(3, Chatter::new).duplication(0.1)} */
    public Cluster<N> duplication(double p) {
        return set(settings.withDuplication(p));
    }

    /** Messages of one link arrive in the order they were sent. Example: {@code cluster(3, Chatter::new).fifo()} */
    public Cluster<N> fifo() {
        return set(settings.withFifo(true));
    }

    /**
     * Bytes per second that a link carries; a message is as long as its canonical text. By default there is no limit. Example:
     * {@code cluster(3, Chatter::new).bandwidth(1_000_000)}
     */
    public Cluster<N> bandwidth(double bytesPerSecond) {
        return set(settings.withBandwidth(bytesPerSecond));
    }

    /**
     * Gives the nodes added so far machines of limited capacity, unless they already have one. For disks, use
     * {@code Machine.PLAIN.withDisks(2, ms(5), 80e6)}. Example: {@code cluster(3, Chatter::new).machine(Machine.cores(4).withCard(12.5e6))}
     */
    public Cluster<N> machine(Machine machine) {
        var all = new ArrayList<>(settings.machines());
        while (all.size() < factories.size()) all.add(machine);
        return set(settings.withMachines(all));
    }

    /** What this node runs on. Example: {@code cluster(3, Chatter::new).machine(2, Machine.PLAIN)} */
    public Cluster<N> machine(int node, Machine machine) {
        if (node < 0 || node >= factories.size()) throw new IllegalArgumentException("there is no node " + node + "; there are " + factories.size());
        var all = new ArrayList<>(settings.machines());
        while (all.size() <= node) all.add(Machine.PLAIN);
        all.set(node, machine);
        return set(settings.withMachines(all));
    }

    /**
     * All messages between these nodes and the others share one link, which carries this many bytes per second each way. Example:
     * {@code cluster(3, Chatter::new).uplink(125e6, 0, 1)}
     */
    public Cluster<N> uplink(double bytesPerSecond, int... side) {
        var all = new ArrayList<>(settings.uplinks());
        all.add(new Uplink(Arrays.stream(side).boxed().toList(), bytesPerSecond));
        return set(settings.withUplinks(all));
    }

    /**
     * These nodes are far away: messages between them and the others take this much longer each way. Example: {@code cluster(3,
     * Chatter::new).distance(ms(40), 0, 1)}
     */
    public Cluster<N> distance(Duration oneWay, int... side) {
        return distance(new Distance(Arrays.stream(side).boxed().toList(), List.of(), oneWay));
    }

    /**
     * Nodes in several regions. Example: {@code cluster(3, Chatter::new).distances(new java.time.Duration[][] {{ms(0), ms(35)}, {ms(35),
     * ms(0)}}, 0, 0, 1)}
     *
     * @param oneWay how much longer a message takes from one region to another, each way; what stands above the diagonal counts
     * @param region of each node, by index, its region's number
     * @throws IllegalArgumentException if a node is in a region that the table does not have, or the table has a gap
     */
    public Cluster<N> distances(Duration[][] oneWay, int... region) {
        for (int node = 0; node < region.length; node++) {
            if (region[node] < 0 || region[node] >= oneWay.length) {
                throw new IllegalArgumentException("node " + node + " is in region " + region[node] + "; the table has " + oneWay.length
                        + ", from 0 on");
            }
        }
        Cluster<N> all = this;
        for (int a = 0; a < oneWay.length; a++) {
            for (int b = a + 1; b < oneWay.length; b++) {
                List<Integer> here = in(a, region), there = in(b, region);
                if (!here.isEmpty() && !there.isEmpty()) all = all.distance(new Distance(here, there, entry(oneWay, a, b)));
            }
        }
        return all;
    }

    private static Duration entry(Duration[][] table, int row, int column) {
        Duration entry = table[row] == null || table[row].length <= column ? null : table[row][column];
        if (entry == null) throw new IllegalArgumentException("the table does not say how far region " + row + " is from region " + column);
        return entry;
    }

    private static List<Integer> in(int number, int[] region) {
        return IntStream.range(0, region.length).filter(i -> region[i] == number).boxed().toList();
    }

    private Cluster<N> distance(Distance distance) {
        var all = new ArrayList<>(settings.distances());
        all.add(distance);
        return set(settings.withDistances(all));
    }

    /** No two clocks start further apart than {@code most}. Example: {@code cluster(3, Chatter::new).skew(ms(20))} */
    public Cluster<N> skew(Duration most) {
        return set(settings.withSkew(most));
    }

    /**
     * Each clock runs faster or slower than true time by at most this share: {@code 1e-4} is 100 µs a second, 8.6 s a day. Example:
     * {@code cluster(3, Chatter::new).drift(1e-4)}
     */
    public Cluster<N> drift(double most) {
        return set(settings.withDrift(most));
    }

    /**
     * From {@code at} until {@code until} nothing passes between the nodes with these indices and the others. Example: {@code cluster(3,
     * Chatter::new).partition(seconds(1), seconds(2), 0, 1)}
     */
    public Cluster<N> partition(Duration at, Duration until, int... side) {
        return fault(new Fault.Partition(at, until, Arrays.stream(side).boxed().toList()));
    }

    /**
     * Isolates the first node that has this role at {@code at}. If no node that is up has the role, nothing
     * happens. Example: {@code cluster(3, Chatter::new).partition(n -> n.leads, ms(400), ms(900))}
     */
    public Cluster<N> partition(Predicate<? super N> who, Duration at, Duration until) {
        return aimed(who, at, (Elsewhere.Sent<Integer, Fault>) node -> new Fault.Partition(at, until, List.of(node)));
    }

    /**
     * From {@code at} until {@code until} nothing passes between these servers and the other servers, while clients reach both sides. Every
     * node is a server, even if it is added later, unless it comes from {@link #client} or {@link #withClients}. Example: {@code cluster(3,
     * Chatter::new).split(seconds(1), seconds(2), 0, 1)}
     *
     * <p>In {@link Run#faults()} and in saved plans, a split is a {@link Fault.Cut}.
     *
     * @throws IllegalArgumentException when the cluster runs, unless {@code side} is some, but not all, of the servers
     */
    public Cluster<N> split(Duration at, Duration until, int... side) {
        var partition = new Fault.Partition(at, until, Arrays.stream(side).boxed().toList());
        return deferring(drawn.and((_, splits) -> List.of(splits.of(partition))));
    }

    /**
     * Splits off the first server that has this role at {@code at}, while clients still reach it. If no server that is up has the role,
     * nothing happens. Example: {@code cluster(3, Chatter::new).split(n -> n.leads, ms(400), ms(900))}
     */
    public Cluster<N> split(Predicate<? super N> who, Duration at, Duration until) {
        var times = new Fault.Partition(at, until, splits().servers());
        return deferring(drawn.and(new DeferredFaults.RoleSplit(new Role(who, factories.size()), times)));
    }

    /**
     * For each seed, one to three random {@linkplain #split splits}, each after a calm period. Together they last at least half of the time
     * until {@code end}, so choose an end of ten election timeouts or more. All have healed by then. Example: {@code cluster(3,
     * Chatter::new).randomSplits(seconds(2))}
     *
     * @throws IllegalArgumentException when the cluster runs, if it has only one server or {@code end} is less than 10 ms
     */
    public Cluster<N> randomSplits(Duration end) {
        return deferring(drawn.and((seed, splits) -> splits.random(seed, end)));
    }

    /**
     * Turns the partitions of the whole plan into {@linkplain #split splits}; use this when you check a history. A partition that names a
     * client or a role stays as it is. Example: {@code cluster(3, Chatter::new).randomFaults(seconds(2)).withSplits()}
     */
    public Cluster<N> withSplits() {
        return deferring(drawn.splitting());
    }

    /** The node crashes and does not come back. Example: {@code cluster(3, Chatter::new).crash(0, ms(400))} */
    public Cluster<N> crash(int node, Duration at) {
        return fault(new Fault.Crash(at, null, node));
    }

    /**
     * The node crashes and starts again: a new instance, the old disk. Example: {@code cluster(3, Chatter::new).crash(0, ms(400), ms(900))}
     */
    public Cluster<N> crash(int node, Duration at, Duration restart) {
        return fault(new Fault.Crash(at, restart, node));
    }

    /**
     * The node crashes inside a handler: from {@code at} on it completes this many sends and syncs, and crashes instead of the next one.
     * Example: {@code cluster(3, Chatter::new).crash(0, ms(400), ms(900), 2)}
     *
     * @param restart when it starts again; if it has not come that far by then, it does not crash. Null: never
     */
    public Cluster<N> crash(int node, Duration at, Duration restart, int effects) {
        return fault(new Fault.CrashInside(at, restart, node, effects));
    }

    /**
     * The first node that has this role at {@code at} crashes, and does not come back. If no node that is up has
     * the role, nothing happens. Example: {@code cluster(3, Chatter::new).crash(n -> n.leads, ms(400))}
     */
    public Cluster<N> crash(Predicate<? super N> who, Duration at) {
        return crash(who, at, null);
    }

    /**
     * The first node that has this role at {@code at} crashes, and restarts later. Example: {@code cluster(3, Chatter::new).crash(n ->
     * n.leads, ms(400), ms(900))}
     */
    public Cluster<N> crash(Predicate<? super N> who, Duration at, Duration restart) {
        return aimed(who, at, (Elsewhere.Sent<Integer, Fault>) node -> new Fault.Crash(at, restart, node));
    }

    /**
     * A fault that is chosen at {@code at} by what the nodes are then; null for none. It is in the plan of the run that comes of it, see
     * {@link Run#faults()}: a cluster with that plan, and the same seed, runs alike. Example: {@code cluster(3,
     * Chatter::new).fault(ms(400), nodes -> new distsys.run.Fault.Pause(ms(400), ms(900), nodes.getFirst().leads ? 0 : 1))}
     */
    @SafeVarargs
    public final Cluster<N> fault(Duration at, Function<? super List<N>, ? extends Fault> fault, N... type) {
        NodesOfType<N> seen = seen(type.getClass());
        return wanting(wanted.with(new Supervision.Aimed<>(at, false,
                (Elsewhere.Sent<List<N>, Fault>) nodes -> fault.apply(seen.among(nodes)))));
    }

    private Cluster<N> aimed(Predicate<? super N> who, Duration at, Function<Integer, Fault> fault) {
        var role = new Role(who, factories.size());
        return wanting(wanted.with(new Supervision.Aimed<>(at, true, (Elsewhere.Sent<List<N>, Fault>) nodes -> {
            OptionalInt chosen = role.firstAmong(IntStream.range(0, nodes.size()), nodes);
            return chosen.isEmpty() ? null : fault.apply(chosen.getAsInt());
        })));
    }

    /** @param witness the class of the array that the compiler has passed for {@code N... type} */
    private NodesOfType<N> seen(Class<?> witness) {
        return new NodesOfType<>(witness.componentType(), factories.size());
    }

    /**
     * Faults that are drawn for each seed. They come after those of the plan. Example: {@code cluster(3, Chatter::new).faults(seed ->
     * distsys.run.Swarm.plan(seed, 3, seconds(2)))}
     */
    public Cluster<N> faults(LongFunction<? extends List<? extends Fault>> plan) {
        return deferring(drawn.and((seed, _) ->
                List.copyOf(Objects.requireNonNull(plan.apply(seed), "faults(seed -> …) gave null; no faults are List.of()"))));
    }

    /**
     * Different faults for each seed, of every kind that a crash-tolerant protocol must survive: cuts, losses, crashes, pauses, slow links
     * and disks, and clocks that go wrong. All are over at {@code end}. Clients are spared. Example:
     * {@code cluster(3, Chatter::new).randomFaults(seconds(2))}
     */
    public Cluster<N> randomFaults(Duration end) {
        return deferring(drawn.and((seed, splits) -> Swarm.plan(seed, splits.servers(), end)));
    }

    /**
     * The crashes of the whole plan, those of {@link #randomFaults} included, fall inside handlers, not between them: between two messages, or
     * between an answer and the sync that should have come before it. Where, is drawn for each seed. Example: {@code cluster(3,
     * Chatter::new).randomFaults(seconds(2)).crashesInside()}
     */
    public Cluster<N> crashesInside() {
        return deferring(drawn.crashingInside());
    }

    /**
     * Ends a run at the first event after which this does not hold: {@link Run#failure()} says so, and pictures point at it. Example:
     * {@code cluster(3, Chatter::new).always("one leader", nodes -> nodes.stream().filter(n -> n.leads).count() <= 1)}
     */
    @SafeVarargs
    public final Cluster<N> always(String name, Predicate<? super List<N>> holds, N... type) {
        Objects.requireNonNull(holds, "always(name, …) needs to know what must hold: nodes -> …");
        NodesOfType<N> seen = seen(type.getClass());
        return wanting(wanted.with(new Supervision.Always<N>(name, (Predicate<List<N>> & Serializable) all -> {
            List<N> nodes = seen.among(all);
            return holds.test(nodes.contains(null) ? nodes.stream().filter(n -> n != null).toList() : nodes);
        })));
    }

    /** Adds faults to the plan. Example: {@code cluster(3, Chatter::new).fault(new distsys.run.Fault.Pause(ms(100), ms(300), 1))} */
    public Cluster<N> fault(Fault... more) {
        return faults(Arrays.asList(more));
    }

    /** Adds a whole plan of faults. Example: {@code cluster(3, Chatter::new).faults(run.faults())} */
    public Cluster<N> faults(List<? extends Fault> more) {
        return set(settings.withMore(more));
    }

    /**
     * The run ends after {@code budget} scheduled events, such as deliveries and timers; {@value Settings#EVENTS} if not set, and then
     * {@link Run#orThrow} cannot vouch for a run that it ends. A trace has more, since it also lists what handlers do. Example: {@code cluster(3, Chatter::new).events(100_000)}
     */
    public Cluster<N> events(long budget) {
        return set(settings.withEvents(budget));
    }

    /**
     * The trace keeps the first {@code events} events, {@value Settings#KEEP} if not set. That costs memory, and changes neither the run
     * nor its digest, except in one rare case that {@link distsys.trace.Digest} describes.
     * Example: {@code cluster(3, Chatter::new).keeping(500_000)}
     *
     * @throws IllegalArgumentException if it is less than 1
     */
    public Cluster<N> keeping(int events) {
        if (events < 1) throw new IllegalArgumentException("a trace keeps at least 1 event, not " + events);
        return set(settings.withKeep(events, settings.states()));
    }

    /**
     * Records the events, but not how the nodes' fields changed, which is much faster for nodes with a lot of state. {@link Run#why} then
     * cannot explain the fields, but {@link Run#nodes} still has their final values. Example: {@code cluster(3,
     * Chatter::new).withoutFields()}
     */
    public Cluster<N> withoutFields() {
        return set(settings.withKeep(settings.keep(), false));
    }

    /** Makes the digest cover the contents of messages too, which is slower. Example: {@code cluster(3, Chatter::new).strict()} */
    public Cluster<N> strict() {
        return set(settings.withStrict(true));
    }

    /**
     * When runs of this cluster end; without it they end when nothing is left to happen. Example: {@code cluster(3,
     * Chatter::new).until(seconds(2))}
     */
    public Cluster<N> until(Duration end) {
        return set(settings.withUntil(end));
    }

    /**
     * Ends a run at the first event after which this is true of the nodes. The list has null for a node that has not started yet. Example:
     * {@code cluster(3, Chatter::new).until(nodes -> nodes.getFirst().heard > 10)}
     */
    @SafeVarargs
    public final Cluster<N> until(Predicate<? super List<N>> over, N... type) {
        NodesOfType<N> seen = seen(type.getClass());
        return wanting(wanted.until((Predicate<List<N>> & Serializable) nodes -> over.test(seen.among(nodes))));
    }

    /** For a finished cluster. */
    Cluster<N> untilRunning(Supervision.OfRunning<N> over) {
        return wanting(wanted.until(over));
    }

    /**
     * Computes {@code value} over all nodes every {@code every} of the run's time; see {@link Run#series}. Example: {@code cluster(3,
     * Chatter::new).probe("heard", ms(10), nodes -> nodes.getFirst().heard)}
     */
    @SafeVarargs
    public final Cluster<N> probe(String name, Duration every, ToDoubleFunction<List<N>> value, N... type) {
        NodesOfType<N> seen = seen(type.getClass());
        return wanting(wanted.with(new Probe<>(name, every,
                (ToDoubleFunction<List<N>> & Serializable) nodes -> value.applyAsDouble(seen.among(nodes)))));
    }

    /** Runs for {@code time}. Example: {@code cluster(3, Chatter::new).run(seconds(2))} */
    public Run<N> run(Duration time) {
        return until(time).run();
    }

    /**
     * Runs until nothing is left to happen, or until the time or the budget that was set. Example: {@code cluster(3, Chatter::new).run()}
     */
    public Run<N> run() {
        Settings s = planned();
        Run<N> run = simulate(s, s, _ -> { });
        run.reportFailure();
        return run;
    }

    /**
     * Runs for {@code time} in real time, each node on its own thread. Events are recorded as in {@link #run(Duration)}, but no two live
     * runs are quite the same. A fault that needs simulated time is rejected. Example: {@code cluster(3, Chatter::new).live(seconds(2))}
     */
    public Run<N> live(Duration time) {
        return until(time).live();
    }

    /**
     * Runs in real time until nothing is left to happen, or until the time or the budget that was set. Example: {@code cluster(3,
     * Chatter::new).live()}
     */
    public Run<N> live() {
        Settings s = planned();
        return Run.of(new LiveRun<N>(s, ids(), factories, live("live")).run(), s);
    }

    /**
     * Runs for {@code time} on the wall's clock, each node in a process of its own; messages go over loopback TCP. Clients stay here. The
     * nodes' classes need a constructor that takes nothing, and their fields are seen in the trace only: {@link Run#nodes()} holds null.
     * Example: {@code cluster(3, Chatter::new).liveInProcesses(seconds(2))}
     */
    public Run<N> liveInProcesses(Duration time) {
        return until(time).liveInProcesses();
    }

    /**
     * Runs each node in a process of its own until nothing is left to happen, or until the time or the budget that was set. Example:
     * {@code cluster(3, Chatter::new).liveInProcesses()}
     */
    public Run<N> liveInProcesses() {
        Platform.current().requireProcesses();
        Settings s = planned();
        return Run.of(Processes.<N>run(s, ids(), factories, live("liveInProcesses")).run(), s);
    }

    /**
     * A small run on this seed for which {@code fails} is still true. It first removes the faults and nodes that the failure does not need.
     * Example: {@code cluster(3, Chatter::new).shrink(r -> r.lost() > 0)}
     *
     * <p>If up to 500 events are left, it then drops every message that the failure does not need, unless that adds events, as retries do.
     * In a longer run, it moves the faults earlier, and ends the run once {@code fails} is true, provided that this is also true at the
     * original end. There it drops messages only if that halves the run.
     *
     * <p>{@link Run#faults()} of the result has the new times, but does not list dropped messages or removed nodes.
     *
     * @throws IllegalArgumentException if {@code fails} is not true to begin with
     */
    public Run<N> shrink(Predicate<Run<N>> fails) {
        Settings whole = supervision().aimed().isEmpty() ? planned() : planned().withFaults(run().faults());    // those that are chosen in the run, too
        Supervision<N> rest = wanted.withoutAimed();
        var quick = whole.withKeep(whole.keep(), false);
        var shrinker = new Shrinker<N>(ids(), factories, quick, rest, this::outcome, o -> fails.test(Run.of(o, whole)));
        Shrinker.Kept kept;
        try (var _ = Prints.leftOut("while smaller runs were tried")) {
            kept = shrinker.shrink();
        }
        var full = new Shrinker<N>(ids(), factories, whole, rest, this::outcome, o -> true);
        return shrunk(full, kept, whole.withFaults(kept.faults()).withUntil(kept.until()));
    }

    private Run<N> shrunk(Shrinker<N> shrinker, Shrinker.Kept kept, Settings told) {
        return Run.of(shrinker.run(kept), told).repeatedBy(_ -> shrunk(shrinker, kept, told));
    }

    /**
     * The run in which just the events of {@code schedule} happen, in their order; its times are for display. It must be a trace of this
     * program, from whatever engine, or of one that does the same. Its faults are those that the trace tells of; if it holds no plan, those
     * of this cluster, whose claims are judged on it. If the nodes draw random numbers, give this cluster the seed of the simulated run that it replays. Example:
     * {@code cluster(3, Chatter::new).replay(run.trace())}
     *
     * @throws IllegalArgumentException naming the first event that this program does not lead to
     */
    public Run<N> replay(Trace schedule) {
        if (schedule.nodes().size() != factories.size()) {
            throw new IllegalArgumentException("the trace has " + Plural.of(schedule.nodes().size(), "node") + ", but this cluster has "
                    + factories.size());
        }
        List<Fault> plan = FaultPlan.of(schedule);
        // A trace without fields does not carry its fault plan, so the faults are drawn again from the seed.
        Settings faulty = !plan.isEmpty() ? settings.withFaults(plan) : settings.states() ? settings : planned();
        Simulation<N> simulation = Simulation.replaying(schedule, faulty, ids(), factories, claims());
        Outcome<N> outcome = outcome(simulation);
        return Run.of(outcome, faulty).escaping(Escapes.of(simulation.escapes(), outcome.nodes())).repeatedBy(_ -> replay(schedule));
    }

    /**
     * As {@link #replay(Trace)}, of a trace that someone shared as text, in whatever form. Example: {@code cluster(3,
     * Chatter::new).replay(run.trace().toText())}
     */
    public Run<N> replay(String shared) {
        return replay(Trace.parse(shared));
    }

    /**
     * The same cluster on every seed from {@code first} to {@code last}, both included. Example: {@code cluster(3, Chatter::new).seeds(1,
     * 1_000)}
     */
    public Sweep<N> seeds(long first, long last) {
        return new Sweep<>(this, first, last);
    }

    /**
     * Looks for a few faults that break this cluster. Each run has a short chain of them among the servers: cuts, lost, late and repeated
     * messages, crashes and pauses, many of them aimed at the nodes' own messages and syncs. Then everything heals. A run fails if a
     * handler throws, if a claim of {@link #always} breaks, or if the goal is not met within 10 s of the last fault. Example:
     * {@code cluster(3, Chatter::new).searchFaults("all agree", nodes -> true)}
     *
     * @param goal  what must come true in the end, such as {@code "all have decided"}
     * @param isMet is asked after each event once the faults have ended, and sees every node that has not crashed for good, clients
     *              included
     * @throws IllegalStateException if the cluster has faults or an end of its own
     */
    public FaultSearch<N> searchFaults(String goal, Predicate<? super List<N>> isMet) {
        Objects.requireNonNull(isMet, "searchFaults(goal, …) needs to know when the goal is met: nodes -> …");
        boolean hasFaults = !settings.faults().isEmpty() || !drawn.plans().isEmpty() || !drawn.roles().isEmpty()
                || !wanted.aimed().isEmpty();
        if (hasFaults || wanted.over() != null || settings.until() != null) {
            throw new IllegalStateException("searchFaults(…) chooses the faults and the end of each run itself; leave out "
                    + (hasFaults ? "the cluster's own faults" : "until(…)"));
        }
        return new FaultSearch<>(this, goal, isMet, FaultModel.among(splits().servers()), OptionalLong.empty());
    }

    long ownSeed() {
        return settings.seed();
    }

    /** What a search has found, with room for its steps and, like the search, without probes. */
    Run<N> replay(FaultScript found, FaultModel model) {
        return wanting(claims()).deferring(DeferredFaults.NONE).seed(found.runSeed()).faults(found.plan()).events(settings.events() + found.steps())
                .run(Duration.ofNanos(found.healed()).plus(model.recovery()));
    }

    /** The same, but it goes on until the nodes are done, for at most a day and so many more steps. */
    Run<N> replayUntil(Predicate<List<N>> areDone, FaultScript found, long steps) {
        return wanting(claims().until(areDone)).deferring(DeferredFaults.NONE).faults(found.plan())
                .events(found.steps() + steps).until(Duration.ofNanos(found.healed()).plus(ScriptedWork.LONGEST))
                .runQuietly(found.runSeed());
    }

    /** One run of a search. It has no probes, which would take millions of samples in an outage of hours. */
    Run<N> underFaults(FaultSource faults, FaultModel model, Predicate<List<N>> isMet) {
        Settings own = planned().withKeep(Settings.KEEP, false).withStrict(false);
        var simulation = new Simulation<N>(faults.applyTo(own, model), ids(), factories, claims());
        var controls = new Controls(simulation);
        controls.deferText();
        faults.attach(controls, model, isHealed -> {
            if (!isHealed) return false;
            var survivors = new ArrayList<>(Controls.instances(simulation));
            for (int dead : faults.dead().reversed()) survivors.remove(dead);
            return isMet.test(survivors);
        });
        Outcome<N> outcome = outcome(simulation);
        return Run.of(outcome, own).escaping(Escapes.of(simulation.escapes(), outcome.nodes()));
    }

    private Supervision<N> claims() {
        return new Supervision<>(List.of(), wanted.always(), List.of(), null);
    }

    /** What the scripts do in at most these steps and a day; empty if there are none. */
    Optional<ScriptedWork> scriptedWork(long steps) {
        if (!scripted) return Optional.empty();
        Predicate<List<N>> haveEnded = nodes -> nodes.stream().allMatch(node -> !(node instanceof Script) || Script.hasEnded(node));
        Cluster<N> calm = wanting(claims().until(haveEnded)).events(steps).until(ScriptedWork.LONGEST)
                .keeping(Math.max(settings.keep(), Settings.KEEP));
        return Optional.of(new ScriptedWork(calm.runQuietly(ownSeed()).outcome(), ownSeed()));
    }

    boolean hasClaims() {
        return !wanted.always().isEmpty();
    }

    Run<N> runQuietly(long seed) {
        return runQuietly(seed, _ -> { });
    }

    Run<N> runQuietly(long seed, Consumer<Simulation<N>> ended) {
        // A sweep keeps no fields: nobody looks at a thousand scrubbers, and encoding fields is most of a small run's cost.
        Settings s = seed(seed).planned();
        Run<N> run = simulate(s.withKeep(s.keep(), false), s, ended);
        return run.excused();
    }

    /**
     * The settings with the faults that are drawn for this seed. Only here can it be told whether the nodes of a distance are there: some may be
     * added after it.
     *
     * @throws IllegalArgumentException if a distance or a shared link names a node that is not there
     */
    private Settings planned() {
        for (Distance distance : settings.distances()) {
            present("a distance", distance.some());
            present("a distance", distance.others());
        }
        for (Uplink link : settings.uplinks()) present("a shared link", link.side());
        return drawn == DeferredFaults.NONE ? settings : settings.withFaults(drawn.after(settings.faults(), settings.seed(), splits()));
    }

    private void present(String what, List<Integer> nodes) {
        for (int node : nodes) {
            if (node < 0 || node >= factories.size()) {
                throw new IllegalArgumentException(what + " names node " + node + "; there are " + factories.size() + ", numbered from 0");
            }
        }
    }

    /** {@code told} is what the run says of its settings. {@code ended} is shown the simulation afterwards. */
    private Run<N> simulate(Settings s, Settings told, Consumer<Simulation<N>> ended) {
        var simulation = new Simulation<N>(s, ids(), factories, supervision());
        Outcome<N> outcome = outcome(simulation);
        ended.accept(simulation);
        Settings whole = told.withFaults(simulation.faults());
        return Run.of(outcome, whole, new Again(s), simulation.laterSends()).escaping(Escapes.of(simulation.escapes(), outcome.nodes()))
                .missing(simulation.missedRoles())
                .repeatedBy(withFields -> simulate(s.withKeep(s.keep(), withFields && told.states()), told, _ -> { }));
    }

    private Outcome<N> outcome(Simulation<N> simulation) {
        return scripted ? onVirtualThread(simulation::run) : simulation.run();
    }

    /** Repeats a run of this cluster. Faults that were drawn or chosen in that run are in its settings by now. */
    private final class Again implements Run.Source<N> {

        private final Settings original;

        Again(Settings original) {
            this.original = original;
        }

        @Override public Trace sample(Census census) {
            var simulation = new Simulation<N>(original.withKeep(1, false), ids(), factories, supervision());
            if (scripted) return onVirtualThread(() -> simulation.runObserved(census::observe)).trace();
            return simulation.runObserved(census::observe).trace();
        }

        @Override public Run<N> run(Settings changed) {
            return new Cluster<>(factories, names, changed, wanted.withoutAimed(), DeferredFaults.NONE, scripted).run();
        }

        @Override public List<String> claims() {
            return wanted.always().stream().map(Supervision.Always::name).toList();
        }
    }

    /** The probes, for an engine that offers no more. */
    private List<Probe<N>> live(String call) {
        if (!wanted.always().isEmpty() || !supervision().aimed().isEmpty() || wanted.over() != null) {
            throw new IllegalStateException("always(…), until(nodes -> …) and faults that are chosen in the run need every node to stand still: call run(…), not " + call + "(…)");
        }
        return wanted.probes();
    }

    /** Handing the turn from one virtual thread to another costs a tenth of what it costs between platform threads. */
    static <T> T onVirtualThread(Supplier<T> work) {
        var task = new FutureTask<T>(work::get);
        Thread thread = Thread.ofVirtual().start(task);
        try {
            return task.get();
        } catch (InterruptedException stopped) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            Steps.poll();                                   // throws: the learner pressed stop
            throw new IllegalStateException("interrupted", stopped);
        } catch (ExecutionException e) {
            throw Thrown.again(e.getCause());
        }
    }

    List<NodeId> ids() {
        var ids = new ArrayList<NodeId>();
        for (int i = 0; i < factories.size(); i++) ids.add(id(i));
        return ids;
    }

    private NodeId id(int index) {
        return index < names.size() ? new NodeId(index, names.get(index)) : NodeId.of(index);
    }

    private Cluster<N> wanting(Supervision<N> wanted) {
        return new Cluster<>(factories, names, settings, wanted, drawn, scripted);
    }

    private Cluster<N> deferring(DeferredFaults faults) {
        return new Cluster<>(factories, names, settings, wanted, faults, scripted);
    }

    private Supervision<N> supervision() {
        return drawn.roles().isEmpty() ? wanted : drawn.addedTo(wanted, splits());
    }

    private Splits splits() {
        return new Splits(IntStream.range(0, factories.size()).filter(this::isServer).boxed().toList());
    }

    private boolean isServer(int index) {
        return !(factories.get(index) instanceof Scripted || settings.clients().contains(index));
    }

    /** Makes clients. */
    private record Scripted(Consumer<? super Client> program) implements Supplier<Script> {
        @Override public Script get() {
            return new Script(program);
        }
    }

    private Cluster<N> set(Settings settings) {
        return new Cluster<>(factories, names, settings, wanted, drawn, scripted);
    }

    @Override public String toString() {
        return words() + "; call .run(seconds(1))";
    }

    /** What a sweep's table says about it, by column. */
    Map<String, Object> mainSettings() {
        var main = new LinkedHashMap<String, Object>();
        main.put("nodes", factories.size() - settings.clients().size());
        main.put("loss", settings.loss());
        main.put("latency", settings.latency().toString());
        return main;
    }

    String words() {
        return "a cluster of " + factories.size() + ", " + settings.words();
    }
}

package distsys.run.sim;

import distsys.model.Context;
import distsys.model.CourseCommand;
import distsys.model.Draws;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Steps;
import distsys.model.Work;
import distsys.platform.Platform;
import distsys.run.Fault;
import distsys.run.Halt;
import distsys.run.Outcome;
import distsys.run.Outcome.Ending;
import distsys.run.Outcome.Failure;
import distsys.run.Script;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.run.Use;
import distsys.run.tape.Tape;
import distsys.run.world.Blame;
import distsys.run.world.Blocking;
import distsys.run.world.CaughtErrors;
import distsys.run.world.CrashedInside;
import distsys.run.world.EventLog;
import distsys.run.world.Injector;
import distsys.run.world.Liar;
import distsys.run.world.Links;
import distsys.run.world.MessageTypes;
import distsys.run.world.Outside;
import distsys.run.world.Purpose;
import distsys.run.world.Recorder;
import distsys.run.world.World;
import distsys.trace.Canon;
import distsys.trace.ClockStretch;
import distsys.trace.Event;
import distsys.trace.Immutable;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Times;
import distsys.trace.Trace;
import distsys.trace.TraceDetails.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One run: takes the earliest event, moves the clock there, runs its handler, until nothing is left or a limit is reached.
 *
 * <p>A simulation runs once, on the thread that calls {@link #run}. It never throws for what a node does wrong: the outcome names
 * the event, and the trace up to it is kept. If a node might block, the run moves to another thread: see {@link Watchdog}.
 */
public final class Simulation<N extends Node<?>> {

    /** Events between two looks at the stop button. */
    private static final int POLL_MASK = 0xFF;
    /** Up to this many nodes fit in the processor's cache, so prefetching gains nothing. */
    private static final int CACHED = 4_096;
    /** In place of a node's index where there is none. */
    static final int NOBODY = Recorder.NOBODY;

    final Settings settings;
    /** One for all nodes: a draw depends on the event being handled, not on who asks. */
    final Draws draws = new Foreseeable() {
        @Override public long nextLong() {
            confinement.admits(null, "random()");
            long word = peek();
            drawn++;
            return word;
        }

        @Override public long peek() {
            if (choices != null && choices.prescribes(handling, (int) drawn)) return choices.draw(handling, (int) drawn);
            return Purpose.NODE.draw(key, drawn);
        }
    };
    final List<NodeId> ids;
    /** Those of them whom nodes see as members; beside them there may be services and clients. */
    final List<NodeId> members;
    final Roster roster;
    private final List<? extends Supplier<? extends N>> factories;
    /** By factory, who was made by it: worked out once, for in a large run every node may ask. */
    private final Map<Object, List<NodeId>> groups = new IdentityHashMap<>(2);
    private final SimNode[] nodes;
    /** By index, the node if it is up and nothing holds it up, else null: for most deliveries nothing else of it need be fetched. */
    private final Node<?>[] ready;
    private final Supervisor<N> supervisor;
    /** Null if the run has no fault that is chosen as it goes. */
    private final Injector<SimNode> injector;
    /** The faults that were chosen so far. */
    private final List<Fault> struck = new ArrayList<>();
    /** Those that make machines slow, the chosen ones included: each piece of work asks. */
    private final List<Fault.SlowsWork> slowing = new ArrayList<>();
    /** The events whose messages are lost, whatever the network does. */
    private final Set<Long> unsent = new HashSet<>();
    /** Some messages are lost because somebody picked them out. */
    private final boolean picky;
    private boolean begun;
    private final EventQueue queue;
    private final Set<Long> suppressed;
    /** What the machines were busy with. */
    private List<Use> uses = List.of();
    private final List<Long> deliveredKeys = new ArrayList<>();
    private final Links links;
    private final World<SimNode> stage = new Stage();
    private final Recorder recorder;
    /** Null unless the debugger is replaying. */
    private final Tape tape;
    /** By the number of their send, the kept messages that were doomed as they left. */
    private final Map<Long, Loss> lostOnSending = new HashMap<>();
    private final SendCounts laterSends = new SendCounts();
    private final Said.Classes classes = new Said.Classes();
    private final List<Duration> missedRoles = new ArrayList<>();
    /** Static fields that the nodes' code names: nobody may change them. */
    private final Outside outside = new Outside();
    /** No clock drifts: then none need be looked at to set a timer, which in a large run saves a cache miss each. */
    private boolean evenClocks;
    /** Some fault has slowed a node: only then are both ends of a link asked how much, for the same reason. */
    private boolean slowNodes;
    final Confinement confinement = new Confinement();
    final ThreadWatch threads = new ThreadWatch(() -> node(this.current));
    /** The nodes that have yet to be told that they have stopped. */
    private final Set<SimNode> stoppable = new LinkedHashSet<>();
    private Steps.Meter meter = Steps.meter();
    /** Whether the run may still move to a watchdog's thread. A grader's may not, because its limits belong to this thread. */
    private boolean movable = !meter.inScope();
    /** The node that has been made, but will start on that thread; else null. */
    private SimNode moving;
    /** The index of the node whose handler runs. */
    private int current;
    /** The meter's budget is open from handler to handler. */
    private boolean lasting;
    private long now, handled, sent, delivered, lost;
    /** The event being handled: its key, and how much its handler has caused and drawn so far. */
    private long key, caused, drawn;
    /** The number of that event, and the draws of the trace that is followed, if one is. */
    private long handling;
    /** The number of the event that sent the latest message to be handled, or set the latest timer. */
    private long cause = Event.NONE;
    private final Choices choices;
    /** Null unless some fault picks out a single message. */
    private final Picks picks;
    /** Null until a fault needs it. */
    private Interceptor interceptor;
    Function<Object, String> typeOf = MessageTypes::of;
    Predicate<Throwable> isExcused = _ -> false;
    /** See {@link Controls#timeScales}. Kept only while text is deferred. */
    long timeScales;
    /** How many beginnings and ends the settings' faults have. */
    private final long plannedAtStart;
    private int crashes;
    private Failure failure;
    private long planned;
    private BooleanSupplier over = () -> false;
    /** Somebody looks at the nodes while the run goes on, or ends it. */
    private boolean watched;
    /** What nodes' fields are is kept. */
    private final boolean states;
    /** Of no interest but to keep what {@link #fetch} does. */
    private boolean fetched;

    /**
     * @param ids       the nodes, by index
     * @param factories how to make each, by index
     */
    public Simulation(Settings settings, List<NodeId> ids, List<? extends Supplier<? extends N>> factories, Supervision<N> wanted) {
        this(settings, ids, factories, wanted, new CalendarQueue());
    }

    /**
     * A simulation with others than members: services, from index {@code members} on, and clients, from index {@code clients} on. Nodes
     * find services by name, not among their peers; whatever comes from a client or goes to one takes no time and is never lost.
     *
     * @param over asked after every event: whether the run has reached its end
     */
    public static <N extends Node<?>> Simulation<N> among(int members, int clients, Settings settings, List<NodeId> ids,
                                                          List<? extends Supplier<? extends N>> factories, BooleanSupplier over) {
        var simulation = new Simulation<N>(settings, ids, factories, Supervision.none(), new CalendarQueue(), null, members, clients);
        simulation.endWhen(over);
        return simulation;
    }

    /**
     * A simulation in which the events of {@code schedule} happen, in their order.
     *
     * @throws IllegalArgumentException from {@link #run}, naming the first event that this program does not lead to
     */
    public static <N extends Node<?>> Simulation<N> replaying(Trace schedule, Settings settings, List<NodeId> ids,
                                                              List<? extends Supplier<? extends N>> factories, Supervision<N> claims) {
        Settings calm = settings.withLoss(0).withDuplication(0).withUntil(null).withBandwidth(0);
        return new Simulation<>(calm, ids, factories, claims, new Schedule(schedule));
    }

    Simulation(Settings settings, List<NodeId> ids, List<? extends Supplier<? extends N>> factories, Supervision<N> wanted, EventQueue queue) {
        this(settings, ids, factories, wanted, queue, null);
    }

    /** The first {@code members} nodes are the cluster; the network lies between all. */
    Simulation(Settings settings, List<NodeId> ids, List<? extends Supplier<? extends N>> factories, EventQueue queue, int members) {
        this(settings, ids, factories, Supervision.none(), queue, null, members, ids.size());
    }

    /** @param suppressed the keys of messages that are lost whatever the network does; not null: the keys of delivered ones are kept */
    Simulation(Settings settings, List<NodeId> ids, List<? extends Supplier<? extends N>> factories, Supervision<N> wanted, EventQueue queue,
               Set<Long> suppressed) {
        this(settings, ids, factories, wanted, queue, suppressed, ids.size(), ids.size());
    }

    private Simulation(Settings settings, List<NodeId> ids, List<? extends Supplier<? extends N>> factories, Supervision<N> wanted, EventQueue queue,
                       Set<Long> suppressed, int members, int clients) {
        this.settings = settings;
        this.suppressed = suppressed;
        picks = queue instanceof Schedule ? null : Picks.of(this, queue);      // a schedule has their effects in it
        this.queue = picks == null ? queue : picks;
        this.ids = List.copyOf(ids);
        this.members = members == ids.size() ? this.ids : this.ids.subList(0, members);
        roster = new Roster(this.ids, members);
        this.factories = factories;
        if (ids.size() != factories.size()) throw new IllegalArgumentException(ids.size() + " ids for " + factories.size() + " nodes");
        for (int i = 0; i < ids.size(); i++) {
            if (this.ids.get(i).index() != i) throw new IllegalArgumentException("the id in place " + i + " has index " + this.ids.get(i).index());
        }
        links = new Links(settings, clients);
        tape = settings.keep() > 0 ? Tape.open() : null;
        recorder = new Recorder(settings, this.ids, tape);
        evenClocks = settings.drift() == 0;
        for (Fault fault : settings.faults()) if (fault instanceof Fault.SlowsWork some) slowing.add(some);
        for (Fault fault : settings.faults()) if (fault instanceof Fault.LostMessage lost) unsent.add(lost.event());
        picky = suppressed != null || !unsent.isEmpty();
        supervisor = new Supervisor<>(wanted, this::instances, this::running, instant -> now = instant);
        watched = !wanted.equals(Supervision.none());
        states = settings.states();
        nodes = new SimNode[ids.size()];
        ready = new Node<?>[nodes.length];
        for (int i = 0; i < nodes.length; i++) nodes[i] = new SimNode(this, this.ids.get(i));
        choices = queue instanceof Choices given ? given : null;
        if (queue instanceof Schedule schedule) schedule.attach(this);
        injector = new Injector<>(stage, nodes, links);
        settings.faults().forEach(injector::plan);
        plannedAtStart = planned;
        for (int i = 0; i < wanted.aimed().size(); i++) {
            Supervision.Aimed<N> aimed = wanted.aimed().get(i);
            queue.add(Item.action(aimed.at().toNanos(), Purpose.FAULT.root(settings.seed(), -1L - i), () -> strike(aimed)));
        }
    }

    /** @param isOver asked after every event */
    void endWhen(BooleanSupplier isOver) {
        over = isOver;
        watched = true;
    }

    SimNode node(int index) {
        return nodes[index];
    }

    /** Who was made as the node with this index was. */
    List<NodeId> group(int index) {
        return groups.computeIfAbsent(factories.get(index), _ -> Context.group(members, factories, index));
    }

    /** The times at which a fault by role found no node with that role. */
    public List<Duration> missedRoles() {
        return List.copyOf(missedRoles);
    }

    /** The threads that nodes have created outside the simulator's control. */
    public List<ThreadWatch.Escape> escapes() {
        return threads.escapes();
    }

    /** See {@link Recorder#requireKnownContent}. */
    public void requireKnownContent() {
        recorder.requireKnownContent();
    }

    /** Runs to the end. */
    public Outcome<N> run() {
        confinement.claim();
        try {
            return threads.during(this::toTheEnd);
        } finally {
            confinement.release();
            for (SimNode n : nodes) if (n.node instanceof Script script) script.close();
            stopAll();
        }
    }

    /** Starts the nodes from this index on, and handles all events. */
    private Ending play(int first) {
        for (int i = first; i < nodes.length; i++) {
            SimNode n = nodes[i];
            enter(Purpose.START.root(settings.seed(), n.index));
            if (failure == null && !n.late()) start(n, Kind.START);
            if (moving != null) return playUnderWatchdog(n);
        }
        movable = false;
        begun = true;
        if (failure == null && supervisor.hasClaims()) claim(nodes[nodes.length - 1], Event.NONE, null);
        return loop();
    }

    private Ending playUnderWatchdog(SimNode first) {
        movable = false;
        try {
            return Watchdog.watch(() -> threads.during(() -> {
                confinement.claim();
                meter = Steps.meter();
                handle(first.index, handling, first.id, null);
                return play(first.index + 1);
            }), () -> handling);
        } catch (Watchdog.Blocked blocked) {
            fail(nodes[current], blocked.getMessage(), blocked);
            return Ending.FAILURE;
        } finally {
            confinement.claim();
        }
    }

    private Outcome<N> toTheEnd() {
        Ending ending = play(0);
        if (confinement.breach() != null) fail(confinement.breach());
        else if (failure == null || failure.cause() != null) lookOutside();        // it explains whatever else went wrong
        if (failure != null) ending = Ending.FAILURE;
        if (ending != Ending.FAILURE) supervisor.upTo(settings.until() == null || supervisor.isOver() ? now : settings.until().toNanos());
        if (failure == null) stopAll();                             // otherwise later, as it might wake a blocked handler
        if (failure != null) ending = Ending.FAILURE;
        List<N> instances = instances();
        Trace trace = recorder.trace(settings.withFaults(faults()), clocks(), instances);
        if (tape != null) tape.finish(trace);
        return new Outcome<>(trace, instances, ending, failure, handled, sent, delivered, lost, supervisor.series(), uses, recorder.end());
    }

    /** Runs, and shows the observer the nodes by index (null if down), with the time in nanoseconds up to which they stay as they are. */
    public Outcome<N> runObserved(ObjLongConsumer<IntFunction<Node<?>>> observer) {
        IntFunction<Node<?>> running = i -> nodes[i].up ? nodes[i].node : null;
        watched = true;
        supervisor.observer = time -> observer.accept(running, time);
        Outcome<N> outcome = run();
        observer.accept(running, Long.MAX_VALUE);
        return outcome;
    }

    /** Between the handlers of a run that nobody watches no code of others runs: one budget is opened for all, and renewed for each. */
    private Ending loop() {
        if (watched) return handleEvents();
        meter.begin(Steps.HANDLER_BUDGET);
        lasting = true;
        try {
            return handleEvents();
        } finally {
            lasting = false;
            meter.end();
        }
    }

    private Ending handleEvents() {
        long until = settings.until() == null ? Long.MAX_VALUE : settings.until().toNanos(), most = settings.events(), look = handled;
        while (failure == null) {
            if (watched && (over.getAsBoolean() || supervisor.isOver())) return Ending.TIME;
            if (queue.size() == 0) return Ending.QUIET;
            long next = queue.nextTime();
            if (next > until) return Ending.TIME;
            if (handled >= look) {                                  // one comparison an event for all that is seldom looked at
                if (handled >= most) return Ending.BUDGET;
                meter.poll();
                if (confinement.breach() != null) return Ending.FAILURE;
                if ((handled & handled - 1) == 0 && lookOutside()) return Ending.FAILURE;      // after 1, 2, 4, 8, … events
                look = Math.min(most, handled < POLL_MASK ? handled + 1 : (handled | POLL_MASK) + 1);
            }
            if (watched) supervisor.upTo(next - 1);
            now = next;
            if (nodes.length > CACHED) fetch();
            happen(queue.remove());
        }
        return Ending.FAILURE;
    }

    private void happen(Item item) {
        if (item.cancelled || interceptor != null && interceptor.putsOff(item)) return;
        if (item.node != NOBODY && ready[item.node] == null && heldUp(item)) return;
        handled++;
        enter(item.key);
        switch (item.kind) {
            case Item.DELIVER -> deliver(item);
            case Item.FIRE -> fire(item);
            default -> ((Runnable) item.what).run();
        }
    }

    /** What comes while its node is paused, or waits for its disk, waits too, in its order. */
    private boolean heldUp(Item item) {
        SimNode n = nodes[item.node];
        if (n.busyUntil <= now) {
            if (n.up) ready[n.index] = n.node;
            return false;
        }
        if (item.kind == Item.DELIVER && item.way == Item.UNDER_WAY && !links.dropsOnArrival(item.from, item.node)) item.way = Item.HERE;
        item.time = n.busyUntil;
        queue.add(item);
        return true;
    }

    private void hold(SimNode n, long until) {
        n.busyUntil = Math.max(n.busyUntil, until);
        ready[n.index] = null;
    }

    /**
     * Prefetches what the next handlers will need. In a large run none of it is in a cache, and misses that are issued together overlap.
     * Java has no prefetch instruction, so this reads fields. Workload B-100000 of {@code ./course bench sim} shows the effect.
     */
    private void fetch() {
        for (Item soon = queue.soon(); soon != null; soon = queue.soon()) {
            if (soon.node == NOBODY) continue;
            Node<?> node = ready[soon.node];
            fetched |= node != null && Lifecycle.isAttached(node) & nodes[soon.node].prefetch() & soon.what.getClass() == Item.class;
        }
    }

    // ------------------------------------------------------------------ draws

    private void enter(long eventKey) {
        key = eventKey;
        caused = drawn = 0;
    }

    private long nextKey() {
        return Purpose.CAUSED.draw(key, caused++);
    }

    // ------------------------------------------------------------------ messages

    void send(SimNode from, NodeId to, Object msg) {
        // Nothing of the receiver is looked at before the message arrives: in a large run that would be a cache miss a message.
        int receiver = roster.index(to);
        if (receiver == NOBODY) throw new IllegalArgumentException("there is no node " + to + " to send " + Canon.text(msg) + " to");
        long messageKey = nextKey();
        if (picks != null && from.up) picks.beforeSending(from.index, receiver, msg);
        if (from.hasTrouble()) effect(from, () -> Halt.beforeSending(msg, to));
        if (from.lie() == null) send(from, from.index, receiver, msg, messageKey);
        else Liar.send(stage, from, to, msg, messageKey);
    }

    /** Sends in the name of {@code sender}, which is {@code from}'s own unless it lies. */
    private void send(SimNode from, int sender, int receiver, Object msg, long messageKey) {
        Said.Known known = classes.of(msg);
        Said said = known.said;
        boolean open = !said.isFixed() && !settings.changing() && !Immutable.is(msg);
        if (recorder.needsText() || open || settings.changing() && recorder.defers()) said = known.written(msg, settings.strict());
        if (!recorder.keeps()) laterSends.add(known, msg);
        long seq = record(Kind.SEND, from.index, sender, receiver, Event.NONE, said, msg);
        sent++;
        if (links.isCalm() || links.near(from.index, receiver)) transmit(from, sender, receiver, msg, seq, said, messageKey, null, open);
        else transmitUnreliably(from, sender, receiver, msg, seq, said, messageKey, open);
    }

    /** From the running handler, sends an immutable message in another's name. It has the latency and partitions of that sender. */
    public void sendAs(NodeId sender, NodeId to, Object msg) {
        Said said = classes.of(msg).written(msg, settings.strict());
        long seq = record(Kind.SEND, current, sender.index(), to.index(), Event.NONE, said, msg);
        sent++;
        transmit(nodes[sender.index()], sender.index(), to.index(), msg, seq, said, nextKey(), null, false);
    }

    /** On a link that may lose or duplicate it. Apart from {@code send}, which runs faster when it is short. */
    private void transmitUnreliably(SimNode from, int sender, int receiver, Object msg, long seq, Said said, long messageKey, boolean open) {
        Loss cut = links.lossOnSending(from.index, receiver, messageKey);
        transmit(from, sender, receiver, msg, seq, said, messageKey, cut, open);
        if (links.doubles(messageKey)) transmit(from, sender, receiver, msg, seq, said, Purpose.TWIN.draw(messageKey), cut, open);
    }

    private void transmit(SimNode from, int sender, int to, Object msg, long seq, Said said, long messageKey, Loss cut,
                          boolean open) {
        long leaves = Math.max(now, from.busyUntil);
        long extra = slowNodes ? from.slowBy() + nodes[to].slowBy() : 0;
        long arrival = links.arrival(from.index, to, leaves, extra, messageKey, msg);
        var item = new Item(Item.DELIVER, arrival, to, from.index, sender, msg, seq, said, messageKey);
        item.open = open;
        if (cut != null || picky) doom(item, cut);
        queue.add(item);
    }

    /** Marks the message as lost, if the network has {@code cut} it or somebody has picked it out. */
    private void doom(Item item, Loss cut) {
        if (cut != null && recorder.looksAt(item.cause)) lostOnSending.put(item.cause, cut);
        if (cut != null || unsent.contains(item.cause) || suppressed != null && suppressed.contains(item.key)) item.way = Item.LOST;
    }

    private void deliver(Item item) {
        int to = item.node;
        if (item.way == Item.LOST || ready[to] == null || item.way == Item.UNDER_WAY && links.dropsOnArrival(item.from, to)) {
            lose(item);
            return;
        }
        delivered++;
        if (item.open && hasChanged(item)) return;
        if (suppressed != null) deliveredKeys.add(item.key);
        long seq = record(Kind.DELIVER, to, item.sender, to, item.cause, item.said, item.what);
        cause = item.cause;
        handle(to, seq, roster.id(item.sender), item.what);
    }

    /** Records an event of a message or a timer, and returns its number. */
    private long record(Kind kind, int node, int from, int to, long cause, Said said, Object what) {
        if (recorder.defers()) return recorder.add(now, kind, node, from, to, cause, said.digested(), what, said.text());
        if (!recorder.needsText() || said.isWhole() && !recorder.keeps()) {
            return recorder.addToDigest(now, kind, node, from, to, said.digested());
        }
        return recorder.add(now, kind, node, from, to, cause, said.digested(), said.isWhole() ? null : what, said.text());
    }

    private void lose(Item item) {
        if (item.open && hasChanged(item)) return;                  // a view of a list that has changed since cannot even be written down
        lost++;
        long seq = record(Kind.DROP, item.node, item.sender, item.node, item.cause, item.said, item.what);
        if (!states) return;
        Loss onArrival = ready[item.node] == null ? Loss.DOWN : links.cut(item.from, item.node) ? Loss.PARTITION : Loss.CHOSEN;
        recorder.lost(seq, lostOnSending.getOrDefault(item.cause, onArrival));
    }

    /** Ends the run if the message is another than the one that was sent; true if so. */
    private boolean hasChanged(Item item) {
        NodeId sender = ids.get(item.sender);
        String changed = Blame.changed(item.said.text(), sender, item.what);
        if (changed == null) return false;
        fail(nodes[item.node], changed, new IllegalStateException(changed));
        failure = new Failure(sender, failure.event(), failure.sentence(), failure.cause());      // the receiver did nothing wrong
        return true;
    }

    // ------------------------------------------------------------------ timers

    private Said timer(Object msg) {
        Said.Known known = classes.of(msg);
        boolean needsText = recorder.needsText() || recorder.defers() && !known.said.isFixed() && !Immutable.is(msg);
        return needsText ? known.written(msg, settings.strict()) : known.said;
    }

    void set(SimNode node, Duration delay, Object msg) {
        Said said = timer(msg);
        long seq = record(Kind.SET, node.index, NOBODY, NOBODY, Event.NONE, said, msg);
        var item = new Item(Item.FIRE, Math.addExact(now, evenClocks ? delay.toNanos() : node.ownClock().real(delay.toNanos())), node.index, NOBODY, NOBODY, msg, seq, said, nextKey());
        if (states) recorder.due(seq, item.time);
        else if (recorder.defers()) timeScales |= Long.highestOneBit(item.time - now);
        Item earlier = node.put(item);
        if (earlier != null) earlier.cancelled = true;
        queue.add(item);
    }

    /** A timer whose time the node's machine decides. */
    void work(SimNode node, Work work, Object msg) {
        Said said = timer(msg);
        long seq = record(Kind.SET, node.index, NOBODY, NOBODY, Event.NONE, said, msg);
        var item = new Item(Item.FIRE, now, node.index, NOBODY, NOBODY, msg, seq, said, nextKey());
        if (node.put(item) != null) throw new IllegalStateException(Work.twice(Canon.text(msg)));
        if (uses.isEmpty()) uses = new ArrayList<>();                // most runs have none
        boolean kept = uses.size() < settings.keep();
        var job = new Units.Job(work, item, now, kept ? uses.size() : -1);
        if (kept) uses.add(null);
        plan(node, job);
    }

    /** Finds out when the job's turn is, and when it ends. */
    private void plan(SimNode node, Units.Job job) {
        node.units().place(job, now, placed -> takes(node, placed));
        keep(node, job, job.begins, job.ends);
        job.item.time = job.ends;
        if (states) recorder.due(job.item.cause, job.ends);
        queue.add(job.item);
    }

    private long takes(SimNode node, Units.Job job) {
        long takes = node.units().machine().nanos(job.work);
        for (Fault.SlowsWork each : slowing) {
            double times = each.timesSlower(node.index, job.begins);
            if (times != 1) takes = Math.round(takes * times);
        }
        return takes;
    }

    private void keep(SimNode node, Units.Job job, long begins, long ends) {
        if (job.kept < 0) return;
        uses.set(job.kept, new Use(node.id, job.work.part(), job.unit, Canon.name(job.item.what.getClass()), job.asked, begins, ends));
    }

    /** Nobody waits for this job any more: it ends here, begun or not. */
    private void giveUp(SimNode node, Units.Job job) {
        keep(node, job, Math.min(job.begins, now), now);
    }

    void cancel(SimNode node, Object msg) {
        Item pending = node.remove(msg);
        if (pending == null) return;
        pending.cancelled = true;
        // With an equals of its own, msg can read differently from the timer's value, so the hash of that value cannot be used again.
        String text = recorder.keeps() ? pending.said.text() : null;
        recorder.add(now, Kind.CANCEL, node.index, NOBODY, NOBODY, pending.cause, classes.of(pending.what).said.digested(), msg, text);
        if (!node.hasUnits()) return;
        for (Units.Job next : node.units().without(pending, now, job -> giveUp(node, job))) {
            Item later = next.item;                                  // it stays in the queue, and is passed over
            next.item = new Item(Item.FIRE, now, node.index, NOBODY, NOBODY, later.what, later.cause, later.said, later.key);
            node.put(next.item);
            later.cancelled = true;
            plan(node, next);
        }
    }

    private void fire(Item item) {
        SimNode n = nodes[item.node];
        n.fired(item);
        long seq = record(Kind.FIRE, n.index, NOBODY, NOBODY, item.cause, item.said, item.what);
        cause = item.cause;
        handle(n.index, seq, n.id, item.what);
    }

    // ------------------------------------------------------------------ handlers

    private void start(SimNode n, Kind kind) {
        long seq = recorder.add(now, kind, n.index, NOBODY, NOBODY, Event.NONE, null, null);
        n.up = true;
        handle(n.index, seq, n.id, null);
    }

    private void begin(SimNode n) {
        if (n != moving) create(n);
        moving = movable && Blocking.isPossibleIn(n.node.getClass()) && Watchdog.canWatch() ? n : null;
        if (moving == null) Lifecycle.start(n.node);
    }

    private void create(SimNode n) {
        if (!Script.hasEnded(n.node)) n.node = Lifecycle.create(n, factories.get(n.index));
        threads.constructed(n);
        outside.meet(n.node.getClass());
        if (tape != null) tape.meet(n.node.getClass());
        if (n.busyUntil <= now) ready[n.index] = n.node;             // its constructor may have written to a slow disk
        if (n.node instanceof Lifecycle.Stoppable) stoppable.add(n);
    }

    /** Runs one handler, {@code msg} null for start, under a step budget of its own. Whatever it throws ends the run, not the caller. */
    private void handle(int node, long seq, NodeId from, Object msg) {
        handling = seq;
        current = node;
        if (lasting) meter.renew(Steps.HANDLER_BUDGET); else meter.begin(Steps.HANDLER_BUDGET);
        if (tape != null) tape.begin(seq);
        try {
            if (msg == null) begin(nodes[node]); else Lifecycle.receive(ready[node], from, msg);
        } catch (Steps.Stopped stopped) {
            throw stopped;
        } catch (CrashedInside crashed) {
            // and so has nothing more to say
        } catch (Throwable thrown) {
            meter.renew(Steps.HANDLER_BUDGET);      // describing the message calls its accessors, which count steps too
            if (nodes[node].node == null || !isExcused.test(thrown)) fail(nodes[node], seq, msg, thrown);
        } finally {
            if (tape != null) tape.end();
            if (!lasting) meter.end();
        }
        if (crashes > 0 && !nodes[node].up) crashedInside(nodes[node]);
        if (states || watched) observe(nodes[node], seq, msg);
    }

    private void crashedInside(SimNode n) {
        tellStopped(n);
        n.forget();
    }

    /** What a handler did is looked at, where anybody wants to know. */
    private void observe(SimNode n, long seq, Object msg) {
        if (states && failure == null && n.up && n != moving) look(n, seq);
        if (watched && begun && failure == null && supervisor.hasClaims()) claim(n, seq, msg);
    }

    /** Ends the run if something that must always hold no longer does, after {@code n} has handled {@code msg}. */
    private void claim(SimNode n, long seq, Object msg) {
        Supervision.Violated violated = supervisor.violated();
        if (violated != null) fail(n, seq, msg, violated);
    }

    private void look(SimNode n, long seq) {
        try (var _ = Tape.mute()) {
            if (recorder.looksAt(seq)) recorder.changed(seq, n.id, n.node, n.diskInUse());
        } catch (RuntimeException unreadable) {
            fail(n, seq, null, unreadable);
        }
    }

    private void fail(SimNode n, long seq, Object msg, Throwable thrown) {
        CaughtErrors.report(thrown);
        if (Platform.current().isEndlessWait(thrown)) {
            var blocked = new Watchdog.Blocked(thrown.getStackTrace());
            fail(n, blocked.getMessage(), blocked);
            return;
        }
        String sentence = Blame.sentence(n.id, n.node == null ? null : n.node.getClass(), msg, now, thrown);
        failure = new Failure(n.id, seq, sentence, thrown);
        recorder.add(now, Kind.FAIL, n.index, NOBODY, NOBODY, seq, null, recorder.keeps() ? Canon.text(sentence) : null);
    }

    /** The sentence has no time in it, because that would differ from run to run. */
    private void fail(Confinement.Breach breach) {
        SimNode n = breach.node() == null ? nodes[current] : breach.node();
        String sentence = breach.error().getMessage() + Blame.line(breach.error());
        long seq = recorder.add(now, Kind.FAIL, n.index, NOBODY, NOBODY, Event.NONE, null, Canon.text(sentence));
        failure = new Failure(n.id, seq, sentence, breach.error());
    }

    /** Ends the run if a node has changed what all nodes and all runs share; true if so. Which node it was, nobody knows. */
    private boolean lookOutside() {
        Outside.Changed changed = outside.changed();
        if (changed == null) return false;
        SimNode any = Arrays.stream(nodes).filter(n -> n.node != null && n.node.getClass() == changed.type()).findFirst().orElse(nodes[0]);
        long seq = recorder.add(now, Kind.FAIL, any.index, NOBODY, NOBODY, Event.NONE, null, Canon.text(changed.getMessage()));
        failure = new Failure(any.id, seq, changed.getMessage(), changed);
        return true;
    }

    void log(SimNode n, String text) {
        var line = new LogLine(n.now(), text);
        recorder.add(now, Kind.LOG, n.index, NOBODY, NOBODY, Event.NONE, line, recorder.needsText() || recorder.defers() ? Canon.text(line) : null);
    }

    /** Who offers this service: not a member. */
    NodeId service(String name) {
        for (NodeId id : ids.subList(members.size(), ids.size())) if (id.name().equals(name)) return id;
        throw new IllegalArgumentException("there is no service " + name + " in this run; run this node in a workload, in the simulator or with " + CourseCommand.of("maelstrom"));
    }

    void synced(SimNode n) {
        recorder.add(now, Kind.SYNC, n.index, NOBODY, NOBODY, Event.NONE, null, null);
        if (n.syncTakes() > 0) hold(n, Math.max(now, n.busyUntil) + n.syncTakes());
    }

    // ------------------------------------------------------------------ faults

    /** Does {@code action} at {@code when}, before everything else of that time that is planned later. */
    private void at(Duration when, Runnable action) {
        long faultKey = Purpose.FAULT.root(settings.seed(), planned++);
        // Otherwise a run without an end would go on until a node that the shrinker has removed joins after all.
        if (suppressed != null && settings.until() == null && when.equals(Shrinker.NEVER)) return;
        if (begun && when.toNanos() == now) {                       // chosen just now
            enter(faultKey);
            action.run();
        } else {
            queue.add(Item.action(when.toNanos(), faultKey, action));
        }
    }

    /** Chooses a fault by what the nodes are now. From here on it is one of the plan: a run with that plan is the same run. */
    private void strike(Supervision.Aimed<N> aimed) {
        Fault fault = aimed.fault().apply(instances());
        if (fault == null) {
            note(Kind.FAULT, null, "nobody to strike");
            if (aimed.isByRole()) missedRoles.add(aimed.at());
            return;
        }
        if (fault instanceof Fault.OfMessage) {
            throw new IllegalArgumentException("a fault of a single message cannot be chosen during the run; add it with fault(…)");
        }
        if (fault.at().toNanos() < now) {
            throw new IllegalArgumentException("a fault that is chosen at " + Times.text(now) + " cannot begin at " + Times.text(fault.at().toNanos()));
        }
        inject(fault);
    }

    /** Adds a fault between two events. It must not begin in the past. */
    public void inject(Fault fault) {
        struck.add(fault);
        if (fault instanceof Fault.SlowsWork some) slowing.add(some);
        links.delay(fault);
        injector.plan(fault);
    }

    /** Between two events, ends a cut that was {@linkplain #inject injected} earlier without an end. */
    void heal(Fault.Cut cut) {
        injector.heal(cut);
        struck.set(struck.lastIndexOf(cut), new Fault.Cut(cut.at(), Duration.ofNanos(now), cut.from(), cut.to(), cut.oneWay()));
    }

    /** See {@link Controls#begin}. The fault is not among {@link #faults}: its caller knows when it ends. */
    void begin(Fault fault, int position) {
        planned = plannedAtStart + 2L * position;
        injector.plan(fault);
    }

    void end(Fault fault, int position, long time) {
        schedule(time, Purpose.FAULT.root(settings.seed(), plannedAtStart + 2L * position + 1), () -> injector.heal(fault));
    }

    void schedule(long time, long actionKey, Runnable action) {
        queue.add(Item.action(time, actionKey, action));
    }

    /** See {@link Controls#putFaultsFirst}. */
    boolean putFaultsFirst(long time) {
        if (queue.size() > 0 && queue.nextTime() < time) return false;
        var tied = new ArrayList<Item>(2);
        while (queue.size() > 0 && queue.nextTime() == time) tied.add(queue.remove());
        tied.sort(Comparator.comparing(item -> item.kind != Item.FAULT));
        tied.forEach(picks == null ? queue::add : picks::pass);
        return true;
    }

    /** Its draws depend only on its time, so that other cues can be left out. */
    void cue(int node, long time, Object value) {
        schedule(time, Picks.key(settings.seed(), node, time), () -> {
            if (!nodes[node].up) return;
            Said said = timer(value);
            long seq = record(Kind.SET, node, NOBODY, NOBODY, Event.NONE, said, value);
            queue.add(new Item(Item.FIRE, now, node, NOBODY, NOBODY, value, seq, said, nextKey()));
        });
    }

    void deferText() {
        recorder.deferText();
    }

    EventLog log() {
        return recorder.log();
    }

    long handled() {
        return handled;
    }

    /** The number of the last event that has been kept so far, or {@link Event#NONE}. */
    public long latestEvent() {
        return events().isEmpty() ? Event.NONE : events().getLast().seq();
    }

    /** The events that have been kept so far. The list grows with the run. */
    List<Event> events() {
        return recorder.events();
    }

    /** How many messages of each type were sent after the last event that was kept; null unless all were records or enum constants. */
    public Map<String, Long> laterSends() {
        return laterSends.byType();
    }

    /** All faults of this run, the chosen ones in the order in which they struck. */
    public List<Fault> faults() {
        if (struck.isEmpty()) return settings.faults();
        var all = new ArrayList<>(settings.faults());
        all.addAll(struck);
        return all;
    }

    /** The clock of some node may drift from now on. */
    void clocksMayDrift() {
        evenClocks = false;
    }

    /** Some node's messages take longer from now on. */
    void nodesAreSlow() {
        slowNodes = true;
    }

    /** Before a send or a sync of a node that a fault may let crash there. @param what it was about to do */
    void effect(SimNode n, Supplier<String> what) {
        n.mustLive();
        if (!n.crashesNow()) return;
        if (states && ready[n.index] == n.node) look(n, handling);       // else it has no fields yet
        stop(n, what.get());
        throw new CrashedInside();
    }

    /** A crash that spares just these unsynced writes. */
    void crash(SimNode n, Set<String> spared) {
        n.disk().spare(spared);
        crash(n);
    }

    void crash(SimNode n) {
        stop(n, null);
    }

    /** @param inside what its handler was about to do; null if none was running */
    private void stop(SimNode n, String inside) {
        if (!n.up) return;
        n.up = false;
        crashes++;
        ready[n.index] = null;
        n.clearTimers(timer -> timer.cancelled = true);
        n.busyUntil = 0;
        n.clearUnits(job -> giveUp(n, job));
        if (n.node instanceof Script script) script.crash();
        if (inside == null) n.disk().crash(key);
        else n.disk().crashInside(key);
        recorder.crashed(recorder.add(now, Kind.CRASH, n.index, NOBODY, NOBODY, Event.NONE, null, inside), n.id, n.diskInUse());
        if (inside == null) tellStopped(n);                         // otherwise once its handler has ended
    }

    private void stopAll() {
        while (!stoppable.isEmpty()) tellStopped(stoppable.iterator().next());
    }

    private void tellStopped(SimNode n) {
        if (stoppable.isEmpty() || !stoppable.remove(n)) return;
        try (var _ = Steps.scope(Steps.HANDLER_BUDGET)) {
            confinement.mute(() -> ((Lifecycle.Stoppable) n.node).stop(!n.up));
        } catch (Steps.Stopped stopped) {
            throw stopped;
        } catch (Throwable thrown) {
            CaughtErrors.report(thrown);
            if (failure == null) fail(n, "stop(…) threw " + thrown + Blame.line(thrown), thrown);
        }
        if (!n.up) n.forget();
    }

    /** Starts a node that crashed, or was not there yet. */
    void restart(SimNode n) {
        if (!n.up && failure == null) start(n, n.node == null ? Kind.START : Kind.RESTART);
    }

    private void pause(SimNode n, long until) {
        if (!n.up) return;
        hold(n, until);
        note(Kind.PAUSE, n, "");
    }

    private void resume(SimNode n) {
        if (n.up) note(Kind.RESUME, n, "");
    }

    /** Writes down a fault that struck or ended, {@code n} null for one of the network. */
    private void note(Kind kind, SimNode n, String text) {
        long seq = recorder.add(now, kind, n == null ? NOBODY : n.index, NOBODY, NOBODY, Event.NONE, null, text);
        if (kind == Kind.FAULT && n != null && recorder.looksAt(seq)) recorder.changed(seq, n.id, n.up ? n.node : null, n.diskInUse());
    }

    /** Ends the run for what {@code sentence} says; {@code cause} is null if no node did it, but a fault that asked for what cannot be. */
    private void fail(SimNode n, String sentence, Throwable cause) {
        long seq = recorder.add(now, Kind.FAIL, n.index, NOBODY, NOBODY, Event.NONE, null, Canon.text(sentence));
        failure = new Failure(n.id, seq, n.id + " at " + Times.text(now) + ": " + sentence, cause);
    }

    /** Ends the run, because this claim no longer holds after an event at this node. */
    void violate(int node, String claim) {
        var violated = new Supervision.Violated(claim);
        fail(nodes[node], violated.getMessage(), violated);
    }

    // ------------------------------------------------------------------ observation

    int crashes() {
        return crashes;
    }

    List<Long> deliveredKeys() {
        return deliveredKeys;
    }

    /** See {@link Recorder#limitText}. */
    public void limitText(long characters, int fewestEvents) {
        recorder.limitText(characters, fewestEvents);
    }

    /** How many messages have been sent so far. */
    public long sent() {
        return sent;
    }

    /** The index of the node whose handler is running, or ran last. */
    public int lastHandler() {
        return current;
    }

    /** The number of the event whose handler is running, or ran last. */
    public long lastEvent() {
        return handling;
    }

    /** The number of the event at which the latest message or timer to be handled was sent or set. */
    public long lastCause() {
        return cause;
    }

    /** True time now, in nanoseconds. */
    public long now() {
        return now;
    }

    /** How the clocks ran; of runs whose nodes' fields are kept, and of clocks that do not show the true time, only. */
    private Map<NodeId, List<ClockStretch>> clocks() {
        var clocks = new LinkedHashMap<NodeId, List<ClockStretch>>();
        if (!settings.states()) return clocks;
        for (SimNode n : nodes) {
            List<ClockStretch> stretches = n.ownClock().stretches();
            if (!stretches.isEmpty()) clocks.put(n.id, stretches);
        }
        return clocks;
    }

    @SuppressWarnings("unchecked")
    List<N> instances() {
        var all = new ArrayList<N>();
        for (SimNode n : nodes) all.add((N) n.node);
        return java.util.Collections.unmodifiableList(all);         // holds null for a node that never came to life
    }

    private List<N> running() {
        List<N> all = instances();
        return IntStream.range(0, nodes.length).filter(i -> nodes[i].up && all.get(i) != null).mapToObj(all::get).toList();
    }

    /** For a debugger. */
    @Override public String toString() {
        return "seed " + settings.seed() + " at " + Times.text(now) + ": " + handled + " events handled, " + queue.size() + " queued"
                + (failure == null ? "" : "; " + failure.sentence());
    }

    /** This run, as its faults see it. */
    private final class Stage implements World<SimNode> {

        @Override public long now() {
            return now;
        }

        @Override public long key() {
            return key;
        }

        @Override public void at(Duration when, Runnable action) {
            Simulation.this.at(when, action);
        }

        @Override public void crash(SimNode n) {
            Simulation.this.crash(n);
        }

        @Override public void restart(SimNode n) {
            Simulation.this.restart(n);
        }

        @Override public void pause(SimNode n, long until) {
            Simulation.this.pause(n, until);
        }

        @Override public void resume(SimNode n) {
            Simulation.this.resume(n);
        }

        @Override public void intercept(Fault fault, boolean begins) {
            if (queue instanceof Schedule) return;                  // it has their effects in it
            if (interceptor == null) interceptor = new Interceptor(typeOf, picks == null ? queue::add : picks::pass, settings.fifo());
            if (begins) interceptor.begin(fault); else interceptor.end(fault, now);
        }

        @Override public void note(Kind kind, SimNode n, String text) {
            Simulation.this.note(kind, n, text);
        }

        @Override public void fail(SimNode n, String sentence) {
            Simulation.this.fail(n, sentence, null);
        }

        @Override public void send(SimNode from, NodeId sender, NodeId to, Object msg, long messageKey) {
            Simulation.this.send(from, sender.index(), to.index(), msg, messageKey);
        }
    }
}

package distsys.run.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.model.ClientNode;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.run.maelstrom.Account.Limit;
import distsys.run.sim.Simulation;
import distsys.run.wire.Codec;
import distsys.run.wire.Malformed;
import distsys.trace.Times;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The bench in virtual time: the same clients and services, around a simulation of the node's class. Seconds of load take milliseconds,
 * and a seed gives the same run to the byte.
 *
 * <p>Nodes and services talk in the node's own records; at the border they become bodies and back, by the codec that a process uses. So
 * what a process would refuse with code 10 or 12 is refused here, too. A {@link Program} needs no codec: it talks in bodies.
 */
public final class Virtual {

    private static final int NOT_SUPPORTED = Service.NOT_SUPPORTED, MALFORMED_REQUEST = Service.MALFORMED_REQUEST;
    /** More than any run of a lesson has; a node that floods itself ends here. */
    private static final long EVENTS = 20_000_000;
    /** Enough events for a picture; the numbers need no trace. */
    public static final int SHORT_TRACE = 10_000;
    /** A longer trace is also limited by size, because nodes that gossip their whole state would fill the heap. */
    private static final long TRACE_CHARACTERS = 40_000_000;
    /** A node that retries immediately needs thousands of rounds to use up a limit. A flood that multiplies needs a few dozen at most. */
    private static final int STALL_ROUNDS = 100;

    private final Plan plan;
    private final long events;
    private final boolean withFields;
    /** Known once the first node was made: it is the node's class that says which messages there are. */
    private Codec codec;
    private final Map<String, NodeId> ids = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    /** Messages to and from clients; these are never lost but at a node that is down. */
    private long clients;
    private final Map<String, Service> services = Service.all();
    private Simulation<Node<?>> simulation;
    /** Programs may take time to start. As on the bench, clients wait for init, and faults for the clients' set-up. */
    private boolean ofPrograms, faultsInjected;
    private final Set<String> uninitialized = new HashSet<>();
    /** The time of the latest event in nanoseconds, and how many events have happened at exactly that time. */
    private long instant, eventsAtInstant;
    /** The causal depth of that instant: a round handles what the previous one sent. And the number of the latest round's first event. */
    private long rounds, roundStart;
    private final Silence silence;
    /** How many messages had been sent before the latest event. */
    private long sent;
    /** The loop counts of the thread that runs the handlers, which need not be the caller's. */
    private Loops.Usage loops = Loops.nextHandler();

    private Virtual(Plan plan, long events, boolean withFields) {
        this.withFields = withFields;
        this.plan = plan;
        this.events = events;
        silence = new Silence(plan.nodes().size(), Silence.LIMIT);
        silence.excuse(plan.faults(), 0);
    }

    /** Runs the plan on nodes that {@code factory} makes, all of one class. */
    public static Account run(Plan plan, boolean withFields, Supplier<? extends Node<?>> factory) {
        return new Virtual(plan, EVENTS, withFields).run(factory, outcome -> outcome);
    }

    static Account run(Plan plan, LockStep processes) {
        var virtual = new Virtual(plan, EVENTS, plan.keep() > 0);
        virtual.ofPrograms = true;
        virtual.uninitialized.addAll(plan.nodes());
        return virtual.run(() -> new Program(virtual, processes), outcome -> outcome);
    }

    /** The same run as the simulator gives it, with the nodes' fields for a picture. */
    public static Outcome<Node<?>> simulate(Plan plan, Supplier<? extends Node<?>> factory) {
        return new Virtual(plan, EVENTS, true).simulate(factory);
    }

    /**
     * The same for a check.
     *
     * @param family what the nodes hear from clients and services, where their class cannot say
     * @param events the run ends after so many
     * @param look   told what came of it before anything is made of it
     */
    public static Account run(Plan plan, Class<?> family, long events, boolean withFields, Supplier<? extends Node<?>> factory,
                              UnaryOperator<Outcome<Node<?>>> look) {
        var virtual = new Virtual(plan, events, withFields);
        virtual.codec = Codec.of(List.of(family), virtual.ids::get);
        return virtual.run(factory, look);
    }

    private Outcome<Node<?>> simulate(Supplier<? extends Node<?>> factory) {
        var all = new ArrayList<NodeId>();
        var factories = new ArrayList<Supplier<? extends Node<?>>>();
        Supplier<Node<?>> first = () -> {
            Node<?> made = factory.get();
            if (codec == null && !ofPrograms) codec = Codec.of(List.of(Codec.family(made.getClass())), ids::get);
            return made;
        };
        for (String name : plan.nodes()) add(name, first, all, factories);
        int members = all.size();
        services.forEach((name, service) -> add(name, () -> new Counter(service), all, factories));
        int firstClient = all.size();
        for (int i = 0; i < plan.customers().size(); i++) {
            Customer customer = plan.customers().get(i);
            add("c" + (i + 1), () -> new Client(customer), all, factories);
        }
        Settings settings = Settings.DEFAULT.withSeed(plan.seed()).withLatency(plan.latency()).withFaults(plan.faults())
                .withUntil(plan.most()).withEvents(events).withKeep(plan.keep(), withFields);
        if (ofPrograms) settings = settings.withStrict(true).withFaults(List.of()).withUntil(plan.most().plusNanos(Seat.INIT_PATIENCE));
        simulation = Simulation.among(members, firstClient, settings, all, factories, this::betweenEvents);
        simulation.limitText(TRACE_CHARACTERS, SHORT_TRACE);
        return simulation.run();
    }

    /** Returns whether the run is over. */
    private boolean betweenEvents() {
        countEvent();
        loops = Loops.nextHandler();
        if (simulation.sent() > sent && isNode(simulation.lastHandler())) silence.spoke(simulation.lastHandler(), instant);
        sent = simulation.sent();
        if (ofPrograms && !faultsInjected && uninitialized.isEmpty() && plan.isReady()) {
            faultsInjected = true;
            plan.faults().forEach(fault -> simulation.inject(Nemesis.delayed(fault, Duration.ofNanos(simulation.now()))));
            silence.excuse(plan.faults(), simulation.now());
        }
        return plan.isDone();
    }

    private void countEvent() {
        if (simulation.now() != instant) {
            instant = simulation.now();
            eventsAtInstant = rounds = 0;
        }
        eventsAtInstant++;
        if (rounds == 0 || simulation.lastCause() > roundStart) {
            rounds++;
            roundStart = simulation.lastEvent();
        }
    }

    /** Whether most of this many events were spent on chains of cause and effect within the latest instant. */
    private boolean stalledFor(long limit) {
        return eventsAtInstant > limit / 2 && rounds >= STALL_ROUNDS;
    }

    private Account run(Supplier<? extends Node<?>> factory, UnaryOperator<Outcome<Node<?>>> look) {
        Outcome<Node<?>> outcome = look.apply(simulate(factory));
        String failure = outcome.failure() != null ? outcome.failure().sentence()
                : outcome.ending() == Outcome.Ending.BUDGET ? "the run was ended after " + String.format(java.util.Locale.ROOT, "%,d", events) + " events: do the nodes flood each other?" : "";
        boolean stalled = outcome.ending() == Outcome.Ending.BUDGET && stalledFor(events);
        List<String> lastLines = List.of();
        Throwable cause = outcome.failure() != null ? outcome.failure().cause() : null;
        if (cause instanceof OutOfMemoryError) failure += loops.lastLoop();
        if (ofPrograms && cause instanceof UncheckedIOException) throw new IllegalArgumentException(cause.getMessage(), cause);
        if (cause instanceof Program.Failed failed) {
            failure = failed.sentence;
            lastLines = failed.lastLines;
            stalled = failure.startsWith(outcome.failure().node() + " " + Seat.FLOODS) && stalledFor(Seat.FLOOD);
        }
        if (stalled) failure = stall(outcome.failure() == null ? "a node" : outcome.failure().node().name());
        boolean cannotSimulate = cause instanceof Program.Failed failed && failed.cannotSimulate;
        Limit limit = stalled ? Limit.STALLED_CLOCK : cannotSimulate ? Limit.NEEDS_REAL_TIME
                : cause instanceof Loops.TimedOut ? Limit.SLOW_HANDLER : Limit.NONE;
        var traffic = new Traffic(outcome.sent(), outcome.delivered(), clients, clients);
        Optional<Silence.Breach> breach = failure.isEmpty() || limit != Limit.NONE ? silence.breach(instant) : Optional.empty();
        if (breach.isPresent()) return new Account(outcome.trace(), traffic, notes, silent(breach.get()), List.of(), new long[0]);
        return new Account(outcome.trace(), traffic, notes, failure, limit, lastLines, new long[0]);
    }

    /** Waiting costs nothing here, so the run has gone on after the breach, unlike one in real time. */
    private String silent(Silence.Breach breach) {
        return plan.nodes().get(breach.node()) + " " + breach.what() + " (at " + Times.text(breach.time())
                + "): is there a deadlock, or a request that it ignores?";
    }

    /** In real time the same node may be correct, because there every message takes some time, in which timers fire. */
    private String stall(String who) {
        boolean noDelay = plan.latency().isConstant() && plan.latency().least() == 0;
        return who + " " + Seat.FLOODS + " within one instant (at " + Times.text(instant) + "), so the clock stops and no timer can fire. "
                + (noDelay ? "Messages take no time here, so retrying or forwarding immediately never ends; try --latency 1"
                : "A node's messages to itself take no time here; wait with a timer instead, or run it in real time");
    }

    private JsonNode body(Object message) {
        return ofPrograms ? ((Body) message).parsed() : codec.body(message);
    }

    private Object message(ObjectNode body) throws Malformed {
        return ofPrograms ? Body.of(body) : codec.message(body);
    }

    NodeId id(String name) {
        return ids.get(name);
    }

    private boolean isNode(int index) {
        return index < plan.nodes().size();
    }

    boolean isService(String name) {
        return services.containsKey(name);
    }

    boolean isNodeOrClient(String name) {
        return name.equals("c0") || ids.containsKey(name) && !isService(name);
    }

    boolean isClient(String name) {
        return id(name).index() >= plan.nodes().size() + services.size();
    }

    void initialized(String node) {
        uninitialized.remove(node);
    }

    void sendAs(String from, String to, Body body) {
        if (isClient(from) && !isClient(to)) clients++;
        simulation.sendAs(id(from), id(to), body);
    }

    private void add(String name, Supplier<? extends Node<?>> factory, List<NodeId> all, List<Supplier<? extends Node<?>>> factories) {
        var id = new NodeId(all.size(), name);
        ids.put(name, id);
        all.add(id);
        factories.add(factory);
    }

    /** Where a service stands: it hears records and answers with records of the node's family. */
    private final class Counter extends Node<Object> {
        private final transient Service service;

        Counter(Service service) {
            this.service = service;
        }

        @Override protected void receive(NodeId from, Object msg) {
            ObjectNode answer = service.answer(from.name(), body(msg), random());
            if (answer == null) return;
            try {
                send(from, message(answer));
            } catch (Malformed e) {
                // Who asks without a number waits for no answer, and need not understand it.
                if (!answer.path("in_reply_to").isNull()) note(from + " does not understand what " + id() + " answers: " + e.getMessage());
            }
        }
    }

    /** Where a client stands. */
    private final class Client extends Node<Object> implements ClientNode {

        /** The client's alarm. */
        private record Alarm() {}

        private final transient Customer customer;
        private final transient Desk desk = new Desk();

        Client(Customer customer) {
            this.customer = customer;
        }

        @Override protected void start() {
            if (uninitialized.isEmpty()) customer.wake(desk);
            else after(ms(50), new Alarm());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Alarm) {
                start();
                return;
            }
            clients++;
            customer.hear(desk, from.name(), body(msg));
        }

        /** What the client sees; apart from the node, whose methods of the same names are for subclasses only. */
        private final class Desk implements Customer.Desk {

            @Override public void send(String to, ObjectNode body) {
                clients++;
                try {
                    Client.this.send(ids.get(to), message(body));
                    silence.asked(ids.get(to).index(), now());
                } catch (Malformed e) {
                    note(to + " was asked what it does not understand: " + e.getMessage());
                    silence.spoke(ids.get(to).index(), now());
                    int code = e.unknownType() ? NOT_SUPPORTED : MALFORMED_REQUEST;             // as a process answers
                    customer.hear(this, to, Service.error(code, e.getMessage()).put("in_reply_to", body.path("msg_id").longValue()));
                }
            }

            @Override public long now() {
                return Client.this.now().toNanos();
            }

            @Override public String name() {
                return id().name();
            }

            @Override public void wakeAt(long time) {
                after(Duration.ofNanos(Math.max(0, time - now())), new Alarm());
            }

            @Override public void reconnect() {
                // A simulation's nodes are given from the start: a client keeps its name, and drops answers to its former self by their number.
            }

            @Override public Draws random() {
                return Client.this.random();
            }
        }
    }

    void note(String sentence) {
        if (!notes.contains(sentence)) notes.add(sentence);
    }
}

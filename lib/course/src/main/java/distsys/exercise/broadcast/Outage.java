package distsys.exercise.broadcast;

import distsys.algo.broadcast.Overlay;
import distsys.algo.broadcast.Talk.Broadcast;
import distsys.algo.broadcast.Talk.BroadcastOk;
import distsys.algo.broadcast.Talk.Read;
import distsys.algo.broadcast.Talk.ReadOk;
import distsys.algo.broadcast.Talk.Topology;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Nodes under test on an overlay, a client that tells them values and in the end asks what they have, and what goes wrong meanwhile. */
final class Outage {

    /** What goes wrong, each in its own world so that a failure has one reason. */
    enum World {
        /** Nothing. */ CALM,
        /** Messages get lost and doubled, and for a while one side hears nothing of the other; then all is whole. */ LOSSY,
        /** A cut between two sides, and nothing else: half a second, or twelve. */ CUT,
        /** One node is gone for ever. */ GONE,
        /** One node has been gone for some seconds when another one is cut off for half a second. */ CUT_BESIDE_GONE,
        /** Nothing, among as many nodes as chance will have it, up to 25, and for longer. */ FEW,
        /** Nothing, among more nodes than any lesson has, and for longer. */ MANY,
        /** Nothing, but one of three nodes hears a lot of values at once. */ BURST,
        /** Between two nodes an acknowledgement is lost, then a second value, and then everything for minutes. */ CUT_FOR_MINUTES,
        /** Two nodes are cut apart for twelve seconds and, when that is repaired, for half a second. */ CUT_TWICE
    }

    /** A value, whom the client told it, and when: on the run's time. */
    private record Telling(Duration at, int node, int value) {}

    /** No message takes longer, one way. */
    static final Duration LONGEST = Duration.ofMillis(20);
    /** When nothing is lost any more in the lossy world, and when it is asked what came of it. */
    static final Duration WHOLE = Duration.ofSeconds(8), ASKED = Duration.ofSeconds(38);
    private static final Duration CUT = Duration.ofSeconds(1), SHORT = Duration.ofMillis(500), LONG = Duration.ofSeconds(12);
    /** How long a repair may take after a short and after a long outage. */
    private static final Duration SOON = Duration.ofMillis(1_500), LATER = Duration.ofSeconds(5);
    /** In the world where one is gone: when it goes, and when the run ends. */
    static final Duration GOES = Duration.ofSeconds(1), END = Duration.ofSeconds(60);
    /** In the world with both: when one goes, and when another one is cut off. By then, waits for the first have reached their longest. */
    private static final Duration EARLY = Duration.ofMillis(50), SECOND_CUT = Duration.ofSeconds(4);
    /** How many values come one after another, and how soon: sooner than any first wait, and almost until the repair must be done. */
    private static final int STREAM = 10;
    private static final Duration EACH = Duration.ofMillis(200);

    /** In the worlds of few and many nodes: by then all must be silent, for nothing is told after the first second. */
    static final Duration SILENT = Duration.ofSeconds(12);
    private static final int FEWEST = 26, MOST = 45, VALUES = 3;
    /** More than a batch is likely to hold, and beyond 127, where equal {@code Integer}s stop being the same object. */
    private static final int AT_ONCE = 140;
    /** The cut for minutes outlasts fifty attempts. The question comes so late that even a wait without a cap is over. */
    private static final Duration BOTH_WAYS = Duration.ofSeconds(2);
    private static final Duration MINUTES = Duration.ofSeconds(220), MUCH_LATER = Duration.ofSeconds(450);
    /** When the second of two cuts begins. */
    private static final Duration ONCE_MORE = Duration.ofSeconds(20);

    /** For nodes whose timers use up the usual budget: no text forbids a timer that goes off every few milliseconds. */
    private static final int TICKING_EVENTS = 100_000;

    private final World world;
    private final Overlay overlay;
    private final Outcome<Node<?>> outcome;
    private final List<Telling> tellings = new ArrayList<>();
    private final Duration cutFor;
    private final int gone;
    /** In half of the cuts the node with the most neighbours is alone and hears all values: it owes each to all of them at once. */
    private final boolean cutsBusiest;
    /** In half of those, if they are short, it hears new ones all the time, during the repair, too. */
    private final boolean hearsMore;

    private Outage(Trial<Node<?>> trial, World world) {
        this.world = world;
        Draws draws = trial.draws(1 + world.ordinal());
        int n = switch (world) {
            case FEW -> 1 + draws.nextInt(FEWEST - 1);
            case MANY -> FEWEST + draws.nextInt(MOST - FEWEST + 1);
            case BURST -> 3;
            default -> trial.size();
        };
        // A storm among so many that all know each other would take a minute.
        overlay = switch (draws.nextInt(world == World.FEW || world == World.MANY ? 4 : 5)) {
            case 0 -> Overlay.line(n);
            case 1 -> Overlay.grid(n);
            case 2 -> Overlay.tree(n, 2);
            case 3 -> Overlay.star(n);
            default -> Overlay.complete(n);
        };
        cutFor = draws.chance(0.5) || world == World.CUT_BESIDE_GONE || world == World.CUT_TWICE ? SHORT : LONG;
        // Without the last node every overlay is still in one piece.
        gone = world == World.CUT_BESIDE_GONE ? n - 1 : draws.nextInt(n);
        cutsBusiest = world == World.CUT && draws.chance(0.5);
        hearsMore = cutsBusiest && isShort() && draws.chance(0.5);
        int values = switch (world) {
            case FEW, MANY -> Math.min(VALUES, trial.length());
            case CUT_BESIDE_GONE -> 1 + trial.length();                             // the first is for the one that is gone
            case BURST -> AT_ONCE;
            case CUT_FOR_MINUTES, CUT_TWICE -> 2;
            default -> hearsMore ? STREAM : trial.length();
        };
        for (int value = 1; value <= values; value++) tellings.add(new Telling(time(value, draws), node(n, draws), value));
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>();
        for (int i = 0; i < n; i++) nodes.add(trial.nodes());
        nodes.add(() -> new Teller(overlay, List.copyOf(tellings), asked()));
        Settings settings = trial.settings().withLatency(Distribution.uniform(Duration.ofMillis(5), LONGEST)).withFaults(faults(n, draws))
                .withUntil(asked().plusMillis(500));
        Outcome<Node<?>> first = trial.run(n, settings, nodes);
        boolean onlyTicks = first.ending() == Outcome.Ending.BUDGET && !isStorm(first);
        // Retries that never stop lose no value, and are charged elsewhere. Unlike a storm, they let the run get past its faults.
        boolean onlyRetries = first.ending() == Outcome.Ending.BUDGET && world == World.LOSSY && first.end() > WHOLE.toNanos();
        outcome = onlyTicks || onlyRetries ? trial.run(n, settings.withEvents(TICKING_EVENTS), nodes) : first;
    }

    static Outage of(Trial<Node<?>> trial, World world) {
        return trial.once(world, () -> new Outage(trial, world));
    }

    private Duration time(int value, Draws draws) {
        long millis = switch (world) {
            case CALM, FEW, MANY -> 200L * value + draws.nextInt(100);
            case LOSSY -> 100 + draws.nextInt(7_000);
            case CUT -> CUT.toMillis() + (hearsMore ? EACH.toMillis() * (value - 1) : draws.nextInt((int) cutFor.toMillis()) - 10);
            case CUT_BESIDE_GONE -> value == 1 ? 2 * EARLY.toMillis() : SECOND_CUT.toMillis() - 10 + draws.nextInt((int) cutFor.toMillis());
            case GONE -> 500 + draws.nextInt(9_000);
            case BURST -> 200 + value / 10;
            case CUT_FOR_MINUTES -> (value == 1 ? CUT : BOTH_WAYS).toMillis() + draws.nextInt(400);
            case CUT_TWICE -> (value == 1 ? CUT : ONCE_MORE).toMillis() + draws.nextInt(400);
        };
        return Duration.ofMillis(millis);
    }

    private int node(int n, Draws draws) {
        int drawn = draws.nextInt(n);
        if (cutsBusiest) return busiest();
        if (world == World.BURST || world == World.CUT_FOR_MINUTES || world == World.CUT_TWICE) return n - 1;
        return losesOne() && drawn == gone ? (drawn + 1) % n : drawn;
    }

    /** When every node is asked what it has. */
    Duration asked() {
        return switch (world) {
            case CALM -> Duration.ofSeconds(10);
            case LOSSY -> ASKED;
            case CUT, CUT_BESIDE_GONE, CUT_TWICE -> whole().plus(patience());
            case FEW, MANY -> SILENT.plusSeconds(3);
            case GONE, BURST -> END;
            case CUT_FOR_MINUTES -> MUCH_LATER;
        };
    }

    private List<Fault> faults(int n, Draws draws) {
        var side = new ArrayList<Integer>();
        var other = new ArrayList<Integer>();
        int first = draws.nextInt(n);
        for (int i = 0; i < n; i++) (i == first || draws.chance(0.4) && side.size() < n - 1 ? side : other).add(i);
        if (other.isEmpty()) other.add(side.removeLast());
        return switch (world) {
            case CALM, FEW, MANY, BURST -> List.of();
            case CUT_FOR_MINUTES -> List.of(new Fault.Cut(CUT, BOTH_WAYS, List.of(0), List.of(1), true), alone(BOTH_WAYS, 0, n));
            case CUT_TWICE -> List.of(new Fault.Cut(CUT, CUT.plus(LONG), List.of(0), List.of(1), false), alone(ONCE_MORE, 0, n));
            case LOSSY -> List.of(new Fault.Weather(Duration.ofMillis(80), WHOLE, 0.2, 0.1, Duration.ZERO),
                    new Fault.Cut(Duration.ofSeconds(2), Duration.ofSeconds(6), side, other, false));
            case CUT -> List.of(cutsBusiest ? alone(CUT, busiest(), n) : new Fault.Cut(CUT, whole(), side, other, false));
            case GONE -> List.of(new Fault.Crash(GOES, null, gone));
            case CUT_BESIDE_GONE -> List.of(new Fault.Crash(EARLY, null, gone), alone(SECOND_CUT, draws.nextInt(gone), n));
        };
    }

    /** One node is cut off from all others. */
    private Fault alone(Duration at, int node, int n) {
        return new Fault.Cut(at, whole(), List.of(node), IntStream.range(0, n).filter(i -> i != node).boxed().toList(), false);
    }

    /** The node with the most neighbours. */
    private int busiest() {
        return IntStream.range(0, overlay.size()).boxed().max(Comparator.comparingInt(i -> overlay.neighbours(i).size())).orElseThrow();
    }

    private boolean losesOne() {
        return world == World.GONE || world == World.CUT_BESIDE_GONE;
    }

    /** When the network is whole again, for good. */
    Duration whole() {
        return switch (world) {
            case CUT -> CUT.plus(cutFor);
            case CUT_BESIDE_GONE -> SECOND_CUT.plus(cutFor);
            case CUT_FOR_MINUTES -> MINUTES;
            case CUT_TWICE -> ONCE_MORE.plus(cutFor);
            default -> WHOLE;
        };
    }

    /** How long after that every value may take. */
    Duration patience() {
        return cutFor.equals(SHORT) ? SOON : LATER;
    }

    boolean isShort() {
        return cutFor.equals(SHORT);
    }

    Trace trace() {
        return outcome.trace();
    }

    /** Whether the run ended because its budget of events was used up: then nobody was asked. */
    boolean isEndless() {
        return outcome.ending() == Outcome.Ending.BUDGET;
    }

    boolean isStorm() {
        return isStorm(outcome);
    }

    /** Whether messages used up the run's budget of events, rather than timers. */
    static boolean isStorm(Outcome<?> outcome) {
        return outcome.ending() == Outcome.Ending.BUDGET && 4 * outcome.sent() > outcome.handled();
    }

    Overlay overlay() {
        return overlay;
    }

    NodeId gone() {
        return trace().nodes().get(gone);
    }

    int values() {
        return tellings.size();
    }

    private Teller teller() {
        return (Teller) outcome.nodes().getLast();
    }

    /** The node that a client told this value. */
    NodeId told(int value) {
        return trace().nodes().get(tellings.get(value - 1).node());
    }

    /** The first value that no node ever said is safe; 0 if there is none. */
    int unanswered() {
        return tellings.stream().mapToInt(Telling::value).filter(value -> !teller().safe.containsKey(value)).findFirst().orElse(0);
    }

    /** When the client was told that this value is safe. */
    Duration safe(int value) {
        return teller().safe.get(value);
    }

    /** What a node had in the end; null if it did not answer. */
    List<Integer> had(NodeId node) {
        return teller().had.get(node);
    }

    List<NodeId> nodes() {
        return trace().nodes().subList(0, overlay.size());
    }

    /** Those that are there at the end. */
    List<NodeId> running() {
        return nodes().stream().filter(node -> !losesOne() || !node.equals(gone())).toList();
    }

    /** The first message of whatever type that one node sent another from this time on; null if there is none. */
    Event noise(Duration from) {
        return trace().ofKind(Kind.SEND).stream().filter(e -> e.time() >= from.toNanos() && e.from().index() < overlay.size()
                && e.to().index() < overlay.size()).findFirst().orElse(null);
    }

    /** Messages of this type that nodes sent one another from this time on. */
    List<Event> sent(String type, Duration from) {
        return trace().ofKind(Kind.SEND).stream()
                .filter(e -> e.time() >= from.toNanos() && e.type().equals(type) && e.from().index() < overlay.size()
                && e.to().index() < overlay.size()).toList();
    }

    /** Messages of whatever type to this node from this time on, by sender. */
    Map<NodeId, List<Event>> sentTo(NodeId node, Duration from) {
        var by = new TreeMap<NodeId, List<Event>>();
        for (Event e : trace().ofKind(Kind.SEND)) {
            if (e.time() >= from.toNanos() && e.to().equals(node) && e.from().index() < overlay.size()) {
                by.computeIfAbsent(e.from(), _ -> new ArrayList<>()).add(e);
            }
        }
        return by;
    }

    /** The values that a {@code Gossip} carries; none if it is another message of that name. */
    static List<?> carried(Event gossip) {
        MessageText message = gossip.message();
        return message.has("messages") && message.text("messages").startsWith("[") ? message.list("messages") : List.of();
    }

    /** Whether a message of this type was lost between nodes. */
    boolean lost(String type) {
        return trace().ofKind(Kind.DROP).stream().anyMatch(e -> e.type().equals(type));
    }

    /** The client: tells each value until it is answered, and asks everybody at the end. */
    private static final class Teller extends Node<Object> {

        private record Now(int telling) {}
        private record Ask() {}

        private static final Duration AGAIN = Duration.ofMillis(300);

        private final transient Overlay overlay;
        private final List<Telling> tellings;
        private final Duration asked;
        private final Map<Integer, Duration> safe = new TreeMap<>();
        private final Map<NodeId, List<Integer>> had = new TreeMap<>();

        Teller(Overlay overlay, List<Telling> tellings, Duration asked) {
            this.overlay = overlay;
            this.tellings = tellings;
            this.asked = asked;
        }

        @Override protected void start() {
            for (int i = 0; i < overlay.size(); i++) send(members().get(i), new Topology(0, overlay.topology()));
            for (int i = 0; i < tellings.size(); i++) after(tellings.get(i).at(), new Now(i));
            after(asked, new Ask());
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Now(int i) -> {
                    Telling t = tellings.get(i);
                    if (safe.containsKey(t.value())) return;
                    send(members().get(t.node()), new Broadcast(t.value(), t.value()));
                    after(AGAIN, msg);
                }
                case Ask _ -> {
                    for (int i = 0; i < overlay.size(); i++) send(members().get(i), new Read(1_000 + i));
                }
                case BroadcastOk(int value) -> safe.putIfAbsent(value, now());
                case ReadOk(int _, List<Integer> values) -> had.putIfAbsent(from, Keeping.numbers(values));
                default -> { }                                  // TopologyOk, and whatever else the answer under test says to a client
            }
        }
    }
}

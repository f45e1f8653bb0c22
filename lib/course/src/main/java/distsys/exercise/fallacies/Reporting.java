package distsys.exercise.fallacies;

import distsys.algo.fallacies.Forger;
import distsys.algo.fallacies.Gate;
import distsys.algo.fallacies.Office;
import distsys.algo.fallacies.Report.There;
import distsys.algo.fallacies.Report.Where;
import distsys.exercise.Eventually;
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
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A registry, an office, three gates, a forger, and some tills under test; read off the trace: what was booked, and what must not be. */
final class Reporting {

    /** What else happens in a run, each in its own world so that a failure has one reason. */
    enum World {
        /** Nothing; in half of the runs the gate speaks version 2. */ CALM,
        /** Letters come that no office wrote, and true ones twice; messages get lost. */ FORGED,
        /**
         * Messages get lost and doubled; at some time the first gate goes and the second takes over, which speaks another version and holds
         * less; in half of the runs a third one follows, which speaks the first one's version again and holds more.
         */
        MOVING,
        /** The answer to a short message is held up until the till has sent a longer one to another gate, which is lost. */ OVERTAKEN,
        /** The till is cut off for hundreds of alarms. */ OUTAGE,
        /** The gates move and letters may be forged, while the fault search loses, delays and duplicates messages. */ SEARCHED
    }

    /** A line in the books. */
    record Entry(Event event, NodeId till, int number, long cents) {}

    static final int GATE = 2, NEXT = 3, LAST = 4, TILLS = 6;
    private static final List<String> SECRETS = List.of("pepper", "salt", "sugar");
    /** A right till is done after some hundred; one that never ends is cut here. */
    private static final long EVENTS = 4_000;
    /** Where the gate moves, one network in four loses this share of its messages; then a right till may need some thousand events. */
    private static final double MANY = 0.4;
    private static final long EVENTS_OF_MANY = 10_000;
    /** So many alarms after the last booking show that nothing more will come of them. */
    private static final int ALARMS_TO_SEE = 6;
    /** The two worlds in which nothing is left to chance have one till with this many sales. */
    private static final int SCRIPTED_SALES = 6;
    private static final int SEARCHED_SALES = 16;
    /** Enough for a till that answers each of a hundred late replies with all its sales. */
    private static final long EVENTS_OF_SEARCH = 10_000;
    /** How long the outage lasts, and enough events for a till that tries throughout it as often as it may. */
    static final Duration OUTAGE = Duration.ofSeconds(30);
    private static final long EVENTS_OF_OUTAGE = 40_000;
    /** One sale in five is one whose cents do not fit into 32 bits. */
    private static final int LARGE = 30_000_000, LARGEST = 40_000_000;

    private final Outcome<Node<?>> outcome;
    private final List<List<Integer>> sales = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    /** Where the office and the forger are: 1 or 5, so that a till cannot know a letter by its sender. */
    private final int officeAt, forgerAt;
    /** How many sales a message to the first gate can hold. */
    private final int most;
    /** The version that the first gate understands. */
    private final int version;
    /** When the faults of a search ended; null in any other run. */
    private final Duration healed;

    private Reporting(Trial<Node<?>> trial, World world) {
        Draws draws = trial.draws(1);
        boolean scripted = world == World.OVERTAKEN || world == World.OUTAGE;
        boolean searched = world == World.SEARCHED;
        int length = searched ? 1 + trial.draws(7).nextInt(SEARCHED_SALES) : scripted ? SCRIPTED_SALES : trial.length();
        for (int i = 0; i < (scripted || searched ? 1 : trial.size()); i++) sales.add(drawn(length, draws));
        version = switch (world) {
            case MOVING, SEARCHED -> 1 + draws.nextInt(2);
            case CALM -> 1 + trial.draws(6).nextInt(2);
            default -> 1;
        };
        Duration first = Duration.ofMillis(5 + draws.nextInt(95)), second = first.plusMillis(50 + draws.nextInt(250));
        boolean movesAgain = trial.draws(4).chance(0.5);
        List<Duration> moves = switch (world) {
            case MOVING -> movesAgain ? List.of(first, second) : List.of(first);
            case SEARCHED -> searchedMoves(trial.draws(8));
            case OVERTAKEN -> List.of(Duration.ofMillis(40), Duration.ofMillis(50));
            default -> List.of();
        };
        most = scripted ? 2 : 2 + draws.nextInt(4);
        boolean losesMany = world == World.MOVING && trial.draws(3).nextInt(4) == 0;
        String secret = trial.draws(2).pick(SECRETS);
        officeAt = trial.draws(5).chance(0.5) ? 1 : 5;
        forgerAt = 6 - officeAt;
        NodeId office = NodeId.of(officeAt);
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(() -> new Directory(moves, List.of(new There(NodeId.of(GATE), most), new There(NodeId.of(NEXT), most - 1),
                new There(NodeId.of(LAST), most + 1))));
        nodes.add(() -> new Gate(office, version, most));
        nodes.add(() -> new Gate(office, 3 - version, most - 1));
        nodes.add(() -> new Gate(office, version, most + 1));
        List<NodeId> tills = new ArrayList<>();
        for (int i = 0; i < sales.size(); i++) tills.add(NodeId.of(TILLS + i));
        int letters = world == World.FORGED ? 25 : searched && draws.chance(0.3) ? 6 : 0;
        Duration every = Duration.ofMillis(searched ? 1 + draws.nextInt(100) : 7);
        Supplier<Node<?>> writes = () -> new Office(secret), forges = () -> new Forger(every, letters, tills);
        nodes.add(1, officeAt == 1 ? writes : forges);
        nodes.add(officeAt == 1 ? forges : writes);
        for (List<Integer> ofTill : sales) nodes.add(trial.nodes(secret, ofTill));
        if (searched) {
            // Faults at the forger, or at a gate that never opens, would hit nothing that matters.
            var network = new ArrayList<>(List.of(0, officeAt, TILLS));
            for (int gate = GATE; gate <= GATE + moves.size(); gate++) network.add(gate);
            trial.underFaults(Eventually.among(network));
        }
        outcome = trial.run(losesMany ? network(world, trial.settings(), moves).withLoss(MANY).withEvents(EVENTS_OF_MANY)
                : network(world, trial.settings(), moves), nodes);
        healed = searched ? trial.healed() : null;
        readBooks();
    }

    /** Of one of the {@link Scripts}. */
    Reporting(Outcome<Node<?>> outcome, List<Integer> euros, int version, int most) {
        this.outcome = outcome;
        this.version = version;
        this.most = most;
        officeAt = 1;
        forgerAt = 5;
        healed = null;
        sales.add(euros);
        readBooks();
    }

    static Reporting of(Trial<Node<?>> trial, World world) {
        return trial.once(world, () -> new Reporting(trial, world));
    }

    /** Up to two, within the first round trips or after several alarms. */
    private static List<Duration> searchedMoves(Draws draws) {
        var moves = new ArrayList<Duration>();
        Duration at = Duration.ZERO;
        for (int left = draws.pick(List.of(0, 1, 1, 2, 2)); left > 0; left--) {
            at = at.plusMillis(1 + draws.nextInt(draws.chance(0.5) ? 100 : 600));
            moves.add(at);
        }
        return moves;
    }

    private Settings network(World world, Settings calm, List<Duration> moves) {
        Settings all = calm.withEvents(EVENTS);
        var steady = Distribution.constant(Duration.ofMillis(5));
        var faults = new ArrayList<Fault>();
        for (int i = 0; i < moves.size(); i++) faults.add(new Fault.Crash(moves.get(i), null, GATE + i));
        return switch (world) {
            // From till to gate to office to till: at most 30 ms, and on every other network just that.
            case CALM -> calm.seed() % 2 == 0 ? all : all.withLatency(Distribution.constant(Duration.ofNanos(9_900_000)));
            case FORGED -> all.withLoss(0.1).withDuplication(0.1)
                    .withLatency(Distribution.exponential(Duration.ofMillis(1), Duration.ofMillis(6)));
            case MOVING -> all.withLoss(0.1).withDuplication(0.1)
                    .withLatency(Distribution.exponential(Duration.ofMillis(1), Duration.ofMillis(6)))
                    .withFaults(faults);
            case SEARCHED -> all.withEvents(EVENTS_OF_SEARCH).withFaults(faults)
                    .withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(10)));
            case OVERTAKEN -> {
                faults.add(new Fault.Clog(Duration.ZERO, Duration.ofMillis(550), List.of(officeAt), List.of(TILLS)));
                faults.add(new Fault.Cut(Duration.ZERO, Duration.ofMillis(600), List.of(TILLS), List.of(LAST), true));
                yield all.withLatency(steady).withFaults(faults);
            }
            case OUTAGE -> all.withLatency(steady).withEvents(EVENTS_OF_OUTAGE)
                    .withFaults(List.of(new Fault.Partition(Duration.ofMillis(12), OUTAGE, List.of(TILLS))));
        };
    }

    private static List<Integer> drawn(int length, Draws draws) {
        var amounts = new ArrayList<Integer>();
        for (int i = 0; i < length; i++) {
            amounts.add(draws.chance(0.2) ? LARGE + draws.nextInt(LARGEST - LARGE + 1) : 1 + draws.nextInt(100));
        }
        return List.copyOf(amounts);
    }

    private void readBooks() {
        for (Event e : trace().ofKind(Kind.LOG)) if (e.node().index() == officeAt) read(e);
    }

    private void read(Event e) {
        String[] words = LogLine.of(e).text().split(" ");
        if (!words[0].equals("books")) return;
        NodeId till = trace().nodes().stream().filter(id -> id.name().equals(words[1])).findFirst().orElseThrow();
        entries.add(new Entry(e, till, Integer.parseInt(words[2]), Long.parseLong(words[3])));
    }

    Trace trace() {
        return outcome.trace();
    }

    /** What the office wrote, as it was written. */
    List<Entry> entries() {
        return entries;
    }

    /** The sales of a till, in whole euros; sale number 1 is the first. */
    List<Integer> sales(NodeId till) {
        return sales.get(till.index() - TILLS);
    }

    /** By till, the first sale that is in no book. */
    Map<NodeId, Integer> missing() {
        var missing = new TreeMap<NodeId, Integer>();
        for (int i = 0; i < sales.size(); i++) {
            NodeId till = NodeId.of(TILLS + i);
            Set<Integer> booked = entries.stream().filter(e -> e.till().equals(till)).map(Entry::number).collect(Collectors.toSet());
            for (int number = sales.get(i).size(); number >= 1; number--) if (!booked.contains(number)) missing.put(till, number);
        }
        return missing;
    }

    /** Whether nothing is left to happen. */
    boolean isQuiet() {
        return healed == null ? outcome.ending() == Outcome.Ending.QUIET : Eventually.isQuiet(outcome);
    }

    /** Whether progress can be demanded of this run. */
    boolean hadTime() {
        return healed == null || Eventually.hadTime(outcome, healed);
    }

    /**
     * Of a run that does not end: an alarm long after the last booking, up to which it is worth looking at; null if no alarm rings any
     * more.
     */
    Event inVain() {
        long last = entries.isEmpty() ? 0 : entries.getLast().event().seq();
        var alarms = trace().ofKind(Kind.FIRE).stream().filter(e -> e.seq() > last && e.node().index() >= TILLS).toList();
        return alarms.size() < ALARMS_TO_SEE ? null : alarms.get(ALARMS_TO_SEE - 1);
    }

    /** Of a run that does not end: the last message of a till that says nothing in its second half; null if it does, or never did. */
    Event last(NodeId till) {
        var sent = trace().ofKind(Kind.SEND).stream().filter(e -> e.node().equals(till)).toList();
        return isQuiet() || sent.isEmpty() || 2 * sent.getLast().seq() >= trace().total() ? null : sent.getLast();
    }

    /** How many messages this till sent. */
    long sentBy(NodeId till) {
        return trace().ofKind(Kind.SEND).stream().filter(e -> e.node().equals(till)).count();
    }

    /** The fewest that will do: one question, full messages, and those that were sent before the gate had named its version. */
    long fewest(NodeId till) {
        long full = (sales(till).size() + most - 1) / most;
        if (version == 1) return 1 + full;                  // tills start with version 1, so none need be refused
        long told = trace().ofKind(Kind.DELIVER).stream().filter(e -> e.node().equals(till) && e.type().equals("Speak"))
                .mapToLong(Event::seq).findFirst().orElse(0);
        long refused = trace().ofKind(Kind.SEND).stream().filter(e -> e.node().equals(till) && e.type().equals("Book") && e.seq() < told)
                .count();
        return 1 + full + Math.min(refused, full);
    }

    int version() {
        return version;
    }

    List<NodeId> tills() {
        return trace().nodes().subList(TILLS, TILLS + sales.size());
    }

    /** Whether a message of this type was lost on its way from or to a till. */
    boolean lost(String type) {
        return trace().ofKind(Kind.DROP).stream().anyMatch(e -> e.type().equals(type));
    }

    /** Whether a gate refused a version. */
    boolean refused() {
        return trace().ofKind(Kind.SEND).stream().anyMatch(e -> e.type().equals("Speak"));
    }

    /** Whether this gate, 2 or 3, passed something on: the move came while there was work to do. */
    boolean moved(int gate) {
        return trace().ofKind(Kind.SEND).stream().anyMatch(e -> e.node().index() == GATE - 1 + gate && e.type().equals("Enter"));
    }

    boolean isForgery(Event delivery) {
        return delivery.from().index() == forgerAt;
    }

    /** Whether a forged letter came to a till before its sales were booked. */
    boolean forgedInTime() {
        long last = entries.isEmpty() ? Long.MAX_VALUE : entries.getLast().event().seq();
        return trace().ofKind(Kind.DELIVER).stream().anyMatch(e -> isForgery(e) && e.seq() < last);
    }

    /** Whether some sale is worth more cents than 32 bits hold. */
    boolean large() {
        return sales.stream().anyMatch(ofTill -> ofTill.stream().anyMatch(amount -> amount >= LARGE));
    }

    /** A registry whose gates move more than once. */
    static final class Directory extends Node<Object> {

        private record Move() {}

        private final List<Duration> moves;
        private final List<There> gates;
        private int open;

        Directory(List<Duration> moves, List<There> gates) {
            this.moves = moves;
            this.gates = gates;
        }

        @Override protected void start() {
            if (!moves.isEmpty()) after(moves.getFirst(), new Move());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Where) send(from, gates.get(open));
            if (!(msg instanceof Move)) return;
            open++;
            if (open < moves.size()) after(moves.get(open).minus(moves.get(open - 1)), msg);
        }
    }
}

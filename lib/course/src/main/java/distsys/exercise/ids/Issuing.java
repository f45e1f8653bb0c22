package distsys.exercise.ids;

import distsys.algo.ids.Issuer;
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
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Some machines under test, none of which reaches another, a client before each; read off the trace: which ids were given out. */
final class Issuing {

    /** What else happens in a run, each in its own world so that a failure has one reason. */
    enum World {
        /** Nothing. */ CALM,
        /** Machines crash, and start again. */ CRASHES,
        /** Clocks are set back, or forth and back. */ CLOCKS,
        /** Both, and both at once. */ ALL,
        /** Two machines give out more than a thousand ids each; the first crashes a thousand times, and has another such life. */ LONG,
        /** Thirty machines crash a dozen times each, so that names and lives both have two digits. */ CROWD,
        /** One machine starts again and again, at times that its clock has shown at earlier starts. */ STARTS,
        /** {@link Script#blocks}. */ BLOCKS,
        /** {@link Script#rewinds}. */ REWINDS,
        /** {@link Script#rewoundStarts}. */ REWOUND_STARTS
    }

    /** An id that was given out twice, and both times. */
    record Twice(String id, Event first, Event second) {}

    /** A sync that is one too many, the machine's syncs until then, and its starts and ids, which say how many are allowed. */
    record Waste(Event sync, int syncs, int starts, int ids) {

        /** The id that is being made counts: its sync comes before it is given out. */
        int allowed() {
            return 2 * starts + (ids + 1) / 10;
        }
    }

    /** Milliseconds from one request to the next, on average. */
    private static final int GAP = 5;
    /** What happens to a machine does not depend on the others: so many are enough, unless their names are in question. */
    private static final int FEW = 4;
    /**
     * In the long world: how long the first life is, how many follow, and how long each of those is; in milliseconds. Lives whose names are
     * drawn are found out by their pairs, so one run of a thousand lives shows as much as ten of three hundred.
     */
    private static final int FIRST_LIFE = 1_200, LIVES = 1_000, LIFE = 1;
    /** In the crowd: how many machines there are, and how often each of them crashes. */
    private static final int MACHINES = 30, CROWD_LIVES = 12;
    /** What the clock shows at each restart, in milliseconds: the same as at the last start, as at an earlier one, or just beside it. */
    private static final List<Integer> READINGS = List.of(10, 10, 10, 20, 10, 11, 20, 5, 12, 11, 2_000, 10, 0, 5, 21, 2_000, 0);
    /** Milliseconds from one of those restarts to the next. */
    private static final int BETWEEN_STARTS = 3;
    /** Events of a long run. */
    private static final int EVENTS = 60_000;

    /** Clients and machines are next to each other. */
    private static final Distribution NEAR = Distribution.constant(Duration.ofNanos(500_000));

    private final int machines;
    private final List<Fault> faults;
    private final Trace trace;

    private Issuing(Trial<Issuer> trial, World world) {
        boolean isCrowd = world == World.CROWD, isLong = isCrowd || world == World.LONG;
        boolean sameMoment = world == World.CLOCKS || world == World.ALL;
        boolean isSteady = isLong || world == World.STARTS;
        machines = switch (world) {
            case CROWD -> MACHINES;
            case LONG -> 2;
            case STARTS -> 1;
            case CALM -> trial.size();
            default -> Math.min(trial.size(), FEW);
        };
        int firstLife = isCrowd ? 2 : FIRST_LIFE, lives = isCrowd ? CROWD_LIVES : LIVES;
        // Two of the other requests already arrive after the last crash, so the last life gives out exactly FIRST_LIFE ids.
        int lastLife = world == World.LONG ? FIRST_LIFE - 2 : 0;
        int wishes = isLong ? firstLife + lives * LIFE + lastLife
                : isSteady ? BETWEEN_STARTS * (READINGS.size() + 1) : 6 + 2 * trial.length();
        int least = sameMoment ? 0 : 1, most = isSteady ? 1 : 2 * GAP - least;
        int crashing = isCrowd ? machines : 1;
        Draws draws = trial.draws(1 + world.ordinal());
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        for (int i = 0; i < machines; i++) nodes.add(trial.nodes());
        for (int i = 0; i < machines; i++) {
            // The long run's second machine is there for its first ids: the many lives of its neighbour must not run into them.
            int requests = isLong && i >= crashing ? firstLife : wishes;
            nodes.add(() -> new Client(machines, least, most, requests));
        }
        Duration end = Duration.ofMillis((long) most * wishes + 100);
        faults = isLong ? manyCrashes(crashing, firstLife, lives) : isSteady ? sameStarts() : faults(world, wishes, draws);
        Settings settings = trial.settings().withLatency(NEAR).withFaults(faults).withUntil(end);
        Outcome<Node<?>> outcome = trial.run(machines, isLong ? settings.withEvents(EVENTS) : settings, nodes);
        trace = outcome.trace();
    }

    private Issuing(Trial<Issuer> trial, List<Script> scripts) {
        machines = scripts.size();
        faults = scripts.stream().flatMap(script -> script.faults().stream()).toList();
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(machines, trial.nodes()));
        for (Script script : scripts) nodes.add(script::client);
        Duration end = Collections.max(scripts.stream().map(Script::end).toList());
        trace = trial.run(machines, trial.settings().withLatency(NEAR).withFaults(faults).withUntil(end).withEvents(EVENTS), nodes).trace();
    }

    static Issuing of(Trial<Issuer> trial, World world) {
        return trial.once(world, () -> again(trial, world));
    }

    /** The same run made again, whatever is known of it. */
    static Issuing again(Trial<Issuer> trial, World world) {
        return switch (world) {
            case BLOCKS -> new Issuing(trial, Script.blocks(trial.size(), trial.draws(1 + world.ordinal())));
            case REWINDS -> new Issuing(trial, Script.rewinds());
            case REWOUND_STARTS -> new Issuing(trial, Script.rewoundStarts());
            default -> new Issuing(trial, world);
        };
    }

    private static List<Fault> manyCrashes(int crashing, int firstLife, int lives) {
        var faults = new ArrayList<Fault>();
        for (int i = 0; i < lives; i++) {
            Duration at = Duration.ofMillis(firstLife + i * LIFE);
            for (int machine = 0; machine < crashing; machine++) faults.add(new Fault.Crash(at, at.plusNanos(100_000), machine));
        }
        return faults;
    }

    private static List<Fault> sameStarts() {
        var faults = new ArrayList<Fault>();
        int shows = 0;
        for (int i = 0; i < READINGS.size(); i++) {
            Duration at = Duration.ofMillis((i + 1L) * BETWEEN_STARTS);
            faults.add(new Fault.Crash(at, at.plusNanos(100_000), 0));
            faults.add(new Fault.ClockJump(at.plusNanos(50_000), 0, Duration.ofMillis(READINGS.get(i) - shows - BETWEEN_STARTS)));
            shows = READINGS.get(i);
        }
        return faults;
    }

    private List<Fault> faults(World world, int wishes, Draws draws) {
        var faults = new ArrayList<Fault>();
        for (int i = 0; i < machines; i++) faults.add(new Fault.Partition(Duration.ZERO, null, List.of(i, machines + i)));
        int time = GAP * wishes;
        for (int i = 0; i < machines; i++) {
            if (world == World.CALM || draws.chance(0.4)) continue;
            int at = 10 + draws.nextInt(time);
            int back = 5 + draws.nextInt(Math.min(60, at - 8));     // no clock shows less than zero
            if (world != World.CLOCKS) {
                int first = at + 4 + draws.nextInt(8), second = at + 30;
                faults.add(new Fault.Crash(Duration.ofMillis(at), Duration.ofMillis(first), i));
                if (draws.chance(0.3)) {
                    faults.add(new Fault.Crash(Duration.ofMillis(at + 25), Duration.ofMillis(second), i));
                    // Both starts see the same time, to the nanosecond: a generator that names a life by its start has two with one name.
                    if (world == World.ALL) {
                        faults.add(new Fault.ClockJump(Duration.ofMillis(at + 27), i, Duration.ofMillis(first - second)));
                    }
                }
            }
            if (world != World.CRASHES) {
                if (draws.chance(0.3)) faults.add(new Fault.ClockJump(Duration.ofMillis(at / 2), i, Duration.ofMillis(back)));
                faults.add(new Fault.ClockJump(Duration.ofMillis(at + 2), i, Duration.ofMillis(-back)));
            }
        }
        return faults;
    }

    Trace trace() {
        return trace;
    }

    /** The responses that hold an id, in order. */
    List<Event> given() {
        return trace.ofKind(Kind.SEND).stream().filter(this::gives).toList();
    }

    /** Whether at least two different ids were given out. */
    boolean hasDifferentIds() {
        return given().stream().map(Issuing::id).distinct().limit(2).count() == 2;
    }

    boolean gives(Event e) {
        return e.kind() == Kind.SEND && isMachine(e.node()) && e.type().equals("GenerateOk") && e.message().has("id");
    }

    private boolean isMachine(NodeId node) {
        return node != null && node.index() < machines;
    }

    /** The id in such a response. */
    static String id(Event given) {
        return given.message().text("id");
    }

    /** How often this machine had started by then. */
    int starts(Event until) {
        return (int) trace.events().stream().filter(e -> e.seq() <= until.seq() && until.node().equals(e.node()) && isStart(e)).count();
    }

    /** How many ids the machine had given out in the life to which this one belongs, this one included. */
    int idsOfLife(Event given) {
        int ids = 0;
        for (Event e : trace.events()) {
            if (!given.node().equals(e.node())) continue;
            if (isStart(e)) ids = 0;
            if (gives(e)) ids++;
            if (e.equals(given)) break;
        }
        return ids;
    }

    static boolean isStart(Event e) {
        return e.kind() == Kind.START || e.kind() == Kind.RESTART;
    }

    /** The first id that was given out before; null if there is none. */
    Twice twice() {
        Map<String, Event> first = new HashMap<>();         // only looked up, never iterated
        for (Event e : given()) {
            Event before = first.putIfAbsent(id(e), e);
            if (before != null) return new Twice(id(e), before, e);
        }
        return null;
    }

    /** The first id that the same machine gave out before; null if there is none. */
    Twice twiceByOne() {
        Map<String, Event> first = new HashMap<>();         // only looked up, never iterated
        for (Event e : given()) {
            Event before = first.putIfAbsent(e.node() + " " + id(e), e);
            if (before != null) return new Twice(id(e), before, e);
        }
        return null;
    }

    /** The first id that another machine gave out before; null if there is none. */
    Twice twiceByTwo() {
        Map<String, Event> first = new HashMap<>();         // only looked up, never iterated
        for (Event e : given()) {
            Event before = first.putIfAbsent(id(e), e);
            if (before != null && !before.node().equals(e.node())) return new Twice(id(e), before, e);
        }
        return null;
    }

    /** A wish that reached a machine and was not answered with an id; null if there is none. */
    Event unanswered() {
        Map<NodeId, Event> open = new TreeMap<>();
        for (Event e : trace.events()) {
            if (!isMachine(e.node())) continue;
            // A response is sent in the handler of its wish, so before the next handler of this machine runs.
            if (open.containsKey(e.node()) && (e.kind().runsHandler() || e.kind() == Kind.CRASH)) return open.get(e.node());
            if (e.kind() == Kind.DELIVER && e.type().equals("Generate")) open.put(e.node(), e);
            if (gives(e)) open.remove(e.node());
        }
        return open.isEmpty() ? null : open.values().iterator().next();
    }

    /** The first sync that is one too many for so many starts and ids of its machine; null if there is none. */
    Waste wasteful() {
        Map<NodeId, Waste> machines = new TreeMap<>();
        for (Event e : trace.events()) {
            if (!isMachine(e.node())) continue;
            Waste w = machines.getOrDefault(e.node(), new Waste(null, 0, 0, 0));
            if (isStart(e)) w = new Waste(e, w.syncs(), w.starts() + 1, w.ids());
            if (gives(e)) w = new Waste(e, w.syncs(), w.starts(), w.ids() + 1);
            if (e.kind() == Kind.SYNC) w = new Waste(e, w.syncs() + 1, w.starts(), w.ids());
            if (w.syncs() > w.allowed()) return w;
            machines.put(e.node(), w);
        }
        return null;
    }

    /** Whether some machine gave out ids both before a crash and after it. */
    boolean aliveAgain() {
        for (Event crash : trace.ofKind(Kind.CRASH)) {
            boolean before = given().stream().anyMatch(e -> e.node().equals(crash.node()) && e.seq() < crash.seq());
            boolean after = given().stream().anyMatch(e -> e.node().equals(crash.node()) && e.seq() > crash.seq());
            if (before && after) return true;
        }
        return false;
    }

    /** Whether some machine gave out ids at equal readings of its clock, before and after it was set back. */
    boolean sameMillisAgain() {
        Map<NodeId, TreeMap<Long, Long>> seen = new TreeMap<>();
        for (Event e : given()) {
            long millis = clock(e) / 1_000_000;
            Long before = seen.computeIfAbsent(e.node(), _ -> new TreeMap<>()).put(millis, e.time());
            if (before != null && e.time() - before > 2_000_000) return true;
        }
        return false;
    }

    /** Whether the clock of the event's machine was set back at that moment. */
    boolean isSetBackAt(Event e) {
        return faults.stream().anyMatch(f -> f instanceof Fault.ClockJump jump && jump.node() == e.node().index()
                && jump.at().toNanos() == e.time() && jump.by().isNegative());
    }

    /** What the clock of the event's machine showed, in nanoseconds. */
    long clock(Event e) {
        long shows = e.time();
        for (Fault f : faults) if (f instanceof Fault.ClockJump jump && jump.node() == e.node().index()
                && jump.at().toNanos() <= e.time()) shows += jump.by().toNanos();
        return shows;
    }
}

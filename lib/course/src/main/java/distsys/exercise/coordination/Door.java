package distsys.exercise.coordination;

import distsys.algo.coordination.Locker;
import distsys.algo.coordination.Registry;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A run of some clients that want a lock, of which some may crash: who was inside when, and who was woken. */
final class Door {

    private static final Duration END = Duration.ofSeconds(9);
    /** At this pace the {@link Keeper} stays inside for over a minute. The clients behind it have time to spare afterwards. */
    private static final Duration PACE = Duration.ofMillis(450), LONG_END = Duration.ofSeconds(85);

    /** A client came in while another one was there. */
    record Crowd(NodeId inside, NodeId comes, Event event) {}

    /** A client that waited for another one's entry was woken, and was not the first. */
    record Herd(String entry, Set<NodeId> woken, Event event) {}

    /**
     * How often a client has asked for all names or set a watch, and its reasons to: it wanted the lock, or an entry was gone. An entry
     * counts once, because a client can be told about it again as often as it likes.
     */
    static final class Questions {
        int asked, watched, wanted;
        final Set<String> gone = new HashSet<>();
    }

    final Trace trace;
    /** When the run ended. */
    final Duration end;
    /** The {@link Keeper}; null if the run has none. */
    final NodeId keeper;
    /** Clients that have crashed. */
    final Set<NodeId> crashed = new TreeSet<>();
    /** When each client began to wait that waits still. */
    final Map<NodeId, Event> waiting = new TreeMap<>();
    final Map<NodeId, Questions> questions = new TreeMap<>();
    Crowd crowd;
    Herd herd;
    int entered, wakes;
    /** Whether the run was cut because the clients talk without end. */
    final boolean endless;

    private final Set<String> entries = new HashSet<>();
    private Event handled;
    private final Set<NodeId> woken = new TreeSet<>();
    private NodeId inside;

    private Door(Outcome<Node<?>> outcome, boolean hasKeeper) {
        trace = outcome.trace();
        end = hasKeeper ? LONG_END : END;
        keeper = hasKeeper ? trace.nodes().get(trace.nodes().size() - 2) : null;
        endless = outcome.ending() == Outcome.Ending.BUDGET;
        NodeId registry = trace.nodes().getLast();
        for (Event e : trace.events()) {
            if (e.kind() == Kind.LOG) {
                said(e);
            } else if (e.kind() == Kind.CRASH) {
                crashed.add(e.node());
                waiting.remove(e.node());
                if (e.node().equals(inside)) inside = null;
            } else if (e.kind().atNode() && e.node().equals(registry)) {
                registry(e);
            } else if (e.isMessage()) {
                client(e);
            }
        }
    }

    private void said(Event e) {
        switch (LogLine.of(e).text()) {
            case Locker.WANTS -> {
                waiting.put(e.node(), e);
                questions.computeIfAbsent(e.node(), _ -> new Questions()).wanted++;
            }
            case Locker.HAS -> {
                if (!e.node().equals(keeper)) entered++;
                waiting.remove(e.node());
                if (inside != null && crowd == null) crowd = new Crowd(inside, e.node(), e);
                inside = e.node();
            }
            case Locker.LEAVES -> {
                if (e.node().equals(inside)) inside = null;
            }
            default -> { }
        }
    }

    private void registry(Event e) {
        if (e.kind().runsHandler()) {
            handled = e;
            woken.clear();
        }
        if (e.kind() != Kind.SEND) return;
        if (e.type().equals("Created")) entries.add(e.message().text("name"));
        // A watch that comes too late is answered in the same way, and wakes nobody who was not awake.
        if (!e.type().equals("Gone") || handled.type().equals("Watch") || crashed.contains(e.to())) return;
        if (e.to().equals(handled.from())) return;                          // a client may watch its own entry: it is not waiting
        wakes++;
        if (handled.kind() == Kind.FIRE) return;                            // several sessions may end at the same time
        woken.add(e.to());
        if (woken.size() == 2 && herd == null) herd = new Herd(e.message().text("name"), Set.copyOf(woken), e);
    }

    private void client(Event e) {
        Questions client = questions.computeIfAbsent(e.node(), _ -> new Questions());
        if (e.kind() == Kind.SEND && e.type().equals("Names")) client.asked++;
        if (e.kind() == Kind.SEND && e.type().equals("Watch")) client.watched++;
        if (e.kind() != Kind.DELIVER || !e.type().equals("Gone")) return;
        if (entries.contains(e.message().text("name"))) client.gone.add(e.message().text("name"));
    }

    /** Judges the usual run, and for one seed in twenty a long line as well. */
    static void each(Trial<Locker> trial, Consumer<Door> judge) {
        judge.accept(usual(trial));
        if (trial.ranges().volume("line", 0, Keeper.ENTRIES) > 0) judge.accept(trial.once("long line", () -> longLine(trial)));
    }

    /** Two clients wait behind a {@link Keeper}, so each may be woken over a hundred times before it is its turn. */
    private static Door longLine(Trial<Locker> trial) {
        List<Supplier<? extends Node<?>>> nodes = List.of(trial.nodes(), trial.nodes(), Keeper::new, Registry::new);
        Fault pace = new Fault.Lag(Duration.ZERO, null, List.of(3), List.of(2), PACE);
        return new Door(trial.run(trial.settings().withUntil(LONG_END).withEvents(60_000).withFaults(List.of(pace)), nodes), true);
    }

    private static Door usual(Trial<Locker> trial) {
        return trial.once("door", () -> {
            Door calm = new Door(run(trial, List.of()), false);
            List<Fault> crashes = trial.size() > 2 ? calm.crashes(trial.draws(1)) : List.of();
            return crashes.isEmpty() ? calm : new Door(run(trial, crashes), false);
        });
    }

    private static Outcome<Node<?>> run(Trial<Locker> trial, List<Fault> faults) {
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(Collections.nCopies(trial.size(), trial.nodes()));
        nodes.add(Registry::new);
        return trial.run(trial.settings().withUntil(END).withFaults(faults)
                .withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(10))), nodes);
    }

    /** Some clients crash: if possible those that wait while another one stays inside for long. */
    private List<Fault> crashes(Draws draws) {
        int clients = trace.nodes().size() - 1;
        var faults = new ArrayList<Fault>();
        if (draws.nextInt(4) == 0) return faults;
        List<Fault.Crash> line = waiters();
        if (line.size() > 2 && draws.nextInt(3) > 0) {
            // The last in line loses all who wait before it, or only the nearest: either way it is not its turn yet.
            return List.copyOf(line.subList(draws.nextInt(2) == 0 ? 0 : line.size() - 2, line.size() - 1));
        }
        Fault.Crash first = line.isEmpty() || draws.nextInt(3) == 0
                ? new Fault.Crash(Duration.ofMillis(20 + draws.nextInt(250)), null, draws.nextInt(clients)) : line.getFirst();
        faults.add(first);
        int other = draws.nextInt(clients);
        if (clients > 3 && other != first.node()) faults.add(new Fault.Crash(first.at().plusMillis(draws.nextInt(400)), null, other));
        return faults;
    }

    /** A crash for each client in line, while the one inside stays until that is noticed; empty if there is no such moment. */
    private List<Fault.Crash> waiters() {
        var line = new ArrayList<NodeId>();
        Event came = null;
        for (Event e : trace.ofKind(Kind.LOG)) {
            switch (LogLine.of(e).text()) {
                case Locker.WANTS -> line.add(e.node());
                case Locker.HAS -> {
                    came = e;
                    line.remove(e.node());
                }
                case Locker.LEAVES -> {
                    if (came != null && line.size() > 1 && e.time() - came.time() > 280_000_000) {
                        Duration at = Duration.ofNanos(came.time()).plusMillis(1);
                        return line.stream().map(client -> new Fault.Crash(at, null, client.index())).toList();
                    }
                }
                default -> { }
            }
        }
        return List.of();
    }
}

package distsys.run.explore;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.FaultPlan;
import distsys.run.explore.handlers.Cause;
import distsys.run.explore.handlers.Journal;
import distsys.run.explore.handlers.Local;
import distsys.run.explore.handlers.Outcome;
import distsys.run.explore.handlers.Parcel;
import distsys.run.explore.handlers.Stage;
import distsys.run.explore.moves.Model;
import distsys.run.explore.search.Path;
import distsys.run.explore.search.Search;
import distsys.run.explore.search.Settling;
import distsys.run.explore.search.Turns;
import distsys.run.tape.Tape;
import distsys.trace.Canon;
import distsys.trace.Digest;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Walks a path and writes down what happens, as every engine does. Handlers run once more, for their log lines and their order of
 * doing things. A step takes a millisecond, for display only: the explorer knows orders, not times.
 */
final class Tracer implements Journal {

    /** A handler does not do what it did when its state was explored. */
    static final class Unrepeatable extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Unrepeatable(NodeId node, Throwable cause) {
            super(node + " did something else when it ran once more for the trace" + (cause == null ? "" : ": " + cause)
                    + "; a handler may depend on its node's fields and its message only", cause);
        }
    }

    /** Of the events of one step: a step that does not end is shown so far. */
    private static final int MOST_SHOWN = 900;

    private final Model model;
    /** Null unless the debugger is replaying. */
    private final Tape tape = Tape.open();
    private final Digest digest = new Digest(true);
    private final List<Event> events = new ArrayList<>();
    private final Map<Long, Map<String, String>> changes = new TreeMap<>();
    private final List<Map<String, String>> fields = new ArrayList<>();
    /** By link and text: the sends whose message is still on its way. */
    private final Map<String, Deque<Long>> underway = new HashMap<>();
    private final Map<String, Long> set = new HashMap<>();
    private final Local[] locals;
    private final BitSet clients = new BitSet();
    /** What handlers drew, for the one who follows the trace: {@code event: word word; …} */
    private final StringBuilder draws = new StringBuilder();
    private long now;
    /** How many more sends and syncs the node completes before it crashes in its handler, or one of the two below. */
    private int left = ALL;
    private static final int ALL = -1, CRASHED = -2;
    /** Null where a step is a single event. */
    private final Settling settling;
    private final Turns turns;
    /** What the simulator needs to cut the same links. */
    private final List<Fault> cuts = new ArrayList<>();

    private Tracer(Model model, Settling settling, Turns turns) {
        this.model = model;
        this.settling = settling;
        this.turns = turns;
        locals = new Local[model.ids.size()];
        for (int i = 0; i < locals.length; i++) fields.add(Map.of());
    }

    /** @param explored what the trace says about the exploration */
    static Trace of(Model model, Search search, Path path, String explored) {
        return new Tracer(model, search.settling(), search.turns()).walk(path, explored);
    }

    /** The same for single events that no search has chosen, from the only start. */
    static Trace of(Model model, List<Label> steps, String explored) {
        return new Tracer(model, null, null).walk(new Path(0, steps, List.of(), -1), explored);
    }

    private Trace walk(Path path, String explored) {
        List<Outcome> started = model.starts().get(path.start()).started();
        for (int i = 0; i < locals.length; i++) {
            Outcome start = started.get(i);
            if (start.halt() == Label.WHOLE) handle(i, Kind.START, null, null, null, Event.NONE, new Cause.Start(), start.draws());
            else handle(model.labelOf(start.label()), Kind.START, null, null, null, Event.NONE, new Cause.Start());
        }
        if (settling != null) {
            settle(path);
        } else {
            for (Label label : path.labels()) {
                now += Trace.STEP;
                take(label);
            }
        }
        var words = new LinkedHashMap<String, String>();
        words.put(Trace.EXPLORED, explored);
        if (!cuts.isEmpty()) words.put(FaultPlan.KEY, FaultPlan.toJson(cuts));
        if (!draws.isEmpty()) words.put("draws", draws.toString());
        words.putAll(TraceDetails.ofClients(model.ids.stream().filter(id -> clients.get(id.index())).toList()));
        var trace = new Trace(words, model.ids, events, changes, digest.value(), events.size());
        if (tape != null) tape.finish(trace);
        return trace;
    }

    /** What happens inside of a step has parts of its time: as many as the fullest step needs. */
    private void settle(Path path) {
        var steps = new ArrayList<Settling.Told>();
        int most = 0, last = path.labels().size() - 1;
        for (int step = 0; step <= last; step++) {
            steps.add(inside(path, step));
            most = Math.max(most, Math.min(MOST_SHOWN, steps.getLast().events().size()));
        }
        long part = Trace.STEP;
        for (int parts : new int[] {10, 20, 25, 50, 100, 200, 250, 500, 1_000}) if (part == Trace.STEP && parts > most) part /= parts;
        for (int step = 0; step <= last; step++) {
            now = (step + 1) * Trace.STEP;
            Settling.Told told = steps.get(step);
            if (told.cut() >= 0) cut(Kind.CUT, told.cut());
            for (Label label : told.events().subList(0, Math.min(MOST_SHOWN, told.events().size()))) {
                take(label);
                now += part;
            }
            if (told.cut() < 0) continue;
            boolean heals = step < last || path.stops() == null;
            cuts.add(settling.cuts().fault(told.cut(), (step + 1) * Trace.STEP, heals ? now : null));
            if (heals) cut(Kind.HEAL, told.cut());
        }
    }

    private Settling.Told inside(Path path, int step) {
        int[] here = path.vectors().get(step), next = step + 1 < path.vectors().size() ? path.vectors().get(step + 1) : null;
        var found = new Object() {
            Settling.Told told;
        };
        turns.until(() -> {
            found.told = settling.tell(here, path.labels().get(step), next, next == null ? path.stops() : null);
            return found.told != null;
        });
        return found.told;
    }

    private void cut(Kind kind, int cut) {
        add(kind, null, null, null, Event.NONE, null, settling.cuts().sides(cut).text());
    }

    private void take(Label label) {
        int at = label.node().index();
        Local local = locals[at];
        switch (label.kind()) {
            case DELIVER -> {
                Parcel e = model.find(label);
                handle(label, Kind.DELIVER, e.from(), e.to(), e.message(), arrives(label), new Cause.Arrival(e));
            }
            case FIRE -> {
                Cause.Firing firing = Cause.Firing.of(label, local);
                Object msg = firing.message(local);
                handle(label, Kind.FIRE, null, null, msg, set.remove(label.node() + " " + Canon.text(msg)), firing);
            }
            case CRASH -> {
                Cause.Crash crash = Cause.Crash.of(label, local);
                crash(label.node(), label.payload());
                locals[at] = model.next(at, local, crash, label.draws());
            }
            case RESTART -> handle(label, Kind.RESTART, null, null, null, Event.NONE, new Cause.Restart());
            case LOSE -> {
                Parcel e = model.find(label);
                add(Kind.DROP, label.node(), e.from(), e.to(), arrives(label), e.message(), e.text());
            }
            case DOUBLE -> {
                Deque<Long> sends = underway.get(link(label.from(), label.node(), label.payload()));
                sends.addFirst(sends.getFirst());
            }
            case SETTLE -> throw new IllegalStateException("no event: " + label);
            case TICK -> locals[at] = model.next(at, local, new Cause.Tick(), label.draws());
        }
    }

    private void crash(NodeId node, String how) {
        add(Kind.CRASH, node, null, null, Event.NONE, null, how);
        set.keySet().removeIf(k -> k.startsWith(node + " "));
        fields.set(node.index(), Map.of());
    }

    /** What a step's handler does, up to the crash in the middle of it, if there is one. */
    private void handle(Label label, Kind kind, NodeId from, NodeId to, Object msg, Long cause, Cause why) {
        int at = label.node().index();
        if (!label.isHalted()) {
            handle(at, kind, from, to, msg, cause, why, label.draws());
            return;
        }
        long seq = add(kind, label.node(), from, to, cause == null ? Event.NONE : cause, msg, msg == null ? "" : Canon.text(msg));
        Outcome outcome = model.outcome(at, locals[at], why, label.draws(), label.halt());
        left = label.halt();
        Stage.Result r = model.rerun(at, locals[at], why, label.draws(), this);
        left = ALL;
        if (r.thrown() != null) throw new Unrepeatable(label.node(), r.thrown());
        drew(seq, r);
        crash(label.node(), label.wrong());
        locals[at] = model.localOf(outcome.local());
    }

    private void drew(long seq, Stage.Result r) {
        if (!r.drawn().isEmpty()) draws.append(draws.isEmpty() ? "" : "; ").append(seq).append(": ").append(r.drawn());
    }

    /** Whether the node has crashed before what it does now; counts a send or a sync. */
    private boolean isOver(boolean effect) {
        if (effect && left == 0 && tape != null) tape.caused(events.size(), true);
        if (effect && left != ALL && left != CRASHED) left = left == 0 ? CRASHED : left - 1;
        return left == CRASHED;
    }

    /** Which send it is whose message arrives: of equal ones the earliest, and if messages stay, the one that stays longest. */
    private long arrives(Label label) {
        Deque<Long> sends = underway.get(link(label.from(), label.node(), label.payload()));
        if (sends == null || sends.isEmpty()) throw new Unrepeatable(label.from(), null);
        return sends.size() > 1 || model.scope.network() != Network.DUPLICATING ? sends.removeFirst() : sends.getFirst();
    }

    private static String link(NodeId from, NodeId to, String text) {
        return from.index() + ">" + to.index() + " " + text;
    }

    private void handle(int at, Kind kind, NodeId from, NodeId to, Object msg, Long cause, Cause why, List<Integer> drawn) {
        long seq = add(kind, model.ids.get(at), from, to, cause == null ? Event.NONE : cause, msg, msg == null ? "" : Canon.text(msg));
        Stage.Result r = model.rerun(at, locals[at], why, drawn, this);
        if (r.node() instanceof ClientNode) clients.set(at);
        Outcome outcome = model.outcome(at, locals[at], why, drawn);
        if (outcome.sentence() != null) {
            add(Kind.FAIL, model.ids.get(at), null, null, seq, null, Canon.text(outcome.sentence()));
            return;
        }
        if (r.thrown() != null) throw new Unrepeatable(model.ids.get(at), r.thrown());
        drew(seq, r);
        locals[at] = model.localOf(outcome.local());
        Map<String, String> fresh = Canon.fields(r.node()), changed = new LinkedHashMap<>();
        fresh.forEach((name, text) -> {
            if (!text.equals(fields.get(at).get(name))) changed.put(name, text);
        });
        if (!changed.isEmpty()) changes.put(seq, changed);
        fields.set(at, fresh);
    }

    private long add(Kind kind, NodeId node, NodeId from, NodeId to, long cause, Object payload, String text) {
        digest.add(now, kind, node == null ? -1 : node.index(), from == null ? -1 : from.index(), to == null ? -1 : to.index(), payload);
        if (tape != null) tape.event(events.size(), now, kind);
        events.add(new Event(events.size(), now, node, kind, cause, from, to, text));
        return events.size() - 1;
    }

    // ------------------------------------------------------------------ what handlers do

    @Override public void begins() {
        if (tape != null) tape.begin(events.size() - 1);
    }

    @Override public void ends(Node<?> node) {
        if (tape == null) return;
        tape.end();
        if (node != null) tape.meet(node.getClass());
    }

    @Override public void sent(NodeId from, NodeId to, Object message) {
        if (isOver(true)) return;
        String text = Canon.text(message);
        long seq = add(Kind.SEND, from, from, to, Event.NONE, message, text);
        underway.computeIfAbsent(link(from, to, model.parcel(from, to, message).text()), k -> new ArrayDeque<>()).addLast(seq);
    }

    @Override public void set(NodeId node, Object timer) {
        if (isOver(false)) return;
        String text = Canon.text(timer);
        set.put(node + " " + text, add(Kind.SET, node, null, null, Event.NONE, timer, text));
    }

    @Override public void cancelled(NodeId node, Object timer) {
        if (isOver(false)) return;
        String text = Canon.text(timer);
        add(Kind.CANCEL, node, null, null, set.remove(node + " " + text), timer, text);
    }

    @Override public void logged(NodeId node, String text) {
        if (isOver(false)) return;
        var line = new LogLine(Duration.ofMillis(locals[node.index()] == null ? 0 : locals[node.index()].ticks), text);
        add(Kind.LOG, node, null, null, Event.NONE, line, Canon.text(line));
    }

    @Override public void synced(NodeId node) {
        if (isOver(true)) return;
        add(Kind.SYNC, node, null, null, Event.NONE, null, "");
    }
}

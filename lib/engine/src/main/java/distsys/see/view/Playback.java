package distsys.see.view;

import distsys.model.NodeId;
import distsys.run.MessageName;
import distsys.see.canvas.Palette;
import distsys.see.text.Down;
import distsys.see.text.Handlers;
import distsys.see.text.Value;
import distsys.see.text.Words;
import distsys.see.view.Face.Status;
import distsys.trace.Event;
import distsys.trace.FaultInterval;
import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import distsys.trace.TraceDetails.Loss;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A part of a trace, read as steps, flights and timers. It takes time linear in the events up to the end of that part. */
final class Playback {

    /** A label has the message's arguments if it is then no longer than this. */
    private static final int LABEL = 22;

    /** A timer that gets a ring. Times are in nanoseconds. */
    static final class Timer {
        Event set;
        long due;
        Step start;
        /** Null if it is still pending when the view ends. */
        Step end;
    }

    final Trace trace;
    /** The events of this part. */
    final List<Event> shown;
    final Description description;
    final Members members;
    final List<Step> steps = new ArrayList<>();
    final List<Flight> flights = new ArrayList<>();
    final List<Timer> timers = new ArrayList<>();
    /** What each node shows when the view begins. */
    final Map<NodeId, Face> first = new LinkedHashMap<>();
    final Palette palette;
    /** Whether it covers all events of the trace. */
    final boolean isWhole;
    final Map<NodeId, CardPlan> plans;
    final Predicate<Event> isIdleResume;

    private final TraceDetails details;
    private final Map<NodeId, Memory> memories = new HashMap<>();
    private final Map<NodeId, Face> faces = new HashMap<>();
    /** The state in which each node starts, even if that is before the view begins. */
    private final Map<NodeId, String> initial = new LinkedHashMap<>();
    private final Map<NodeId, Map<String, Timer>> pending = new HashMap<>();
    /** By the number of a send or of a timer's setting. */
    private final Map<Long, Step> origins = new HashMap<>();
    private final Map<Long, Flight> sends = new HashMap<>();
    /** By the number of a send, the first of its copies that was delivered. */
    private final Map<Long, Flight> delivered = new HashMap<>();
    private final MessageName.Counter counter = new MessageName.Counter();
    /** The partitions that are in force, and those that have yet to begin. */
    private final List<FaultInterval> cuts = new ArrayList<>();
    private final Iterator<FaultInterval> comingCuts;
    private final Step violation;
    private List<Stage> stages;

    /** Reads the events at the positions from {@code begin} up to {@code end}, which is excluded. */
    Playback(Trace trace, Description description, Extras extras, int begin, int end) {
        this.trace = trace;
        this.description = description;
        shown = trace.events().subList(begin, end);
        isWhole = begin == 0 && end == trace.events().size();
        details = TraceDetails.of(trace);
        isIdleResume = Down.idleResumes(trace);
        comingCuts = trace.faults().stream().filter(fault -> fault.kind() == Kind.CUT).iterator();
        members = new Members(trace, details, description.places(), extras);
        plans = CardPlan.of(trace, members, description.cards());
        for (NodeId node : members.all) faces.put(node, Face.ABSENT);
        steps.add(new Step(0, null, begin == 0 || begin >= end ? 0 : trace.events().get(begin).time()));
        for (Event e : trace.events().subList(0, begin)) read(e, steps.getFirst());
        flights.removeIf(flight -> flight.end != null);
        timers.removeIf(timer -> timer.end != null);
        steps.getFirst().sent.clear();
        for (NodeId node : members.all) first.put(node, refreshed(node));
        var marks = new ArrayList<>(description.marks());
        for (Event e : shown) {
            if (!continuesStep(e)) {
                steps.add(new Step(steps.size(), e, e.time()));
                steps.getLast().partitions = steps.get(steps.size() - 2).partitions;
            }
            read(e, steps.getLast());
            for (Description.Mark mark : List.copyOf(marks)) if (mark.event().test(e) && marks.remove(mark)) mark(steps.getLast(), mark);
        }
        timers.removeIf(timer -> timer.end == timer.start);
        violation = steps.stream().filter(step -> step.mark != null && step.mark.violation()).findFirst()
                .or(() -> steps.stream().filter(step -> step.kind() == Kind.FAIL).findFirst()).orElse(null);
        palette = palette();
        new Narrator(this).tell();
    }

    private static void mark(Step step, Description.Mark mark) {
        step.mark = step.mark == null ? mark
                : new Description.Mark(mark.event(), step.mark.label() + " " + mark.label(), step.mark.violation() || mark.violation());
    }

    /** A node's message to itself belongs to the handler that sent it, unless something else came in between. */
    private boolean continuesStep(Event e) {
        Step last = steps.getLast();
        boolean isToItself = e.kind() == Kind.DELIVER && e.node().equals(e.from()) && e.time() == last.time;
        return (Handlers.EFFECTS.contains(e.kind()) || isToItself) && last.kind().runsHandler() && e.node() != null
                && e.node().equals(last.node());
    }

    private void read(Event e, Step step) {
        if (e.kind() == Kind.CUT || e.kind() == Kind.HEAL) partition(e, step);
        if (!faces.containsKey(e.node())) return;
        show(e, step);
        if (e == step.event) step.cause = origins.get(e.cause());
        switch (e.kind()) {
            case SEND -> send(e, step);
            case DELIVER, DROP -> arrive(e, step);
            case SET, FIRE, CANCEL, CRASH -> timer(e, step);
            case LOG -> step.quote = Shorthand.cut(Words.said(e.payload()));
            default -> { }
        }
    }

    private void partition(Event e, Step step) {
        cuts.removeIf(cut -> e.equals(cut.end()));
        if (e.kind() == Kind.CUT) cuts.add(comingCuts.next());
        step.partitions = cuts.stream().map(cut -> cut.begin().sides()).toList();
    }

    private void show(Event e, Step step) {
        Face old = faces.get(e.node());
        Status status = switch (e.kind()) {
            case CRASH -> Status.CRASHED;
            case PAUSE -> Status.PAUSED;
            case RESUME -> isIdleResume.test(e) ? old.status() : Status.UP;
            case DROP, FAULT, CALM, FAIL -> old.status();
            default -> Status.UP;
        };
        Map<String, String> changed = trace.changes().get(e.seq());
        if (changed == null && status == old.status()) return;
        if (e.kind() == Kind.CRASH && memories.containsKey(e.node())) memories.get(e.node()).loseUnsynced();
        if (changed != null) memories.computeIfAbsent(e.node(), _ -> new Memory()).write(changed);
        faces.put(e.node(), old.with(status));
        if (status != Status.ABSENT && !initial.containsKey(e.node())) initial.put(e.node(), refreshed(e.node()).word());
        if (step.index == 0) return;
        Face now = refreshed(e.node());
        if (!now.word().equals(old.word())) step.holder = plans.get(e.node()).holder(memories.get(e.node()), now.word());
        if (step.before == null) step.before = old;
        step.after = now.equals(step.before) ? null : now;
    }

    private Face refreshed(NodeId node) {
        Status status = faces.get(node).status();
        if (status != Status.ABSENT) faces.put(node, plans.get(node).face(memories.computeIfAbsent(node, _ -> new Memory()), status));
        return faces.get(node);
    }

    private void send(Event e, Step step) {
        origins.put(e.seq(), step);
        if (!e.isMessage()) return;
        int nth = counter.count(e.type(), e.from().index(), e.to().index()).nth();
        if (e.from().equals(e.to()) || !faces.containsKey(e.from()) || !faces.containsKey(e.to())) return;
        var flight = new Flight(e, step, nth);
        Flight heard = step.index == 0 ? null : step.message;
        if (heard != null && heard.from().equals(e.to()) && heard.question == null) flight.question = heard;
        flight.word = flight.question != null ? flight.question.word : faces.get(e.node()).word();
        flight.label = label(e.payload());
        flight.isBulk = MessagePattern.any(description.messages().bulk(), e.payload());
        sends.put(e.seq(), flight);
        flights.add(flight);
        step.sent.add(flight);
    }

    /** The author's words for a message, or else its type, with its arguments if they are short. */
    String label(String payload) {
        String given = words(description.messages().labels(), payload);
        if (!given.isEmpty()) return Shorthand.cut(given);
        String brief = payload.length() <= 10 * LABEL ? Words.brief(payload) : payload;
        return Shorthand.cut(brief.length() <= LABEL ? brief : Event.typeOf(payload));
    }

    static String words(List<Description.Rule> rules, String payload) {
        for (Description.Rule rule : rules) {
            String words = rule.pattern().matches(payload) ? rule.words().sentence(Value.of(payload)) : "";
            if (!words.isEmpty()) return words;
        }
        return "";
    }

    private void arrive(Event e, Step step) {
        Flight flight = sends.get(e.cause());
        if (flight == null) return;
        if (flight.end != null) {
            flight = flight.duplicate();
            flights.add(flight);
        }
        flight.end = step;
        flight.isRepeat = e.kind() == Kind.DELIVER && delivered.putIfAbsent(e.cause(), flight) != null;
        if (step.index > 0) step.message = flight;
        if (e.kind() != Kind.DROP) return;
        // Only the simulator and live runs record the reason.
        flight.loss = details.reason(e).orElse(faces.get(e.node()).status().isDown() ? Loss.DOWN
                : Walls.separates(step.partitions, flight.from(), flight.to()) ? Loss.PARTITION : Loss.NETWORK);
    }

    private void timer(Event e, Step step) {
        Map<String, Timer> own = pending.computeIfAbsent(e.node(), _ -> new HashMap<>());
        if (e.kind() == Kind.CRASH) {
            own.values().forEach(timer -> timer.end = step);
            own.clear();
            return;
        }
        Timer earlier = own.remove(e.payload());
        if (earlier != null) earlier.end = step;
        if (e.kind() != Kind.SET) return;
        origins.put(e.seq(), step);
        List<MessagePattern> chosen = description.messages().timers();
        boolean isWanted = chosen == null ? !members.isClient(e.node()) : MessagePattern.any(chosen, e.payload());
        if (!isWanted || trace.isExplored() || details.deadline(e).orElse(0) <= e.time()) return;
        var timer = new Timer();
        timer.set = e;
        timer.due = details.deadline(e).getAsLong();
        timer.start = step;
        own.put(e.payload(), timer);
        timers.add(timer);
    }

    /** Most nodes begin in the state that gets no colour. */
    private Palette palette() {
        var all = new LinkedHashSet<String>();
        first.values().forEach(face -> all.add(face.word()));
        var coloured = new LinkedHashSet<NodeId>();
        for (Step step : steps) {
            if (step.after == null) continue;
            if (!step.after.word().isEmpty()) coloured.add(step.node());
            all.add(step.after.word());
        }
        all.remove("");
        List<String> first = initial.keySet().stream().filter(node -> coloured.contains(node) || !initial.get(node).isEmpty())
                .map(initial::get).toList();
        return new Palette("", first, List.copyOf(all), Map.of());
    }

    /** The wide stage and the narrow one. */
    List<Stage> stages() {
        if (stages == null) {
            var seating = new Seating(this);
            stages = List.of(seating.wide(), seating.narrow());
        }
        return stages;
    }

    /** Whether this copy of the message, or another one, has reached its receiver. */
    boolean hasArrived(Flight flight) {
        return delivered.containsKey(flight.send.seq());
    }

    /** The copy of this message that arrived first, or else the flight itself. */
    Flight arrivalOf(Flight flight) {
        return delivered.getOrDefault(flight.send.seq(), flight);
    }

    /** What each node shows after this step. */
    Map<NodeId, Face> facesAfter(Step last) {
        var now = new LinkedHashMap<>(first);
        for (Step step : steps.subList(0, last.index + 1)) if (step.after != null) now.put(step.node(), step.after);
        return now;
    }

    /** The step at which something goes wrong, or null. */
    Step violation() {
        return violation;
    }
}

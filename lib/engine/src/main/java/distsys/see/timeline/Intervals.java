package distsys.see.timeline;

import distsys.model.NodeId;
import distsys.see.text.Cut;
import distsys.see.text.Down;
import distsys.see.text.Handlers;
import distsys.see.text.Value;
import distsys.see.view.Memory;
import distsys.see.view.Template;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The bars, arrows and marks of a run. An instant is a time in nanoseconds or, if the picture goes by step, the number of an event. */
final class Intervals {

    /** The end of a bar that is still open when the run ends. */
    static final long OPEN = Long.MAX_VALUE;

    /** In the order in which bars get their places in a lane. */
    enum Sort { STATE, DOWN, HOLD, TIMER, WAIT, DISK, LOST }

    /** Something that is true for a while. The key names a lock, or tells equal timers apart. */
    record Fact(String lane, Sort sort, String words, String key) {}

    record Bar(Fact fact, long from, long to) {
        boolean covers(long instant) {
            return from <= instant && instant < to;
        }
    }

    record Arrow(String sender, String receiver, long from, long to, String words, Event end) {
        boolean isLost() {
            return end.kind() == Kind.DROP;
        }
    }

    /** @param lane empty if it is about no node */
    record Mark(long at, String lane, String words, boolean isWrong) {}

    /** What is known about a node while the trace is read. */
    private static final class Known {
        final Memory memory = new Memory();
        final Set<String> fields = new LinkedHashSet<>();
        final Map<Long, Fact> timers = new LinkedHashMap<>();
        final Map<Fact, Long> since = new LinkedHashMap<>();
        String sent = "";
    }

    final List<Bar> bars = new ArrayList<>();
    final List<Arrow> arrows = new ArrayList<>();
    final List<Mark> marks = new ArrayList<>();
    /** When partitions begin and end. */
    final Map<Event, Long> network = new LinkedHashMap<>();
    final boolean isByStep;
    /** How many retransmissions have no arrow. */
    int repeats;
    private final Trace trace;
    private final LanePlan plan;
    private final Map<Long, Long> sentAt = new HashMap<>();
    private final Map<List<Object>, Long> firstSends = new HashMap<>();

    Intervals(Trace trace, LanePlan plan) {
        this.trace = trace;
        this.plan = plan;
        isByStep = trace.isExplored() || plan.parts().contains(LanePlan.Flag.BY_STEP);
        var nodes = new LinkedHashMap<NodeId, Known>();
        var unmarked = new ArrayList<>(plan.all(LanePlan.Marked.class).reversed());
        Predicate<Event> isIdleResume = Down.idleResumes(trace);
        Set<Long> changesNetwork = Cut.of(trace).stream().flatMap(cut -> Stream.of(cut.cut(), cut.heal())).filter(Objects::nonNull)
                .map(Event::seq).collect(Collectors.toSet());
        long now = 0;
        for (Event e : trace.events()) {
            boolean isAtStart = e.kind() == Kind.START && e.time() == 0;
            if (!isByStep) now = e.time();
            else if (!Handlers.EFFECTS.contains(e.kind()) && !isAtStart) now = e.seq();
            if (e.isMessage()) message(e, now);
            if (e.kind().atNode() && e.node() != null && !isIdleResume.test(e)) {
                read(e, now, nodes.computeIfAbsent(e.node(), _ -> new Known()));
            }
            if (e.kind() == Kind.FAIL) marks.add(new Mark(now, lane(e), e.node() + " fails", true));
            if (changesNetwork.contains(e.seq())) network.put(e, now);
            for (LanePlan.Marked marked : List.copyOf(unmarked)) {
                if (!marked.mark().event().test(e)) continue;
                marks.add(new Mark(now, lane(e), marked.mark().label(), marked.mark().violation()));
                unmarked.remove(marked);
            }
        }
        nodes.values().forEach(node -> node.since.forEach((fact, since) -> bars.add(new Bar(fact, since, OPEN))));
        for (LanePlan.Given given : plan.all(LanePlan.Given.class).reversed()) {
            bars.add(new Bar(new Fact(given.lane(), Sort.TIMER, given.words(), ""), instant(given.from()), instant(given.to())));
        }
        bars.sort(Comparator.comparingLong(Bar::from));
    }

    long instant(long time) {
        return !isByStep ? time : time <= 0 || trace.events().isEmpty() ? 0 : trace.lastBy(time).seq();
    }

    String moment(long instant) {
        return trace.moment(!isByStep ? instant : trace.has(instant) ? trace.event(instant).time() : trace.end());
    }

    private static String lane(Event e) {
        return e.node() == null ? "" : e.node().name();
    }

    long instant(Event e) {
        return isByStep ? e.seq() : e.time();
    }

    private void message(Event e, long now) {
        if (e.kind() == Kind.SEND) sentAt.put(e.seq(), now);
        if (e.kind() != Kind.DELIVER && e.kind() != Kind.DROP || !sentAt.containsKey(e.cause()) || e.from().equals(e.to())) return;
        String words = plan.all(LanePlan.Messages.class).stream().map(messages -> messages.words().apply(e))
                .filter(text -> text != null && !text.isEmpty()).findFirst().orElse("");
        if (words.isEmpty()) return;
        if (isByStep && firstSends.computeIfAbsent(List.of(e.from(), e.to(), e.payload(), e.kind()), _ -> e.cause()) != e.cause()) {
            repeats++;
        } else {
            arrows.add(new Arrow(e.from().name(), e.to().name(), sentAt.get(e.cause()), now, words, e));
        }
    }

    private void read(Event e, long now, Known node) {
        String lane = e.node().name();
        boolean isCrash = e.kind() == Kind.CRASH;
        if (isCrash) {
            node.memory.loseUnsynced();
            node.timers.clear();
        }
        Map<String, String> changes = trace.changes().getOrDefault(e.seq(), Map.of());
        node.memory.write(changes);
        node.fields.addAll(changes.keySet());
        if (e.kind() == Kind.FIRE || e.kind() == Kind.CANCEL) node.timers.remove(e.cause());
        for (LanePlan.Part part : plan.parts()) {
            if (part instanceof LanePlan.Sent sent && e.kind() == Kind.SEND && sent.message().matches(e.payload())) {
                node.sent = sent.words().sentence(Value.of(e.payload()));
            } else if (part instanceof LanePlan.Timer timer && e.kind() == Kind.SET && timer.timer().matches(e.payload())) {
                node.timers.values().removeIf(earlier -> earlier.key().equals(e.payload()));
                node.timers.put(e.seq(), new Fact(lane, Sort.TIMER, timer.words().sentence(Value.of(e.payload())), e.payload()));
            }
        }
        Set<Fact> facts = isCrash ? new HashSet<>() : facts(lane, node);
        if (e.kind() == Kind.PAUSE) facts.removeIf(fact -> fact.sort() == Sort.STATE);
        if (isCrash || e.kind() == Kind.PAUSE) facts.add(new Fact(lane, Sort.DOWN, isCrash ? "crashed" : "paused", ""));
        for (Fact fact : List.copyOf(node.since.keySet())) {
            if (facts.contains(fact)) continue;
            long since = node.since.remove(fact);
            if (since == now) continue;
            bars.add(new Bar(fact, since, now));
            if (isCrash && fact.sort() == Sort.DISK && !write(node, fact.key()).equals(fact.words())) {
                bars.add(new Bar(new Fact(lane, Sort.LOST, "write lost", ""), now, now));
            }
        }
        facts.forEach(fact -> node.since.putIfAbsent(fact, now));
    }

    private Set<Fact> facts(String lane, Known node) {
        var facts = new LinkedHashSet<>(node.timers.values());
        String state = plan.all(LanePlan.States.class).stream().map(states -> states.words().fill(node.memory::get))
                .filter(words -> !words.isEmpty()).findFirst().orElse(node.sent);
        if (!state.isEmpty()) facts.add(new Fact(lane, Sort.STATE, state, ""));
        for (LanePlan.Locks locks : plan.all(LanePlan.Locks.class)) {
            for (Value element : elements(node.memory.get(locks.field()))) {
                String who = locks.who() == null ? lane : locks.who().sentence(element);
                String key = locks.key() == null ? brief(element) : locks.key().sentence(element);
                if (who.isEmpty() || key.isEmpty()) continue;
                facts.add(new Fact(who, locks.isHeld() ? Sort.HOLD : Sort.WAIT, (locks.isHeld() ? "holds " : "waits for ") + key, key));
            }
        }
        if (plan.parts().contains(LanePlan.Flag.DISK)) {
            node.fields.stream().filter(node.memory::isUnsynced).forEach(f -> facts.add(new Fact(lane, Sort.DISK, write(node, f), f)));
        }
        return facts;
    }

    private static String write(Known node, String field) {
        String value = brief(node.memory.get(field));
        return Template.spelled(field).substring("disk.".length()) + (value.equals("true") ? "" : " = " + value) + ": not synced";
    }

    private static String brief(Value value) {
        return Template.ofField("it").fill(_ -> value);
    }

    /** A map's entry is read as its key if that is a record, and otherwise has the parts {@code key} and {@code value}. */
    static List<Value> elements(Value field) {
        if (brief(field).isEmpty()) return List.of();
        if (field.parts().isEmpty() || !field.name().isEmpty()) return List.of(field);
        return field.parts().stream().map(part -> part.name().isEmpty() ? part.value()
                : Value.of(part.name().endsWith(")") ? part.name() : "Entry(key=" + part.name() + ", value=" + part.value().text() + ")"))
                .toList();
    }
}

package distsys.see.view;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** All that one step did, whether or not a card shows it. */
final class Effects {

    /** The changes of a trace that hold a field's old and new value; the first is null for a new field. Their texts are made on demand. */
    record Write(Map<String, String> before, Map<String, String> after) {}

    final Step step;
    final Map<String, Write> writes = new LinkedHashMap<>();
    final List<Evidence.Call> calls = new ArrayList<>();
    /** Its log lines, its syncs, and the timers that it set or canceled. */
    final List<Event> events = new ArrayList<>();
    /** What the check says about it; null unless the check names it as a cause. */
    String remark;
    /** The texts of its messages to the node itself, which have no flights. */
    final List<String> toItself = new ArrayList<>();
    /** Whether the learner's code ran. */
    boolean isOfAnswer;
    /** Whether a call changed the answer, or gave another result than the last call of that method did. */
    private boolean hasNews;
    private List<?> shape;

    private Effects(Step step) {
        this.step = step;
    }

    /** One for each step, at the same index. Takes time O(n log n) for n events and calls. */
    static List<Effects> of(Playback run, Evidence evidence) {
        List<Effects> all = run.steps.stream().map(Effects::new).toList();
        var byEvent = new TreeMap<Long, Effects>();
        for (Effects one : all) {
            byEvent.put(one.step.event == null ? Long.MIN_VALUE : one.step.event.seq(), one);
            one.isOfAnswer = one.step.node() != null && one.step.kind().runsHandler()
                    && (evidence.answer().equals(Evidence.EVERY_NODE) || run.members.className(one.step.node()).equals(evidence.answer()));
        }
        // This one takes whatever follows the part that is shown.
        byEvent.put(run.shown.getLast().seq() + 1, new Effects(null));
        var fields = new HashMap<NodeId, Map<String, Map<String, String>>>();
        for (Event e : run.trace.events()) {
            byEvent.floorEntry(e.seq()).getValue().add(e, run.trace.changes().getOrDefault(e.seq(), Map.of()),
                    fields.computeIfAbsent(e.node(), _ -> new HashMap<>()));
        }
        var results = new HashMap<String, String>();
        for (Evidence.Call call : evidence.calls()) {
            if (call.isConstructor()) continue;
            Effects one = byEvent.floorEntry(call.event()).getValue();
            one.calls.add(call);
            one.isOfAnswer = true;
            String previous = results.put(call.object() + call.method(), call.result());
            one.hasNews |= call.writes() || !Objects.equals(previous, call.result());
        }
        evidence.causes().forEach((event, remark) -> {
            Effects one = byEvent.floorEntry(event).getValue();
            one.remark = one.remark == null ? remark : (one.remark + " " + remark).strip();
        });
        return all;
    }

    private void add(Event e, Map<String, String> changed, Map<String, Map<String, String>> fields) {
        if (e.kind() == Kind.LOG || e.kind() == Kind.SYNC || e.kind() == Kind.SET || e.kind() == Kind.CANCEL) events.add(e);
        if (e.kind() == Kind.SEND && e.node().equals(e.to())) toItself.add(e.payload());
        if (e.kind() == Kind.CRASH) {                               // a write that it loses is not the old value of the next one
            fields.keySet().removeIf(field -> Template.isOnDisk(field) && fields.get(field).get(field).contains(Memory.UNSYNCED));
        }
        for (String field : changed.keySet()) {
            writes.merge(field, new Write(fields.put(field, changed), changed), (first, last) -> new Write(first.before(), last.after()));
        }
    }

    /** Whether a node only started or woke up, to no effect. A message that is ignored may well be the mistake, so it does not count. */
    boolean isIdle() {
        boolean isSilent = step.sent.isEmpty() && step.quote.isEmpty() && !hasNews;
        return isSilent && (step.kind() == Kind.START || step.kind() == Kind.FIRE && writes.isEmpty());
    }

    /** Whether it only handles or sends routine messages, such as heartbeats. */
    boolean isRoutine() {
        return !step.isFault() && !Narrator.isBig(step) && step.quote.isEmpty() && step.sent.stream().noneMatch(Flight::matters)
                && (step.message != null ? !step.message.matters() : !step.sent.isEmpty());
    }

    /** Equal for steps of one node that differ only in their values. */
    List<?> shape() {
        if (shape == null) {
            shape = List.of(String.valueOf(step.node()), step.kind(), step.isFault() || step.event == null ? "" : step.event.type(),
                    step.sent.stream().map(flight -> flight.send.type()).distinct().toList(), writes.keySet(), hasNews,
                    step.quote.isEmpty(), step.sent.stream().anyMatch(flight -> flight.loss != null));
        }
        return shape;
    }
}

package distsys.exercise.commit;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** One call of a method of the learner's party, and the events that the method caused. */
record Call(Event trigger, List<Event> effects) {

    /** All calls at this node, in order. */
    static List<Call> at(NodeId node, Trace trace) {
        var calls = new ArrayList<Call>();
        for (Event e : trace.events()) {
            if (!e.kind().atNode() || !node.equals(e.node())) continue;
            if (e.kind().runsHandler()) calls.add(new Call(e, new ArrayList<>()));
            else if (!calls.isEmpty()) calls.getLast().effects.add(e);
        }
        return calls;
    }

    static Call containing(Event effect, Trace trace) {
        return at(effect.node(), trace).reversed().stream().filter(call -> call.trigger.seq() < effect.seq()).findFirst().orElseThrow();
    }

    static String name(NodeId node) {
        return node.index() == 0 ? node + " (the coordinator)" : node.name();
    }

    /** Such as {@code recover()}. */
    String method() {
        if (trigger.kind() == Kind.RESTART) return "recover()";
        if (trigger.kind() == Kind.START) return "start()";
        return switch (trigger.type()) {
            case "Begin", "Prepare", "Vote", "Decision", "Question", "Late" -> trigger.type().toLowerCase(Locale.ROOT) + "()";
            default -> "other()";
        };
    }

    boolean is(String method) {
        return method().equals(method + "()");
    }

    boolean sent(String type, NodeId to) {
        return effects.stream().anyMatch(e -> e.kind() == Kind.SEND && e.type().equals(type) && e.to().equals(to));
    }

    boolean setTimer() {
        return effects.stream().anyMatch(e -> e.kind() == Kind.SET);
    }

    /** Such as {@code n1 restarted at 40 ms; recover()}, to be followed by what the method did. */
    String opening() {
        String what = switch (trigger.kind()) {
            case RESTART -> "restarted";
            case DELIVER -> "received " + trigger.payload() + " from " + trigger.from();
            default -> is("begin") || is("start") ? "began" : "timed out";
        };
        return name(trigger.node()) + " " + what + " at " + Times.text(trigger.time()) + "; " + method();
    }

    /** Such as {@code sent Question to n0}. */
    String sends() {
        List<Event> sent = effects.stream().filter(e -> e.kind() == Kind.SEND).toList();
        if (sent.isEmpty()) return "sent nothing";
        List<String> receivers = sent.stream().map(e -> e.to().name()).distinct().toList();
        return "sent " + sent.stream().map(Event::type).distinct().collect(Collectors.joining(" and ")) + " to "
                + (receivers.size() > 2 ? receivers.size() + " nodes" : String.join(" and ", receivers));
    }
}

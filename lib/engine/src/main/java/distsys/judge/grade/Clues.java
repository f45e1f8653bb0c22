package distsys.judge.grade;

import distsys.run.search.FaultScript;
import distsys.see.text.Handlers;
import distsys.see.view.Evidence.Overdue;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a {@link Violation} adds for its story. It never affects a mark, a hint or the choice of the run.
 *
 * @param events  remarks by the number of an event
 * @param calls   remarks by the number of a call
 * @param overdue null unless a deadline was missed
 * @param rest    the remaining events of the handler in which the violation's trace ends
 * @param due     by the number of the event that set it, when each timer fired that was still pending there, in nanoseconds
 * @param script  null unless the fault search has found the run; it saves searching and shrinking again
 */
record Clues(Map<Long, String> events, Map<Long, String> calls, Overdue overdue, List<Event> rest, Map<Long, Long> due,
             FaultScript script) {

    static final Clues NONE = new Clues(Map.of(), Map.of(), null, List.of(), Map.of(), null);

    Clues withEvent(long event, String remark) {
        return new Clues(with(events, event, remark), calls, overdue, rest, due, script);
    }

    Clues withCall(long call, String remark) {
        return new Clues(events, with(calls, call, remark), overdue, rest, due, script);
    }

    Clues withOverdue(Overdue stretch) {
        return new Clues(events, calls, stretch, rest, due, script);
    }

    Clues withScript(FaultScript found) {
        return new Clues(events, calls, overdue, rest, due, found);
    }

    /** Keeps what a story needs of the events that a violation cuts off. */
    Clues withRest(List<Event> cutOff) {
        List<Event> remaining = cutOff.stream().takeWhile(e -> Handlers.EFFECTS.contains(e.kind())).toList();
        var fired = new TreeMap<Long, Long>();
        for (Event e : cutOff) {
            if (e.kind() == Kind.FIRE && e.cause() < cutOff.getFirst().seq() + remaining.size()) fired.put(e.cause(), e.time());
        }
        return new Clues(events, calls, overdue, remaining, fired, script);
    }

    /** The trace with its whole last step, which would otherwise seem to have sent nothing. */
    Trace completing(Trace cut) {
        List<Event> all = Stream.concat(cut.events().stream(), rest.stream()).toList();
        var settings = new LinkedHashMap<>(cut.settings());
        // Of two entries for one timer, the later counts.
        TraceDetails.settings(List.of(), due, Map.of()).forEach((key, more) -> settings.merge(key, more, (known, _) -> more + " " + known));
        return new Trace(settings, cut.nodes(), all, cut.changes(), cut.clocks(), cut.digest(), all.size());
    }

    private static Map<Long, String> with(Map<Long, String> remarks, long number, String remark) {
        var all = new TreeMap<>(remarks);
        all.merge(number, remark, (first, second) -> (first + " " + second).strip());
        return all;
    }
}

package distsys.judge.grade;

import distsys.see.view.Evidence.Overdue;
import distsys.trace.Event;
import distsys.trace.Trace;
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
 */
record Clues(Map<Long, String> events, Map<Long, String> calls, Overdue overdue, List<Event> rest) {

    static final Clues NONE = new Clues(Map.of(), Map.of(), null, List.of());

    Clues withEvent(long event, String remark) {
        return new Clues(with(events, event, remark), calls, overdue, rest);
    }

    Clues withCall(long call, String remark) {
        return new Clues(events, with(calls, call, remark), overdue, rest);
    }

    Clues withOverdue(Overdue stretch) {
        return new Clues(events, calls, stretch, rest);
    }

    Clues withRest(List<Event> remaining) {
        return new Clues(events, calls, overdue, remaining);
    }

    /** The trace with its whole last step, which would otherwise seem to have sent nothing. */
    Trace completing(Trace cut) {
        List<Event> all = Stream.concat(cut.events().stream(), rest.stream()).toList();
        return new Trace(cut.settings(), cut.nodes(), all, cut.changes(), cut.clocks(), cut.digest(), all.size());
    }

    private static Map<Long, String> with(Map<Long, String> remarks, long number, String remark) {
        var all = new TreeMap<>(remarks);
        all.merge(number, remark, (first, second) -> (first + " " + second).strip());
        return all;
    }
}

package distsys.see.text;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.FaultInterval;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A stretch of time in which a node did not run, because it had crashed or was paused.
 *
 * @param to when it went on, or the end of the run
 */
public record Down(long from, long to, boolean paused) {

    /** When a node was down or paused. */
    public static List<Down> of(Trace trace, NodeId node) {
        return of(trace.faults(), trace.end(), node);
    }

    /** Whether an event is the end of a pause that leaves its node as it was, since an overlapping one lasts or a crash came first. */
    public static Predicate<Event> idleResumes(Trace trace) {
        Set<Event> endings = trace.faults().stream().map(FaultInterval::end).collect(Collectors.toSet());
        return e -> e.kind() == Kind.RESUME && !endings.contains(e);
    }

    /** The same as {@link #of(Trace, NodeId)}; a stretch that does not end among these faults lasts until {@code end}. */
    public static List<Down> of(List<FaultInterval> faults, long end, NodeId node) {
        return faults.stream().filter(fault -> fault.isOutage() && node.equals(fault.begin().node()))
                .map(fault -> new Down(fault.begin().time(), fault.endOr(end), fault.kind() == Kind.PAUSE)).toList();
    }
}

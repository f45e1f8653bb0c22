package distsys.exercise.mapreduce;

import distsys.exercise.Find;
import distsys.model.NodeId;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.see.view.Description.Mark;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

/** The lesson's picture of a job: a lane for each worker, with a bar for each execution of a task. */
final class WorkerLanes {

    private static final int MOST_WORKERS = 6, MOST_BARS = 16;
    /** A stalled job is shown for this long after its last assignment, which covers both of the master's timeouts. */
    private static final long AFTERMATH = Duration.ofSeconds(80).toNanos();

    private WorkerLanes() {}

    /** Null if no task has arrived, or if the picture would be too crowded. */
    static Shown of(Trace trace, Mark failure) {
        List<Event> executions = trace.keptOfKind(Kind.DELIVER).stream()
                .filter(e -> e.node().index() > 1 && !Tasks.name(e).isEmpty()).toList();
        String[] workers = trace.nodes().stream().skip(2).map(NodeId::name).toArray(String[]::new);
        if (executions.isEmpty() || executions.size() > MOST_BARS || workers.length > MOST_WORKERS) return null;
        long until = Math.min(trace.end(), executions.getLast().time() + AFTERMATH);
        StateTimeline lanes = StateTimeline.of(trace, List.of()).between(Duration.ZERO, Duration.ofNanos(until));
        var seen = new HashSet<String>();
        for (Event given : executions) {
            String task = Tasks.name(given).replace(" task", ""), fate = seen.add(task) ? "" : "redo ";
            Event end = Find.first(trace, e -> e.time() <= until && ends(e, given));
            if (end != null && end.kind() == Kind.CRASH) fate = "lost ";
            else if (end != null && end.type().equals("Failed")) fate = "failed ";
            Duration stop = Duration.ofNanos(end == null ? until : end.time());
            lanes = lanes.bar(given.node().name(), Duration.ofNanos(given.time()), stop, fate + task);
        }
        Event wrong = Find.first(trace, failure.event());
        if (wrong != null && wrong.time() <= until) lanes = lanes.violation(failure.event(), failure.label());
        return lanes.rows(workers).tone("work", "map", "reduce").tone("fault", "lost", "failed").tone("good", "redo")
                .title("What the workers did").subtitle("each bar starts when its worker receives the task");
    }

    private static boolean ends(Event e, Event given) {
        if (e.seq() <= given.seq() || !given.node().equals(e.node())) return false;
        return e.kind() == Kind.CRASH || e.kind() == Kind.SEND && Tasks.name(e).equals(Tasks.name(given));
    }
}

package distsys.exercise.mapreduce;

import static distsys.judge.grade.Violation.broken;

import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.List;

/**
 * No worker is idle while a task is waiting. Unlike {@link Deadlines}, this holds under any faults,
 * because it looks only at moments at which the master can have no doubt about either.
 */
final class IdleWorkers {

    private final Shift shift;
    private final Tasks tasks;
    private final boolean backsUp;

    private IdleWorkers(Shift shift, boolean backsUp) {
        this.shift = shift;
        this.backsUp = backsUp;
        tasks = shift.tasks();
    }

    /** @param backsUp whether a task also counts as waiting if its executions are late */
    static void areNone(Shift shift, boolean backsUp) {
        if (shift.finished() == null) return;
        var idle = new IdleWorkers(shift, backsUp);
        for (Event beat : shift.tasks().heard()) {
            long due = beat.time() + Deadlines.PROMPT;
            if (due >= shift.finished().toNanos()) return;
            if (!beat.type().equals("Alive")) continue;
            if (shift.tasks().isFree(beat, due)) idle.check(beat, due);
        }
    }

    private void check(Event beat, long due) {
        Event last = shift.trace().lastBy(due);
        if (!tasks.contact().isUnbroken(beat.from(), beat, last)) return;
        boolean areMapsKept = tasks.maps().stream()
                .allMatch(map -> tasks.kept(map, beat) != null && tasks.kept(map, last) != null);
        for (String task : areMapsKept ? tasks.reduces() : tasks.maps()) {
            List<Event> reports = tasks.reports(task, last);
            boolean isUndone = areMapsKept ? reports.isEmpty()
                    : reports.stream().allMatch(report -> isLost(report, report.from(), beat));
            List<Event> executions = tasks.executions(task, due);
            if (isUndone && executions.stream().allMatch(given -> isGivenUp(given, beat))) {
                throw violation(beat, last, task);
            }
        }
    }

    private boolean isGivenUp(Event given, Event at) {
        long late = MasterExercise.LATE + MasterExercise.SLACK;
        return isLost(given, given.to(), at) || backsUp && at.time() - given.time() >= late;
    }

    private boolean isLost(Event since, NodeId worker, Event at) {
        return since.seq() < at.seq() && tasks.contact().loss(worker, since, at) != null;
    }

    private Violation violation(Event beat, Event last, String task) {
        Violation wrong = broken("worker-idle-while-task",
                "A worker is idle while there is a task for it.",
                "At %s the master heard Alive from %s, which was free. %s later it had no task."
                        .formatted(Times.text(beat.time()), beat.from(),
                                Times.text(Deadlines.PROMPT))).in(shift.trace(), beat, last);
        for (Event given : tasks.executions(task, beat.time())) {
            wrong = wrong.because(given, MasterStory.assignment(given) + fate(given, beat));
        }
        return new MasterStory(shift)
                .idle(wrong, beat.from(), beat.time(), beat.time() + Deadlines.PROMPT, task);
    }

    private String fate(Event given, Event at) {
        if (isLost(given, given.to(), at)) return " That worker later restarted or timed out.";
        return tasks.contact().isRunning(given, at) ? " That execution became late." : "";
    }
}

package distsys.exercise.mapreduce;

import static distsys.judge.grade.Violation.broken;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import java.time.Duration;
import java.util.List;

/** How soon a master must act in a run that follows a {@link Plan}, where it is certain which task is waiting and for which worker. */
final class Deadlines {

    /** A master may look at its clock only once a second, and hand out tasks only once a second. In nanoseconds. */
    static final long PROMPT = 2_500_000_000L;

    private Deadlines() {}

    /** From this time on, the last worker is the only one alive. So whenever it is free, there is a task for it or the job is over. */
    static void keepsBusy(Shift shift, Duration from, String circumstances) {
        NodeId worker = shift.trace().nodes().getLast();
        List<Event> heard = shift.trace().ofKind(Kind.DELIVER).stream()
                .filter(e -> e.node().index() == 0 && e.from().equals(worker) && e.time() >= from.toNanos()).toList();
        for (Event free : heard) {
            if (free != heard.getFirst() && free.type().equals("Alive")) continue;
            long to = free.time() + PROMPT;
            // A heartbeat may come just after the task that was due.
            long since = free.time() - (free.type().equals("Alive") ? PROMPT : 0);
            boolean isGiven = shift.tasks().given().stream().anyMatch(e -> e.to().equals(worker) && e.time() >= since && e.time() <= to);
            if (isGiven || shift.finished().toNanos() <= to) continue;
            var wrong = broken("worker-idle-while-task", "A worker is idle while there is a task for it.",
                    circumstances + " At " + Times.text(free.time())
                    + " the master heard " + free.type() + " from " + worker + ", which was free. " + Times.text(PROMPT)
                    + " later it still had no task.").in(shift.trace(), free, shift.trace().lastBy(to));
            throw new MasterStory(shift).idle(wrong, worker, free.time(), to, "one");
        }
    }

    /** Each of the first tasks goes to a second worker when it is late, or when the healthy workers join if that is later. */
    static void backsUp(Shift shift, int tasks, long late, Duration joined) {
        List<Event> given = shift.tasks().given();
        for (Event first : given.subList(0, tasks)) {
            long due = Math.max(first.time() + late, joined.toNanos());
            String task = Tasks.name(first);
            if (given.stream().anyMatch(e -> e.seq() > first.seq() && e.time() <= due + PROMPT && Tasks.name(e).equals(task))) continue;
            // With the whole trace, the story can tell how long the master's timer was.
            throw broken("late-task-not-given", "A late task is not given to another worker.",
                    "At " + Times.text(first.time()) + " " + first.to() + " got " + task
                    + ". At " + Times.text(due) + " it had been running for at least a minute, and a worker was free. " + Times.text(PROMPT)
                    + " later no other worker had it.").in(shift.trace(), first, shift.trace().lastBy(due + PROMPT))
                    .expected("a backup by " + Times.text(due + PROMPT), "none").because(first, MasterStory.assignment(first))
                    .overdue(due, due + PROMPT, task + " was over a minute old and a worker was free, but no backup was started");
        }
    }
}

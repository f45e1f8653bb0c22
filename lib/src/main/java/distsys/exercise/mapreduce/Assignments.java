package distsys.exercise.mapreduce;

import static distsys.judge.grade.Violation.broken;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;

/** Rules of the stages that a master can break and still finish the job. Each suits only a {@link Plan} of the kind that it describes. */
final class Assignments {

    private Assignments() {}

    /** No task is waiting between a crash and its timeout, and no worker restarts. */
    static void avoidTheDead(Shift shift) {
        for (Event crash : shift.trace().keptOfKind(Kind.CRASH)) {
            for (Event given : duringJob(shift)) {
                if (given.seq() < crash.seq() || !given.to().equals(crash.node())) continue;
                var wrong = broken("dead-worker-gets-task", "A dead worker gets a task.",
                        "Long after its last heartbeat, " + MasterStory.assignment(given))
                        .expected("no task for " + given.to(), Tasks.name(given)).upTo(shift.trace(), given);
                throw new MasterStory(shift).silence(wrong, given.to(), given.time()).because(given, MasterStory.assignment(given));
            }
        }
    }

    /** From this time on, no task is lost or given up. */
    static void avoidTheBusy(Shift shift, Duration from) {
        var previous = new HashMap<NodeId, Event>();
        for (Event given : duringJob(shift)) {
            Event before = given.time() < from.toNanos() ? null : previous.put(given.to(), given);
            if (before == null) continue;
            boolean isDone = shift.tasks().done().stream()
                    .anyMatch(e -> e.from().equals(given.to()) && before.seq() < e.seq() && e.seq() < given.seq());
            if (isDone) continue;
            String busy = given.to() + " was still running " + Tasks.name(before) + ".";
            throw broken("busy-worker-gets-task", "A busy worker gets a task.",
                    busy).expected("one task at a time", "two").upTo(shift.trace(), before, given)
                    .because(before, MasterStory.assignment(before)).because(given, busy);
        }
    }

    static void haveNewFiles(Shift shift) {
        var byFile = new HashMap<String, Event>();
        for (Event given : duringJob(shift)) {
            String file = MasterStory.field(given, "file");
            Event before = file.isEmpty() ? null : byFile.put(file, given);
            if (before == null) continue;
            throw broken("two-executions-share-file", "Two executions share a file.", "Both were told to append to " + file + ".")
                    .expected("a new file name", file).upTo(shift.trace(), before, given)
                    .because(before, "This execution got " + file + ".").because(given, "This one got the same file.");
        }
    }

    static void areNeeded(Shift shift) {
        for (Event given : duringJob(shift)) MasterExercise.isNeeded(shift, given);
    }

    /** Heartbeats stop when the job is over, so what a master does after that means nothing. */
    private static List<Event> duringJob(Shift shift) {
        return shift.tasks().given().stream().filter(e -> shift.finished() == null || e.time() < shift.finished().toNanos()).toList();
    }
}

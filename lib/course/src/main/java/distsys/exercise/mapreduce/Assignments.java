package distsys.exercise.mapreduce;

import static distsys.judge.grade.Violation.broken;

import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/** Rules about who gets which task, which a master can break and still finish the job. */
final class Assignments {

    private Assignments() {}

    static void avoidTheDead(Shift shift) {
        avoid(shift, given -> shift.tasks().contact().isDead(given.to(), given));
    }

    /** Stricter, but only for a {@link Plan} in which no task is waiting between a crash and its timeout, and no worker restarts. */
    static void avoidTheCrashed(Shift shift) {
        List<Event> crashes = shift.trace().keptOfKind(Kind.CRASH);
        avoid(shift, given -> crashes.stream().anyMatch(crash -> crash.seq() < given.seq() && crash.node().equals(given.to())));
    }

    private static void avoid(Shift shift, Predicate<Event> goesToTheDead) {
        for (Event given : duringJob(shift)) {
            if (!goesToTheDead.test(given)) continue;
            var wrong = broken("dead-worker-gets-task", "A dead worker gets a task.",
                    "Long after its last message, " + MasterStory.assignment(given))
                    .expected("no task for " + given.to(), Tasks.name(given)).upTo(shift.trace(), given);
            throw new MasterStory(shift).silence(wrong, given.to(), given.time()).because(given, MasterStory.assignment(given));
        }
    }

    static void avoidTheBusy(Shift shift) {
        var previous = new HashMap<NodeId, Event>();
        for (Event given : duringJob(shift)) {
            Event before = previous.put(given.to(), given);
            if (before == null || !shift.tasks().contact().isRunning(before, given)) continue;
            String busy = given.to() + " was still running " + Tasks.name(before) + ".";
            throw broken("busy-worker-gets-task", "A busy worker gets a task.",
                    busy).expected("one task at a time", "two").upTo(shift.trace(), before, given)
                    .because(before, MasterStory.assignment(before)).because(given, busy);
        }
    }

    /** While a task's only execution is running, there is no second one for a minute, whatever happens to other workers. */
    static void areNotEarly(Shift shift) {
        Contact contact = shift.tasks().contact();
        var latest = new HashMap<String, Event>();
        var shared = new HashSet<String>();
        for (Event given : duringJob(shift)) {
            String task = Tasks.name(given);
            Event first = latest.put(task, given);
            if (first == null || contact.loss(first.to(), first, given) != null || !shared.add(task)) continue;
            if (given.time() - first.time() >= MasterExercise.LATE - MasterExercise.ROUNDING) continue;
            if (!contact.isRunning(first, given) || !shift.tasks().reports(task, given).isEmpty()) continue;
            var wrong = broken("task-given-out-again", "A task was given out again too early.",
                    "At " + Times.text(first.time()) + " " + MasterStory.assignment(first) + " It was still running that task at "
                    + Times.text(given.time()) + ", when " + given.to() + " got it, too.")
                    .expected("a minute in between", Times.text(given.time() - first.time())).upTo(shift.trace(), first, given);
            throw new MasterStory(shift).repeated(wrong, first, given);
        }
    }

    static void haveNewFiles(Shift shift) {
        var byFile = new HashMap<String, Event>();
        for (Event given : duringJob(shift)) {
            String file = MasterStory.field(given, "file");
            Event before = file.isEmpty() ? null : byFile.put(file, given);
            if (before != null) throw sharedFile(shift.trace(), before, given);
        }
    }

    static Violation sharedFile(Trace trace, Event before, Event given) {
        String file = MasterStory.field(given, "file");
        return broken("two-executions-share-file", "Two executions share a file.", "Both were told to append to " + file + ".")
                .expected("a new file name", file).upTo(trace, before, given)
                .because(before, "This execution got " + file + ".").because(given, "This one got the same file.");
    }

    static void areNeeded(Shift shift) {
        for (Event given : duringJob(shift)) isNeeded(shift, given);
    }

    /** Only what is lost is done again. */
    private static void isNeeded(Shift shift, Event given) {
        Event renamed = shift.tasks().renamed(given), mapped = shift.tasks().kept(Tasks.name(given), given);
        boolean isKept = mapped != null;
        if (renamed == null && !isKept) return;
        String why = isKept ? mapped.from() + " had reported it as done at " + Times.text(mapped.time())
                + ", and had neither restarted nor missed a heartbeat since."
                : "the master had renamed its result at " + Times.text(renamed.time()) + ", and a shared file survives a crash.";
        throw broken("task-done-again", "A task is done again although nothing of it was lost.",
                "At " + Times.text(given.time()) + " " + given.to() + " got "
                + Tasks.name(given) + ". But " + why).upTo(shift.trace(), isKept ? mapped : renamed, given)
                .expected("no new execution", "one at " + given.to())
                .because(isKept ? mapped : renamed, "This result of " + Tasks.name(given) + " was not lost.")
                .because(given, given.to() + " got that task again.");
    }

    /** Heartbeats stop when the job is over, so what a master does after that means nothing. */
    static List<Event> duringJob(Shift shift) {
        return shift.tasks().given().stream().filter(e -> shift.finished() == null || e.time() < shift.finished().toNanos()).toList();
    }
}

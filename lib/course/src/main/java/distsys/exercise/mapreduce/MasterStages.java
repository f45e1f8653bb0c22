package distsys.exercise.mapreduce;

import static distsys.exercise.mapreduce.MasterExercise.complete;

import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: the requirements of {@link MasterExercise}, one fault at a time, with hints that need no later stage. */
final class MasterStages {

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the master's messages. Which task is missing, repeated or too early? `Started` can arrive before or after "
                    + "`Submit`.",
            "`receive` updates the fields, and then assigns tasks while a worker is free and `next` has one. `done` moves a "
                    + "worker from `busy` to `free`. `next` skips completed and running tasks, and returns a reduce task only if "
                    + "`mapped.size() == maps`.",
            "On `Done`, call `done(from)` and record the task in `mapped` or `reduced`; after the last part, send `Finished`. "
                    + "In `next`, collect the map numbers and the parts in `busy.values()`, and return the first task that is neither "
                    + "there nor completed."})
    @DisplayName("Two workers complete a small job, and each task runs once")
    void smallJob(Trials<Node<?>> trials) {
        trials.each(trial -> MasterExercise.shares(complete(trial, Plan.small())));
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Compare the tasks that the worker receives with its `Done` messages. Where does the master stop, or run ahead?",
            "A worker is either free or busy, and a heartbeat does not end its task.",
            "When you send a task, remove the worker from `free` and put it in `busy`. Reverse that in `done`. Assign tasks "
                    + "after every message, including `Submit` and `Started`."})
    @DisplayName("A single worker gets one task after another")
    void oneAtATime(Trials<Node<?>> trials) {
        new MasterExercise().alone(trials);
    }

    @Property(kind = Kind.BUDGET, points = 0, hints = {
            "At the marked step, compare `free` and `busy` with the tasks that are not completed.",
            "One message can make several tasks ready: the last map task's `Done` releases all the reduce tasks.",
            "Assign tasks in a loop. In `next`, skip those in `busy`. If `next` returns null, leave the worker in `free`."})
    @DisplayName("No worker is idle while a task is waiting, and no task runs twice")
    void noneIdle(Trials<Node<?>> trials) {
        new MasterExercise().together(trials);
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "n2 crashes during the reduce task. When does your master notice, and where is the map task's output?",
            "Each message from a worker restarts its 20-second timer. When that expires, `lost` must forget the worker, its "
                    + "task and its completed map tasks.",
            "On `Started`, `Alive`, `Done` and `Failed`, call `after(seconds(20), new Silent(from))`. On `Silent`, call "
                    + "`lost` for the worker that it names: remove it from `free` and `busy`, and call "
                    + "`mapped.values().removeIf(worker::equals)`."})
    @DisplayName("After 20 seconds of silence, another worker redoes the dead worker's tasks")
    void deadWorker(Trials<Node<?>> trials) {
        trials.each(trial -> Deadlines.keepsBusy(complete(trial, Plan.diesReducing()), Duration.ofSeconds(30),
                "n2 crashed during its reduce task, and its last heartbeat was at 10 s."));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "n3 crashes while it is free. What do `free` and `mapped` hold after its timer has expired?",
            "A dead worker is not free. The other workers still have their map output.",
            "`lost` must leave the worker in neither `free` nor `busy`, and remove only its own entries from `mapped`."})
    @DisplayName("A dead worker gets no more tasks, and only its own map output is lost")
    void idleDeath(Trials<Node<?>> trials) {
        trials.each(trial -> {
            var shift = new Shift(trial, Plan.diesIdle());
            Assignments.avoidTheCrashed(shift);
            Assignments.areNeeded(complete(trial, shift, Shift.END));
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "n3 waits 30 seconds for a region from n2, which has crashed. What does it send then, and what does your master "
                    + "do?",
            "A worker that sends `Failed` is healthy and free. Its task is waiting again, behind the dead worker's map tasks.",
            "On `Failed`, call `done(from)` without recording a result. In `next`, check `mapped.size() == maps` every time."})
    @DisplayName("A reduce task that cannot fetch a region is run again")
    void failedFetch(Trials<Node<?>> trials) {
        trials.each(trial -> complete(trial, Plan.diesBeforeShuffle()));
    }

    @Property(kind = Kind.BUDGET, points = 0, hints = {
            "n2 pauses during a long task. How long after its last message does your master give up on it?",
            "The timer measures a worker's silence, not the age of its task. Every message restarts the timer, and a heartbeat "
                    + "leaves a busy worker busy.",
            "On `Alive`, `Done` and `Failed`, call `after(seconds(20), new Silent(from))`. On `Alive`, don't change `busy`."})
    @DisplayName("A worker that is silent for less than 20 seconds keeps its task")
    void healthyWorker(Trials<Node<?>> trials) {
        trials.each(trial -> {
            MasterExercise.shares(complete(trial, Plan.nearlyDead()));
            MasterExercise.shares(complete(trial, Plan.silentAfterDone()));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "n2 appends half of its result and crashes. Which file did it write to, and which does n3 write to?",
            "No two executions may share a file, and only a complete file may have a name that begins with `out-`.",
            "In `next`, name the file `\"tmp-\" + files++`. On a reduce task's `Done`, if `reduced.add(task.part())`, send "
                    + "the user `new Rename(task.file(), \"out-\" + task.part())`. Send `Finished` after the last `Rename`."})
    @DisplayName("A half-written file never becomes part of the result")
    void halfWritten(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Shift shift = complete(trial, Plan.diesWriting());
            shift.versions().forEach(version -> MasterExercise.wrong(shift, version));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "A reduce task runs for the second time. Which file does each execution get?",
            "The same worker may get the same part again, so these two do not make a name unique.",
            "In `next`, take the name from a counter: `\"tmp-\" + files++`."})
    @DisplayName("Every execution of a reduce task gets a new file name")
    void newNames(Trials<Node<?>> trials) {
        trials.each(trial -> Assignments.haveNewFiles(complete(trial, Plan.diesBeforeShuffle())));
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "n2 is down for only two seconds, so no timer expires. What do `busy` and `mapped` say about it afterwards?",
            "`Started` means that the worker has no task and no map output. Its half-written shared file still exists.",
            "On `Started`, call `lost(from)` and then add the worker to `free`. Take file names from a counter, not from the "
                    + "worker's name."})
    @DisplayName("A worker that restarts quickly redoes what it has lost")
    void restarted(Trials<Node<?>> trials) {
        trials.each(trial -> complete(trial, Plan.restartsWriting()));
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "A worker is cut off for over 20 seconds, but never crashes. What is its first message afterwards?",
            "It will not send `Started` again. `Alive`, `Done` or `Failed` from a forgotten worker must make it free, but a "
                    + "heartbeat must not free a busy one.",
            "On `Alive`, add the sender to `free` unless it is in `busy`. On `Done`, take the task from the message, since "
                    + "`busy` may have no entry for the sender."})
    @DisplayName("A worker that was wrongly declared dead gets tasks again")
    void reconnected(Trials<Node<?>> trials) {
        trials.each(trial -> {
            var shift = new Shift(trial, Plan.shortOutage());
            Assignments.avoidTheBusy(shift);
            complete(trial, shift, Shift.END);
            complete(trial, Plan.doneFromTheDead());
            complete(trial, Plan.failedFromTheDead());
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "n2 is very slow, but keeps sending heartbeats. What tells your master that its task is a minute old?",
            "Each assignment needs a timer that heartbeats don't restart. When it expires, the task counts as waiting again.",
            "With each task, call `after(seconds(60), new Late(worker))`. On `Late`, add the worker to `late`; `next` ignores "
                    + "such workers' tasks. When a worker is freed or lost, cancel the timer and remove it from `late`."})
    @DisplayName("A free worker gets a straggler's task after a minute")
    void straggler(Trials<Node<?>> trials) {
        Duration joined = Duration.ofMillis(5_300);
        trials.each(trial -> Deadlines.backsUp(complete(trial, Plan.stragglers(1, joined.toMillis())), 1, MasterExercise.LATE, joined));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "n2 needs over a minute for its reduce task. What does your master change when that minute is up?",
            "A slow worker is neither dead nor free. Only its task counts as waiting again.",
            "On `Late`, add the worker to `late`, and call neither `done` nor `lost`."})
    @DisplayName("A slow worker stays busy, and keeps its map output")
    void onlySlow(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Shift shift = complete(trial, Plan.slowReducer());
            Assignments.avoidTheBusy(shift);
            Assignments.areNeeded(shift);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Two workers report the same part while the other part is still running. What does the second `Done` change?",
            "A part is completed only once. A later `Done` for it only frees its worker.",
            "Send `Rename` only if `reduced.add(task.part())` is true, and `Finished` only when `reduced.size() == parts`."})
    @DisplayName("A part that is completed twice counts once")
    void firstResult(Trials<Node<?>> trials) {
        trials.each(trial -> Results.arePublishedOnce(complete(trial, Plan.reducedTwice())));
    }
}

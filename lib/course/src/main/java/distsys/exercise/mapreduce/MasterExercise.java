package distsys.exercise.mapreduce;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.mapreduce.Pair;
import distsys.algo.mapreduce.UserProgram.Version;
import distsys.exercise.mapreduce.Shift.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Shown;
import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import distsys.trace.Event;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Write the master of MapReduce: Dean, Ghemawat 2004, §3.1 to §3.3 and §3.6. Workers and the user's program are given. */
@Asks(id = "22-master", title = "22 · the master", type = Node.class, answer = "MyMaster",
        explanation = "Crashes, late tasks and backups have one answer: a task that is not done is given to a free worker. It may be "
                + "done twice, and only the first result counts. What is left open: the master itself must not fail. The paper's master "
                + "gives up the job in that case.",
        visible = @Runs(seeds = 24, length = 5, nodes = {2, 3}), submission = @Runs(seeds = 200, length = 8, nodes = {2, 3, 5}))
@Stage(id = "assign", title = "Assign tasks", in = MasterStages.class, seeds = 2, checks = {"smallJob", "oneAtATime", "noneIdle"},
        task = "Write `receive`, `done` and `next`. Give every free worker one task that is neither running nor completed. Reduce "
                + "tasks wait for all map tasks. Send the user `Finished` once every `out-` file is complete. "
                + "Ignore messages not listed here.",
        calls = {"Submit(maps, parts): the job, from the user; tasks are numbered from 0",
                "Started(): the sender is a free worker; it may arrive before Submit",
                "Done(task): the sender has completed this MapTask or ReduceTask",
                "free.pollFirst(): takes a worker out of free, and returns it",
                "new MapTask(number, parts): a task to send to a worker",
                "new ReduceTask(part, mapped, \"out-\" + part): a task that appends its result to that file",
                "send(user, new Finished()): ends the job"},
        rules = {@Rule(value = "Every free worker gets a waiting task", mutant = "InRounds"),
                @Rule(value = "It gets only one", mutant = "AllAtOnce"),
                @Rule(value = "A running task is not waiting", mutant = "Twice"),
                @Rule(value = "Reduce tasks wait until all map tasks are completed", mutant = "ReducesEarly"),
                @Rule(value = "A reduce task names its file", mutant = "NoFile"),
                @Rule(value = "The user gets Finished", mutant = "NeverDone"),
                @Rule(value = "By then, every out- file is complete", mutant = "Hasty"),
                @Rule(value = "Other messages are ignored", mutant = "RejectsHeartbeats")})
@Stage(id = "crashes", title = "Dead workers", in = MasterStages.class, seeds = 1,
        checks = {"deadWorker", "idleDeath", "failedFetch", "healthyWorker"},
        task = "Workers now crash and stay down. After 20 seconds without a message from one, call `lost`: it gets no more "
                + "tasks, and its running task and completed map tasks must be redone. On `Failed`, free the sender.",
        calls = {"Alive(): a worker's heartbeat, every five seconds",
                "after(seconds(20), new Silent(worker)): starts or restarts that timer",
                "mapped.values().removeIf(worker::equals): removes all of that worker's entries",
                "Failed(task): the sender could not fetch a region, and gave up its reduce task"},
        rules = {@Rule(value = "A worker is dead after 20 seconds of silence", mutant = "Sluggish"),
                @Rule(value = "It is not dead any sooner", mutant = "AlmostPatient"),
                @Rule(value = "A report ends a silence, too", mutant = "OnlyHeartbeats"),
                @Rule(value = "A dead worker gets no more tasks", mutant = "DeadStaysFree"),
                @Rule(value = "Its running task is redone", mutant = "KeepsTask"),
                @Rule(value = "Its completed map tasks are redone", mutant = "KeepsMaps"),
                @Rule(value = "Those of other workers are not", mutant = "RedoesAllMaps"),
                @Rule(value = "Failed frees its sender", mutant = "IgnoresFailed")})
@Stage(id = "files", title = "Complete files", in = MasterStages.class, seeds = 1, checks = {"halfWritten", "newNames"},
        task = "A worker can crash with its file half written. Give every execution of a reduce task a new temporary file name. "
                + "When a part is completed, rename its file. As in stage 1, `Finished` comes last.",
        calls = {"send(user, new Rename(task.file(), \"out-\" + task.part())): gives the file its final name, atomically"},
        rules = {@Rule(value = "A file gets its final name only by a rename", mutant = "NoRename"),
                @Rule(value = "Every execution gets a new file name", mutant = "OneFile"),
                @Rule(value = "That holds even if the same worker tries again", mutant = "NamesByWorker")})
@Stage(id = "returns", title = "Workers return", in = MasterStages.class, checks = {"restarted", "reconnected", "crashes", "whole"},
        task = "A worker that sends `Started` again is free, but has lost its task and map output. One that was declared dead "
                + "may send `Alive`, `Done` or `Failed`: take it back. A heartbeat must not free a busy worker.",
        rules = {@Rule(value = "A worker that sends Started again is free", mutant = "OnlyOnce"),
                @Rule(value = "It has lost its task", mutant = "KeepsTaskOnRestart"),
                @Rule(value = "It has lost its map output", mutant = "KeepsMapsOnRestart"),
                @Rule(value = "A worker that was declared dead may send Alive", mutant = "NeverTakesBack"),
                @Rule(value = "It may send Done", mutant = "DoneOnlyIfBusy"),
                @Rule(value = "It may send Failed", mutant = "FailedOnlyIfBusy"),
                @Rule(value = "A heartbeat does not free a busy worker", mutant = "ReturnsAgainAndAgain")})
@Stage(id = "backups", title = "Backup tasks", in = MasterStages.class, seeds = 2,
        checks = {"straggler", "onlySlow", "firstResult", "slow"},
        task = "When a task has run for 60 seconds, give it to one more worker, as soon as one is free. The first result counts. "
                + "The slow worker stays busy, and keeps its map output.",
        calls = {"after(seconds(60), new Late(worker)): a timer for the task that this worker has just been given",
                "cancel(new Late(worker)): stops that timer"},
        rules = {@Rule(value = "A task that has run for 60 seconds gets a backup", mutant = "Hesitant"),
                @Rule(value = "It gets none before that", mutant = "Eager"),
                @Rule(value = "It goes to only one more worker", mutant = "BackupsForAll"),
                @Rule(value = "It starts as soon as a worker is free", mutant = "OneChance"),
                @Rule(value = "Only the first result counts", mutant = "CountsReports"),
                @Rule(value = "The slow worker stays busy", mutant = "FreesTheSlow"),
                @Rule(value = "It keeps its map output", mutant = "DropsSlowOutput")})
public final class MasterExercise implements Exercise {

    private static final String GAVE = "did your master give a worker a task";
    /** For so long a worker may be without a task: a master may look for free workers now and then. In nanoseconds. */
    private static final long IDLE = 1_000_000_000L;
    /** After this time a second worker may have the task, in nanoseconds. */
    static final long LATE = 60_000_000_000L;
    /** After this time a silent worker is dead, in nanoseconds. */
    static final long SILENT = 20_000_000_000L;
    /** A master may round its clock, and may look at it only with each heartbeat. In nanoseconds. */
    static final long ROUNDING = 100_000_000L, SLACK = 6_000_000_000L;
    /** So many events of a run that does not end are shown. */
    private static final int BEGINNING = 60;

    @Override public Search<?, ?> search() {
        return Search.of(MasterSearch::run).onlyIf(MasterSearch::isFair).steps(80_000)
                .checking("crashes", (trial, run) -> run.recovers(trial)).checking("whole", run -> publishes(run.shift()))
                .checking("slow", MasterSearch::backsUp);
    }

    @Override public Description view() {
        List<Description.Rule> labels = List.of(label("MapTask", "map {number}"), label("ReduceTask", "reduce {part}"),
                label("Done", "Done"), label("Failed", "Failed"), label("Fetch", "fetch"), label("Pieces", "regions"),
                label("Write", "append to {file}"), label("Rename", "rename to {to}"));
        List<MessagePattern> routine = Stream.of("Alive", "Written", "Stop").map(MessagePattern::of).toList();
        // The default cards would show the master's counters and the workers' byte counts.
        List<Description.Row> rows = List.of(row("free", "{free}"), row("busy", "{busy.keys}"), row("mapped", "{mapped}"),
                row("reduced", "{reduced}"), row("files", "{files.keys} | {files}"), row("map output", "{regions.keys}"));
        return new Description(null, "n0 is your master. n1 is the user, and holds the shared files. The other nodes are workers.",
                new Description.Cards(null, null, null, rows), new Description.Messages(labels, List.of(), routine, List.of(), null),
                new Description.Places(List.of(), Map.of(), List.of(), Map.of("n0", "master", "n1", "user")),
                Description.NONE.focus(), List.of());
    }

    @Override public Shown picture(Trace failing, List<Description.Mark> marks) {
        // An answer that throws has no marks; the line that threw says more than a picture.
        return marks.isEmpty() ? null : WorkerLanes.of(failing, marks.getLast());
    }

    private static Description.Row row(String label, String value) {
        return new Description.Row(label, Template.of(value));
    }

    private static Description.Rule label(String message, String words) {
        return new Description.Rule(MessagePattern.of(message), Template.of(words));
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A worker gets one task after another", mutant = "AllAtOnce"),
            @Rule(value = "Finished follows when every part of the result has its name", mutant = "Hasty")},
            hints = {
                "Follow the master's messages in order. Where does it first stop, or run ahead of the worker?",
                "A worker has one task at a time. Reduce tasks wait for all map tasks, and Finished waits until every part has its final "
                        + "name.",
                "After every message, give a free worker the next() task. On Done, free it and record the result. Send the user a Rename "
                        + "for each reduced part, and Finished after the last."})
    @DisplayName("With one worker the result is complete when the master says so")
    void alone(Trials<Node<?>> trials) {
        trials.ifNever(GAVE).andOnce(trial -> complete(trial, Plan.smallest(1))).each(trial -> {
            Shift shift = complete(trial, World.ALONE, Shift.END);
            List<Event> given = shift.tasks().given(), done = shift.tasks().done();
            for (int i = 1; i < given.size(); i++) {
                Event next = given.get(i);
                if (done.size() >= i && done.get(i - 1).seq() < next.seq()) continue;
                throw broken("worker-got-task", "A worker got a task while it had one.",
                        "At " + Times.text(next.time()) + " " + next.to() + " got "
                        + Tasks.name(next) + ", and it had not yet done all that it had been given before.")
                        .upTo(shift.trace(), given.get(i - 1), next)
                        .expected("one task at a time", "two").because(next, next.to() + " had not yet reported its previous task.");
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "No worker is idle while there is a task for it", mutant = "InRounds"),
            @Rule(value = "This holds for any number of workers", mutant = "FewWorkers"),
            @Rule(value = "No task is given out twice", mutant = "Twice"),
            @Rule(value = "This holds for any number of tasks", mutant = "BoxedNumbers"),
            @Rule(value = "A worker that has been silent for less than 20 seconds is not dead", mutant = "Nervous"),
            @Rule(value = "Not even after 19 seconds", mutant = "AlmostPatient"),
            @Rule(value = "A report ends a silence, too", mutant = "OnlyHeartbeats")},
            hints = {
                "At the failure, compare free and busy with the tasks that are not done.",
                "A free worker gets any task that is ready, and neither done nor running. A worker is dead only after 20 s of silence.",
                "After every message, hand out tasks in a loop while a worker is free and next() has one. Skip the tasks in busy. "
                        + "Restart a worker's Silent timer whenever you hear from it."})
    @DisplayName("Several workers share the tasks: none of them is idle for long, and no task is given out twice")
    void together(Trials<Node<?>> trials) {
        var ends = new LongSummaryStatistics();
        trials.ifNever(GAVE).andOnce(trial -> {
            for (Plan plan : List.of(Plan.smallest(5), Plan.nearlyDead(), Plan.silentAfterDone(), Plan.manyReducers(),
                    Plan.manyWorkers(), Plan.manyMaps(), Plan.manyParts())) {
                shares(complete(trial, plan));
            }
        }).each(trial -> {
            Shift shift = complete(trial, World.TOGETHER, Shift.END);
            shares(shift);
            ends.accept(shift.finished().toNanos());
            noteSlowest(trials, ends);
        });
    }

    private static void noteSlowest(Trials<?> trials, LongSummaryStatistics ends) {
        trials.note("Your slowest job in a random run took " + Times.text(ends.getMax()) + "; the limit is "
                + Times.text(Shift.END) + ".");
    }

    static void shares(Shift shift) {
        var known = new TreeMap<String, Event>();
        for (Event e : shift.tasks().given()) {
            if (e.time() > shift.finished().toNanos()) break;           // then there are no more heartbeats
            Event before = known.putIfAbsent(Tasks.name(e), e);
            if (before == null) continue;
            var wrong = broken("task-given-out-twice", "A task was given out twice.",
                    "At " + Times.text(e.time()) + " " + e.to() + " got " + Tasks.name(e) + ". But "
                    + before.to() + " had got it at " + Times.text(before.time())
                    + ", and no worker had crashed, become slow, or been silent for 20 s.").upTo(shift.trace(), before, e)
                    .expected("one execution", "two");
            throw new MasterStory(shift).repeated(wrong, before, e);
        }
        noneIdle(shift, shift.tasks().given().getFirst());
        for (Event e : shift.tasks().done()) noneIdle(shift, e);
    }

    /** From this event on no worker is idle for long while there is a task for it. */
    private static void noneIdle(Shift shift, Event event) {
        long from = event.time(), to = from + IDLE;
        String task = shift.tasks().waiting(from, to);
        NodeId worker = task.isEmpty() ? null : shift.tasks().idle(from, to);
        if (worker == null) return;
        var wrong = broken("worker-idle-while-task", "A worker is idle while there is a task for it.",
                "At " + Times.text(from) + " " + worker + " had no task, and " + task
                + " was waiting. One second later nothing had changed.").upTo(shift.trace(), shift.trace().lastBy(to));
        throw new MasterStory(shift).idle(wrong, worker, from, to, task);
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 4, rules = {
            @Rule(value = "A worker that has been silent for 20 seconds is dead, and its task is done again", mutant = "KeepsTask"),
            @Rule(value = "This happens after 20 seconds, not much later", mutant = "Sluggish"),
            @Rule(value = "It happens to a reduce task, too", mutant = "KeepsReduce"),
            @Rule(value = "A dead worker gets no tasks, even if it was free", mutant = "DeadStaysFree"),
            @Rule(value = "The output of its finished map tasks is lost, and they are done again", mutant = "KeepsMaps"),
            @Rule(value = "The output of the other workers is not lost, and is not made again", mutant = "RedoesAllMaps"),
            @Rule(value = "A finished reduce task is not lost with its worker", mutant = "RedoesReduces"),
            @Rule(value = "A worker that starts again gets tasks again", mutant = "OnlyOnce"),
            @Rule(value = "It gets them however often it has crashed", mutant = "Blacklists"),
            @Rule(value = "It gets them however many of its tasks have failed", mutant = "BlacklistsFailures"),
            @Rule(value = "A worker that was considered dead and sends Alive gets tasks again", mutant = "NeverTakesBack"),
            @Rule(value = "A reduce task that a worker gives up is done again", mutant = "IgnoresFailed"),
            @Rule(value = "No new reduce task starts until the lost map tasks are redone", mutant = "ReducesAnyway"),
            @Rule(value = "Running reduce tasks carry on when another worker dies", mutant = "RestartsReduces"),
            @Rule(value = "A completed map task is redone only if its worker has restarted or timed out", mutant = "DistrustsAll"),
            @Rule(value = "A heartbeat does not free a busy worker", mutant = "ReturnsAgainAndAgain"),
            @Rule(value = "The result of a forgotten worker is accepted", mutant = "IgnoresDeadResults"),
            @Rule(value = "Failed frees a forgotten worker", mutant = "IgnoresDeadFailure"),
            @Rule(value = "A Done for a completed map task frees its worker", mutant = "IgnoresLaterMap"),
            @Rule(value = "So does a Done for a completed part", mutant = "IgnoresLaterReduce")},
            hints = {
                "Find the workers that crashed or fell silent. What were they running, what had they finished, and what was given out "
                        + "again?",
                "A dead or restarted worker loses its running task and its map output. Finished reduce tasks and other workers' output "
                        + "survive.",
                "On Started, or after 20 s of silence, remove the worker from free, busy and mapped. Free it again on Started, or on "
                        + "Alive if it is not busy. On Failed, free both the worker and its task."})
    @DisplayName("Workers crash or are cut off, some come back, and eventually the result is complete")
    void crashes(Trials<Node<?>> trials) {
        var ends = new LongSummaryStatistics();
        trials.andThen(SoloJobs.RUNS.judging(trials, "crashes"));
        trials.ifNever(GAVE).andOnce(MasterExercise::recovers).each(trial -> {
            Shift shift = complete(trial, World.CRASHES, Shift.END);
            long end = shift.finished().toNanos();
            ends.accept(end);
            noteSlowest(trials, ends);
            if (shift.trace().ofKind(distsys.trace.Kind.CRASH).stream().anyMatch(e -> e.time() < end)) trial.saw("a crash before the end");
            if (shift.hadCut(shift.finished())) trial.saw("a worker that is cut off");
            Tasks tasks = shift.tasks();
            forgetsNoOthers(shift);
            // Only map tasks: a reduce task may have to wait for lost map output.
            var overdue = tasks.overdue(end, IDLE, (e, at) -> e.type().equals("MapTask") && e.time() <= at
                    && at - tasks.lastHeard(e.to(), at) >= SILENT + SLACK);
            if (overdue != null) {
                long silent = tasks.lastHeard(overdue.given().to(), overdue.heartbeat().time());
                throw waits("task-stays-with-dead-worker", "A task stays with a dead worker.",
                        shift, overdue, "The master last heard from it at " + Times.text(silent) + ".");
            }
            forgetsTheLost(shift);
        });
    }

    private static void recovers(Trial<Node<?>> trial) {
        Deadlines.keepsBusy(complete(trial, Plan.diesReducing()), Duration.ofSeconds(30),
                "n2 crashed during its reduce task, and its last heartbeat was at 10 s.");
        Deadlines.keepsBusy(complete(trial, Plan.restarts()), Duration.ofSeconds(3), "The only worker crashed and restarted many times.");
        Deadlines.keepsBusy(complete(trial, Plan.longOutage()), Duration.ofSeconds(999),
                "The only worker was cut off twice, the second time for a quarter of an hour.");
        Shift done = complete(trial, Plan.doneFromTheDead());
        Results.areAccepted(done);
        Deadlines.keepsBusy(done, Duration.ofSeconds(41), "The only worker was cut off, and kept working.");
        Deadlines.keepsBusy(complete(trial, Plan.failedFromTheDead()), Duration.ofMillis(37_300),
                "n2 crashed, and n3 was cut off while it waited for a region.");
        Assignments.avoidTheBusy(complete(trial, Plan.shortOutage()));
        Assignments.areNotEarly(complete(trial, Plan.bystanderDies()));
        Assignments.areNeeded(complete(trial, Plan.fetchFails()));
        complete(trial, Plan.mappedTwice());
        complete(trial, Plan.backupDies());
    }

    /** The master relies neither on a dead worker nor on lost output. */
    static void forgetsTheLost(Shift shift) {
        Assignments.avoidTheDead(shift);
        Results.areNotLost(shift);
    }

    /** A worker that stays in contact keeps its task and its map output. */
    static void forgetsNoOthers(Shift shift) {
        Assignments.areNeeded(shift);
        Assignments.avoidTheBusy(shift);
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A file of the result is complete whenever a reader looks at it", mutant = "NoRename"),
            @Rule(value = "A task that is done twice is in the result once", mutant = "OneFile"),
            @Rule(value = "It counts once towards Finished, too", mutant = "CountsReports"),
            @Rule(value = "Every execution of a reduce task gets a new file name", mutant = "ReusesFailedName"),
            @Rule(value = "A part is renamed at its first Done", mutant = "RenamesAtEnd"),
            @Rule(value = "A later Done for that part causes no Rename", mutant = "RenamesTwice"),
            @Rule(value = "Nor does it cause another Finished", mutant = "FinishesTwice")},
            hints = {
                "Look at the file in the report. Which attempts wrote to it, and when did it get its name, if at all?",
                "An attempt can stop halfway, or run beside another. So each writes its own file, and an atomic rename publishes it.",
                "Once all maps are done, give every ReduceTask a new temporary file name. Send Rename on a part's first Done only, and "
                        + "Finished when reduced holds all parts."})
    @DisplayName("At any time, a reader sees either a complete file of the result or no file")
    void whole(Trials<Node<?>> trials) {
        trials.andThen(SoloJobs.RUNS.judging(trials, "whole"));
        trials.ifNever("was there a file of the result").andOnce(trial -> {
            var shift = new Shift(trial, Plan.reducedTwice());
            publishes(shift);
            if (shift.finished() != null) hasAllFiles(shift);
            for (Plan plan : List.of(Plan.slowReducer(), Plan.diesBeforeShuffle())) publishes(new Shift(trial, plan));
        }).each(trial -> {
            for (World world : List.of(World.CRASHES, World.SLOW)) {
                Shift shift = Shift.of(trial, world);
                if (!shift.versions().isEmpty()) trial.acted();
                publishes(shift);
            }
        });
    }

    private static void publishes(Shift shift) {
        for (Version v : shift.versions()) wrong(shift, v);
        Assignments.haveNewFiles(shift);
        Results.arePublishedOnce(shift);
    }

    @Order(5)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A task that has been running for a minute is given to another worker", mutant = "Patient"),
            @Rule(value = "Not before a minute has passed", mutant = "Impatient"),
            @Rule(value = "Nor much later, if a worker is free", mutant = "Hesitant"),
            @Rule(value = "If no worker is free then, it goes to the first one that is", mutant = "OneChance"),
            @Rule(value = "The minute starts again with each task", mutant = "OnceLateAlwaysLate"),
            @Rule(value = "It is given to one more worker, not to several", mutant = "BackupsForAll"),
            @Rule(value = "The slow worker stays busy", mutant = "FreesTheSlow"),
            @Rule(value = "It keeps its map output", mutant = "DropsSlowOutput"),
            @Rule(value = "The first result of a map task counts", mutant = "LastResult"),
            @Rule(value = "A worker that is forgotten is no longer late", mutant = "LateAfterRestart")},
            hints = {
                "Find the task that ran longest. When was it given out, when again, and who was free?",
                "After a minute, a task gets one backup, as soon as a worker is free. The first result counts.",
                "Set a 60 s Late timer with each task, and add the worker to late when it fires. In next(), a task is taken only if a "
                        + "worker that is not late runs it. Clear the timer and the mark in done(…)."})
    @DisplayName("A worker that has become very slow does not hold up the others: after a minute one more worker gets its task")
    void slow(Trials<Node<?>> trials) {
        trials.andThen(SoloJobs.RUNS.judging(trials, "slow"));
        trials.ifNever(GAVE).andOnce(trial -> {
            // The heartbeats of the workers that join wake the master just after the minute.
            Deadlines.backsUp(complete(trial, Plan.stragglers(2, 5_300)), 2, LATE, Duration.ofMillis(5_300));
            Deadlines.backsUp(complete(trial, Plan.stragglers(1, 100_300)), 1, LATE, Duration.ofMillis(100_300));
            forgetsNoOthers(complete(trial, Plan.slowReducer()));
            Results.areTheFirst(new Shift(trial, Plan.mappedTwice()));
            Assignments.areNotEarly(new Shift(trial, Plan.restartsLate()));
        }).each(trial -> {
            Shift shift = complete(trial, World.SLOW, Shift.SOON);
            trials.note("Last run: the job finished at " + Times.text(shift.finished()) + "; the limit is "
                    + Times.text(Shift.SOON) + ".");
            var last = new TreeMap<String, Event>();
            for (Event e : shift.tasks().given()) {
                if (e.time() > shift.finished().toNanos()) break;
                String task = Tasks.name(e);
                Event before = last.put(task, e);
                if (before == null || e.time() - before.time() >= LATE - ROUNDING) continue;
                if (shift.tasks().hasFailed(task, before.time(), e.time())) continue;
                if (shift.tasks().given().stream().anyMatch(first -> first.seq() < before.seq() && Tasks.name(first).equals(task)
                        && !shift.tasks().hasFailed(task, first.time(), e.time()))) {
                    var wrong = broken("late-task-given-several", "A late task was given to several more workers.",
                            "At " + Times.text(before.time()) + " " + before.to()
                            + " got " + task + " as a backup, and at " + Times.text(e.time()) + " " + e.to() + " got it, too.")
                            .expected("one more worker", "at least two").upTo(shift.trace(), before, e);
                    throw new MasterStory(shift).repeated(wrong, before, e).because(before, "This was already a backup.");
                }
                var wrong = broken("task-given-out-again", "A task was given out again too early.",
                        "At " + Times.text(before.time()) + " " + before.to() + " got " + task
                        + ", and at " + Times.text(e.time()) + " " + e.to() + " got it, too.")
                        .expected("a minute in between", Times.text(e.time() - before.time())).upTo(shift.trace(), before, e);
                throw new MasterStory(shift).repeated(wrong, before, e);
            }
            var overdue = shift.tasks().overdue(shift.finished().toNanos(), IDLE, (e, at) -> at - e.time() >= LATE + SLACK
                    && shift.tasks().given().stream().noneMatch(other -> other.seq() < e.seq() && Tasks.name(other).equals(Tasks.name(e))));
            if (overdue != null) {
                throw waits("late-task-not-given", "A late task is not given to another worker.", shift, overdue, "It did not finish it.");
            }
        });
    }

    private static Violation waits(String id, String headline, Shift shift, Tasks.Overdue overdue, String why) {
        Event given = overdue.given(), beat = overdue.heartbeat();
        var wrong = broken(id, headline,
                "At " + Times.text(given.time()) + " " + given.to() + " got " + Tasks.name(given) + ". " + why + " At "
                + Times.text(beat.time()) + " " + beat.from() + " was free, and did not get this task.").upTo(shift.trace(), given, beat)
                .expected("the task for a free worker", "no new execution");
        return new MasterStory(shift).silence(wrong, given.to(), beat.time())
                .because(given, MasterStory.assignment(given)).because(beat, beat.from() + " was free.")
                .overdue(given.time(), beat.time(), Tasks.name(given) + " was neither completed nor given to another worker");
    }

    private static Shift complete(Trial<Node<?>> trial, World world, Duration by) {
        return complete(trial, Shift.of(trial, world), by);
    }

    static Shift complete(Trial<Node<?>> trial, Plan plan) {
        return complete(trial, new Shift(trial, plan), Shift.END);
    }

    /** The run, if its result was complete when the master said so, and that was by this time. */
    static Shift complete(Trial<Node<?>> trial, Shift shift, Duration by) {
        if (!shift.tasks().given().isEmpty()) trial.acted();
        if (shift.isEndless()) {
            throw broken("nodes-talk-without-end", "The nodes talk without end.",
                    "After " + shift.trace().total() + " events, at " + Times.text(shift.trace().end())
                    + ", the run was cut. Here is how it begins.").beginning(shift.trace(), BEGINNING);
        }
        Duration finished = shift.finished();
        if (finished == null || finished.compareTo(by) > 0) {
            String said = finished == null ? "never said" : "said only at " + Times.text(finished);
            var wrong = broken(finished == null ? "job-not-end" : "job-takes-too-long",
                    finished == null ? "The job does not end." : "The job takes too long.",
                    "By " + Times.text(by)
                    + " the result should be complete; the master " + said + " that it is.")
                    .expected("Finished by " + Times.text(by), finished == null ? "no Finished" : Times.text(finished))
                    .in(shift.trace());
            throw new MasterStory(shift).stalled(wrong, by.toNanos());
        }
        hasAllFiles(shift);
        return shift;
    }

    private static void hasAllFiles(Shift shift) {
        Duration finished = shift.finished();
        var there = new TreeMap<String, Version>();
        for (Version v : shift.versions()) if (v.at().compareTo(finished) <= 0) there.put(v.file(), v);
        for (String file : shift.files()) {
            if (there.containsKey(file)) continue;
            var wrong = broken("part-result-missing", "A part of the result is missing.", "The master said at " + Times.text(finished)
                    + " that the result is complete, and "
                    + file + " is not there.").expected(shift.right(file), "no file")
                    .upTo(shift.trace(), shift.trace().lastBy(finished.toNanos()));
            throw new MasterStory(shift).missingFile(wrong, file);
        }
        there.values().forEach(v -> wrong(shift, v));
    }

    static void wrong(Shift shift, Version version) {
        List<Pair<Integer>> right = shift.right(version.file());
        if (version.lines().equals(right)) return;
        String what = right == null ? ", but there is no such part." : ". On one machine it would have " + right + ".";
        var wrong = broken("result-wrong", "The result is wrong.",
                "At " + Times.text(version.at()) + " " + version.file() + " had " + version.lines() + what)
                .expected(right == null ? "no such file" : right, version.lines())
                .upTo(shift.trace(), shift.trace().lastBy(version.at().toNanos()));
        throw new MasterStory(shift).wrongFile(wrong, version.file(), version.at().toNanos());
    }
}

package distsys.exercise.mapreduce;

import static distsys.exercise.mapreduce.MasterStory.field;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.mapreduce.UserProgram;
import distsys.exercise.Find;
import distsys.exercise.Referee;
import distsys.exercise.mapreduce.SoloJobs.Job;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The master's guarantees are that the job ends, and that its files are complete. The rules about
 * who gets which task only save time and work, so breaking one of those earns a note.
 */
final class MasterReferee extends Referee {

    private static final int USER = 1;
    private static final String TIMEOUT = "A worker is dead only after 20 s of silence, so restart "
            + "its Silent timer on every message.";

    /** A free worker has just been heard while a task is waiting. */
    private record Vacancy(NodeId worker, String task, long since) {
        long due() {
            return since + Deadlines.PROMPT;
        }
    }

    private final Job job;
    private final MasterLedger ledger;
    /** By file name, the assignment that has it. */
    private final Map<String, Event> writers = new HashMap<>();
    /** By the name of a complete file, the final name of its part. */
    private final Map<String, String> complete = new HashMap<>();
    private final Set<String> published = new HashSet<>();
    /** Null if there is none. */
    private Vacancy vacancy;
    private boolean isFinished;

    MasterReferee(Trace trace, Job job) {
        super(trace);
        this.job = job;
        ledger = new MasterLedger(job.maps(), job.parts());
    }

    @Override protected void heard(Event message) {
        if (message.from().index() == USER) return;
        checkVacancy(message.time());
        if (!isFinished && message.time() > job.deadline().toNanos()) {
            fail("crashes", stalled(message));
        }
        ledger.heard(message);
        if (message.type().equals("Done") && ledger.isReduced(Tasks.name(message))) {
            var task = message.message().part("task");
            complete.put(task.text("file"), UserProgram.name((int) task.number("part")));
        }
        dropVacancyIfFilled();
        if (vacancy != null || !ledger.isFree(message.from())) return;
        List<String> waiting = ledger.waiting(message.time(), message.time() + Deadlines.PROMPT);
        if (waiting.isEmpty()) return;
        vacancy = new Vacancy(message.from(), waiting.getFirst(), message.time());
    }

    @Override protected void sent(Event message) {
        checkVacancy(message.time());
        ledger.forgetTheDead(message.time());
        boolean isForUser = message.to().index() == USER;
        switch (message.type()) {
            case "MapTask", "ReduceTask" -> {
                if (!isForUser && !Tasks.name(message).isEmpty()) assigned(message);
            }
            case "Rename" -> {
                if (isForUser) renamed(message);
            }
            case "Finished" -> {
                if (isForUser) finished(message);
            }
            default -> { }
        }
        dropVacancyIfFilled();
    }

    private void dropVacancyIfFilled() {
        if (vacancy == null) return;
        boolean waits = ledger.waiting(vacancy.since(), vacancy.due()).contains(vacancy.task());
        if (!waits || !ledger.isFree(vacancy.worker())) vacancy = null;
    }

    private void checkVacancy(long now) {
        if (vacancy == null || now <= vacancy.due()) return;
        String idle = vacancy.worker() + " was free and in contact, but got no task for "
                + Times.text(Deadlines.PROMPT) + ", although " + vacancy.task();
        if (ledger.isRunning(vacancy.task())) {
            note("slow", idle + " had been running for over a minute.", "A late task gets a backup "
                    + "as soon as a worker is free. Check that every task gets a Late timer, and "
                    + "that every report frees its sender.");
        } else {
            note("crashes", idle + " was waiting.", "Check that every report frees its sender, "
                    + "and that you forget all the tasks of a dead or restarted worker.");
        }
        vacancy = null;
    }

    private void assigned(Event given) {
        // Heartbeats stop when the job is over, so what a master hands out then means nothing.
        if (ledger.isComplete()) return;
        checkWorker(given);
        checkTask(given);
        if (given.type().equals("ReduceTask")) checkReduce(given);
        ledger.given(given);
    }

    private void checkWorker(Event given) {
        NodeId worker = given.to();
        Event other = ledger.occupation(worker, given.time());
        if (ledger.isDead(worker, given.time())) {
            String silence = Times.text(ledger.silence(worker, given.time()));
            note("crashes", got(given) + " after " + silence + " of silence.",
                    "A worker that has been silent for 20 s gets no more tasks. "
                    + "Start its Silent timer on every message, and remove it from free in lost.");
        } else if (other != null) {
            note("crashes", got(given) + " while it was still running " + Tasks.name(other) + ".",
                    "Only a report, a restart or a timeout ends a worker's task. " + TIMEOUT);
        }
    }

    private void checkTask(Event given) {
        String task = Tasks.name(given);
        Event result = ledger.result(task, given.time());
        Event running = ledger.youngExecution(task, given.time());
        if (ledger.isReduced(task)) {
            note("crashes", got(given) + ", which was already completed.",
                    "The first Done for a part counts, and its file survives any crash.");
        } else if (result != null) {
            note("crashes", got(given) + ", although " + result.from() + " had completed it, and "
                    + "had neither restarted nor timed out since.",
                    "Record the first result of a map task, and keep it while its worker lives. "
                            + TIMEOUT);
        } else if (running != null) {
            note("slow", got(given) + ", although " + running.to() + " was still running it, and "
                    + "had had it for only " + Times.text(given.time() - running.time()) + ".",
                    "A backup waits for 60 s, so whenever you free or forget a worker, remove it "
                            + "from late and cancel its Late timer. " + TIMEOUT);
        }
    }

    private void checkReduce(Event given) {
        String map = ledger.unsourced(given), file = field(given, "file");
        if (map != null) {
            note("crashes", got(given) + " without a source that had the output of " + map + ".",
                    "Remove a dead or restarted worker's entries from mapped, and start no reduce "
                            + "task until mapped is complete again.");
        }
        Event before = writers.put(file, given);
        if (before != null) fail("whole", Assignments.sharedFile(trace, before, given));
    }

    private static String got(Event given) {
        return given.to() + " got " + Tasks.name(given);
    }

    private void renamed(Event rename) {
        String from = field(rename, "from"), to = field(rename, "to");
        if (!to.startsWith("out-")) {
            abstain();
        } else if (!to.equals(complete.get(from))) {
            fail("whole", broken("rename-of-incomplete-file", "The wrong file is published.",
                    "At " + Times.text(rename.time()) + " the master renamed " + from + " to " + to
                    + ", but no worker had reported that file as the result of that part.")
                    .expected("the file of a Done for that part", from).upTo(trace, rename)
                    .because(writers.get(from), "This execution got " + from + ".")
                    .because(rename, "A reader may now see an incomplete file."));
        } else if (!published.add(to)) {
            note("whole", "your master sent a second Rename for " + to + ".",
                    "Only the first Done for a part counts. A later one only frees its worker.");
        }
    }

    private void finished(Event end) {
        if (published.size() < job.parts()) {
            fail("whole", broken("part-result-missing", "A part of the result is missing.",
                    "The master sent Finished at " + Times.text(end.time()) + ", when it had "
                    + "renamed " + published.size() + " of " + job.parts() + " files.")
                    .expected("a Rename for every part first", "Finished").upTo(trace, end)
                    .because(end, "The result was not complete yet."));
        } else if (isFinished) {
            note("whole", "your master sent Finished twice.",
                    "Send it only once, right after the last Rename.");
        }
        isFinished = true;
    }

    private Violation stalled(Event heartbeat) {
        NodeId survivor = job.survivor();
        Event report = Find.last(trace, e -> e.kind() == Kind.DELIVER && e.node().index() == 0
                && e.from().equals(survivor) && !e.type().equals("Alive"));
        return broken("job-not-end", "The job does not end.",
                "From " + Times.text(job.calm()) + " on, " + survivor + " was the only worker. It "
                + "stayed in contact and completed every new task, but the master never said that "
                + "the result is complete.")
                .expected("Finished by " + Times.text(job.deadline()), "no Finished")
                .upTo(trace, heartbeat)
                .because(report, "After this, " + survivor + " sent only heartbeats.")
                .overdue(job.calm().toNanos(), heartbeat.time(), "the master sent no Finished");
    }
}

package distsys.exercise.mapreduce;

import static distsys.exercise.mapreduce.MasterStory.field;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.mapreduce.UserProgram;
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiConsumer;

/** What a master does with the results that workers report. These rules suit any run. */
final class Results {

    private Results() {}

    /** Each part is renamed at its first Done and never again, and there is one Finished. */
    static void arePublishedOnce(Shift shift) {
        var renamed = new HashMap<String, Event>();
        for (Event rename : shift.tasks().renames()) {
            String name = field(rename, "to");
            Event before = renamed.putIfAbsent(name, rename);
            if (before == null) continue;
            throw broken("part-renamed-twice", "A part is renamed twice.",
                    "At " + Times.text(rename.time()) + " the master renamed a second file to "
                    + name + ". Only the first result of a part counts.")
                    .expected("one Rename", "two").upTo(shift.trace(), before, rename)
                    .because(before, "This had already published " + name + ".")
                    .because(rename, "This replaces it.");
        }
        var completed = new HashSet<String>();
        for (Event done : shift.tasks().done()) {
            if (!Tasks.name(done).startsWith("reduce")) continue;
            String name = UserProgram.name((int) done.message().part("task").number("part"));
            if (completed.add(name)) isRenamed(shift, done, name, renamed.get(name));
        }
        List<Event> ends = shift.tasks().ends();
        if (ends.size() < 2) return;
        throw broken("finished-twice", "The user gets Finished twice.",
                "The master sent Finished at " + Times.text(ends.get(0).time()) + ", and again at "
                + Times.text(ends.get(1).time()) + ".")
                .expected("one Finished", ends.size()).upTo(shift.trace(), ends.get(0), ends.get(1))
                .because(ends.get(0), "This had already ended the job.").because(ends.get(1), "");
    }

    private static void isRenamed(Shift shift, Event done, String name, Event rename) {
        long due = done.time() + Deadlines.PROMPT;
        if (rename == null ? shift.trace().end() <= due : rename.time() <= due) return;
        throw broken("part-not-renamed", "A completed part is not renamed.",
                "At " + Times.text(done.time()) + " " + done.from() + " reported "
                + Tasks.name(done) + " as done. " + Times.text(Deadlines.PROMPT)
                + " later the master had renamed no file to " + name + ".")
                .expected("a Rename at the first Done", "none")
                .upTo(shift.trace(), done, shift.trace().lastBy(due))
                .because(done, "This was the first Done for that part.")
                .overdue(done.time(), due, "the master sent no Rename for " + name);
    }

    /** No reduce task is sent to fetch from a worker that the master must have forgotten since. */
    static void areNotLost(Shift shift) {
        Tasks tasks = shift.tasks();
        eachSource(shift, (reduce, source) -> {
            Event report = tasks.reports(source.map(), reduce).reversed().stream()
                    .filter(e -> e.from().name().equals(source.worker())).findFirst().orElse(null);
            if (report == null) return;
            Event loss = tasks.contact().loss(report.from(), report, reduce);
            if (loss == null) return;
            String fate = loss.type().equals("Started") ? " had sent Started again"
                    : " had been silent for over 20 s";
            throw broken("reduce-task-names-lost-output", "A reduce task relies on lost output.",
                    named(reduce, source) + " But since that task, " + source.worker() + fate + ".")
                    .expected(source.map() + " to be redone first", Tasks.name(reduce))
                    .upTo(shift.trace(), report, reduce)
                    .because(report, source.worker() + " completed " + source.map() + ".")
                    .because(loss, "").because(reduce, MasterStory.assignment(reduce));
        });
    }

    /** The first result of a map task counts, for as long as its worker has it. */
    static void areTheFirst(Shift shift) {
        eachSource(shift, (reduce, source) -> {
            Event first = shift.tasks().kept(source.map(), reduce);
            if (first == null || first.from().name().equals(source.worker())) return;
            // A task that was given out only after that report breaks another rule.
            boolean isRival = shift.tasks().given().stream()
                    .filter(e -> e.seq() < first.seq() && e.to().name().equals(source.worker()))
                    .anyMatch(e -> Tasks.name(e).equals(source.map()));
            if (!isRival) return;
            throw broken("later-result-counts", "A later result replaces the first.",
                    named(reduce, source) + " But " + first.from() + " had completed that task "
                    + "first, and still had its output.")
                    .expected(first.from(), source.worker()).upTo(shift.trace(), first, reduce)
                    .because(first, "This was the first result of " + source.map() + ".")
                    .because(reduce, "This task names " + source.worker() + " as its source.");
        });
    }

    /** The only worker was declared dead, and then reported the only map task. */
    static void areAccepted(Shift shift) {
        Event report = shift.tasks().done().getFirst();
        for (Event given : Assignments.duringJob(shift)) {
            if (given.seq() < report.seq() || !given.type().equals("MapTask")) continue;
            throw broken("result-not-accepted", "The result of a returning worker is ignored.",
                    report.from() + " was cut off, and then reported " + Tasks.name(report)
                    + " as done. The master gave that task out again.")
                    .expected("a reduce task", Tasks.name(given)).upTo(shift.trace(), report, given)
                    .because(report, "No other worker had completed this task.")
                    .because(given, MasterStory.assignment(given));
        }
    }

    private static void eachSource(Shift shift, BiConsumer<Event, Tasks.Source> rule) {
        for (Event given : Assignments.duringJob(shift)) {
            for (Tasks.Source source : Tasks.sources(given)) rule.accept(given, source);
        }
    }

    private static String named(Event reduce, Tasks.Source source) {
        return "At " + Times.text(reduce.time()) + " " + reduce.to() + " got " + Tasks.name(reduce)
                + ", and was told to fetch the output of " + source.map() + " from "
                + source.worker() + ".";
    }
}

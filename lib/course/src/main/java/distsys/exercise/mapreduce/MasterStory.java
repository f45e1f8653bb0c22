package distsys.exercise.mapreduce;

import distsys.exercise.Find;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Names the assignments, reports and faults behind a master's failure. Otherwise heartbeats and data transfers would fill its story. */
final class MasterStory {

    private static final Set<Kind> FAULTS = Set.of(Kind.CRASH, Kind.PAUSE);

    private final Trace trace;
    private final Tasks tasks;

    MasterStory(Shift shift) {
        trace = shift.trace();
        tasks = shift.tasks();
    }

    /** A task was given out again without need. */
    Violation repeated(Violation wrong, Event first, Event again) {
        return silence(wrong, first.to(), again.time()).because(first, assignment(first))
                .because(again, again.to() + " got " + Tasks.name(again) + " again, " + Times.text(again.time() - first.time())
                        + " later.");
    }

    /** A worker's last fault before this time, and its last message. */
    Violation silence(Violation wrong, NodeId worker, long by) {
        return wrong.because(fault(worker, by), "")
                .because(Find.last(trace, e -> isHeard(e, worker) && e.time() <= by),
                        "This was the master's latest message from " + worker + ".");
    }

    /** A free worker got no task. */
    Violation idle(Violation wrong, NodeId worker, long from, long until, String task) {
        Event crash = Find.last(trace, e -> e.kind() == Kind.CRASH && e.time() <= from);
        Violation told = wrong.expected("a task for " + worker, "none");
        if (crash != null) {
            Event given = Find.last(trace, e -> isAssignment(e) && e.to().equals(crash.node()) && e.time() <= from);
            told = silence(told, crash.node(), from).because(given, "");
        }
        return told.because(Find.last(trace, e -> isHeard(e, worker) && e.time() <= from), worker + " was free.")
                .overdue(from, until, worker + " got no task, although " + task + " was waiting");
    }

    /** The job did not end in time. */
    Violation stalled(Violation wrong, long deadline) {
        String missing = "the master did not send Finished";
        Tasks.Loss loss = tasks.lost();
        if (loss != null) {
            Event done = Find.last(trace,
                    e -> isHeard(e, loss.crash().node()) && e.type().equals("Done") && e.seq() < loss.crash().seq());
            return wrong.because(done, "")
                    .because(loss.crash(), "The output of " + loss.map() + " was lost here.")
                    .because(loss.reduce(), "This task still names " + loss.crash().node() + " as the source of that output.")
                    .overdue(Math.min(loss.reduce().time(), deadline), deadline, missing);
        }
        Event open = unreported(deadline);
        Event report = Find.last(trace, e -> isHeard(e, e.from()) && !e.type().equals("Alive") && e.time() <= deadline);
        Event given = Find.last(trace, e -> isAssignment(e) && e.time() <= deadline);
        Violation told = wrong.because(report, "From here to the deadline, the master heard nothing but heartbeats.");
        if (open != null) {
            Event fault = fault(open.to(), deadline);
            told = told.because(open, assignment(open) + " No Done for it arrived in time.").because(fault, "");
            if (fault != null) {
                told = told.because(Find.first(trace, e -> isHeard(e, open.to()) && e.seq() > fault.seq()),
                        open.to() + " was heard from again.");
            }
        }
        long from = Stream.of(report, given).filter(Objects::nonNull).mapToLong(Event::time).max().orElse(0);
        return told.because(given, "This was the last task that the master gave out before the deadline.")
                .overdue(from, deadline, missing);
    }

    /** The earliest assignment that was the last of its task, and was not completed. */
    private Event unreported(long by) {
        var open = new HashMap<String, Event>();
        for (Event e : trace.events()) {
            if (e.time() > by) break;
            if (isAssignment(e)) open.put(Tasks.name(e), e);
            else if (isHeard(e, e.from()) && e.type().equals("Done")) open.remove(Tasks.name(e));
        }
        return open.values().stream().min(Comparator.comparingLong(Event::seq)).orElse(null);
    }

    Violation missingFile(Violation wrong, String file) {
        Violation told = wrong;
        for (Event done : tasks.done().stream().filter(e -> Tasks.name(e).startsWith("reduce")).limit(3).toList()) {
            told = told.because(done, done.from() + " had completed " + Tasks.name(done) + ".");
        }
        return told.because(Find.first(trace, e -> e.kind() == Kind.SEND && e.type().equals("Finished")), "")
                .because(Find.first(trace, e -> e.kind() == Kind.DELIVER && e.type().equals("Finished")), file + " did not exist yet.");
    }

    /** The executions that wrote to this file, or to the one that was renamed to it. */
    Violation wrongFile(Violation wrong, String file, long at) {
        Event rename = Find.last(trace, e -> e.kind() == Kind.SEND && e.type().equals("Rename") && e.time() <= at
                && field(e, "to").equals(file));
        String written = rename == null ? file : field(rename, "from");
        Violation told = wrong.because(rename, "");
        for (Event given : tasks.given().stream().filter(e -> field(e, "file").equals(written)).limit(2).toList()) {
            String early = tasks.areMapsDone(given.time()) ? "" : " Not all map tasks were completed yet.";
            Event write = Find.first(trace, e -> e.kind() == Kind.SEND && e.type().equals("Write") && e.from().equals(given.to())
                    && e.seq() > given.seq() && field(e, "file").equals(written));
            told = told.because(given, given.to() + " was told to append to " + written + "." + early)
                    .because(write, "").because(fault(given.to(), at), "");
        }
        return told.because(Find.last(trace, e -> e.time() <= at), "A reader of " + file + " now saw " + wrong.got() + ".");
    }

    static String assignment(Event given) {
        return given.to() + " got " + Tasks.name(given) + ".";
    }

    /** Empty if the message has no such field. */
    static String field(Event e, String name) {
        MessageText message = e.message();
        return message.has(name) ? message.text(name) : "";
    }

    private Event fault(NodeId worker, long by) {
        return Find.last(trace, e -> e.time() <= by && (FAULTS.contains(e.kind()) ? worker.equals(e.node())
                : e.kind() == Kind.CUT && e.sides().sideOf(worker) >= 0));
    }

    static boolean isAssignment(Event e) {
        return e.kind() == Kind.SEND && e.from().index() == 0 && !Tasks.name(e).isEmpty();
    }

    private static boolean isHeard(Event e, NodeId sender) {
        return e.kind() == Kind.DELIVER && e.node().index() == 0 && e.from().equals(sender);
    }
}

package distsys.exercise.mapreduce;

import static distsys.judge.grade.Violation.broken;

import distsys.trace.Event;
import distsys.trace.Trace;

/** A task that cannot be done makes one of our nodes fail later. That looks like our fault, although it is the master's. */
final class ImpossibleTasks {

    private ImpossibleTasks() {}

    static void reject(Trace trace, int parts) {
        for (Event given : trace.events().stream().filter(MasterStory::isAssignment).toList()) {
            if (given.type().equals("MapTask")) checkMap(trace, given, parts);
            if (given.type().equals("ReduceTask")) checkReduce(trace, given, parts);
        }
    }

    private static void checkMap(Trace trace, Event given, int parts) {
        String named = MasterStory.field(given, "parts");
        if (named.equals(String.valueOf(parts))) return;
        throw broken("map-task-wrong-number-parts", "A map task has the wrong number of parts.",
                MasterStory.assignment(given) + " Its parts must be as in Submit.")
                .expected("parts=" + parts, "parts=" + named).upTo(trace, given).because(given, "The job has parts=" + parts + ".");
    }

    private static void checkReduce(Trace trace, Event given, int parts) {
        long part = given.message().number("part");
        if (part < 0 || part >= parts) {
            throw broken("reduce-task-part-not-exist", "A reduce task is for a part that does not exist.",
                    MasterStory.assignment(given) + " Parts count from 0.")
                    .expected("a part from 0 to " + (parts - 1), part).upTo(trace, given)
                    .because(given, "The job has no part " + part + ".");
        }
        if (!given.payload().endsWith("file=null)")) return;
        throw broken("reduce-task-no-file", "A reduce task has no file.",
                MasterStory.assignment(given) + " Its file is null, so the result has nowhere to go.")
                .expected("a file name", null).upTo(trace, given).because(given, "This task names no file.");
    }
}

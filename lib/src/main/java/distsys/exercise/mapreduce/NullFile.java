package distsys.exercise.mapreduce;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.mapreduce.Protocol.Submit;
import distsys.algo.mapreduce.Protocol.Write;
import distsys.algo.mapreduce.Protocol.Written;
import distsys.exercise.Find;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Trace;

/** A worker passes a null file name on to the user's program. That fails, and it looks like our fault, although it is the master's. */
final class NullFile {

    private NullFile() {}

    /** Replaces the user's program, and keeps no files. */
    static final class TolerantUser extends Node<Object> {
        private final transient Submit job;

        TolerantUser(int maps, int parts) {
            job = new Submit(maps, parts);
        }

        @Override protected void start() {
            send(members().getFirst(), job);
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Write write && write.file() != null) send(from, new Written(write.file()));
        }
    }

    static void reject(Trace trace) {
        Event given = Find.first(trace, e -> MasterStory.isAssignment(e) && e.payload().endsWith("file=null)"));
        if (given == null) return;
        throw broken("A reduce task has no file.", MasterStory.assignment(given) + " Its file is null, so the result has nowhere to go.")
                .expected("a file name", null).upTo(trace, given).because(given, "This task names no file.");
    }
}

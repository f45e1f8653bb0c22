package distsys.run.tape;

import distsys.trace.Event;
import java.util.List;

/**
 * Which lines ran in a part of a run, and what they did. Whatever it says is true; what is not known is left out.
 *
 * @param files    the sources of the classes that took part
 * @param handlers in the order in which they ran; one that ran no line of the files is missing
 * @param coverage how much of the run it speaks for
 * @param notice   one sentence if the replay differed, a limit was reached or no source is known; otherwise empty
 */
public record Recording(List<File> files, List<Handler> handlers, Coverage coverage, String notice) {

    /** What it means if a line has no visit. */
    public enum Coverage {
        /** It never ran in this run. */
        WHOLE_RUN,
        /** It did not run in the part that was asked for. */
        PART,
        /** Nothing: a limit was reached, so visits are missing. */
        CUT
    }

    /**
     * A class or method of a cell, or a source file. Lines are counted from 1 within {@code text}.
     *
     * @param firstLine the number of its first line in its cell or file
     * @param runnable  the lines that have not run unless they have a visit, in ascending order
     */
    public record File(String name, String text, int firstLine, List<Method> methods, List<Integer> runnable) {}

    /** A method or constructor, from its first line to its last. */
    public record Method(String name, int first, int last) {}

    /**
     * One run of a handler, or one call from a check that has no trace.
     *
     * @param event   the number of the event that was handled; {@link Event#NONE} for a call from a check
     * @param gapAt   the index of the visit before which some are left out, if {@code omitted} is not 0
     * @param omitted how many visits of a very long handler are left out; -1 if their number is unknown
     */
    public record Handler(long event, List<Visit> visits, int gapAt, long omitted) {}

    /**
     * One pass over a line. Entering a method is a visit of its first line, with the parameters as notes.
     *
     * @param file    an index into the files
     * @param depth   how many recorded calls enclose it, from 0
     * @param resumes whether it continues an earlier visit after a call has returned
     */
    public record Visit(int file, int line, int depth, boolean resumes, List<Note> notes) {}

    /** A part of a file's text, in UTF-16 units; {@code to} is excluded. */
    public record Range(int from, int to) {}

    /** Something that a line did. Values are canonical texts, shortened if they are long. */
    public sealed interface Note {}

    /** What has received a value. */
    public enum Target {
        /** A local variable or a parameter. */
        LOCAL,
        /** A field of the node itself, or of the object that a check's node has called. */
        FIELD,
        /** A field of some other object. */
        OTHER_FIELD,
        /** A key on the node's disk. */
        DISK
    }

    /** An assignment, or a change to what a field refers to, as in {@code votes.add(voter)}. */
    public record Assigned(Target target, String name, String value) implements Note {}

    /** One operand of a condition was evaluated. {@code truth} is that of the text in the range. */
    public record Tested(Range text, boolean truth) implements Note {}

    /**
     * A whole condition was decided.
     *
     * @param values  the deciding comparison with its operands, such as {@code 1 < 0}, which has the same truth; may be empty
     * @param skipped the branch that was not taken, or null
     */
    public record Decided(Range text, boolean truth, String values, Range skipped) implements Note {}

    /** The line caused this event of the trace: a send, a timer, a sync, a log line or a crash. */
    public record Caused(long event) implements Note {}

    /** Text for {@code System.out} or {@code System.err}, without the final line break. */
    public record Printed(String text) implements Note {}

    /** The method returned this value. */
    public record Returned(String value) implements Note {}

    /** An exception left this line, or the handler used up its steps here. */
    public record Threw(String what) implements Note {}

    /** A recording that has only a reason why there is nothing to show. */
    public static Recording refused(String sentence) {
        return new Recording(List.of(), List.of(), Coverage.CUT, sentence);
    }
}

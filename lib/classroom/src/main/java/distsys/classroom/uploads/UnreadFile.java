package distsys.classroom.uploads;

/**
 * Something of a student's that the grader cannot use.
 *
 * @param assignment the exercise that its place names; empty if it may be for any
 * @param why        for the student and the instructor
 * @param digest     of its content, as far as that can be read
 */
public record UnreadFile(String owner, String assignment, String place, Stamp stamp, Kind kind,
                         String why, String digest) {

    public enum Kind {
        /** It may hold code, as a damaged notebook or a .rar does. */
        CODE,
        /** A text without code, which is shown as a written answer if one is due. */
        PROSE,
        /** Anything else, such as a PDF. */
        DOCUMENT,
        /** It usually accompanies an answer, as a .class file does. */
        COMPANION
    }

    public boolean mayAnswer(String exercise) {
        return assignment.isEmpty() || assignment.equals(exercise);
    }
}

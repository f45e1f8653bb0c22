package distsys.classroom.marks;

/** Why there is no mark, or no total. If several apply, the first one is given. */
public enum Reason {

    REOPENED("reopened"),
    NOT_DOWNLOADED("not in the download"),
    NOTHING("nothing handed in"),
    OTHER_WORK("no answer to what is due"),
    FAULT("grader fault"),
    /** A file that may hold an answer cannot be read, or its code did not finish. */
    UNREAD("not graded"),
    UNTIMED("time unknown"),
    /** An earlier download had an answer, which a later hand-in has pushed out of this one. */
    GONE("only in an earlier download"),
    /** A person's mark was for something else than what has now been handed in. */
    CHANGED("changed since marking"),
    AWAITED("not yet"),
    /** A written answer waits for a person. */
    UNMARKED("not marked");

    private final String words;

    Reason(String words) {
        this.words = words;
    }

    /** As the gradebook has it. */
    public String words() {
        return words;
    }
}

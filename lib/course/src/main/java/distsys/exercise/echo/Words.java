package distsys.exercise.echo;

import distsys.judge.grade.Violation;

/** For runs that are too large for a picture, and whose messages may be too long to quote. */
final class Words {

    private static final int LONGEST = 400;

    private Words() {}

    /** Runs the check; a violation is told in words alone, beginning with {@code story}. */
    static void alone(String story, Runnable check) {
        try {
            check.run();
        } catch (Violation found) {
            Violation told = Violation.broken(found.id(), found.headline(), story + " " + cut(found.detail()));
            throw found.expected().isEmpty() ? told : told.expected(cut(found.expected()), cut(found.got()));
        }
    }

    static String cut(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST / 2) + " … " + text.substring(text.length() - LONGEST / 2);
    }
}

package distsys.classroom.marks;

import java.math.BigDecimal;

/** What one student gets for one exercise, or for the week. */
public sealed interface Mark {

    /** A mark that can be added to others. */
    sealed interface Given extends Mark {
        double points();
    }

    /**
     * @param attempt  the index of the one that counts
     * @param earned   its points before the late penalty
     * @param daysLate at least so many, if its time is not exact
     * @param freeDays how many of those cost nothing
     */
    record Earned(double points, int attempt, double earned, int daysLate, int freeDays)
            implements Given {}

    /** An instructor's, which replaces the grader's points and any penalty. */
    record ByHand(double points) implements Given {}

    record Total(double points) implements Given {}

    /** Nothing was handed in for this exercise, so it adds nothing to a total. */
    record Skipped() implements Mark {}

    record Waiting(Reason reason) implements Mark {}

    /** Points as people read them, with at most two decimal places. */
    static String text(double points) {
        return BigDecimal.valueOf(Math.round(points * 100), 2).stripTrailingZeros().toPlainString();
    }
}

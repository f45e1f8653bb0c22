package distsys.classroom.marks;

import java.time.Duration;
import java.time.Instant;

/**
 * What lateness costs. A day that has begun counts as a day.
 *
 * @param percent  of an exercise's maximum, for each day that is not free
 * @param freeDays for each student, for all exercises together
 */
public record LatePolicy(int percent, int freeDays) {

    /** Stands for any longer delay. */
    private static final int MOST_DAYS = 9_999;

    /** @param due the last instant that is on time */
    public static int daysLate(Instant due, Instant at) {
        if (!at.isAfter(due)) return 0;
        return (int) Math.min(Duration.between(due, at).minusNanos(1).toDays() + 1, MOST_DAYS);
    }

    /** In hundredths of a point, which is exact for any whole percentage of whole points. */
    long worth(double earned, int outOf, int daysLate, int free) {
        long penalty = (long) Math.max(0, daysLate - free) * outOf * percent;
        return Math.max(0, Math.round(earned * 100) - penalty);
    }
}

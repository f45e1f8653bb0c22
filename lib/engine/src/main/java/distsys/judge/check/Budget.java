package distsys.judge.check;

import java.util.Locale;

/**
 * How much a check may look at, and keep, before it says that it does not know. Both are counted, not measured, so that every machine
 * gives up at the same point.
 */
final class Budget {

    /** A search may keep this many bytes, or more with a larger budget than the usual. */
    private static final long LEAST_BYTES = 200_000_000, BYTES_PER_STATE = 50;

    private final long whole, bytes;
    private long left;
    private boolean isFull;

    Budget(long states) {
        this(states, Math.max(LEAST_BYTES, BYTES_PER_STATE * Math.min(states, Configurations.MOST)));
    }

    private Budget(long states, long bytes) {
        whole = states;
        left = states;
        this.bytes = bytes;
    }

    /** Whether one search may keep so many bytes. */
    boolean holds(long kept) {
        isFull |= kept > bytes;
        return kept <= bytes;
    }

    /** What an array counts for: while it doubles, both the old and the new one are kept. */
    static long ofArray(long bytes, boolean isAboutToDouble) {
        return isAboutToDouble ? 3 * bytes : bytes;
    }

    /** What a search's stack counts for, if it has {@code depth} rows and is about to get another. */
    static long ofStack(long[] rows, int depth, int width) {
        return ofArray((long) Long.BYTES * rows.length, (depth + 1L) * width > rows.length);
    }

    /** Completes the words "the search gave up …". */
    String limit() {
        return isFull && more() ? String.format(Locale.ROOT, "at its limit of %,d MB", bytes / 1_000_000)
                : String.format(Locale.ROOT, "after %,d states", whole);
    }

    /** Takes a number of states; false if so many are not left. */
    boolean take(long states) {
        left -= states;
        return left >= 0;
    }

    /** Lets a search take at most so many of what is left. */
    <T> T share(long most, java.util.function.Function<Budget, T> search) {
        var share = new Budget(Math.min(most, Math.max(0, left)), bytes);
        T found = search.apply(share);
        left -= share.whole - Math.max(0, share.left);
        isFull |= share.isFull;
        return found;
    }

    /** False if nothing is left. */
    boolean more() {
        return left > 0;
    }

    long whole() {
        return whole;
    }
}

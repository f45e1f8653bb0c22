package distsys.see.text;

import distsys.run.EditDistance;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;

/** Tells a misspelled name from one that merely does not occur in this run. */
public final class Spelling {

    /** Longer names are not compared, because that takes quadratic time. */
    private static final int LONGEST = 200;

    private Spelling() {}

    /** The name that is one typo away, or two in a long name, unless they are an ending, as in Accept and Accepted; null if none is. */
    public static String nearest(String name, Collection<String> known) {
        return known.stream().filter(other -> distance(name, other) <= (name.length() < 8 || name.startsWith(other) ? 1 : 2))
                .min(Comparator.comparingInt(other -> distance(name, other))).orElse(null);
    }

    /** Edits between two names, where swapping neighbours is one edit and case does not count (optimal string alignment). */
    private static int distance(String one, String other) {
        String a = one.toLowerCase(Locale.ROOT), b = other.toLowerCase(Locale.ROOT);
        if (Math.abs(a.length() - b.length()) > 2 || a.length() > LONGEST) return Integer.MAX_VALUE;
        return EditDistance.withSwaps(a, b);
    }
}

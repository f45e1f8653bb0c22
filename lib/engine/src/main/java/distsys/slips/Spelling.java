package distsys.slips;

import distsys.run.EditDistance;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds the name that a misspelled one probably stands for. */
final class Spelling {

    private Spelling() {}

    /** The nearest name, or two if they are equally near. Ignores case and underscores, and allows more edits in longer names. */
    static List<String> nearest(String name, Stream<String> known) {
        int allowed = name.length() < 3 ? 0 : name.length() < 7 ? 1 : 2;
        List<String> near = known.filter(other -> !other.equals(name) && distance(name, other) <= allowed).distinct().sorted().toList();
        int least = near.stream().mapToInt(other -> distance(name, other)).min().orElse(0);
        return near.stream().filter(other -> distance(name, other) == least).limit(2).toList();
    }

    private static int distance(String one, String other) {
        return EditDistance.withSwaps(letters(one), letters(other));
    }

    private static String letters(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }
}

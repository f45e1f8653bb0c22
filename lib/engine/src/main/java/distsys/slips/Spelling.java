package distsys.slips;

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

    /** The edit distance, where swapping two neighbors counts as one edit. */
    private static int distance(String one, String other) {
        char[] a = letters(one), b = letters(other);
        int[][] edits = new int[a.length + 1][b.length + 1];
        for (int i = 0; i <= a.length; i++) {
            for (int j = 0; j <= b.length; j++) {
                edits[i][j] = i == 0 || j == 0 ? i + j
                        : Math.min(Math.min(edits[i - 1][j], edits[i][j - 1]) + 1, edits[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1));
                boolean isSwap = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
                if (isSwap) edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
            }
        }
        return edits[a.length][b.length];
    }

    private static char[] letters(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT).toCharArray();
    }
}

package distsys.run;

/** How many letters must be added, dropped or changed to turn one word into another. */
public final class EditDistance {

    private EditDistance() {}

    /** Levenshtein's distance, in which swapping two neighbours takes two edits. */
    public static int of(String a, String b) {
        return distance(a, b, 2);
    }

    /** Swapping two neighbours is one edit (optimal string alignment). */
    public static int withSwaps(String a, String b) {
        return distance(a, b, 1);
    }

    private static int distance(String a, String b, int swapCost) {
        var edits = new int[a.length() + 1][b.length() + 1];
        for (int j = 0; j <= b.length(); j++) edits[0][j] = j;
        for (int i = 1; i <= a.length(); i++) {
            edits[i][0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int changed = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(changed, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
                boolean isSwap = i > 1 && j > 1
                        && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
                if (isSwap) edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + swapCost);
            }
        }
        return edits[a.length()][b.length()];
    }
}

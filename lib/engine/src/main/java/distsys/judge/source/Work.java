package distsys.judge.source;

import distsys.run.JavaText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What was handed in: sources of Java, and which class of them is for which exercise.
 *
 * @param cells   the code cells of a notebook, in order, or the Java files
 * @param answers exercise → class
 * @param problem why it cannot be read, in one sentence; empty if it can
 * @param files   whether these are Java files, which are spoken of in other words than cells
 */
public record Work(List<String> cells, Map<String, String> answers, String problem, boolean files) {

    /** A file that is larger is read by nobody. */
    public static final int MOST = 50_000_000;
    /** Characters of code in one submission: that of a whole class is in memory at the same time. */
    public static final int MOST_CODE = 5_000_000;
    public static final String TOO_LARGE = "The file is larger than 50 MB.", EMPTY = "The file is empty.",
            TOO_MUCH_CODE = "There is more than 5 MB of code.";

    private static final Pattern HANDED_IN = Pattern.compile(
            "\\b(grade|submit)\\s*\\(\\s*\"([^\"]+)\"\\s*,\\s*([\\p{L}_$][\\p{L}\\p{N}_$.]*)\\s*\\.\\s*class\\s*\\)");

    public Work {
        cells = List.copyOf(cells);
    }

    static Work broken(String problem, boolean files) {
        return new Work(List.of(), Map.of(), problem, files);
    }

    /** Which class these sources hand in for which exercise, as their {@code grade} and {@code submit} calls say. */
    public static Map<String, String> handedIn(List<String> sources) {
        var answers = new LinkedHashMap<String, String>();
        var submitted = new LinkedHashMap<String, String>();
        for (String source : sources) {
            var match = HANDED_IN.matcher(JavaText.withoutComments(source));
            while (match.find()) (match.group(1).equals("submit") ? submitted : answers).put(match.group(2), match.group(3));
        }
        answers.putAll(submitted);                              // what is graded after it was handed in is an experiment
        return answers;
    }
}

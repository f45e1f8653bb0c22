package distsys.exercise;

import distsys.judge.submissions.Reference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Every reference answer that an exercise has had. Learners have modelled their answers on these, so each must keep full points.
 *
 * <p>A fingerprint ignores comments and layout, and {@code ./course test TOPIC --rewrite} adds new
 * ones. Delete a line only if that answer was never released.
 *
 * @param folder holds {@code fingerprints.txt}, with a line for each answer, and the notebooks of those that have been replaced
 */
record ReleasedAnswers(Path folder) {

    static final ReleasedAnswers OURS = new ReleasedAnswers(Path.of("src", "test", "resources", "released"));

    /** Comments and white space. Literals are matched too, as group 1, because they may contain either. */
    private static final Pattern LAYOUT =
            Pattern.compile("(\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])')|//.*|/\\*(?s:.*?)\\*/|\\s+");

    static String fingerprint(Path notebook) {
        return HexFormat.of().toHexDigits(LAYOUT.matcher(Reference.source(notebook)).replaceAll("$1").hashCode());
    }

    /** Adds the current answer to the list, unless it is there. No line is ever removed. */
    void add(String exercise, Path current) {
        if (listed(exercise).contains(fingerprint(current))) return;
        try {
            Files.writeString(list(), exercise + " " + fingerprint(current) + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where the notebooks of the listed answers belong, apart from the current one. */
    List<Path> earlier(String exercise, Path current) {
        String now = fingerprint(current);
        return listed(exercise).stream().filter(old -> !old.equals(now)).map(old -> notebook(exercise, old)).toList();
    }

    /** What to do if an earlier answer has not been kept, or the current one is not listed. */
    Optional<String> problem(String exercise, Path current) {
        for (Path kept : earlier(exercise, current)) {
            if (Files.exists(kept) && kept.equals(notebook(exercise, fingerprint(kept)))) continue;
            return Optional.of("the reference answer to " + exercise + " has changed; keep the released one with git show COMMIT:solutions/"
                    + exercise + "/" + exercise + ".ipynb > " + kept.toAbsolutePath() + " (see docs/exercises.md)");
        }
        if (listed(exercise).contains(fingerprint(current))) return Optional.empty();
        return Optional.of("the reference answer to " + exercise + " is not in " + list() + "; ./course test TOPIC --rewrite adds it");
    }

    private List<String> listed(String exercise) {
        try {
            return Files.readAllLines(list()).stream().filter(line -> line.startsWith(exercise + " "))
                    .map(line -> line.substring(exercise.length()).strip()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path list() {
        return folder.resolve("fingerprints.txt");
    }

    private Path notebook(String exercise, String fingerprint) {
        return folder.resolve(exercise + "." + fingerprint + ".ipynb");
    }
}

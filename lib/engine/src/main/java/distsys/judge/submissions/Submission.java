package distsys.judge.submissions;

import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What one student handed in for one assignment, or for all of them at once.
 *
 * @param assignment as its place names it; empty if it names none
 * @param place      in the folder of submissions
 * @param at         when it was handed in, as far as that is known; {@link Instant#MAX} if a platform says only that it was too late
 * @param javaFiles  the places of all its Java files, of which {@code place} is the first; empty for a notebook
 */
record Submission(String student, String assignment, String place, Instant at, Work work, List<String> javaFiles) {

    Submission(String student, String assignment, String place, Instant at, Work work) {
        this(student, assignment, place, at, work, List.of());
    }

    /** The file that is named after this class, or else the submission's own place. */
    String placeOf(String className) {
        var named = Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(className) + "\\.java$");
        return javaFiles.stream().filter(named.asPredicate()).findFirst().orElse(place);
    }
}

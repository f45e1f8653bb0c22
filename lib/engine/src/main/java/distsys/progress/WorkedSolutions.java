package distsys.progress;

import distsys.platform.Platform;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The worked solutions that {@code ./course build} writes to {@code solutions/}. Only a learner at a desk gets them: not a lesson that is
 * being built, a submission that is being graded, or code from a shared link.
 */
public final class WorkedSolutions {

    /** Ids come from pages, and become parts of a path. */
    private static final Pattern ID = Pattern.compile("[\\w-]+");

    private WorkedSolutions() {}

    /** Whether this learner can be offered a solution to the exercise. No solution is read or downloaded. */
    public static boolean exist(String exercise) {
        return file(Platform.current(), Progress.here(), exercise, null).isPresent();
    }

    /**
     * The source of the whole class as it stands after a stage. A browser tab downloads it, so call this only when the learner asks.
     *
     * @param stage null for the complete answer, which also serves for a stage that has no file of its own
     * @return empty if there is none, or if it cannot be read or downloaded
     */
    public static Optional<String> of(String exercise, String stage) {
        return file(Platform.current(), Progress.here(), exercise, stage).flatMap(Platform.current()::solution);
    }

    static Optional<String> file(Platform platform, Progress progress, String exercise, String stage) {
        if (progress.desk() == null || !ID.matcher(exercise).matches()) return Optional.empty();
        if (stage != null && !ID.matcher(stage).matches()) return Optional.empty();
        for (String name : stage == null ? List.of("answer") : List.of("stage-" + stage, "answer")) {
            String file = exercise + "/" + name + ".java";
            if (platform.hasSolution(file)) return Optional.of(file);
        }
        return Optional.empty();
    }
}

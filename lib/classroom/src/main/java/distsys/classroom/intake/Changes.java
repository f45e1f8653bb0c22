package distsys.classroom.intake;

import java.nio.file.Path;
import java.util.List;

/**
 * What this run's options add to a week, apart from its settings.
 *
 * @param exercises that are due from now on
 * @param dropped   exercises that are no longer due
 * @param marks     each as {@code STUDENT/EXERCISE=POINTS: COMMENT}
 * @param markFiles tables of further marks
 * @param replacesGrades whether the exports may replace the grades that the platform has now
 * @param isLatest  whether the downloads are the latest, however old they seem
 */
public record Changes(List<String> exercises, List<String> dropped, List<String> marks,
                      List<Path> markFiles, boolean replacesGrades, boolean isLatest) {

    /** For a first run that looks like a second one. */
    public static final String NAME_THE_WEEK =
            "To go on with a week that you have graded before, name its results folder instead.";
}

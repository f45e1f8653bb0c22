package distsys.classroom.intake;

import distsys.classroom.uploads.Submission;
import distsys.judge.grade.Exercise;

/**
 * One attempt at an exercise, which the grader runs.
 *
 * @param name of the class that answers it
 * @param file for its result, without the ending
 * @param work a digest of what was handed in
 */
public record Task(Submission submission, Exercise exercise, String name, String file,
                   String work) {

    public String owner() {
        return submission.owner();
    }

    public String place() {
        return submission.placeOf(name);
    }
}

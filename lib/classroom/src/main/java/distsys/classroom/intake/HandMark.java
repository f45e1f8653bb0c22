package distsys.classroom.intake;

import distsys.classroom.marks.Mark;

/**
 * What a person has said about one exercise of one student.
 *
 * @param student the key of a student or a group
 * @param points  null if there is only a comment
 * @param comment for the student; may be empty
 */
public record HandMark(String student, String exercise, Double points, String comment) {

    private static final String KEPT = "Kept from the earlier gradebook, which had ";

    /** Stands in for a late penalty of an {@link EarlierRelease} until the deadline is known. */
    static HandMark carriedOver(String student, String exercise, double points) {
        return new HandMark(student, exercise, points, KEPT + Mark.text(points) + ".");
    }

    /** False once a person has changed its points or its comment. */
    public boolean isCarriedOver() {
        return points != null && equals(carriedOver(student, exercise, points));
    }

    boolean isBlank() {
        return points == null && comment.isEmpty();
    }

    /** The comment, unless it is our own. */
    public String forStudent() {
        return comment.replaceFirst("^" + KEPT + "[\\d.]+\\.\\s*", "");
    }
}

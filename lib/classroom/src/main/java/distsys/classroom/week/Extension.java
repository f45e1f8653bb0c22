package distsys.classroom.week;

import java.text.Normalizer;

/**
 * Whom an extension is for.
 *
 * @param student  as the instructor has typed it
 * @param exercise its id; empty for all exercises
 */
public record Extension(String student, String exercise) {

    /**
     * @param who {@code STUDENT} or {@code STUDENT/EXERCISE}
     * @throws IllegalArgumentException if there is no such exercise
     */
    public static Extension of(String who) {
        // A name may have a slash, as in “Priya d/o Raman”.
        String[] parts = who.split("/(?=\\s*\\d|[^/\\s]*$)", 2);
        return new Extension(Normalizer.normalize(parts[0].strip(), Normalizer.Form.NFC),
                parts.length == 1 ? "" : Catalogue.known(parts[1].strip()));
    }

    /** As {@link #of} reads it. */
    String who() {
        return exercise.isEmpty() ? student : student + "/" + exercise;
    }
}

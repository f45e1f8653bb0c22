package distsys.classroom.week;

import java.text.Normalizer;

/**
 * Whose work an extension or a hand-in time is for.
 *
 * @param student  as the instructor has typed it
 * @param exercise its id; empty for all exercises
 */
public record Target(String student, String exercise) {

    /**
     * @param who {@code STUDENT} or {@code STUDENT/EXERCISE}
     * @throws IllegalArgumentException if there is no such exercise
     */
    public static Target of(String who) {
        // A name may have a slash, as in “Priya d/o Raman” or “Team A/B”.
        int slash = who.lastIndexOf('/');
        String last = who.substring(slash + 1).strip();
        boolean hasExercise = slash >= 0
                && (last.matches("\\d+\\p{L}?-.*") || last.length() > 3
                        && Catalogue.ids().stream().anyMatch(id -> id.contains(last)));
        String student = hasExercise ? who.substring(0, slash) : who;
        return new Target(Normalizer.normalize(student.strip(), Normalizer.Form.NFC),
                hasExercise ? Catalogue.known(last) : "");
    }

    /** As {@link #of} reads it. */
    public String who() {
        return exercise.isEmpty() ? student : student + "/" + exercise;
    }
}

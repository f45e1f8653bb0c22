package distsys.judge.submissions;

import java.util.HashSet;
import java.util.List;

/**
 * Which folder is a student's. nbgrader's way is STUDENT/ASSIGNMENT/FILE; others put the assignment first, or all into a folder of its own.
 * The names of the exercises tell, and that a student hands in each of them once.
 *
 * @param wrappers   so many folders stand around everything
 * @param assignment whether the next one is an assignment's, and the student comes after it
 * @param single     whether everything is one student's upload, whatever its files are called
 */
record Layout(int wrappers, boolean assignment, boolean single) {

    static final Layout USUAL = new Layout(0, false), SINGLE = new Layout(0, false, true);
    /** The name of the student in {@link #SINGLE}. */
    static final String ONLY_STUDENT = "student";

    /** In the order of preference. */
    private static final List<Layout> ALL = List.of(USUAL, new Layout(0, true), new Layout(1, false), new Layout(1, true), new Layout(2,
            false));

    Layout(int wrappers, boolean assignment) {
        this(wrappers, assignment, false);
    }

    /** @param first as the option {@code --layout} gives it: whose folders come first */
    static Layout named(String first) {
        return new Layout(0, first.equals("assignment"));
    }

    /** @throws IllegalArgumentException if it cannot be told */
    static Layout of(List<Found> files) {
        List<Found> open = files.stream().filter(f -> f.student().isEmpty()).toList();
        if (open.isEmpty()) return USUAL;
        Layout best = USUAL;
        for (Layout each : ALL) if (each.fits(open) && each.doubts(open) < best.doubts(open)) best = each;
        boolean told = open.stream().filter(f -> !f.assignment().isEmpty()).count() * 2 > open.size();
        if (best.equals(USUAL) || told) return best;
        throw new IllegalArgumentException("grade: whose is " + open.getFirst().place()
                + "? Read as STUDENT/…, some students hand in an exercise several times. "
                + "Say --layout student if so, or --layout assignment if the first folders are assignments.");
    }

    String student(Found file) {
        if (single) return ONLY_STUDENT;
        return file.student().isEmpty() ? file.parts().get(Math.min(at(), file.parts().size() - 1)) : file.student();
    }

    /** Whether it is deep enough to be a student's, and not an assignment's folder or a file beside those. */
    boolean knowsStudent(Found file) {
        return single || !file.student().isEmpty() || file.parts().size() > at() && Found.exercise(student(file)).isEmpty();
    }

    /** Whether it is beside the students' folders, as a README or the list of the class is, and no platform has named it. */
    boolean isLoose(Found file) {
        return !single && file.student().isEmpty() && file.parts().size() == at() + 1;
    }

    /** The time of what the student has handed in as a whole. The times inside a student's own archive are whatever they like. */
    Found.Stamp stamp(Found file) {
        boolean isNamed = !file.student().isEmpty();
        return file.stamps().stream().filter(stamp -> isNamed || stamp.depth() >= at()).findFirst().orElse(file.stamps().getLast());
    }

    private int at() {
        return wrappers + (assignment ? 1 : 0);
    }

    private boolean fits(List<Found> files) {
        return files.stream().allMatch(f -> f.parts().size() > at())
                && files.stream().map(f -> f.parts().subList(0, wrappers)).distinct().count() == 1;
    }

    /** Exercises in the place of a student, folders between the student and the exercise, and what a student hands in twice. */
    private int doubts(List<Found> files) {
        var seen = new HashSet<List<String>>();
        int doubts = 0;
        for (Found f : files) {
            String student = student(f);
            // A single loose file may be called like its exercise; a student's folder is not.
            if (!Found.exercise(student).isEmpty()) doubts += 3;
            int exercise = 0;
            while (exercise < f.parts().size() - 1 && Found.exercise(f.parts().get(exercise)).isEmpty()) exercise++;
            if (exercise < f.parts().size() - 1 && exercise > at() + 1) doubts++;
            for (String id : f.answers()) if (!seen.add(List.of(student, id))) doubts += 2;
        }
        return doubts;
    }

    /** In one line, for the instructor. */
    String text() {
        if (single) return "one student's upload";
        return (wrappers == 0 ? "" : "one folder around all, then ") + (assignment ? "ASSIGNMENT/STUDENT" : "STUDENT/ASSIGNMENT");
    }
}

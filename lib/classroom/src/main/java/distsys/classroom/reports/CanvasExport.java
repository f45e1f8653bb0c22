package distsys.classroom.reports;

import distsys.classroom.files.Csv;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.files.WrongUse;
import distsys.classroom.intake.Intake;
import distsys.classroom.marks.Mark;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.roster.Roster;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Week.Setting;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What goes back to Canvas: a table for each assignment. An empty cell would delete a grade, or an
 * excuse: no_change_to_value? in lib/gradebook_importer.rb of instructure/canvas-lms. The tables
 * have no byte order mark, which update_column_count there would take for part of a title.
 *
 * <p>A group's files bear the number of one member (zip_assignment in lib/content_zipper.rb), and
 * Canvas gives that member's grade to the others (grade_student in abstract_assignment.rb).
 */
final class CanvasExport {

    /** How Canvas's export ends the title of an assignment. */
    private static final String ID = "\\(\\d+\\)\\s*$";

    private final Gradebook book;
    private final Exports exports;
    private final Roster roster;

    CanvasExport(Gradebook book, Exports exports) {
        this.book = book;
        this.exports = exports;
        roster = book.intake.students.roster();
    }

    void tables() {
        if (book.intake.inbox.isAnonymous()) {
            exports.notes.add("Canvas imports no grades while grading is anonymous, so enter them "
                    + "in SpeedGrader.");
        } else if (roster == null || roster.kind() != Roster.Kind.CANVAS) {
            exports.notes.add("there is no canvas.csv, since only Canvas's export of the gradebook "
                    + "has the assignment's scale; add --students with it.");
        } else if (book.intake.week.get(Setting.ASSIGNMENT) != null) {
            table("canvas.csv", assignment(book.intake), "", Line::total);
        } else {
            book.exercises.forEach(this::tableFor);
        }
        exports.notePenalties("Canvas");
    }

    /**
     * The column that {@code --assignment} names, with or without its number; -1 if it names none.
     *
     * @throws IllegalArgumentException unless Canvas's export has exactly one such column
     */
    static int assignment(Intake intake) {
        String name = intake.week.get(Setting.ASSIGNMENT);
        Roster roster = intake.students.roster();
        if (name == null || intake.inbox.isAnonymous()) return -1;
        if (roster == null || roster.kind() != Roster.Kind.CANVAS) {
            throw WrongUse.because("--assignment names a column of Canvas's export; add --students "
                    + "with that file, or use --assignment none");
        }
        List<Integer> fit = fitting(roster, title -> isCalled(title, name));
        if (fit.size() == 1) return fit.getFirst();
        throw WrongUse.because("--assignment: Canvas's export has "
                + (fit.isEmpty() ? "no assignment" : "several assignments") + " called “" + name
                + "”; it has " + titles(roster, fitting(roster, _ -> true)));
    }

    private static List<Integer> fitting(Roster roster, Predicate<String> title) {
        List<String> titles = roster.titles();
        return IntStream.range(roster.column("Section") + 1, titles.size()).boxed()
                .filter(i -> titles.get(i).matches("(?s).*" + ID) && title.test(titles.get(i)))
                .toList();
    }

    private static String titles(Roster roster, List<Integer> columns) {
        return String.join("; ", columns.stream().map(roster.titles()::get).toList());
    }

    private static boolean isCalled(String title, String name) {
        return List.of(words(title), words(title.replaceFirst(ID, ""))).contains(words(name));
    }

    /** “Lab 1.1” is not “Lab 11”. */
    private static String words(String title) {
        return title.toLowerCase(Locale.ROOT)
                .replaceAll("(?<=\\d)[^\\p{L}\\p{N}]+(?=\\d)", "\0")
                .replaceAll("[^\\p{L}\\p{N}\0]", "");
    }

    /** To the assignment that has the exercise's id or title, or else begins with its id. */
    private void tableFor(String id) {
        String file = book.exercises.size() == 1 ? "canvas.csv" : "canvas-" + id + ".csv";
        List<Integer> fit = fitting(roster,
                title -> isCalled(title, id) || isCalled(title, Catalogue.title(id)));
        if (fit.isEmpty()) fit = fitting(roster, title -> Catalogue.namedBy(title).equals(id));
        if (fit.size() > 1) {
            exports.notes.add("there is no " + file + ", since several assignments fit: "
                    + titles(roster, fit) + ". Delete the others from the export.");
            return;
        }
        if (fit.isEmpty()) {
            exports.notes.add(file + ": the export has no column for " + id + ", so Canvas will "
                    + "offer to create an assignment. To send the total to one that exists, add "
                    + "--assignment NAME.");
        }
        table(file, fit.isEmpty() ? -1 : fit.getFirst(), id,
                line -> line.cell(id).mark() instanceof Mark.Skipped && line.reason().isEmpty()
                        ? new Mark.Total(0) : line.cell(id).mark());
    }

    /**
     * An assignment that exists keeps its points, whatever the table says: createAssignments in
     * ui/features/gradebook_uploads/jquery/process_gradebook_upload.js.
     *
     * @param index    -1 for a new assignment
     * @param exercise empty for the total
     */
    private void table(String file, int index, String exercise, Function<Line, Mark> marks) {
        int outOf = exercise.isEmpty() ? book.fullMarks() : Catalogue.points(exercise);
        String title = index < 0 ? exercise : roster.titles().get(index);
        String possible = index < 0 ? String.valueOf(outOf)
                : roster.possible() == null ? "" : roster.possible().cell(index);
        BigDecimal maximum = Exports.number(possible).orElse(null);
        if (maximum == null) {
            exports.notes.add("there is no " + file + ", since the row “Points Possible” has "
                    + "nothing for " + title + "; use the export as Canvas gave it.");
            return;
        }
        if (maximum.signum() == 0) {
            exports.notes.add(title + " is worth 0 points in Canvas, so it gets ours as they are.");
            maximum = BigDecimal.valueOf(outOf);
        }
        var column = new Exports.GradeColumn(title, exercise, roster.column("ID"), index, maximum,
                outOf);
        Map<Line, String> grades = exports.grades(column, marks);
        if (grades.isEmpty()) return;
        var table = new ArrayList<List<String>>();
        table.add(row(new Row(0, roster.titles()), title));
        table.add(row(new Row(0, List.of("Points Possible")), possible));
        grades.forEach((line, grade) -> table.add(row(line.student().row(), grade)));
        exports.tables.put(file, Csv.of(table));
        if (exercise.isEmpty()) exports.noteScale(file, column);
    }

    /** The columns up to Section say who a student is, and Canvas compares them with its own. */
    private List<String> row(Row row, String last) {
        return Stream.concat(IntStream.rangeClosed(0, roster.column("Section")).mapToObj(row::cell),
                Stream.of(last)).toList();
    }
}

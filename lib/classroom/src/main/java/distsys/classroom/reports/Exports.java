package distsys.classroom.reports;

import com.fasterxml.jackson.core.type.TypeReference;
import distsys.classroom.files.Console;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.marks.Mark;
import distsys.classroom.reports.Gradebook.Cell;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.roster.Student;
import distsys.trace.Plural;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The marks in the form that a platform takes back. A table has a row only for a student who has a
 * mark, and no column but the one for the grade, because both platforms delete what is left empty.
 */
final class Exports {

    /** What Canvas and Moodle could have got from us, by exercise and student. */
    private static final String KNOWN = "sent.txt";

    /** By their files' names. */
    final Map<String, String> tables = new TreeMap<>();
    /** What the instructor should know, in sentences. */
    final List<String> notes = new ArrayList<>();
    /** Those whose grades on the platform differ from ours, and stay. */
    final Set<Student> overruled = new HashSet<>();
    /** Whether an earlier run has written a table, which may have been uploaded. */
    final boolean isRepeated;

    private final Gradebook book;
    private final Map<String, SortedSet<String>> known = new TreeMap<>();

    Exports(Gradebook book, boolean isRepeated) {
        this.book = book;
        this.isRepeated = isRepeated;
        book.intake.store.load(KNOWN, new TypeReference<Map<String, SortedSet<String>>>() {})
                .ifPresent(known::putAll);
    }

    /**
     * A column of grades on a platform.
     *
     * @param title    as messages call it
     * @param exercise empty for the total
     * @param idIndex  and {@code index}: the columns of a student's number and grade in its table
     * @param maximum  its full marks
     * @param outOf    ours
     */
    record GradeColumn(String title, String exercise, int idIndex, int index, BigDecimal maximum,
                       int outOf) {

        /** To two decimal places, and never above the maximum. */
        String scaled(double points) {
            return plain(maximum.multiply(BigDecimal.valueOf(points))
                    .divide(BigDecimal.valueOf(outOf), 2, RoundingMode.HALF_UP).min(maximum));
        }
    }

    /** With a decimal point or comma; empty for anything else. */
    static Optional<BigDecimal> number(String cell) {
        String text = cell.contains(".") ? cell.replace(",", "") : cell.replace(',', '.');
        return text.matches("\\d{1,9}(\\.\\d{1,9})?") ? Optional.of(new BigDecimal(text))
                : Optional.empty();
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    /**
     * The grades to send, in the gradebook's order. One on the platform that cannot be from us is a
     * person's decision, and stays.
     */
    Map<Line, String> grades(GradeColumn column, Function<Line, Mark> marks) {
        var grades = new LinkedHashMap<Line, String>();
        var kept = new ArrayList<String>();
        var replaced = new ArrayList<String>();
        for (Line line : book.lines) {
            Row row = line.student().row();
            if (row == null) continue;
            String cell = row.cell(column.index());
            String theirs = number(cell).map(Exports::plain).orElse(cell);
            SortedSet<String> seen = known.computeIfAbsent(
                    column.exercise() + "|" + row.cell(column.idIndex()),
                    _ -> lastGrade(line, column));
            // Before we have marked anything, a 0 is what stands in for a missing grade.
            boolean isUnmarked = theirs.equals("0") && book.exercises.stream()
                    .allMatch(id -> book.last.text(line.student(), id).isEmpty());
            if (isUnmarked || book.intake.changes.replacesGrades()) seen.add(theirs);
            if (!(marks.apply(line) instanceof Mark.Given mark)) continue;
            String ours = column.scaled(mark.points());
            boolean differs = !theirs.isEmpty() && !theirs.equals(ours);
            // EX excuses a student in Canvas.
            if (differs && (!seen.contains(theirs) || theirs.equalsIgnoreCase("EX"))) {
                overruled.add(line.student());
                kept.add(line.name() + " (" + theirs + " there, " + ours + " here)");
                continue;
            }
            if (differs) replaced.add(line.name() + " (" + theirs + " → " + ours + ")");
            seen.add(ours);
            grades.put(line, ours);
        }
        list(kept, "left out of " + column.title() + ", since someone has set these grades there; "
                + "--replace-grades sends ours, except for an excuse");
        list(replaced, "the upload will replace these grades in " + column.title());
        return grades;
    }

    /** An older folder has no record of its exports, but they held the marks of its last run. */
    private SortedSet<String> lastGrade(Line line, GradeColumn column) {
        List<BigDecimal> marks = book.exercises.stream()
                .filter(id -> column.exercise().isEmpty() || id.equals(column.exercise()))
                .flatMap(id -> number(book.last.text(line.student(), id)).stream()).toList();
        return marks.stream().reduce(BigDecimal::add).map(sum -> column.scaled(sum.doubleValue()))
                .stream().collect(Collectors.toCollection(TreeSet::new));
    }

    void list(List<String> items, String heading) {
        if (!items.isEmpty()) notes.add(heading + ": " + Console.some(items) + ".");
    }

    void noteScale(String file, GradeColumn column) {
        notes.add(file + ": full marks are " + Plural.of(column.outOf(), "point") + " ("
                + String.join(" + ", book.exercises) + "), which become " + plain(column.maximum())
                + ".");
    }

    /** Neither platform's table shows whether it takes off a penalty itself. */
    void notePenalties(String platform) {
        if (tables.isEmpty() || book.names(line -> line.has(Cell::isPenalized)).isEmpty()) return;
        notes.add("the grades include our late penalties, so turn off " + platform + "'s own, or "
                + "use --due none.");
    }

    void save() throws IOException {
        if (!known.isEmpty()) book.intake.store.save(KNOWN, known);
    }
}

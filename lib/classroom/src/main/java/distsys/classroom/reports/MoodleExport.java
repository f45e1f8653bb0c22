package distsys.classroom.reports;

import distsys.classroom.files.Csv;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.roster.ClassList;
import distsys.classroom.roster.Student;
import distsys.classroom.roster.Worksheet;
import distsys.classroom.roster.Worksheet.Column;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** What goes back to Moodle: a worksheet with the totals, and a zip with the students' pages. */
final class MoodleExport {

    static final String TABLE = "moodle.csv", PAGES = "moodle-feedback.zip";

    /** Of every entry in the zip, so that equal pages give equal bytes. */
    private static final LocalDateTime PACKED = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final Gradebook book;
    private final Exports exports;
    /** Null if there is none. */
    private final Worksheet sheet;

    MoodleExport(Gradebook book, Exports exports) {
        this.book = book;
        this.exports = exports;
        sheet = book.intake.students.worksheet().orElse(null);
    }

    /**
     * Only the three columns that an import needs. Moodle would save every comment that differs,
     * even an empty one: process_import_grades in mod/assign/feedback/offline/locallib.php.
     */
    void table() {
        if (sheet == null) {
            exports.notes.add("there is no " + TABLE + ", since only the grading worksheet has the "
                    + "assignment's scale; add --students with it, in English or German.");
            return;
        }
        Optional<BigDecimal> maximum = book.intake.students.roster().students().stream()
                .flatMap(row -> Exports.number(sheet.cell(row, Column.MAXIMUM)).stream())
                .filter(most -> most.signum() > 0).findFirst();
        if (maximum.isEmpty()) {
            exports.notes.add("there is no " + TABLE + ", since the worksheet has no maximum "
                    + "grade. A scale of words takes no points: grade the assignment in points, "
                    + "and download its worksheet again.");
            return;
        }
        List<Integer> columns = Stream.of(Column.ID, Column.GRADE, Column.GRADED)
                .map(column -> column.in(sheet.titles())).toList();
        var scale = new Exports.GradeColumn("Moodle", "", columns.get(0), columns.get(1),
                maximum.get(), book.fullMarks());
        Map<Line, String> grades = exports.grades(scale, Line::total);
        if (grades.isEmpty()) return;
        var table = new ArrayList<>(List.of(columns.stream().map(sheet.titles()::get).toList()));
        grades.forEach((line, grade) -> table.add(List.of(cell(line, Column.ID), grade,
                cell(line, Column.GRADED))));
        exports.tables.put(TABLE, Csv.MARK + Csv.of(table));
        exports.noteScale(TABLE, scale);
        exports.notePenalties("Moodle");
        exports.list(book.names(line -> "0".equals(grades.get(line))),
                "Moodle may skip a grade of 0, so check these after the upload");
        if (sheet.has(Column.WORKFLOW)) {
            exports.notes.add("the assignment has a marking workflow, so release the grades after "
                    + "the upload.");
        }
    }

    private String cell(Line line, Column column) {
        return sheet.cell(line.student().row(), column);
    }

    /** The pages of those who have a total; empty if there are none. */
    Optional<byte[]> pages() throws IOException {
        var byName = new TreeMap<String, List<Line>>();
        for (Line line : book.lines) {
            address(line).ifPresent(name ->
                    byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(line));
        }
        var packed = new ByteArrayOutputStream();
        boolean isEmpty = true;
        try (var zip = new ZipOutputStream(packed)) {
            for (var recipients : byName.entrySet()) {
                Optional<String> page = page(recipients.getValue());
                if (page.isEmpty()) continue;
                var entry = new ZipEntry(recipients.getKey());
                entry.setTimeLocal(PACKED);
                zip.putNextEntry(entry);
                zip.write(page.get().getBytes(StandardCharsets.UTF_8));
                isEmpty = false;
            }
        }
        return isEmpty ? Optional.empty() : Optional.of(packed.toByteArray());
    }

    /** Moodle gives a group's page to all its members, so it must be right for each. */
    private Optional<String> page(List<Line> members) {
        if (members.stream().anyMatch(line -> line.reason().isPresent()
                || exports.overruled.contains(line.student()))) {
            return Optional.empty();
        }
        String group = ClassList.withoutNumber(members.getFirst().student().group());
        Set<String> pages = members.stream()
                .map(line -> new StudentPage(book, line)
                        .html(group.isEmpty() ? line.name() : group))
                .collect(Collectors.toSet());
        if (pages.size() == 1) return pages.stream().findAny();
        exports.notes.add("the members of " + group + " have different marks or comments, and "
                + "Moodle takes only one page for a group, so send each their own.");
        return Optional.empty();
    }

    /**
     * A name without underscores, a number and a plugin. In a group assignment, Moodle takes the
     * number for a group's: is_valid_filename_for_import and get_participant_mapping in
     * mod/assign/feedback/file/importziplib.php of moodle/moodle.
     */
    private Optional<String> address(Line line) {
        Student student = line.student();
        String owner;
        if (sheet == null) {
            owner = student.uploads().size() == 1 ? student.uploads().getFirst() : "";
        } else if (student.row() == null || sheet.has(Column.GROUP)) {
            owner = student.group();
        } else {
            owner = line.name() + "_" + cell(line, Column.ID).replaceAll("\\D", "");
        }
        String name = ClassList.withoutNumber(owner), number = owner.substring(name.length());
        if (number.isEmpty()) {
            if (line.reason().isEmpty() && student.row() != null) {
                exports.notes.add("Moodle cannot take a page for " + line.name() + ", who is in no "
                        + "group with a number, so send it yourself.");
            }
            return Optional.empty();
        }
        name = name.replaceAll("[^\\p{L}\\p{N}-]+", " ").strip();
        return Optional.of((name.isEmpty() ? "Participant" : name) + number
                + "_assignsubmission_file_feedback.html");
    }
}

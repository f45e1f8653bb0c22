package distsys.classroom.intake;

import distsys.classroom.files.Csv;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.files.WrongUse;
import distsys.classroom.marks.Mark;
import distsys.classroom.roster.ClassList;
import distsys.classroom.roster.Student;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Week;
import distsys.trace.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The table of marks and comments that people have given. It is theirs: they may save it from any
 * spreadsheet and add columns, and it is only written when an option adds to it. Whatever is wrong
 * in it throws an {@link IllegalArgumentException} that names the row.
 */
public final class HandMarks {

    public static final String NAME = "marks.csv";

    private static final String STUDENT = "student", EXERCISE = "exercise", POINTS = "points";
    private static final String COMMENT = "comment", REPLACES = "replaces", ANSWER = "answer";
    private static final List<String> TITLES = List.of(STUDENT, EXERCISE, POINTS, COMMENT);
    private static final Pattern OPTION =
            Pattern.compile("(?s)([^=]+)/\\s*([^/=]+?)\\s*=\\s*([^:]*?)\\s*(?::\\s*(.*))?");

    private final ClassList students;
    private final List<String> titles = new ArrayList<>();
    /** By student and exercise, in the table's order. */
    private final Map<List<String>, Line> lines = new LinkedHashMap<>();
    private final Set<List<String>> added = new LinkedHashSet<>();
    /** By key. */
    private final Map<String, String> names = new HashMap<>();
    private boolean isChanged;

    private record Line(HandMark mark, List<String> cells) {}

    private HandMarks(ClassList students) {
        this.students = students;
    }

    /** An empty table if there is no such file. */
    static HandMarks read(Path file, ClassList students) throws IOException {
        var table = new HandMarks(students);
        if (Files.exists(file)) table.take(file);
        TITLES.stream().filter(title -> table.column(title) < 0).forEach(table.titles::add);
        return table;
    }

    private void take(Path file) throws IOException {
        List<Row> rows = Csv.table(file, List.of(STUDENT, EXERCISE, POINTS));
        if (rows.isEmpty()) return;
        titles.addAll(rows.getFirst().cells());
        for (Row row : rows.subList(1, rows.size())) {
            String source = file + ", row " + row.number();
            if (row.cells().stream().skip(titles.size()).anyMatch(cell -> !cell.isBlank())) {
                throw WrongUse.because(source + " has more cells than there are columns; put "
                        + "quotation marks around a comment or number that has a comma");
            }
            HandMark mark = checked(cell(row, STUDENT), cell(row, EXERCISE), cell(row, POINTS),
                    cell(row, COMMENT), source);
            Line earlier = lines.put(key(mark), new Line(mark, row.cells()));
            if (earlier != null && !earlier.mark().equals(mark)) {
                throw WrongUse.because(source + ": an earlier row has another mark for "
                        + cell(row, STUDENT) + " and " + mark.exercise() + "; delete one of them");
            }
        }
    }

    private int column(String title) {
        return titles.stream().map(each -> each.strip().toLowerCase(Locale.ROOT)).toList()
                .indexOf(title);
    }

    private String cell(Row row, String title) {
        return Csv.plain(row.cell(column(title)).strip());
    }

    private HandMark checked(String name, String exercise, String points, String comment,
                             String source) {
        ClassList.Named found = students.find(name, source);
        names.put(found.key(), found.name());
        try {
            Catalogue.known(exercise);
        } catch (IllegalArgumentException unknown) {
            throw WrongUse.because(source + ": " + unknown.getMessage());
        }
        if (points.isEmpty()) return new HandMark(found.key(), exercise, null, comment);
        int most = Catalogue.points(exercise);
        double given = points.matches("\\d{1,6}([.,]\\d+)?|[.,]\\d+")
                ? Double.parseDouble(points.replace(',', '.')) : Double.NaN;
        if (!(given <= most)) {
            throw WrongUse.because(source + ": the points for " + exercise + " must be from 0 to "
                    + most + ", not “" + points + "”"
                    + (source.startsWith("--") && points.contains(" ")
                            ? "; put a colon before a comment" : ""));
        }
        return new HandMark(found.key(), exercise, Math.round(given * 100) / 100.0, comment);
    }

    private static List<String> key(HandMark mark) {
        return List.of(mark.student(), mark.exercise());
    }

    /**
     * Takes {@code STUDENT/EXERCISE=POINTS}, which may go on with {@code : COMMENT}. With
     * {@code none} for the points, it removes them, and the comment unless it gives one.
     */
    void add(String option) {
        Matcher parts = OPTION.matcher(option);
        if (!parts.matches() || parts.group(3).isEmpty() && parts.group(4) == null) {
            throw WrongUse.because("--mark is STUDENT/EXERCISE=POINTS, or STUDENT/EXERCISE=POINTS: "
                    + "COMMENT, not " + option);
        }
        boolean removes = parts.group(3).equals(Week.NONE);
        HandMark given = checked(parts.group(1).strip(), parts.group(2),
                removes ? "" : parts.group(3), parts.group(4), "--mark");
        if (!removes) added.add(key(given));
        Line earlier = removes ? null : lines.get(key(given));
        HandMark before = earlier == null ? new HandMark("", "", null, "") : earlier.mark();
        put(new HandMark(given.student(), given.exercise(),
                given.points() == null ? before.points() : given.points(),
                Objects.requireNonNullElse(given.comment(), before.forStudent()).strip()));
    }

    /**
     * Each row of that table replaces the one for the same student and exercise. A marking page
     * says in further columns which marks it knew of and which answer it showed, and its row is
     * left out if either has changed.
     *
     * @param digests of the answers as they are now, by key and question
     * @return sentences about what was read, and what was left out
     */
    List<String> add(Path file, Map<List<String>, String> digests) throws IOException {
        var other = new HandMarks(students);
        other.take(file);
        names.putAll(other.names);
        var notes = new ArrayList<String>();
        notes.add("read " + Plural.of(other.lines.size(), "row") + " from " + file + ".");
        other.lines.forEach((key, line) -> {
            HandMark current = lines.containsKey(key) ? lines.get(key).mark() : null;
            var row = new Row(0, line.cells());
            String known = other.cell(row, REPLACES), shown = other.cell(row, ANSWER);
            String leftOut = "left out its row for " + names.get(key.getFirst()) + ", because ";
            if (!known.isEmpty() && !shown.equals(digests.getOrDefault(key, ""))) {
                if (line.mark().equals(current)) return;
                notes.add(leftOut + "the answer has changed since that page was written.");
            } else if (current != null && !current.equals(line.mark()) && !known.isEmpty()
                    && !known.contains(fingerprint(current))) {
                notes.add(leftOut + NAME + " has a newer mark or comment; to change that, use "
                        + "--mark.");
            } else {
                put(line.mark());
                if (!line.mark().isBlank()) added.add(key);
            }
        });
        return notes;
    }

    /** As marking.js writes it. Browsers and spreadsheets change white space. */
    private static String fingerprint(HandMark mark) {
        return "(" + (mark.points() == null ? "" : Mark.text(mark.points())) + ":"
                + mark.forStudent().replaceAll("[\\p{Cc}\\p{Cf}\\p{Z}]", "") + ")";
    }

    void put(HandMark mark) {
        Line earlier = lines.get(key(mark));
        if (earlier != null && earlier.mark().equals(mark)) return;
        isChanged = true;
        var cells = new ArrayList<String>(earlier == null ? List.of() : earlier.cells());
        while (cells.size() < titles.size()) cells.add("");
        cells.set(column(STUDENT), "");
        cells.set(column(EXERCISE), "");
        cells.set(column(POINTS), mark.points() == null ? "" : Mark.text(mark.points()));
        cells.set(column(COMMENT), Csv.text(mark.comment()));
        boolean saysNothing = cells.stream().allMatch(String::isBlank);
        cells.set(column(STUDENT), Csv.text(names.computeIfAbsent(mark.student(),
                key -> students.find(key, NAME).name())));
        cells.set(column(EXERCISE), mark.exercise());
        if (saysNothing) lines.remove(key(mark));
        else lines.put(key(mark), new Line(mark, cells));
    }

    List<HandMark> all() {
        return lines.values().stream().map(Line::mark).filter(mark -> !mark.isBlank()).toList();
    }

    /** Each student and exercise for which an option has given a mark or a comment. */
    Set<List<String>> added() {
        return added;
    }

    /** Their own points and comment, and where they have none, their group's; null for neither. */
    HandMark of(Student student, String exercise) {
        List<HandMark> found = Stream.of(student.key(), student.group())
                .map(key -> lines.get(List.of(key, exercise))).filter(Objects::nonNull)
                .map(Line::mark).filter(mark -> !mark.isBlank()).toList();
        if (found.size() < 2) return found.isEmpty() ? null : found.getFirst();
        HandMark own = found.getFirst(), group = found.getLast();
        return new HandMark(own.student(), exercise,
                own.points() == null ? group.points() : own.points(),
                own.comment().isEmpty() ? group.comment() : own.comment());
    }

    boolean hasPoints(String student, String exercise) {
        Line line = lines.get(List.of(student, exercise));
        return line != null && line.mark().points() != null;
    }

    /** Whether the file lacks something that was added. */
    boolean isChanged() {
        return isChanged;
    }

    String csv() {
        return Csv.MARK + Csv.of(Stream.concat(Stream.of(titles),
                lines.values().stream().map(Line::cells)).toList());
    }
}

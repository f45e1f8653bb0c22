package distsys.classroom.roster;

import distsys.classroom.files.Csv;
import distsys.classroom.files.Csv.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the table in a list of students: its delimiter, its header, and the rows around it that are
 * not students. docs/submissions.md has the format.
 *
 * <p>A row that begins with # is a comment, except in Brightspace's export and where most rows
 * begin with an id such as #1001. Identical rows are one student only if they have an id or an
 * address. Comments and repeats are reported as skipped, so that no student vanishes unnoticed.
 */
final class RosterTable {

    /** The header is among this many first rows. */
    private static final int TOP = 30;
    /** The line that tells Excel the delimiter. */
    private static final Pattern SEPARATOR = Pattern.compile("(?is)sep=.?");
    private static final Pattern COMMENT = Pattern.compile("(?s)#.+");
    /** Brightspace puts # before each id and username, and ends each row with a cell #: https://kb.wisc.edu/page.php?id=4330. */
    private static final Pattern MARKED_ID = Pattern.compile("#[\\p{L}\\p{N}]\\S*");
    /** An address, or a number that is too long for a group or a year. */
    private static final Pattern PERSONAL = Pattern.compile("@|\\d{5}");
    /** A row such as "Total 25" or "Exported: 1 December". */
    private static final Pattern FOOTER = Pattern.compile("(?i)(total|summe|gesamt|anzahl)\\P{L}*|[\\p{L} ]+:( .*)?");
    /** Titles that may be a student's name or login, and so do not make a header on their own. */
    private static final Pattern ALSO_A_NAME = Pattern.compile("[Ss]id|[Ff]irst|[Ll]ast");
    private static final Pattern NUMBER_OR_ADDRESS = Pattern.compile("[\\d@]");

    /** With the empty rows, so that messages number them as a spreadsheet does. */
    private final List<Row> all;
    /** The indexes of the rows that are neither empty nor comments. */
    private final List<Integer> used;
    /** An index into {@link #all}; -1 if there is no header. */
    private final int header;
    /** The students' rows, and for each index of a row that lists one of them again, the first such row. */
    private final List<Row> rows = new ArrayList<>();
    private final Map<Integer, Row> repeated = new TreeMap<>();

    private RosterTable(List<Row> all) {
        this.all = all;
        List<Integer> written = written().toList();
        header = written.stream().filter(i -> !begins(i, COMMENT)).limit(TOP).filter(i -> score(i) > 0)
                .max(Comparator.comparingInt(this::score).thenComparing(Comparator.reverseOrder())).orElse(-1);
        boolean marksIds = marksIds(written.stream().filter(i -> i > header).toList());
        used = written.stream().filter(i -> !begins(i, COMMENT) || i > header && isMarkedStudent(i, marksIds)).toList();
        var firsts = new HashMap<List<String>, Row>();
        for (int index : used) {
            if (!isData(index)) continue;
            Row first = firsts.putIfAbsent(all.get(index).cells(), all.get(index));
            if (first != null && identifies(first)) repeated.put(index, first);
            else rows.add(all.get(index));
        }
    }

    private Stream<Integer> written() {
        return IntStream.range(0, all.size()).filter(i -> !filled(i).isEmpty() && !begins(i, SEPARATOR)).boxed();
    }

    private boolean begins(int index, Pattern firstCell) {
        return firstCell.matcher(all.get(index).cell(0)).matches();
    }

    /** Whether # is part of this table's format, rather than a way to leave out a few rows. */
    private boolean marksIds(List<Integer> belowHeader) {
        long marked = belowHeader.stream().filter(i -> begins(i, MARKED_ID)).count();
        long unmarked = belowHeader.stream().filter(i -> !begins(i, COMMENT) && isData(i)).count();
        return marked > unmarked || titles().stream().anyMatch("OrgDefinedId"::equalsIgnoreCase);
    }

    private boolean isMarkedStudent(int index, boolean marksIds) {
        return begins(index, MARKED_ID) && (marksIds || filled(index).getLast().equals("#"));
    }

    /** Whether two such rows must be the same student. Two students may well have the same name and be in the same group. */
    private boolean identifies(Row row) {
        List<String> titles = titles();
        return row.cells().stream().anyMatch(PERSONAL.asPredicate()) || IntStream.range(0, titles.size())
                .anyMatch(i -> RosterColumn.of(titles.get(i)) == RosterColumn.IDENTIFIER && !row.cell(i).isBlank());
    }

    /**
     * Tries each delimiter.
     *
     * @throws IllegalArgumentException if there is no table, or if it is unclear where the students begin
     */
    static RosterTable of(String text) {
        Comparator<RosterTable> fit = Comparator.<RosterTable>comparingInt(table -> table.header < 0 ? 0 : table.score(table.header))
                .thenComparingLong(table -> table.used.stream().filter(i -> table.all.get(i).cells().size() > 1).count());
        RosterTable best = Csv.DELIMITERS.stream().map(delimiter -> new RosterTable(Csv.parse(text, delimiter)))
                .reduce((first, next) -> fit.compare(next, first) > 0 ? next : first).orElseThrow();
        if (best.used.isEmpty()) throw new IllegalArgumentException("the list of students is empty.");
        int last = best.used.getLast();
        if (Csv.isUnclosed(text, best.all.get(last))) {
            throw new IllegalArgumentException("in the list of students, " + best.quote(last) + " lacks a closing quotation mark.");
        }
        if (best.header < 0) best.checkFirstRow();
        else best.checkTitleRows();
        return best;
    }

    /** How much a row looks like the header. "Students" may also be the list's title, and "Student" everyone's role. */
    private int score(int index) {
        Row row = all.get(index);
        List<String> known = row.cells().stream().filter(cell -> RosterColumn.of(cell).identifies()).toList();
        if (known.size() == 1 && ALSO_A_NAME.matcher(known.getFirst()).matches()) return 0;
        return IntStream.range(0, row.cells().size()).filter(i -> RosterColumn.of(row.cell(i)).identifies())
                .filter(i -> i == 0 || all.stream().noneMatch(other -> other.cell(i).equals(row.cell(i))
                        && !other.cells().equals(row.cells())))
                .map(i -> row.cell(i).equalsIgnoreCase("students") ? 1 : 2).sum();
    }

    /** A full row directly above the header may be a student, as when the header was sorted along with the names. */
    private void checkTitleRows() {
        int above = header - 1;
        if (!used.contains(above) || filled(above).size() < filled(header).size() || filled(above).getFirst().contains(":")) return;
        throw new IllegalArgumentException("in the list of students, " + quote(header) + " looks like the header, but "
                + quote(above) + " may be a student; put the header in the first row.");
    }

    /** Without a known header, a first row that is unlike all others is probably a title, or a header in another language. */
    private void checkFirstRow() {
        int first = used.getFirst();
        List<Integer> others = used.subList(1, used.size());
        if (others.size() < 2 || others.stream().anyMatch(i -> filled(i).size() < 2)) return;
        if (filled(first).size() == 1 || hasOnlyWords(first) && others.stream().noneMatch(this::hasOnlyWords)) {
            throw new IllegalArgumentException("in the list of students, " + quote(first) + " looks like neither a student nor a "
                    + "known header; give the columns titles such as Name, or First name and Last name.");
        }
    }

    private boolean hasOnlyWords(int index) {
        return filled(index).stream().allMatch(RosterTable::isWords);
    }

    /** Whether a cell could be part of a name. */
    static boolean isWords(String cell) {
        return !cell.isBlank() && !NUMBER_OR_ADDRESS.matcher(cell).find();
    }

    /** Empty if there is no header. */
    List<String> titles() {
        return header < 0 ? List.of() : all.get(header).cells();
    }

    List<Row> rows() {
        return Collections.unmodifiableList(rows);
    }

    private boolean isData(int index) {
        List<String> cells = filled(index);
        boolean isFooter = cells.size() < titles().size() && cells.size() <= 2 && FOOTER.matcher(String.join(" ", cells)).matches();
        boolean isRule = cells.stream().flatMapToInt(String::codePoints).noneMatch(c -> Character.isLetterOrDigit(c) || c == '?');
        return index > header && !isFooter && !isRule && !all.get(index).cells().equals(titles());
    }

    /** Which row was taken as the header, and what became of each row that is not simply a student. */
    String description() {
        var parts = new ArrayList<>(List.of(header < 0 ? "no header, so " + quote(used.getFirst()) + " is a student"
                : "the header is " + quote(header)));
        Set<Row> students = Set.copyOf(rows);
        written().filter(i -> i != header && !students.contains(all.get(i))).forEach(i -> parts.add("skipped " + quote(i)
                + (repeated.containsKey(i) ? ", which repeats row " + repeated.get(i).number() : "")));
        List<Row> marked = rows.stream().filter(row -> begins(row.number() - 1, MARKED_ID)).toList();
        if (!marked.isEmpty() && marked.size() < rows.size()) {
            parts.add("rows such as " + quote(marked.getFirst().number() - 1) + " are students, not comments");
        }
        rows.stream().filter(this::mayHoldOthers)
                .forEach(row -> parts.add(quote(row.number() - 1) + " is one student, but spans several lines: check its quotation marks"));
        return String.join("; ", parts);
    }

    /** Two stray quotation marks make one cell of the lines between them. Some of Moodle's cells have line breaks of their own. */
    private boolean mayHoldOthers(Row row) {
        return IntStream.range(0, row.cells().size()).filter(i -> row.cell(i).strip().contains("\n"))
                .anyMatch(i -> i >= titles().size() || !Worksheet.Column.TEXT.isCalled(titles().get(i)));
    }

    private List<String> filled(int index) {
        return all.get(index).cells().stream().filter(cell -> !cell.isBlank()).toList();
    }

    private String quote(int index) {
        return "row " + (index + 1) + " (“" + String.join(", ", filled(index)).replaceAll("\\s+", " ").replaceFirst("(.{50}).+", "$1…")
                + "”)";
    }
}

package distsys.classroom.roster;

import distsys.classroom.files.Csv;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.week.Layout;
import distsys.trace.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Who is in the class: a list of names, or a table as a learning platform gives it out. Then nobody is missing in the gradebook, and marks
 * go back in the platform's own table.
 */
public final class Roster {

    /** Whose table it is. */
    public enum Kind { LIST, CANVAS, MOODLE }

    /** How a name fits a row, best first: one student's login may be another's first name. */
    private enum Match { CELL, COMBINED, FOLDED, HALF, NUMBER }

    /** @param isSure whether the text is from a column that is known to identify students */
    private record Key(Match match, String text, boolean isSure) {}

    private static final int MOST_DOUBTS = 10;
    /** With this many digits, two equal numbers are no coincidence. */
    private static final int LONG_NUMBER = 5;
    /** Excel writes a question mark for each letter that the file's encoding lacks. */
    private static final Pattern LOST_LETTER = Pattern.compile("\\?[\\p{L}?]");
    private static final Pattern NUMBERED = Pattern.compile("(.*)_(\\d+)"), LAST_NUMBER = Pattern.compile("(?:^|\\D)(\\d+)$");

    private final Kind kind;
    private final List<String> titles;
    private final List<Row> rows;
    private final List<RosterColumn> columns;
    /** The column that tells namesakes apart in the gradebook; -1 if there is none. */
    private final int idColumn;
    private final String description;
    /** By everything that a student may be called. */
    private final Map<Key, Set<Row>> index = new HashMap<>();
    private final Map<Row, String> names = new HashMap<>();
    private final Map<String, Row> byName = new HashMap<>();

    private Roster(RosterTable table) {
        titles = table.titles();
        List<RosterColumn> known = titles.stream().map(RosterColumn::of).toList();
        // Beside "Vorname", a German list calls the last name "Name".
        boolean nameIsLast = known.contains(RosterColumn.FIRST_NAME) && !known.contains(RosterColumn.LAST_NAME);
        columns = titles.stream().map(title -> nameIsLast && plain(title).equals("name") ? RosterColumn.LAST_NAME : RosterColumn.of(title))
                .toList();
        idColumn = IntStream.range(0, titles.size()).filter(i -> RosterColumn.labelsNamesakes(titles.get(i))).findFirst().orElse(-1);
        // Canvas: header? and row_has_student_headers? in lib/gradebook_importer.rb of instructure/canvas-lms.
        kind = column("ID") >= 0 && column("Section") >= 0 ? Kind.CANVAS : Worksheet.isOne(titles) ? Kind.MOODLE : Kind.LIST;
        rows = table.rows();
        List<Row> students = rows.stream().filter(this::isStudent).toList();
        students.forEach(this::index);
        students.stream().collect(Collectors.groupingBy(row -> folded(plain(fullName(row))))).values().forEach(this::nameAll);
        description = Plural.of(students.size(), "student") + " in the list; " + table.description() + sharedIds(students);
    }

    /** Names the rows that have the same id or address: a typo, or one student who is listed twice. Empty if there are none. */
    private String sharedIds(List<Row> students) {
        var clashes = new LinkedHashMap<Row, String>();
        for (int column = 0; column < columns.size(); column++) {
            if (columns.get(column) != RosterColumn.IDENTIFIER) continue;
            var owners = new HashMap<String, Row>();
            for (Row row : students) {
                String id = plain(unmarked(row.cell(column)));
                Row owner = letters(id).isEmpty() || id.equals("n/a") ? null : owners.putIfAbsent(id, row);
                if (owner == null) continue;
                clashes.putIfAbsent(row, "; rows " + owner.number() + " and " + row.number() + " have the same "
                        + titles.get(column).strip() + ", but count as two students");
            }
        }
        String more = clashes.size() <= MOST_DOUBTS ? "" : "; and " + Plural.of(clashes.size() - MOST_DOUBTS, "more such row");
        return clashes.values().stream().limit(MOST_DOUBTS).collect(Collectors.joining()) + more;
    }

    /** @throws IllegalArgumentException if it cannot be read, with the reason */
    public static Roster read(Path file) throws IOException {
        return of(Csv.textOf(file));
    }

    static Roster of(String text) {
        return new Roster(RosterTable.of(text));
    }

    private void check(String name) {
        if (kind != Kind.CANVAS && LOST_LETTER.matcher(name).find()) {          // Canvas's students are found by number alone
            throw new IllegalArgumentException("in the list of students, “" + name + "” has lost letters; save the original as "
                    + "CSV UTF-8.");
        }
    }

    /** How the file was read, in one line. */
    public String description() {
        return description;
    }

    public Kind kind() {
        return kind;
    }

    /** The names of the columns; none if the file has none. */
    public List<String> titles() {
        return titles;
    }

    List<Row> rows() {
        return rows;
    }

    /** Where the column with this title is, in capital or small letters: translations of a platform differ in them. -1 if there is none. */
    public int column(String title) {
        for (int i = 0; i < titles.size(); i++) if (plain(titles.get(i)).equals(plain(title))) return i;
        return -1;
    }

    /** Canvas's line that says how many points each assignment is worth; null if there is none. */
    public Row possible() {
        return rows.stream().filter(row -> row.cell(0).contains("Points Possible")).findFirst().orElse(null);
    }

    /** The row of the student whose folder or file has this name; null if there is none, or more than one. */
    public Row row(String student) {
        Set<Row> found = candidates(student);
        return found.size() == 1 ? found.iterator().next() : null;
    }

    /** The same for a name that a person has typed, which may be the one in the gradebook. */
    Row rowNamed(String name) {
        return byName.containsKey(name) ? byName.get(name) : row(name);
    }

    /** The names in the gradebook of all whom this name fits. */
    List<String> namesakes(String name) {
        return candidates(name).stream().map(this::name).sorted().toList();
    }

    public boolean isAmbiguous(String student) {
        return candidates(student).size() > 1;
    }

    /** Lists have numbers of all kinds, so the name decides, and the number tells namesakes apart. */
    private Set<Row> candidates(String student) {
        Matcher numbered = NUMBERED.matcher(student);
        Set<Row> whole = called(student);
        if (!numbered.matches()) return whole;
        Set<Row> byNumber = numbered(numbered.group(2)), byName = whole.isEmpty() ? called(numbered.group(1)) : whole;
        if (!byName.isEmpty()) return byNumber.size() == 1 && byName.containsAll(byNumber) ? byNumber : byName;
        return byNumber.stream().filter(row -> !isSomeoneElse(row, numbered.group(1))).collect(Collectors.toSet());
    }

    private Set<Row> numbered(String number) {
        return lookUp(new Key(Match.NUMBER, number, true), new Key(Match.NUMBER, number, false));
    }

    /**
     * The row of the student whose upload has this name; null if there is none, or if the match could be a coincidence.
     *
     * @param layout in a platform's own table, the number in its own names decides
     */
    public Row ownerOf(String upload, Layout layout) {
        Matcher numbered = NUMBERED.matcher(upload);
        boolean isOwnTable = kind == Kind.CANVAS && layout == Layout.CANVAS || kind == Kind.MOODLE && layout == Layout.MOODLE;
        if (isOwnTable && numbered.matches()) {
            List<Row> found = numbered(numbered.group(2)).stream().filter(row -> kind == Kind.CANVAS || isCalled(row, numbered.group(1)))
                    .toList();
            return found.size() == 1 ? found.getFirst() : null;
        }
        Row row = row(upload);
        return row != null && (isCertain(upload, row) || isLogin(upload, row)) ? row : null;
    }

    /** Whether it is one word in a column with an unknown title, such as GitHub. A full name there may be a partner's. */
    boolean isLogin(String upload, Row row) {
        return upload.matches("\\S*\\p{L}\\S*") && !isCertain(upload, row)
                && lookUp(new Key(Match.CELL, plain(upload), false)).contains(row);
    }

    /** Whether this is a full name that shares no word with the row's name, so that an equal number is a coincidence. */
    private boolean isSomeoneElse(Row row, String name) {
        List<String> given = words(name), listed = words(fullName(row));
        return given.size() > 1 && listed.size() > 1 && RosterTable.isWords(fullName(row)) && Collections.disjoint(given, listed);
    }

    private static List<String> words(String name) {
        return List.of(folded(plain(name)).split(" "));
    }

    /** A student's own name counts most. Otherwise a whole cell, in any column, beats a derived key such as the start of an address. */
    private Set<Row> called(String name) {
        Set<Row> sure = spelled(name, true);
        if (sure.stream().anyMatch(row -> hasName(row, name))) return sure;
        String plain = plain(name), folded = folded(plain);
        return lookUp(new Key(Match.CELL, plain, true), new Key(Match.CELL, plain, false),
                new Key(Match.COMBINED, plain, true), new Key(Match.COMBINED, plain, false),
                new Key(Match.FOLDED, folded, true), new Key(Match.FOLDED, folded, false), new Key(Match.HALF, plain, true));
    }

    /** In any order of its words. */
    private boolean hasName(Row row, String name) {
        return Set.copyOf(words(fullName(row))).equals(Set.copyOf(words(name)));
    }

    private Set<Row> spelled(String name, boolean isSure) {
        String plain = plain(name);
        return lookUp(new Key(Match.CELL, plain, isSure), new Key(Match.COMBINED, plain, isSure),
                new Key(Match.FOLDED, folded(plain), isSure));
    }

    /** The rows of the first key that has any. */
    private Set<Row> lookUp(Key... keys) {
        return Stream.of(keys).map(index::get).filter(Objects::nonNull).findFirst().orElse(Set.of());
    }

    private boolean isCertain(String student, Row row) {
        if (isSurelyCalled(student, row)) return true;
        Matcher numbered = NUMBERED.matcher(student);
        if (!numbered.matches()) return false;
        String name = numbered.group(1), number = numbered.group(2);
        if (isSurelyCalled(name, row)) return true;
        if (!lookUp(new Key(Match.NUMBER, number, true)).contains(row)) return false;
        // Canvas writes a name as one word, such as doejane.
        return number.length() >= LONG_NUMBER
                || Stream.of(fullName(row).split("[\\s,]+")).allMatch(word -> letters(name).contains(letters(word)));
    }

    private boolean isSurelyCalled(String name, Row row) {
        return spelled(name, true).contains(row) || lookUp(new Key(Match.HALF, plain(name), true)).contains(row);
    }

    /**
     * A group's number may be some student's, so the name must fit as well: get_student_prefix in mod/assign/classes/downloader.php of
     * moodle/moodle. With anonymous marking, every student has the same name.
     */
    private boolean isCalled(Row row, String name) {
        String anonymous = row.cell(Worksheet.Column.ID.in(titles)).replaceAll("\\d", "");
        String listed = cell(row, RosterColumn.NAME);
        return letters(name).equals(letters(anonymous)) || !listed.isEmpty() && Worksheet.mayBeSpelled(listed, name);
    }

    /** Moodle leaves some characters out of a file's name. */
    private static String letters(String name) {
        return plain(name).replaceAll("[^\\p{L}\\p{N}]", "");
    }

    private void index(Row row) {
        for (int i = 0; i < row.cells().size(); i++) {
            RosterColumn column = columnAt(i);
            String cell = plain(unmarked(row.cell(i)));
            if (cell.isEmpty() || column == RosterColumn.OTHER_PERSON) continue;
            boolean isSure = isSure(i), isHalf = column == RosterColumn.FIRST_NAME || column == RosterColumn.LAST_NAME;
            indexNumber(row, i, cell);
            add(new Key(isHalf ? Match.HALF : Match.CELL, cell, isSure), row);
            if (row.cell(i).startsWith("#")) add(new Key(Match.CELL, plain(row.cell(i)), isSure), row);
            if (cell.contains("@")) add(new Key(Match.COMBINED, cell.substring(0, cell.indexOf('@')), isSure), row);
            int comma = cell.lastIndexOf(',');
            if (comma >= 0) addPair(cell.substring(0, comma), cell.substring(comma + 1).strip(), isSure, row);
            if (columnAt(i + 1) != RosterColumn.OTHER_PERSON) addPair(cell, plain(row.cell(i + 1)), isSure && isSure(i + 1), row);
        }
        addPair(plain(cell(row, RosterColumn.FIRST_NAME)), plain(cell(row, RosterColumn.LAST_NAME)), true, row);
    }

    /** A platform's own table has one column for the numbers in its file names. */
    private void indexNumber(Row row, int column, String cell) {
        int own = kind == Kind.CANVAS ? column("ID") : kind == Kind.MOODLE ? Worksheet.Column.ID.in(titles) : -1;
        Matcher digits = LAST_NUMBER.matcher(cell);
        if (!digits.find() || (own < 0 ? columnAt(column) == RosterColumn.UNRELATED : own != column)) return;
        add(new Key(Match.NUMBER, digits.group(1), isSure(column)), row);
    }

    private RosterColumn columnAt(int index) {
        return index < columns.size() ? columns.get(index) : RosterColumn.UNKNOWN;
    }

    /** Without a header, all columns count alike. In a single column, "Doe, Jane" arrives as two cells. */
    private boolean isSure(int column) {
        return titles.size() <= 1 || columnAt(column).identifies();
    }

    private void addPair(String one, String other, boolean isSure, Row row) {
        if (one.isEmpty() || other.isEmpty()) return;
        add(new Key(Match.COMBINED, one + " " + other, isSure), row);
        add(new Key(Match.COMBINED, other + " " + one, isSure), row);
    }

    private void add(Key key, Row row) {
        index.computeIfAbsent(key, _ -> new HashSet<>()).add(row);
        if (key.match == Match.CELL || key.match == Match.COMBINED) add(new Key(Match.FOLDED, folded(key.text), key.isSure), row);
    }

    /** The row's cells, without those that name someone else. */
    List<String> ownCells(Row row) {
        return IntStream.range(0, row.cells().size()).filter(i -> columnAt(i) != RosterColumn.OTHER_PERSON).mapToObj(row::cell).toList();
    }

    /** The same without grades, times and comments, which change with every download of a platform's table. */
    public List<String> identifyingCells(Row row) {
        if (kind == Kind.LIST) return ownCells(row);
        return IntStream.range(0, row.cells().size()).filter(i -> columnAt(i).identifies()).mapToObj(row::cell).toList();
    }

    /** Without Brightspace's #, which is no part of the data: see {@link RosterTable}. */
    private static String unmarked(String cell) {
        return cell.strip().replaceFirst("^#", "");
    }

    /** Without commas, and without the differences that capitals hide: Turkish ı and i, German ß and ss. */
    private static String folded(String plain) {
        return plain.replace("i\u0307", "i").replace(",", "").toUpperCase(Locale.ROOT);
    }

    /** The student's name in the gradebook. No two students have the same. */
    String name(Row row) {
        return names.get(row);
    }

    private String fullName(Row row) {
        String first = cell(row, RosterColumn.FIRST_NAME), last = cell(row, RosterColumn.LAST_NAME), whole = cell(row, RosterColumn.NAME);
        if (!first.isEmpty() && !last.isEmpty()) {
            boolean firstLeads = columns.indexOf(RosterColumn.FIRST_NAME) < columns.indexOf(RosterColumn.LAST_NAME);
            return firstLeads ? first + " " + last : last + ", " + first;
        }
        if (!whole.isEmpty() && titles.size() > 1) return whole;            // in a single column, "Doe, Jane" arrives as two cells
        boolean isSplit = columns.containsAll(List.of(RosterColumn.FIRST_NAME, RosterColumn.LAST_NAME));
        if (isSplit && !(first + last).isEmpty()) return first + last;
        List<String> filled = ownCells(row).stream().map(Roster::unmarked).filter(cell -> !cell.isBlank()).toList();
        if (filled.isEmpty()) return "row " + row.number();
        boolean isPair = idColumn != 0 && filled.size() > 1 && filled.stream().limit(2).allMatch(RosterTable::isWords);
        return isPair ? filled.get(0) + ", " + filled.get(1) : filled.getFirst();
    }

    /** Names the students who share a name, each with a number or an address if there is one, or else with their place among them. */
    private void nameAll(List<Row> namesakes) {
        List<Row> ordered = inOrderOfNumbers(namesakes);
        for (Row row : ordered) {
            String name = fullName(row);
            check(name);
            if (ordered.size() > 1) name += " (" + (hasOwnId(row, ordered) ? id(row) : "#" + (ordered.indexOf(row) + 1)) + ")";
            names.put(row, name);
            byName.put(name, row);
            add(new Key(Match.COMBINED, plain(name), true), row);
        }
    }

    /**
     * Instructors rename folders after these numbers, so they must not shift. Earlier releases numbered only rows that differ from each
     * other, spell the name alike and do not begin with #. Those rows come first.
     */
    private List<Row> inOrderOfNumbers(List<Row> namesakes) {
        var seen = new HashSet<List<String>>();
        var bySpelling = new LinkedHashMap<String, List<Row>>();
        for (Row row : namesakes) {
            if (row.cell(0).startsWith("#") || !seen.add(row.cells())) continue;
            bySpelling.computeIfAbsent(fullName(row), _ -> new ArrayList<>()).add(row);
        }
        List<Row> first = bySpelling.values().stream().filter(alike -> alike.size() > 1)
                .min(Comparator.comparing(alike -> alike.stream().allMatch(row -> hasOwnId(row, alike)))).orElse(List.of());
        return Stream.concat(first.stream(), namesakes.stream()).distinct().toList();
    }

    private boolean hasOwnId(Row row, List<Row> namesakes) {
        String id = id(row);
        return !id.isEmpty() && namesakes.stream().filter(other -> id(other).equals(id)).count() == 1;
    }

    /** Saved gradebooks have the id with its #, if it has one. Earlier releases did not read rows that begin with #. */
    private String id(Row row) {
        return row.cell(0).startsWith("#") ? unmarked(row.cell(idColumn)) : row.cell(idColumn).strip();
    }

    private String cell(Row row, RosterColumn column) {
        return unmarked(row.cell(columns.indexOf(column)));
    }

    /** Whether it is a student's line: Canvas also says there how many points there are to earn, and which marks are hidden. */
    private boolean isStudent(Row row) {
        if (kind != Kind.CANVAS) return true;
        return !(row.cell(0).isBlank() && row.cell(column("ID")).isBlank()) && !row.cell(0).contains("Points Possible");
    }

    /** The students' rows. */
    public List<Row> students() {
        return rows.stream().filter(this::isStudent).toList();
    }

    /** Whether it is the account behind Canvas's Student View: find_or_create_student_view_student in app/models/course.rb. */
    boolean isTestStudent(Row row) {
        return kind == Kind.CANVAS && hasName(row, "Test Student");
    }

    private static String plain(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC).replaceAll("[\\s\\h]+", " ").strip().toLowerCase(Locale.ROOT);
    }
}

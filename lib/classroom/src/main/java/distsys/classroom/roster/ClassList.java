package distsys.classroom.roster;

import distsys.classroom.files.Console;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.files.WrongUse;
import distsys.classroom.roster.Worksheet.Column;
import distsys.classroom.week.Layout;
import distsys.judge.grade.Exercises;
import java.text.Collator;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Everyone in the list of students, and anyone else who has handed something in. */
public final class ClassList {

    private static final Pattern NUMBER = Pattern.compile("_\\d+$");

    /** Null if there is none. */
    private final Roster roster;
    private final List<Student> students = new ArrayList<>();
    private final Map<String, List<Student>> byUpload = new HashMap<>();
    private final Map<Row, Student> byRow = new HashMap<>();
    private final List<String> byLogin = new ArrayList<>();

    /**
     * @param owners of the uploads, in order
     * @param roster null if there is none
     * @throws IllegalArgumentException if no upload is from anyone in the list
     */
    public ClassList(Collection<String> owners, Layout layout, Roster roster) {
        this.roster = roster;
        boolean hasGroups = layout == Layout.MOODLE
                && worksheet().filter(sheet -> sheet.has(Column.GROUP)).isPresent();
        Map<String, List<Row>> groups = !hasGroups ? Map.of()
                : roster.students().stream().collect(Collectors.groupingBy(this::groupOf));
        Map<String, Long> downloads = owners.stream().collect(Collectors.groupingBy(
                owner -> cleaned(withoutNumber(owner)), Collectors.counting()));
        var uploads = new HashMap<Row, List<String>>();
        for (String owner : owners) {
            List<Row> rows = roster == null ? List.of()
                    : hasGroups ? members(owner, groups, downloads)
                    : Stream.ofNullable(roster.ownerOf(owner, layout)).toList();
            if (rows.isEmpty()) add(new Student(owner, owner, List.of(owner), null, ""));
            for (Row row : rows) {
                uploads.computeIfAbsent(row, _ -> new ArrayList<>()).add(owner);
                if (roster.isLogin(owner, row)) byLogin.add(owner + " as " + roster.name(row));
            }
        }
        if (roster == null) return;
        if (uploads.isEmpty() && !owners.isEmpty()) {
            throw WrongUse.because("no upload is from anyone in the list of students; they are "
                    + "from " + Console.some(List.copyOf(owners)) + ". Name this assignment's "
                    + "list with --students, or use --students none");
        }
        for (Row row : roster.students()) {
            List<String> own = uploads.getOrDefault(row, List.of());
            if (own.isEmpty() && roster.isTestStudent(row)) continue;
            String name = roster.name(row), first = own.isEmpty() ? "" : own.getFirst();
            boolean isGroup = hasGroups && !first.isEmpty() && isGroupOf(row, first);
            add(new Student(isGroup || own.isEmpty() ? name : first, name, own, row,
                    isGroup ? first : ""));
        }
        students.sort(Comparator.comparing(Student::name, Collator.getInstance(Locale.ROOT)));
    }

    private void add(Student student) {
        students.add(student);
        if (student.row() != null) byRow.put(student.row(), student);
        student.uploads().forEach(owner ->
                byUpload.computeIfAbsent(owner, _ -> new ArrayList<>()).add(student));
    }

    /** A download has a group's number, and the worksheet only its name, which others may share. */
    private List<Row> members(String owner, Map<String, List<Row>> groups,
                              Map<String, Long> downloads) {
        String group = cleaned(withoutNumber(owner));
        List<Row> named = group.isEmpty() ? List.of() : groups.getOrDefault(group, List.of());
        if (named.isEmpty()) {
            // Mailed work may be named after its student, but a number here is never a student's.
            return NUMBER.matcher(owner).find() ? named
                    : Stream.ofNullable(roster.ownerOf(owner, Layout.STUDENT)).toList();
        }
        Worksheet sheet = worksheet().orElseThrow();
        List<Row> members = named.stream()
                .filter(row -> !sheet.cell(row, Column.HANDED_IN).matches("'?-")).toList();
        boolean isClear = downloads.get(group) == 1
                && members.stream().map(row -> sheet.cell(row, Column.GROUP)).distinct()
                        .count() < 2;
        return !isClear ? List.of() : members.isEmpty() ? named : members;
    }

    /** Moodle leaves some characters out of a file's name. */
    private boolean isGroupOf(Row row, String owner) {
        return !groupOf(row).isEmpty() && groupOf(row).equals(cleaned(withoutNumber(owner)));
    }

    private String groupOf(Row row) {
        return cleaned(worksheet().orElseThrow().cell(row, Column.GROUP));
    }

    /** PARAM_FILE in lib/classes/param.php of moodle/moodle, after get_student_prefix. */
    private static String cleaned(String group) {
        return Normalizer.normalize(group, Normalizer.Form.NFC).replace("&amp;", "&")
                .replaceAll("[\\p{Cntrl}&<>\"`|':\\\\/]", "").replaceAll("[_\\s]+", " ").strip();
    }

    public static String withoutNumber(String owner) {
        return NUMBER.matcher(owner).replaceFirst("");
    }

    /** Null if there is none. */
    public Roster roster() {
        return roster;
    }

    /** Empty unless the list of students is Moodle's. */
    public Optional<Worksheet> worksheet() {
        return Optional.ofNullable(roster).filter(list -> list.kind() == Roster.Kind.MOODLE)
                .map(list -> new Worksheet(list.titles()));
    }

    /** In the gradebook's order. */
    public List<Student> students() {
        return students;
    }

    /** The student, or the members of the group, whose upload this is. */
    public List<Student> of(String owner) {
        return byUpload.get(owner);
    }

    /** What the instructor calls them. */
    public String nameOf(String owner) {
        Student first = of(owner).getFirst();
        return first.group().equals(owner) ? owner : first.name();
    }

    /** The uploads that belong to no one in the list, each with any hint. */
    public List<String> strangers() {
        return students.stream().filter(student -> roster != null && student.row() == null)
                .map(student -> student.name() + (roster.isAmbiguous(student.name())
                        ? " (the name fits several students)" : ""))
                .toList();
    }

    /** The uploads that were matched by a column with an unknown title. */
    public List<String> matchedByLogin() {
        return byLogin;
    }

    /**
     * Whom the instructor means.
     *
     * @param key      a student's, or the owner of a group's upload
     * @param name     one that {@link #find} takes for them alone
     * @param students one, or a group's members
     */
    public record Named(String key, String name, List<Student> students) {}

    /**
     * @param source where the name was written, for the message
     * @throws IllegalArgumentException unless it is the name of exactly one student or group
     */
    public Named find(String typed, String source) {
        return lookUp(typed).orElseThrow(() -> {
            List<String> shared = roster != null && roster.isAmbiguous(typed)
                    ? roster.namesakes(typed) : numbered(typed);
            if (shared.size() > 1) {
                return WrongUse.because(source + ": several students are called “" + typed
                        + "”; use " + String.join(" or ", shared));
            }
            return WrongUse.because(source + ": no student is called “" + typed + "”"
                    + (students.isEmpty() ? "" : "; did you mean “" + nearest(typed) + "”?"));
        });
    }

    /** The same, or empty. */
    public Optional<Named> lookUp(String typed) {
        String name = Normalizer.normalize(typed.strip(), Normalizer.Form.NFC);
        if (byUpload.containsKey(name)) return Optional.of(named(name));
        Student listed = roster == null ? null : byRow.get(roster.rowNamed(name));
        if (listed != null) return Optional.of(named(listed));
        boolean isShared = roster != null && roster.isAmbiguous(name);
        List<String> owners = numbered(name);
        return !isShared && owners.size() == 1 ? Optional.of(named(owners.getFirst()))
                : Optional.empty();
    }

    /** The group whose upload this is, or else its student. */
    public Named named(String owner) {
        Student first = of(owner).getFirst();
        return first.group().equals(owner) ? new Named(owner, owner, of(owner)) : named(first);
    }

    public Named named(Student student) {
        return new Named(student.key(), student.name(), List.of(student));
    }

    /** The owners that have this name and a platform's number. */
    private List<String> numbered(String name) {
        return byUpload.keySet().stream()
                .filter(owner -> !owner.equals(name) && withoutNumber(owner).equals(name)).sorted()
                .toList();
    }

    /** “Doe, Jane” is nearer to “Jane Doe” than its letters suggest. */
    private String nearest(String typed) {
        List<String> names = students.stream().map(Student::name).toList();
        int same = names.stream().map(ClassList::sortedWords).toList().indexOf(sortedWords(typed));
        return same >= 0 ? names.get(same) : Exercises.nearest(typed, names);
    }

    private static String sortedWords(String name) {
        return String.join(" ", new TreeSet<>(List.of(name.split("[\\s,]+"))));
    }
}

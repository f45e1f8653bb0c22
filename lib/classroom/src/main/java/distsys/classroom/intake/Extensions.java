package distsys.classroom.intake;

import distsys.classroom.files.WrongUse;
import distsys.classroom.roster.ClassList;
import distsys.classroom.roster.Student;
import distsys.classroom.roster.Worksheet;
import distsys.classroom.roster.Worksheet.Column;
import distsys.classroom.week.Deadlines;
import distsys.classroom.week.Target;
import distsys.classroom.week.Times;
import distsys.classroom.week.Week;
import distsys.classroom.week.Week.Setting;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each student's own deadlines, from {@code --extension} and from Moodle's worksheet. */
public final class Extensions {

    private final Week week;
    private final Deadlines deadlines;
    /** By student, and by exercise or else "" for all. */
    private final Map<Student, Map<String, Instant>> given = new HashMap<>();
    private final Map<Student, Instant> inMoodle = new LinkedHashMap<>();
    /** Also those that are no extension, since they are earlier. */
    private final Map<Student, Instant> ownInMoodle = new HashMap<>();

    /** @throws IllegalArgumentException for an unknown name or an unclear date */
    Extensions(Week week, ClassList students) {
        this.week = week;
        deadlines = week.deadlines();
        week.table(Week.Table.EXTENSIONS).forEach((who, time) -> {
            Target target = Target.of(who);
            for (Student student : students.find(target.student(), "--extension").students()) {
                given.computeIfAbsent(student, _ -> new HashMap<>()).merge(target.exercise(),
                        Times.deadline(time, week.zone()), Extensions::later);
            }
        });
        if (deadlines.exist()) students.worksheet().ifPresent(sheet -> read(sheet, students));
    }

    /** With an override anywhere, every row has a due date, so most of those dates are none. */
    private void read(Worksheet sheet, ClassList students) {
        List<Student> listed = students.students().stream().filter(s -> s.row() != null).toList();
        Map<Student, Instant> dates = new HashMap<>();
        listed.forEach(student -> dueIn(sheet, student).ifPresent(due -> dates.put(student, due)));
        Set<Long> minutes = dates.values().stream().map(Extensions::minute)
                .collect(Collectors.toSet());
        Instant usual = usualInMoodle().stream().filter(due -> week.get(Setting.MOODLE_DUE) != null
                || minutes.isEmpty() || minutes.contains(minute(due))).findFirst()
                .orElseThrow(() -> WrongUse.because("no due date in the worksheet is your "
                        + "deadline, so it is unclear which are overrides. Check --due and "
                        + "--time-zone, or give the assignment's own date with --moodle-due"));
        Instant first = Collections.min(deadlines.all());
        for (Student student : listed) {
            Optional<Instant> extension = sheet.extension(student.row()).map(d -> end(d, student));
            Optional<Instant> override = Optional.ofNullable(dates.get(student))
                    .filter(due -> minute(due) != minute(usual));
            extension.or(() -> override).ifPresent(due -> ownInMoodle.put(student, due));
            extension.or(() -> override.filter(due -> due.isAfter(usual)
                            || usual.equals(Instant.MAX)))
                    .filter(first::isBefore).ifPresent(until -> inMoodle.put(student, until));
        }
    }

    private static long minute(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), 60);
    }

    /** What the assignment's own due date may be. */
    private List<Instant> usualInMoodle() {
        String due = week.get(Setting.MOODLE_DUE);
        return due == null ? deadlines.all()
                : List.of(due.equals(Week.NEVER) ? Instant.MAX : Times.deadline(due, week.zone()));
    }

    private Optional<Instant> dueIn(Worksheet sheet, Student student) {
        return Optional.of(sheet.cell(student.row(), Column.DUE))
                .filter(date -> !HandInTimes.isBlank(date)).map(date -> end(date, student));
    }

    /** Like ours, Moodle's deadline includes its last minute. */
    private Instant end(String date, Student student) {
        return HandInTimes.read(date, student.row(), week.zone()).plusSeconds(60).minusNanos(1);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** {@link Instant#MAX} if it is never late. An extension never makes it earlier. */
    Instant due(Student student, String exercise) {
        Map<String, Instant> own = given.getOrDefault(student, Map.of());
        return Stream.of(own.get(""), own.get(exercise)).filter(Objects::nonNull)
                .reduce(later(deadlines.of(exercise), inMoodle.getOrDefault(student, Instant.MIN)),
                        Extensions::later);
    }

    /** What Moodle may have as this student's due date, the likeliest first. */
    List<Instant> inMoodle(Student student) {
        return ownInMoodle.containsKey(student) ? List.of(ownInMoodle.get(student))
                : usualInMoodle();
    }

    public boolean extend(Student student, String exercise) {
        return due(student, exercise).isAfter(deadlines.of(exercise));
    }

    /** Whether the instructor has given one that is not after this exercise's deadline. */
    public boolean isInVain(Student student, String exercise) {
        Map<String, Instant> own = given.getOrDefault(student, Map.of());
        return (own.containsKey("") || own.containsKey(exercise)) && !extend(student, exercise);
    }

    /** A line for each that Moodle has granted. */
    public List<String> ofMoodle() {
        return inMoodle.entrySet().stream().map(one -> one.getKey().name() + " until "
                + LocalDateTime.ofInstant(one.getValue(), week.zone())
                        .truncatedTo(ChronoUnit.MINUTES)).toList();
    }
}

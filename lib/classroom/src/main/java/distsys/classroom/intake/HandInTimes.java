package distsys.classroom.intake;

import distsys.classroom.files.Console;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.files.WrongUse;
import distsys.classroom.intake.UploadHistory.Sighting;
import distsys.classroom.marks.HandInTime;
import distsys.classroom.marks.LatePolicy;
import distsys.classroom.results.Store;
import distsys.classroom.roster.ClassList;
import distsys.classroom.roster.Roster;
import distsys.classroom.roster.Student;
import distsys.classroom.roster.Worksheet;
import distsys.classroom.roster.Worksheet.Column;
import distsys.classroom.uploads.Stamp;
import distsys.classroom.uploads.Stamp.Source;
import distsys.classroom.week.Deadlines;
import distsys.classroom.week.Times;
import distsys.classroom.week.Week;
import distsys.classroom.week.Week.Setting;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What is known about when each answer was handed in. Moodle has one time for all of a student's
 * files, so an old worksheet would hide a late answer, and a new one would penalize an unchanged
 * answer; the {@link UploadHistory} prevents both.
 */
public final class HandInTimes {

    /** Why a time is not exact. */
    public enum Doubt { CANVAS_LATE, ADDED, MOVED, NOT_IN_WORKSHEET, CONTRADICTED, UNNAMED_ZONE }

    /** Besides Moodle's, those that an instructor might give a column. */
    private static final List<String> TITLES =
            List.of("Handed in", "Submitted at", "Submission time");
    /** The worksheet has no seconds, and a deadline includes its last minute. */
    private static final Duration SLACK = Duration.ofMinutes(2);

    private final Week week;
    private final Deadlines deadlines;
    private final ClassList students;
    private final Extensions extensions;
    /** With the worksheet's times, and with those that the instructor or Canvas has told us. */
    private final UploadHistory history, told;
    private final MailedWork mailed;
    /** -1 if the list has no times. */
    private final int column;
    /** The deadline's, if the instructor may have meant it for the list too; else the week's. */
    private final ZoneId otherZone;
    private final Map<Student, Instant> given = new HashMap<>(), listed = new HashMap<>();
    private final Map<Student, Doubt> doubts = new HashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /** @throws IllegalArgumentException for an unknown name or an unclear time */
    HandInTimes(Week week, ClassList students, Extensions extensions, Store store,
                MailedWork mailed) {
        this.mailed = mailed;
        this.week = week;
        this.students = students;
        this.extensions = extensions;
        deadlines = week.deadlines();
        history = new UploadHistory(store, "uploads.txt");
        told = new UploadHistory(store, "given-times.txt");
        Roster roster = students.roster();
        column = roster == null ? -1 : IntStream.concat(
                        IntStream.of(Column.HANDED_IN.in(roster.titles())),
                        TITLES.stream().mapToInt(roster::column))
                .filter(i -> i >= 0).findFirst().orElse(-1);
        week.table(Week.Table.HANDED_IN).forEach((name, time) -> students.find(name, "--handed-in")
                .students().forEach(student -> given.put(student, Times.at(time, week.zone()))));
        students.students().forEach(this::readListed);
        String due = week.get(Setting.DUE);
        boolean isOpen = week.get(Setting.TIME_ZONE) == null && column >= 0 && due != null;
        otherZone = isOpen ? Times.zone(due, week.zone()) : week.zone();
        if (deadlines.exist() && shift(deadlines.all().getFirst()).isZero()) {
            // Saved, so that any machine reads the times alike.
            week.set(Setting.TIME_ZONE, week.zone().getId());
        }
    }

    private void readListed(Student student) {
        String cell = student.row() == null ? "" : student.row().cell(column);
        try {
            if (!isBlank(cell)) listed.put(student, read(cell, student.row(), week.zone()));
        } catch (IllegalArgumentException unclear) {
            if (deadlines.exist() && !given.containsKey(student)) throw unclear;
        }
    }

    static boolean isBlank(String cell) {
        return cell.matches("('?-)?");
    }

    static Instant read(String cell, Row row, ZoneId zone) {
        try {
            return Times.inTable(cell, zone);
        } catch (IllegalArgumentException unreadable) {
            throw WrongUse.because("in row " + row.number() + " of the list of students, “"
                    + cell.strip() + "” is not a clear time; use the worksheet as Moodle gave it, "
                    + "or write times like 2026-12-18 16:00");
        }
    }

    /** Whether the list says that this student has handed something in. */
    boolean isListed(Student student) {
        return listed.containsKey(student);
    }

    /**
     * Compares the files and the worksheet with those of earlier runs.
     *
     * @throws IllegalArgumentException if the times are those of a copy or an older worksheet
     */
    void check(Collection<StudentWork> all) {
        all.forEach(this::rememberTold);
        List<StudentWork> inMoodle = all.stream().filter(work -> work.has(Source.MOODLE)).toList();
        List<Student> timed = inMoodle.stream().map(StudentWork::student).filter(this::isListed)
                .toList();
        inMoodle.stream().filter(work -> isListed(work.student())).forEach(work -> history.see(
                owner(work.student()), Sighting.of(work, local(listed.get(work.student())))));
        if (!deadlines.exist()) return;
        if (!inMoodle.isEmpty() && column < 0 && given.isEmpty()) {
            throw WrongUse.because("Moodle's download does not say who was late; add --students "
                    + "with the assignment's grading worksheet, in English or German");
        }
        requireFreshWorksheet(timed.stream().filter(one -> history.isStale(owner(one))).toList(),
                "have changed, but the worksheet has the same time for them as before");
        Instant due = Collections.min(deadlines.all());
        requireFreshWorksheet(FileTimes.newerThanListed(inMoodle, listed, due),
                "are newer than their time in the worksheet");
        FileTimes.requireOwn(all.stream().filter(work -> !isListed(work.student())
                && !given.containsKey(work.student())).toList(), due);
        for (Student student : timed) {
            if (isTold(student) && given.get(student).isBefore(listed.get(student))) {
                notes.add("the worksheet has a later time for " + student.name() + " than the one "
                        + "that you gave; to use " + local(listed.get(student))
                        + ", add --handed-in \"" + student.name() + "=none\".");
            }
        }
    }

    /** What the platform calls them. */
    static String owner(Student student) {
        return student.uploads().stream()
                .filter(name -> !ClassList.withoutNumber(name).equals(name))
                .findFirst().orElse(student.uploads().getFirst());
    }

    /** Whether {@code --handed-in} is about their files in Moodle. */
    private boolean isTold(Student student) {
        return given.containsKey(student) && !mailed.isFrom(student);
    }

    /** A time that the instructor has given is about the files of that day, and no later ones. */
    private void rememberTold(StudentWork work) {
        Student student = work.student();
        boolean isLate = work.has(Source.CANVAS_LATE);
        boolean isInCanvas = isLate || work.has(Source.CANVAS_ON_TIME);
        if (!isInCanvas && !work.has(Source.MOODLE)) return;
        Sighting untimed = Sighting.of(work,
                isInCanvas && !isLate ? UploadHistory.EARLY : UploadHistory.UNKNOWN);
        if (isLate ? given.containsKey(student) : isTold(student)) {
            Sighting now = Sighting.of(work, local(given.get(student)));
            boolean isOfMail = !isLate && mailed.hasLeftBehind(student, given.get(student));
            if (!isOfMail && !told.isOfOtherFiles(owner(student), now)) {
                told.correct(owner(student), now);
                return;
            }
            given.remove(student);
            told.add(owner(student), untimed);
            notes.add("the time that you gave for " + student.name() + " was for other files. It "
                    + "counts for unchanged answers; new ones need a time that differs from it.");
        } else if (isInCanvas) {
            told.correct(owner(student), untimed);
        }
    }

    private void requireFreshWorksheet(List<Student> suspects, String why) {
        List<Student> stale = suspects.stream().filter(one -> !isTold(one)).toList();
        if (stale.isEmpty()) return;
        Student first = stale.getFirst();
        throw WrongUse.because("the files of "
                + Console.some(stale.stream().map(Student::name).toList()) + " " + why
                + "; download it again, and repeat this command with --students and that file. If "
                + "you have edited the files yourself, " + (mailed.isFrom(first)
                        ? "undo that, and put your version with their mailed work"
                        : "add --handed-in \"" + first.name() + "=TIME\", with a time that you "
                                + "have not given before"));
    }

    /** @param answer its digest */
    HandInTime of(Student student, String exercise, String answer, List<Stamp> files) {
        return files.stream().map(stamp -> of(student, exercise, answer, stamp))
                .reduce(HandInTime::completedBy).orElse(HandInTime.ANY);
    }

    private HandInTime of(Student student, String exercise, String answer, Stamp stamp) {
        Source source = stamp.source();
        LocalDateTime before = !source.isPlatform() ? null
                : told.earlierTime(owner(student), exercise + " " + answer);
        if (before != null) return HandInTime.at(kept(student, exercise, before));
        // Beside mailed work, a platform's own time stands.
        boolean isKnown = source == Source.MOODLE || source == Source.CANVAS_ON_TIME;
        if (isKnown ? isTold(student) && !precedesChange(student, exercise + " " + answer)
                : given.containsKey(student)) {
            return HandInTime.at(given.get(student));
        }
        if (source != Source.ADDED && isListed(student) && deadlines.exist()) {
            return listed(student, exercise, answer);
        }
        return switch (source) {
            case RECORDED -> HandInTime.at(stamp.at());
            case FILE -> {
                if (stamp.at().isAfter(extensions.due(student, exercise))) {
                    notes.add("lateness comes from when the files were last changed; if that is "
                            + "wrong, give the time with --handed-in \"STUDENT=TIME\".");
                }
                yield HandInTime.at(stamp.at());
            }
            case ADDED -> {
                doubts.put(student, Doubt.ADDED);
                yield HandInTime.between(Instant.MIN, stamp.at());
            }
            case CANVAS_ON_TIME -> HandInTime.at(Instant.MIN);
            case CANVAS_LATE -> lateInCanvas(student, exercise);
            case MOODLE -> {
                doubts.put(student, Doubt.NOT_IN_WORKSHEET);
                yield HandInTime.ANY;
            }
        };
    }

    /** A time for files that the worksheet does not know is not that of an answer that it does. */
    private boolean precedesChange(Student student, String answer) {
        return isListed(student) && listed.get(student).isBefore(given.get(student))
                && history.isOlderThanChange(owner(student), answer);
    }

    private Instant kept(Student student, String exercise, LocalDateTime before) {
        notes.add(student.name() + " has handed in again with the same answer to " + exercise
                + ", which keeps its earlier time"
                + (before.equals(UploadHistory.EARLY) ? "." : ", " + before + "."));
        return before.atZone(week.zone()).toInstant();
    }

    private HandInTime listed(Student student, String exercise, String answer) {
        Instant now = listed.get(student), due = extensions.due(student, exercise);
        LocalDateTime before = history.earlierTime(owner(student), exercise + " " + answer);
        Instant at = before == null ? now : before.atZone(week.zone()).toInstant();
        if (LatePolicy.daysLate(due, at) < LatePolicy.daysLate(due, now)) {
            kept(student, exercise, before);
        }
        Duration doubt = contradiction(student, now);
        if (!doubt.isZero()) doubts.put(student, Doubt.CONTRADICTED);
        if (doubt.isZero() && !shift(at).isZero()) doubts.put(student, Doubt.UNNAMED_ZONE);
        HandInTime time = HandInTime.between(at, at.plus(doubt.isZero() ? shift(at) : doubt));
        // Either the first worksheet was older than these files, or this one is newer.
        Instant first = history.firstTime(owner(student))
                .map(seen -> seen.atZone(week.zone()).toInstant()).orElse(at);
        if (LatePolicy.daysLate(due, first) >= LatePolicy.daysLate(due, at)) return time;
        doubts.put(student, Doubt.MOVED);
        return HandInTime.between(first, time.latest());
    }

    private HandInTime lateInCanvas(Student student, String exercise) {
        doubts.put(student, Doubt.CANVAS_LATE);
        if (!deadlines.has(exercise) || week.get(Setting.CANVAS_LATE) == null) {
            return HandInTime.ANY;
        }
        return HandInTime.at(deadlines.of(exercise)
                .plus(Duration.ofDays(week.number(Setting.CANVAS_LATE))));
    }

    /** How much later this time would be if the list were in the deadline's zone. */
    private Duration shift(Instant time) {
        return Duration.between(time, local(time).atZone(otherZone).toInstant());
    }

    /** How much later Moodle's status puts this time; zero if it fits one of our deadlines. */
    private Duration contradiction(Student student, Instant at) {
        Worksheet sheet = students.worksheet().orElse(null);
        if (sheet == null || sheet.state(student.row()) == Worksheet.State.OTHER) {
            return Duration.ZERO;
        }
        Optional<Worksheet.Lateness> late = sheet.lateness(student.row());
        List<Instant> ours = extensions.inMoodle(student);
        if (ours.contains(Instant.MAX)) return Duration.ZERO;
        Duration atLeast = late.map(Worksheet.Lateness::atLeast).orElse(Duration.ZERO);
        boolean fits = ours.stream().anyMatch(due -> late.isEmpty() ? !at.isAfter(due)
                : at.isAfter(due.plus(atLeast).minus(SLACK))
                        && at.isBefore(due.plus(atLeast).plus(late.get().rounding()).plus(SLACK)));
        return fits ? Duration.ZERO : Duration.between(at, ours.getFirst().plus(atLeast));
    }

    private LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, week.zone());
    }

    /** For a student whose mark waits for a time. */
    public Doubt doubtAbout(Student student) {
        return doubts.get(student);
    }

    /** For the instructor, in sentences, once the marks have been computed. */
    public Collection<String> notes() {
        return notes;
    }

    void save() throws IOException {
        history.save();
        told.save();
        mailed.save(given);
    }
}

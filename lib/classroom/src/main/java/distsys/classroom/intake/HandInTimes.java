package distsys.classroom.intake;

import distsys.classroom.files.Console;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.files.WrongUse;
import distsys.classroom.intake.GivenTimes.Given;
import distsys.classroom.intake.GivenTimes.Tie;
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
import distsys.classroom.week.Target;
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
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What is known about when each answer was handed in. Moodle has one time for all of a student's
 * files, so an old worksheet would hide a late answer, and a new one would penalize an unchanged
 * answer; the {@link UploadHistory} prevents both.
 */
public final class HandInTimes {

    /** Why a time is not exact. */
    public enum Doubt {
        CANVAS_LATE, LATE_AGAIN, GIVEN_EARLY, ADDED, MOVED, NOT_IN_WORKSHEET, CONTRADICTED,
        UNNAMED_ZONE
    }

    /**
     * What the platform, the list or the file says.
     *
     * @param doubt null if there is none
     * @param note  what the instructor should know if this time is used; else null
     */
    private record Known(HandInTime time, Doubt doubt, String note) {

        Known(Instant exactly, String note) {
            this(HandInTime.at(exactly), null, note);
        }

        Known(Doubt doubt) {
            this(HandInTime.ANY, doubt, null);
        }
    }

    /** Besides Moodle's, those that an instructor might give a column. */
    private static final List<String> TITLES =
            List.of("Handed in", "Submitted at", "Submission time");
    /** The worksheet has no seconds, and a deadline includes its last minute. */
    private static final Duration SLACK = Duration.ofMinutes(2);
    private static final String CHANGED =
            "have changed, but the worksheet has the same time for them as before";
    private static final String NEWER = "are newer than their time in the worksheet";

    private final Week week;
    private final Deadlines deadlines;
    private final ClassList students;
    private final Extensions extensions;
    private final UploadHistory history;
    private final GivenTimes givenTimes;
    /** Those whose files in Moodle are newer than the worksheet, and how that shows. */
    private final Map<Student, String> outdated = new HashMap<>();
    /** -1 if the list has no times. */
    private final int column;
    /** The deadline's, if the instructor may have meant it for the list too; else the week's. */
    private final ZoneId otherZone;
    /** As {@code --handed-in} has them: by student, and by exercise or else "" for all. */
    private final Map<Student, TreeMap<String, String>> given = new HashMap<>();
    private final Map<Student, Instant> listed = new HashMap<>();
    private final Map<Student, Doubt> doubts = new HashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /** @throws IllegalArgumentException for an unknown name or an unclear time */
    HandInTimes(Week week, ClassList students, Extensions extensions, Store store) {
        this.week = week;
        this.students = students;
        this.extensions = extensions;
        deadlines = week.deadlines();
        history = new UploadHistory(store);
        givenTimes = new GivenTimes(store, students, week.zone());
        Roster roster = students.roster();
        column = roster == null ? -1 : IntStream.concat(
                        IntStream.of(Column.HANDED_IN.in(roster.titles())),
                        TITLES.stream().mapToInt(roster::column))
                .filter(i -> i >= 0).findFirst().orElse(-1);
        week.table(Week.Table.HANDED_IN).forEach((who, time) -> {
            Target target = Target.of(who);
            for (Student student : students.find(target.student(), "--handed-in").students()) {
                given.computeIfAbsent(student, _ -> new TreeMap<>()).put(target.exercise(), time);
            }
        });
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
            if (deadlines.exist() && !isGivenForAll(student)) throw unclear;
        }
    }

    private boolean isGivenForAll(Student student) {
        return given.containsKey(student) && given.get(student).containsKey("");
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
        List<StudentWork> inMoodle = all.stream().filter(work -> work.has(Source.MOODLE)).toList();
        all.forEach(this::remember);
        if (deadlines.exist()) {
            FileTimes.newerThanListed(inMoodle, listed, Collections.min(deadlines.all()))
                    .forEach(student -> outdated.putIfAbsent(student, NEWER));
        }
        all.forEach(this::tieGivenTimes);
        if (!deadlines.exist()) return;
        if (!inMoodle.isEmpty() && column < 0 && given.isEmpty()) {
            throw WrongUse.because("Moodle's download does not say who was late; add --students "
                    + "with the assignment's grading worksheet, in English or German");
        }
        requireFreshWorksheet(inMoodle, CHANGED);
        requireFreshWorksheet(inMoodle, NEWER);
        FileTimes.requireOwn(all.stream().filter(work -> !isListed(work.student())
                && !isGivenForAll(work.student())).toList(), Collections.min(deadlines.all()));
    }

    private void remember(StudentWork work) {
        Student student = work.student();
        if (work.has(Source.MOODLE) && isListed(student)) {
            history.see(owner(student), Sighting.of(work, local(listed.get(student))));
            if (history.isStale(owner(student))) outdated.put(student, CHANGED);
        } else if (work.has(Source.CANVAS_ON_TIME) && !work.has(Source.CANVAS_LATE)) {
            history.seeOnTime(owner(student), work);
        }
    }

    /** What the platform calls them. */
    static String owner(Student student) {
        return student.uploads().stream()
                .filter(name -> !ClassList.withoutNumber(name).equals(name))
                .findFirst().orElse(student.uploads().getFirst());
    }

    private void tieGivenTimes(StudentWork work) {
        Student student = work.student();
        TreeMap<String, String> times = given.getOrDefault(student, new TreeMap<>());
        givenTimes.see(work, times.keySet());
        var evidence = new OwnEvidence(student);
        // Single exercises come first, so that a time for all goes to the rest.
        times.descendingMap().forEach((exercise, time) -> {
            String who = new Target(student.name(), exercise).who();
            Tie tie = givenTimes.tie(work, exercise, time, evidence);
            if (!(tie instanceof Tie.Taken)) warnOfLaterTime(work, exercise, time);
            if (tie instanceof Tie.New tied) tellAbout(work, who, tied);
        });
        // Only now is it known whether any answer is left without a time.
        times.forEach((exercise, time) -> {
            if (!(givenTimes.tie(work, exercise, time, evidence) instanceof Tie.Taken)) return;
            notes.add("a time counts only for those files of " + student.name() + " that you first "
                    + "gave it for. To count for others, it must differ, if only by a minute"
                    + ", or be the first to name their exercise: --handed-in \"" + student.name()
                    + "/ID=TIME\".");
        });
    }

    private final class OwnEvidence implements GivenTimes.Evidence {

        private final Student student;

        OwnEvidence(Student student) {
            this.student = student;
        }

        @Override public HandInTime timeOf(Answer answer) {
            return known(student, answer).time();
        }

        @Override public boolean lacksTime(Answer answer) {
            return !timeOf(answer).isExact() || isLateByFile(student, answer);
        }

        @Override public boolean isOlder(Answer answer) {
            return history.isInOtherVersion(owner(student), answer.content());
        }
    }

    private void warnOfLaterTime(StudentWork work, String exercise, String time) {
        Student student = work.student();
        if (isListed(student) && !work.has(Source.ADDED) && work.has(Source.MOODLE)
                && Times.at(time, week.zone()).isBefore(listed.get(student))) {
            String later = local(listed.get(student)).toString();
            // Removing an exercise's time would bring back the one for all.
            boolean hidesAnother = !exercise.isEmpty() && isGivenForAll(student);
            notes.add("the worksheet has a later time for " + student.name() + " than the one that "
                    + "you gave; to use " + later + ", add --handed-in \""
                    + new Target(student.name(), exercise).who() + "="
                    + (hidesAnother ? later : "none") + "\".");
        }
    }

    /** The option names no file, so the instructor must see where the time has gone. */
    private void tellAbout(StudentWork work, String who, Tie.New tied) {
        Given time = tied.given();
        List<String> ids = work.answers().stream()
                .filter(answer -> givenTimes.isFrom(time, work.student(), answer))
                .map(Answer::exercise)
                .filter(id -> week.exercises().isEmpty() || week.exercises().contains(id))
                .distinct().toList();
        if (ids.isEmpty()) return;
        notes.add(time.time() + " is now the time of " + work.student().name() + "'s "
                + (time.ofMail() ? "mailed " : work.has(Source.ADDED) ? "uploaded " : "")
                + String.join(" and ", ids)
                + (tied.replaced().isEmpty() ? "" : ", instead of " + tied.replaced())
                + ". If you meant other files, first run with --handed-in \"" + who + "=none\""
                + (!time.exercise().isEmpty() ? "."
                        : ", and then name the exercise: --handed-in \"" + who + "/ID=TIME\"."));
    }

    /** Whether {@code --canvas-late} applies: not to someone whose time was once looked up. */
    private boolean hasUsualLateness(Student student, Answer answer, Known known) {
        return known.doubt() == Doubt.CANVAS_LATE && !givenTimes.hasAny(student, answer.exercise())
                && deadlines.has(answer.exercise()) && week.get(Setting.CANVAS_LATE) != null;
    }

    /** Such a file may have been saved long after it arrived. */
    private boolean isLateByFile(Student student, Answer answer) {
        return answer.stamp().source() == Source.FILE && !isListed(student)
                && answer.stamp().at().isAfter(extensions.due(student, answer.exercise()));
    }

    private void requireFreshWorksheet(List<StudentWork> inMoodle, String why) {
        List<String> names = inMoodle.stream()
                .filter(work -> why.equals(outdated.get(work.student())))
                .filter(work -> work.answers().stream().anyMatch(answer ->
                        isNewerThanListed(work.student(), answer)
                                && !givenTimes.covers(work.student(), answer)))
                .map(work -> work.student().name()).toList();
        if (names.isEmpty()) return;
        throw WrongUse.because("the files of " + Console.some(names) + " " + why
                + "; download it again, and repeat this command with --students and that file. If "
                + "you have edited the files yourself, add --handed-in \"" + names.getFirst()
                + "=TIME\", with a time that you have not given before");
    }

    private boolean isNewerThanListed(Student student, Answer answer) {
        return answer.stamp().source() == Source.MOODLE && outdated.containsKey(student)
                && !history.isInOtherVersion(owner(student), answer.content());
    }

    /** @param digest the answer's */
    HandInTime of(Student student, String exercise, String digest, List<Stamp> files) {
        return files.stream().map(stamp -> of(student, new Answer(exercise, digest, stamp)))
                .reduce(HandInTime::completedBy).orElse(HandInTime.ANY);
    }

    private HandInTime of(Student student, Answer answer) {
        Known known = known(student, answer);
        if (hasUsualLateness(student, answer, known)) {
            return HandInTime.at(deadlines.of(answer.exercise())
                    .plus(Duration.ofDays(week.number(Setting.CANVAS_LATE))));
        }
        if (givenTimes.hasAny(student, answer.exercise())
                && (known.doubt() == Doubt.CANVAS_LATE || isLateByFile(student, answer))) {
            known = new Known(Doubt.LATE_AGAIN);
        }
        HandInTime time = givenTimes.applyTo(student, answer, known.time());
        // The next time that is given will go to mailed work, so that is the one to ask for.
        if (!time.isExact() && doubts.get(student) != Doubt.ADDED) {
            doubts.put(student,
                    givenTimes.covers(student, answer) ? Doubt.GIVEN_EARLY : known.doubt());
        }
        if (known.note() != null && time.equals(known.time())) notes.add(known.note());
        return time;
    }

    private Known known(Student student, Answer answer) {
        Stamp stamp = answer.stamp();
        if (isNewerThanListed(student, answer)) return new Known(Doubt.NOT_IN_WORKSHEET);
        if (!answer.isMailed() && isListed(student) && deadlines.exist()) {
            return listed(student, answer);
        }
        return switch (stamp.source()) {
            case RECORDED -> new Known(stamp.at(), null);
            case FILE -> new Known(stamp.at(), !isLateByFile(student, answer) ? null
                    : "lateness comes from when the files were last changed; if that is wrong, "
                            + "give the time with --handed-in \"STUDENT=TIME\".");
            case ADDED -> new Known(HandInTime.between(Instant.MIN, stamp.at()), Doubt.ADDED, null);
            case CANVAS_ON_TIME -> new Known(Instant.MIN, null);
            case CANVAS_LATE -> history.wasOnTime(owner(student), answer.content())
                    ? new Known(Instant.MIN, kept(student, answer) + ".")
                    : new Known(Doubt.CANVAS_LATE);
            case MOODLE -> new Known(Doubt.NOT_IN_WORKSHEET);
        };
    }

    private static String kept(Student student, Answer answer) {
        return student.name() + " has handed in again with the same answer to " + answer.exercise()
                + ", which keeps its earlier time";
    }

    private Known listed(Student student, Answer answer) {
        Instant now = listed.get(student), due = extensions.due(student, answer.exercise());
        LocalDateTime before = history.earlierTime(owner(student), answer.content());
        Instant at = before == null ? now : before.atZone(week.zone()).toInstant();
        String note = LatePolicy.daysLate(due, at) < LatePolicy.daysLate(due, now)
                ? kept(student, answer) + ", " + before + "." : null;
        Duration contradiction = contradiction(student, now);
        HandInTime time = HandInTime.between(at,
                at.plus(contradiction.isZero() ? shift(at) : contradiction));
        // Either the first worksheet was older than these files, or this one is newer.
        Instant first = history.firstTime(owner(student))
                .map(seen -> seen.atZone(week.zone()).toInstant()).orElse(at);
        if (LatePolicy.daysLate(due, first) < LatePolicy.daysLate(due, at)) {
            return new Known(HandInTime.between(first, time.latest()), Doubt.MOVED, note);
        }
        Doubt doubt = contradiction.isZero() ? Doubt.UNNAMED_ZONE : Doubt.CONTRADICTED;
        return new Known(time, time.isExact() ? null : doubt, note);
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
        givenTimes.save();
    }
}

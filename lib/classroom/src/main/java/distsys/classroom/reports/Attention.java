package distsys.classroom.reports;

import static distsys.classroom.reports.RunSummary.note;

import distsys.classroom.files.Console;
import distsys.classroom.intake.HandInTimes;
import distsys.classroom.intake.Intake;
import distsys.classroom.marks.Mark;
import distsys.classroom.marks.Reason;
import distsys.classroom.reports.Gradebook.Cell;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.results.Result;
import distsys.classroom.week.Times;
import distsys.classroom.week.Week;
import distsys.classroom.week.Week.Setting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the instructor who was late and who has no total, and what to do about each. */
record Attention(Gradebook book) {

    /** Fewer late students are no surprise, however small the class is. */
    private static final int MANY = 5;
    private static final String GIVE_THE_TIME =
            "give the time with --handed-in \"STUDENT=2026-12-20T18:00\"";

    /** Says who was late, and returns whether that is plausible. */
    boolean deadlines() {
        Intake intake = book.intake;
        if (!intake.week.deadlines().exist()) {
            note("there is no deadline, so no one is late; --due sets one.");
            return true;
        }
        List<String> late = book.names(line -> line.has(Cell::isLate));
        String due = intake.week.get(Setting.DUE);
        String none = book.waitsFor(Reason.UNTIMED) ? "no one is known to be late"
                : "no one was late";
        note((due == null ? "" : "due " + due + ", ") + "times in " + intake.week.zone() + "; "
                + (late.isEmpty() ? none : late.size() + " late: " + Console.some(late)) + ".");
        note(intake.extensions.ofMoodle(), "extended in Moodle: %s.");
        intake.times.notes().forEach(RunSummary::note);
        distantDates(intake.week);
        note(book.names(line -> line.cells().keySet().stream().anyMatch(id -> line.cell(id).isLate()
                        && intake.extensions.isInVain(line.student(), id))),
                "the extension for %s has no effect, since it is not after the deadline.");
        boolean areMost = late.size() >= MANY && late.size() * 2 > book.lines.size();
        if (areMost) note("most of the class is late, so check --due before you return the marks.");
        return !areMost;
    }

    private static void distantDates(Week week) {
        Instant distant = Instant.now().plus(Duration.ofDays(200));
        Stream.of(Stream.ofNullable(week.get(Setting.DUE)),
                        week.table(Week.Table.DEADLINES).values().stream(),
                        week.table(Week.Table.EXTENSIONS).values().stream())
                .flatMap(times -> times).filter(t -> Times.at(t, week.zone()).isAfter(distant))
                .distinct().forEach(time -> note(time + " is far in the future; check the year."));
    }

    void totals() {
        for (String id : book.intake.week.exercises()) {
            note(book.names(line -> line.cell(id).mark() instanceof Mark.Skipped && line.reason()
                            .filter(why -> why.compareTo(Reason.OTHER_WORK) <= 0).isEmpty()),
                    "no answer to " + id + " was found for %s, so it counts as 0.");
        }
        note(names(Reason.NOTHING), "nothing handed in: %s. They get no grade unless you mark each "
                + "exercise by hand.");
        note(names(Reason.REOPENED), "reopened: %s. Moodle keeps their earlier grades until they "
                + "hand in again.");
        note(names(Reason.NOT_DOWNLOADED), "not in the download, although the list has a time for "
                + "them: %s. Download all submissions again.");
        note(book.intake.students.strangers(), "not in the list of students, so not sent to any "
                + "platform: %s. Correct the list, or rename the upload.");
        note(names(Reason.FAULT), "grader fault: %s. Please report it; --mark settles it.");
        for (HandInTimes.Doubt doubt : HandInTimes.Doubt.values()) {
            note(book.names(line -> line.has(cell -> cell.waitsFor(Reason.UNTIMED))
                            && book.intake.times.doubtAbout(line.student()) == doubt),
                    "time unknown: %s. " + advice(doubt) + ".");
        }
        book.lines.forEach(this::files);
        book.lines.forEach(line -> line.cells().keySet().forEach(id -> earlierMark(line, id)));
    }

    private void earlierMark(Line line, String id) {
        Cell cell = line.cell(id);
        String was = book.last.text(line.student(), id);
        String option = "--mark \"" + line.name() + "/" + id + "=";
        if (cell.waitsFor(Reason.GONE)) {
            note(line.name() + "'s answer to " + id + " is only in an earlier download"
                    + (was.matches("[\\d.]+") ? ", where it got " + was + ". To keep that, add "
                            + option + was + "\"." : "; " + mark(line, id)));
        } else if (cell.waitsFor(Reason.CHANGED)) {
            Result result = cell.result();
            note(line.name() + "'s answer to " + id + " has changed since it was marked by hand. "
                    + (line.work().written().containsKey(id)
                            ? "To give it the same points, less any late penalty of its own, add "
                            : "To keep the mark, add ") + option
                    + Mark.text(cell.byHand().points())
                    + "\"." + (result == null || !result.isMark() ? "" : " The grader now gives "
                            + result.points() + "; to use that, add " + option + "none\"."));
        }
    }

    private List<String> names(Reason reason) {
        return book.names(line -> line.reason().equals(Optional.of(reason)));
    }

    private static String advice(HandInTimes.Doubt doubt) {
        return switch (doubt) {
            case CANVAS_LATE -> "Canvas says that they were late, but only SpeedGrader shows by "
                    + "how much. Either " + GIVE_THE_TIME + ", or count all such work as one day "
                    + "late with --canvas-late 1";
            case LATE_AGAIN -> "The time that you gave was for earlier files, so " + GIVE_THE_TIME;
            case GIVEN_EARLY -> "Their files have changed since you replaced an answer's time, so "
                    + "it is unclear which files you meant. For each exercise that waits in the "
                    + "gradebook, give the time of its oldest answer with --handed-in "
                    + "\"STUDENT/ID=2026-12-20T18:00\"";
            case ADDED -> "You have added their files to the download, so " + GIVE_THE_TIME
                    + ", for those files only";
            case MOVED -> "The worksheet has a new time for them, but their files are the same. "
                    + "Grade the latest download of the submissions, or " + GIVE_THE_TIME;
            case NOT_IN_WORKSHEET -> "The worksheet has no time for them; download it again, or "
                    + GIVE_THE_TIME;
            case CONTRADICTED -> "Moodle's status for them does not fit our deadline. Check --due, "
                    + "and that --time-zone is the zone in which Moodle shows you times. If your "
                    + "deadline differs from Moodle's on purpose, give Moodle's with --moodle-due";
            case UNNAMED_ZONE -> "The list of students names no time zone; add --time-zone, such "
                    + "as --time-zone Europe/Berlin";
        };
    }

    private void files(Line line) {
        Reason reason = line.reason().orElse(null);
        List<String> unread = line.cells().keySet().stream()
                .filter(id -> line.cell(id).waitsFor(Reason.UNREAD)).toList();
        if (reason == Reason.OTHER_WORK) {
            note("no answer to what is due: " + line.name() + ", who handed in "
                    + Console.some(line.places()) + "." + (line.cells().isEmpty() ? ""
                            : " There is no grade until you "
                                    + mark(line, line.cells().firstKey())));
        }
        line.obstacles().forEach(file -> note("not graded: " + file));
        if (!unread.isEmpty()) {
            boolean isSlow = line.has(cell -> cell.waitsFor(Reason.UNREAD) && cell.result() != null
                    && !cell.result().isMark());
            note(line.name() + " has no mark for " + String.join(", ", unread) + "; "
                    + (isSlow ? "raise --budget, or " : "remove the file if another replaces it, or ")
                    + mark(line, unread.getFirst()));
        } else if (reason == Reason.UNREAD) {
            note(line.name() + " has no total, since a file that was not read may answer another "
                    + "exercise; name those that are due with --exercise.");
        }
    }

    private static String mark(Line line, String id) {
        return "give a mark with --mark \"" + line.name() + "/" + id + "=POINTS\".";
    }
}

package distsys.classroom.reports;

import distsys.classroom.files.Console;
import distsys.classroom.intake.HandMarks;
import distsys.classroom.intake.Intake;
import distsys.classroom.marks.Reason;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.roster.Student;
import distsys.classroom.roster.Worksheet;
import distsys.classroom.uploads.Inbox;
import distsys.classroom.week.WeekFile;
import distsys.trace.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a run tells the instructor on the terminal: what it has read, and what is next. */
final class RunSummary {

    private final Intake intake;
    private final Path out;

    RunSummary(Intake intake) {
        this.intake = intake;
        out = intake.out;
    }

    static void note(String sentence) {
        Console.say("grade: " + sentence);
    }

    /** @param sentence with %s for the items; it is left out if there are none */
    static void note(List<String> items, String sentence) {
        if (!items.isEmpty()) note(sentence.replace("%s", Console.some(items)));
    }

    static List<String> drafts(Intake intake) {
        return intake.students.students().stream().filter(student -> !student.uploads().isEmpty()
                && intake.state(student) == Worksheet.State.DRAFT).map(Student::name).toList();
    }

    void begin() {
        Inbox inbox = intake.inbox;
        note(Plural.of(inbox.owners().size(), "upload") + "; read as " + inbox.description());
        note(inbox.ignored(), "not part of any upload: %s.");
        if (intake.students.roster() != null) note(intake.students.roster().description());
        intake.notes.forEach(RunSummary::note);
        note(intake.students.matchedByLogin(), "matched by a column with an unknown title: %s.");
        note(intake.students.students().stream().filter(student -> student.uploads().size() > 1)
                .map(one -> one.name() + " (" + String.join(", ", one.uploads()) + ")").toList(),
                "several uploads count as attempts by one student: %s.");
        note(drafts(intake), "graded, although Moodle says “Draft (not submitted)”: %s.");
        notDue();
        settings();
    }

    private void notDue() {
        if (intake.isOpen()) return;
        var others = new TreeMap<String, List<String>>();
        intake.work().forEach(own -> own.exercises().stream().filter(id -> !intake.isDue(id))
                .forEach(id -> others.computeIfAbsent(id, _ -> new ArrayList<>())
                        .add(own.student().name())));
        note(others.entrySet().stream()
                .map(e -> e.getKey() + " (" + Console.some(e.getValue()) + ")").toList(),
                "handed in, but not due: %s. To count one, add it with --exercise.");
        note(intake.markedByHand().stream().filter(id -> !intake.isDue(id)).toList(),
                HandMarks.NAME + " has marks that don't count, because these are not due: %s.");
    }

    private void settings() {
        Path file = out.resolve(WeekFile.NAME);
        List<String> changes = intake.saved == null ? null : intake.week.changesSince(intake.saved);
        if (changes == null) {
            note("the settings are saved in " + file + "; to grade again, run "
                    + Console.gradeAgain(out));
        } else if (changes.isEmpty()) {
            note("using the settings in " + file + ".");
        } else {
            note("changed in " + file + ":");
            changes.forEach(change -> Console.say("  " + change));
        }
    }

    /** Says where the copies are, and empties the list. */
    void copied(List<Path> copies) {
        String advice = "Marks and comments by hand belong in " + out.resolve(HandMarks.NAME);
        if (intake.earlier != null && !copies.isEmpty()) {
            note("the files that were in " + out + " before are kept in "
                    + out.resolve(ResultsFolder.COPIES) + ". " + advice + ".");
        } else {
            for (Path copy : copies) {
                boolean isSettings = copy.toString().endsWith(".toml");
                note(isSettings ? "your comments in " + WeekFile.NAME + " are kept in " + copy + "."
                        : "your edits to a generated file don't count, but are kept in " + copy
                                + ". " + advice + ", or give them with --mark.");
            }
        }
        copies.clear();
    }

    void changed(Gradebook book) throws IOException {
        new MarkChanges(book).report().ifPresent(changed -> {
            if (changed.isEmpty() && Stream.of(Reason.GONE, Reason.CHANGED)
                    .anyMatch(book::waitsFor)) {
                return;
            }
            note(changed.isEmpty() ? "no mark has changed since the last run."
                    : Plural.of(changed.size(), "change") + " since the last run:");
            changed.forEach(line -> Console.say("  " + line));
        });
        for (Line line : book.lines) {
            line.cells().forEach((id, cell) -> {
                // A marking page has told its marker already.
                if (cell.isPenalized() && cell.isByHand() && intake.changes.markFiles().isEmpty()
                        && intake.newMarks().contains(List.of(cell.byHand().student(), id))) {
                    note("the late penalty still applies to a written answer; to waive it, add "
                            + "--extension \"" + line.name() + "/" + id + "=TIME\".");
                }
            });
        }
    }

    /** @param pages whether there is a zip of them for Moodle */
    void end(Gradebook book, Exports exports, boolean pages) {
        var attention = new Attention(book);
        boolean isPlausible = attention.deadlines();
        attention.totals();
        exports.notes.forEach(RunSummary::note);
        note("open " + out.resolve(ClassPage.FILE) + " for the class, "
                + out.resolve(Gradebook.TABLE) + " for the marks");
        for (String id : book.questions()) {
            int left = book.names(line -> line.cell(id).waitsFor(Reason.UNMARKED)).size();
            if (left == 0 && book.exercises.contains(id)) continue;
            note((left == 0 ? id + " counts once you name it with --exercise"
                    : id + " has " + Plural.of(left, "answer") + " left to mark")
                    + ": open " + out.resolve(MarkingPage.file(id)));
        }
        if (exports.tables.isEmpty() || !isPlausible || book.waitsFor(Reason.UNMARKED)) return;
        if (exports.isRepeated) {
            note("if you have uploaded these marks before, first download the list of students "
                    + "again and pass it with --students, so that grades typed there stay.");
        }
        int waiting = book.names(line -> line.reason().isPresent()).size();
        note("to return the marks, upload " + String.join(" and ", exports.tables.keySet().stream()
                        .map(table -> out.resolve(table).toString()).toList())
                + (pages ? ", and then " + out.resolve(MoodleExport.PAGES) + " for the pages."
                        : "; the pages are in " + out.resolve("students") + ".")
                + (waiting == 0 ? "" : " " + Plural.of(waiting, "student") + " without a total "
                        + (waiting == 1 ? "is" : "are") + " named above."));
    }
}

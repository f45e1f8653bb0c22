package distsys.classroom.reports;

import distsys.classroom.files.Console;
import distsys.classroom.files.Digest;
import distsys.classroom.files.PrivateFiles;
import distsys.classroom.intake.Intake;
import distsys.classroom.intake.Task;
import distsys.classroom.marks.Mark;
import distsys.classroom.marks.Reason;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.results.LastMark;
import distsys.classroom.results.Result;
import distsys.classroom.results.Store;
import distsys.classroom.roster.Roster;
import distsys.classroom.roster.Student;
import distsys.classroom.week.Layout;
import distsys.classroom.week.WeekFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes a week's results folder, and says on the terminal what has happened. */
public final class Reports {

    /** How a run has ended, from the best to the worst. */
    public enum Outcome { COMPLETE, INCOMPLETE, FAULT }

    private final Intake intake;
    private final RunSummary summary;
    private final boolean isIsolated;
    /** Of the files that someone had changed. */
    private final List<Path> copies = new ArrayList<>();
    /** By student, the name of their files in {@code students/}, without the ending. */
    private final Map<Student, String> files = new HashMap<>();
    private final boolean hasExported;

    /** @throws IllegalArgumentException if the settings name no column of Canvas's export */
    public Reports(Intake intake, boolean isIsolated) {
        this.intake = intake;
        this.isIsolated = isIsolated;
        summary = new RunSummary(intake);
        CanvasExport.assignment(intake);
        hasExported = LastMark.load(intake.store).isPresent();
        var taken = new HashSet<String>();
        intake.students.students().stream().sorted(Comparator.comparing(Student::key))
                .forEach(student -> {
                    String key = student.key();
                    String file = key.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}._ ,'()-]{0,59}") ? key
                            : Store.safe(key);
                    // On macOS, Kim.html and kim.html are one file, which the wrong one would get.
                    files.put(student, taken.add(file.toLowerCase(Locale.ROOT)) ? file
                            : file + "-" + Digest.of(key).substring(0, 8));
                });
    }

    /** Says how the submissions and the list were read, and which settings have changed. */
    public void begin() {
        summary.begin();
    }

    /** Waits for any other run that shares the folder. */
    public Turn turn() throws IOException {
        return new Turn(new ResultsFolder(intake.out, copies));
    }

    /** While it is open, no other run writes to the folder. */
    public final class Turn implements Closeable {

        private final ResultsFolder folder;

        private Turn(ResultsFolder folder) {
            this.folder = folder;
        }

        /** Saves the settings and the marks by hand, where they have changed. */
        public void save() throws IOException {
            if (intake.earlier != null && !intake.earlier.marks().isEmpty()
                    && LastMark.load(intake.store).isEmpty()) {
                LastMark.save(intake.store, intake.earlier.marks());
            }
            intake.save();
            Path file = intake.out.resolve(WeekFile.NAME);
            String text = WeekFile.text(intake.week, intake.out);
            String before = intake.saved == null ? null : WeekFile.text(intake.saved, intake.out);
            if (text.equals(before)) return;
            // Someone's comments would be lost.
            if (before != null && !WeekFile.hasOnlyOurComments(file, before)) {
                folder.keepCopy(WeekFile.NAME);
            }
            PrivateFiles.write(file, text);
        }

        /** Brings the gradebook and the class page up to date while the run goes on. */
        public void follow(Function<Task, Result> results, String progress) throws IOException {
            var book = new Gradebook(intake, results);
            overview(book, progress);
            // An autograder may be cut off before its last exercise is done.
            if (intake.inbox.layout() == Layout.SINGLE) students(book);
        }

        /** Writes all pages before the grading begins, and removes the outdated exports. */
        public void prepare(Function<Task, Result> results, String progress) throws IOException {
            var book = new Gradebook(intake, results);
            pages(book, progress);
        }

        /** Writes everything. @param json whether each result is also a line of output */
        public Outcome finish(Function<Task, Result> results, boolean json) throws IOException {
            var book = new Gradebook(intake, results);
            var exports = new Exports(book, hasExported);
            Optional<byte[]> zip = export(book, exports);
            exports.save();
            for (String file : exports.tables.keySet()) folder.put(file, exports.tables.get(file));
            if (zip.isPresent()) folder.put(MoodleExport.PAGES, zip.get());
            pages(book, "");
            if (json) JsonRows.print(book, results);
            summary.changed(book);
            summary.end(book, exports, zip.isPresent());
            if (book.waitsFor(Reason.FAULT)) return Outcome.FAULT;
            boolean lacksMarks = Stream.of(Reason.UNREAD, Reason.UNTIMED, Reason.NOT_DOWNLOADED,
                    Reason.GONE, Reason.CHANGED).anyMatch(book::waitsFor)
                    || !intake.isOpen() && book.waitsFor(Reason.OTHER_WORK)
                    || platform().isPresent() && book.unanswered().stream().anyMatch(id -> book
                            .names(line -> line.cell(id).waitsFor(Reason.UNMARKED)).isEmpty());
            return lacksMarks ? Outcome.INCOMPLETE : Outcome.COMPLETE;
        }

        private void pages(Gradebook book, String progress) throws IOException {
            students(book);
            for (String id : book.questions()) {
                folder.put(MarkingPage.file(id), new MarkingPage(id, book).html());
            }
            overview(book, progress);
            folder.removeOutdated();
            summary.copied(copies);
        }

        private void overview(Gradebook book, String progress) throws IOException {
            folder.put(Gradebook.TABLE, book.csv());
            folder.put(ClassPage.FILE,
                    new ClassPage(book, files::get, isIsolated, progress).html());
        }

        private void students(Gradebook book) throws IOException {
            for (Line line : book.lines) {
                String file = "students/" + files.get(line.student());
                folder.put(file + ".html", new StudentPage(book, line).html(line.name()));
                if (line.student().uploads().isEmpty()) continue;
                folder.put(file + ".json", Gradescope.results(line));
            }
        }

        @Override public void close() throws IOException {
            folder.close();
        }
    }

    /** The one whose table the list of students is, or else whose download we have. */
    private Optional<Layout> platform() {
        Roster roster = intake.students.roster();
        return switch (roster == null ? Roster.Kind.LIST : roster.kind()) {
            case MOODLE -> Optional.of(Layout.MOODLE);
            case CANVAS -> Optional.of(Layout.CANVAS);
            case LIST -> Optional.of(intake.inbox.layout()).filter(Layout::isPlatform);
        };
    }

    /** Fills in the tables, and returns Moodle's zip of pages. */
    private Optional<byte[]> export(Gradebook book, Exports exports) throws IOException {
        boolean isWanted = platform().isPresent();
        for (String id : book.unanswered()) {
            boolean isSure = book.names(line -> !(line.cell(id).mark() instanceof Mark.Skipped))
                    .isEmpty();
            exports.notes.add((isSure ? "no one has answered " : "no file says that it answers ")
                    + id + ". If it is not due, use --drop " + id + "."
                    + (isWanted ? " Nothing goes to the platform until you do, or until "
                            + "someone has a mark for it." : ""));
        }
        if (isWanted && intake.isOpen()) {
            exports.notes.add("nothing goes to the platform until you name each exercise that is "
                    + "due with --exercise; the class has handed in "
                    + Console.some(List.copyOf(book.exercises)) + ".");
        }
        if (!isWanted || intake.isOpen() || !book.unanswered().isEmpty()
                || book.waitsFor(Reason.AWAITED)) {
            return Optional.empty();
        }
        if (platform().orElseThrow() == Layout.CANVAS) {
            new CanvasExport(book, exports).tables();
            return Optional.empty();
        }
        var moodle = new MoodleExport(book, exports);
        moodle.table();
        return moodle.pages();
    }
}

package distsys.classroom.reports;

import distsys.classroom.files.Csv;
import distsys.classroom.intake.HandIns;
import distsys.classroom.intake.HandMark;
import distsys.classroom.intake.Intake;
import distsys.classroom.intake.StudentWork;
import distsys.classroom.intake.Task;
import distsys.classroom.intake.WrittenAnswer;
import distsys.classroom.marks.Entry;
import distsys.classroom.marks.Mark;
import distsys.classroom.marks.Marks;
import distsys.classroom.marks.Reason;
import distsys.classroom.results.Result;
import distsys.classroom.roster.Student;
import distsys.classroom.uploads.Submission;
import distsys.classroom.uploads.UnreadFile;
import distsys.classroom.week.Catalogue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Every student's marks, with what they rest on. */
final class Gradebook {

    static final String TABLE = "gradebook.csv";

    /**
     * One exercise of one student. Each part but the mark is null if there is none.
     *
     * @param task   the attempt that counts, or else the one to show
     * @param result of that attempt
     */
    record Cell(Mark mark, Task task, Result result, HandMark byHand, WrittenAnswer written) {

        static final Cell EMPTY = new Cell(new Mark.Skipped(), null, null, null, null);

        /** As the gradebook has it. */
        String text() {
            return switch (mark) {
                case Mark.Given given -> Mark.text(given.points());
                case Mark.Waiting(Reason why) -> why == Reason.UNMARKED ? "" : why.words();
                case Mark.Skipped _ -> "";
            };
        }

        boolean waitsFor(Reason reason) {
            return mark.equals(new Mark.Waiting(reason));
        }

        boolean isByHand() {
            return byHand != null && byHand.points() != null;
        }

        boolean isPenalized() {
            return mark instanceof Mark.Earned earned && earned.points() < earned.earned();
        }

        boolean isLate() {
            return mark instanceof Mark.Earned earned && earned.daysLate() > 0;
        }

        /** For the student; empty if there is none. */
        String comment() {
            return byHand == null ? "" : byHand.forStudent();
        }
    }

    /** @param cells by exercise; unless exercises are named, only this student's own */
    record Line(StudentWork work, SortedMap<String, Cell> cells, Mark total) {

        Student student() {
            return work.student();
        }

        String name() {
            return work.student().name();
        }

        Cell cell(String exercise) {
            return cells.getOrDefault(exercise, Cell.EMPTY);
        }

        /** Why there is no total. */
        Optional<Reason> reason() {
            return total instanceof Mark.Waiting(Reason why) ? Optional.of(why) : Optional.empty();
        }

        boolean has(Predicate<Cell> which) {
            return cells.values().stream().anyMatch(which);
        }

        /** Each after its exercise. */
        List<String> comments() {
            return cells.keySet().stream().filter(id -> !cell(id).comment().isEmpty())
                    .map(id -> id + ": " + cell(id).comment()).toList();
        }

        /** The files that hold back a mark, with the reasons. */
        List<String> obstacles() {
            boolean isUnclear = reason().equals(Optional.of(Reason.UNREAD))
                    && !has(cell -> cell.waitsFor(Reason.UNREAD));
            return HandIns.described(work.unread().stream().filter(file -> isUnclear
                    || cells.keySet().stream().filter(file::mayAnswer)
                            .anyMatch(id -> cell(id).waitsFor(Reason.UNREAD))).toList());
        }

        /** The places of everything that they have handed in. */
        List<String> places() {
            return Stream.concat(work.files().stream().map(Submission::place),
                    work.unread().stream().map(UnreadFile::place)).distinct().toList();
        }
    }

    final Intake intake;
    final LastRun last;
    final List<Line> lines;
    /** The exercises that have a column. */
    final SortedSet<String> exercises = new TreeSet<>();

    private final Function<Task, Result> results;

    /** @param results null for a task that has none yet */
    Gradebook(Intake intake, Function<Task, Result> results) {
        this.intake = intake;
        this.results = results;
        last = new LastRun(intake);
        exercises.addAll(intake.week.exercises());
        Set<String> marked = intake.markedByHand();
        lines = intake.work().stream().map(own -> line(own, due(own, marked))).toList();
        lines.forEach(line -> exercises.addAll(line.cells().keySet()));
    }

    /** Unless exercises are named, a written question counts once someone has marked it. */
    private Set<String> due(StudentWork own, Set<String> marked) {
        if (!intake.isOpen()) return intake.week.exercises();
        SortedSet<String> ids = own.exercises();
        ids.removeIf(id -> Catalogue.isWritten(id) && !marked.contains(id));
        marked.stream().filter(id -> intake.byHand(own.student(), id) != null).forEach(ids::add);
        return ids;
    }

    private Line line(StudentWork own, Set<String> due) {
        List<Entry> entries = due.stream()
                .map(id -> last.checked(own, intake.entry(own, id, results))).toList();
        Marks marks = Marks.of(entries, intake.week.latePolicy(), intake.absence(own));
        var cells = new TreeMap<String, Cell>();
        marks.byExercise().forEach((id, mark) -> {
            Task task = shown(own.attemptsAt(id), mark);
            cells.put(id, new Cell(mark, task, task == null ? null : results.apply(task),
                    intake.byHand(own.student(), id), own.written().get(id)));
        });
        return new Line(own, cells, marks.total());
    }

    /** Without a mark, an attempt that did not finish says most. */
    private Task shown(List<Task> attempts, Mark mark) {
        if (attempts.isEmpty()) return null;
        if (mark instanceof Mark.Earned earned) return attempts.get(earned.attempt());
        int unfinished = mark instanceof Mark.Waiting ? Integer.MAX_VALUE : -1;
        return attempts.stream().filter(task -> results.apply(task) != null)
                .max(Comparator.comparingInt(task -> results.apply(task).isMark()
                        ? results.apply(task).points() : unfinished))
                .orElse(null);
    }

    /** Of the exercises that are named, whatever anyone has handed in. */
    int fullMarks() {
        return intake.week.exercises().stream().mapToInt(Catalogue::points).sum();
    }

    /** The named exercises that no one has a mark for, or a file that is sure to answer. */
    List<String> unanswered() {
        return intake.week.exercises().stream()
                .filter(id -> lines.stream().noneMatch(line -> answers(line, id))).toList();
    }

    private static boolean answers(Line line, String id) {
        return line.cell(id).isByHand() || line.cell(id).waitsFor(Reason.GONE)
                || line.work().withAnswers(_ -> false).exercises().contains(id);
    }

    /** The written questions that have a page. */
    SortedSet<String> questions() {
        var ids = new TreeSet<>(exercises);
        if (intake.isOpen()) lines.forEach(line -> ids.addAll(line.work().written().keySet()));
        ids.removeIf(id -> !Catalogue.isWritten(id));
        return ids;
    }

    /** In the gradebook's order. */
    List<String> names(Predicate<Line> which) {
        return lines.stream().filter(which).map(Line::name).toList();
    }

    /** Whether a total or a mark of anyone's waits for this. */
    boolean waitsFor(Reason reason) {
        return lines.stream().anyMatch(line -> line.reason().equals(Optional.of(reason))
                || line.has(cell -> cell.waitsFor(reason)));
    }

    String csv() {
        var columns = new LinkedHashMap<String, Function<Line, String>>();
        columns.put("student", line -> Csv.text(line.name()));
        exercises.forEach(id -> columns.put(id, line -> line.cell(id).text()));
        columns.put("total", line -> line.total() instanceof Mark.Total(double points)
                ? Mark.text(points) : "");
        if (intake.students.roster() != null) {
            columns.put("handed in as",
                    line -> Csv.text(String.join("; ", line.student().uploads())));
        }
        if (lines.stream().anyMatch(line -> !line.comments().isEmpty())) {
            columns.put("comments", line -> Csv.text(String.join("\n", line.comments())));
        }
        if (lines.stream().anyMatch(line -> line.reason().isPresent())) {
            columns.put("reason", line -> line.reason().map(Reason::words).orElse(""));
        }
        var table = new ArrayList<>(List.of(List.copyOf(columns.keySet())));
        for (Line line : lines) {
            table.add(columns.values().stream().map(column -> column.apply(line)).toList());
        }
        return Csv.MARK + Csv.of(table);
    }
}

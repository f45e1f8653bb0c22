package distsys.classroom.intake;

import distsys.classroom.files.Csv;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.results.LastMark;
import distsys.classroom.results.Result;
import distsys.classroom.results.Store;
import distsys.classroom.roster.ClassList;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Deadlines;
import distsys.classroom.week.WeekFile;
import distsys.judge.grade.Exercises;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A results folder from before there was a {@link WeekFile}: what it still tells of its week. */
public final class EarlierRelease {

    private static final String TABLE = "gradebook.csv";

    private final Set<String> exercises = new TreeSet<>();
    private final List<LastMark> marks = new ArrayList<>();
    private boolean hadList;

    /** Tells nothing if there is no such folder. */
    EarlierRelease(Path out) throws IOException {
        Exercises.ids().stream()
                .filter(id -> Files.exists(out.resolve(Store.FOLDER).resolve(id + ".due")))
                .forEach(exercises::add);
        if (!Files.isRegularFile(out.resolve(TABLE))) return;
        List<Row> rows;
        try {
            rows = Csv.table(out.resolve(TABLE), List.of("student"));
        } catch (IllegalArgumentException damaged) {
            return;                                         // the results still have the points
        }
        if (rows.isEmpty()) return;
        List<String> titles = rows.getFirst().cells();
        int folder = titles.indexOf("handed in as");
        hadList = folder >= 0;
        for (String id : titles.stream().filter(Exercises.ids()::contains).toList()) {
            exercises.add(id);
            for (Row row : rows.subList(1, rows.size())) {
                String student = Csv.plain(row.cell(row.cell(folder).isEmpty() ? 0 : folder));
                String mark = row.cell(titles.indexOf(id)).replace(',', '.');
                if (!mark.isEmpty()) marks.add(new LastMark(student, id, mark, ""));
            }
        }
    }

    public static boolean wrote(Path out) {
        return Files.isDirectory(out.resolve(Store.FOLDER))
                && Files.exists(out.resolve(TABLE))
                && !Files.exists(out.resolve(WeekFile.NAME));
    }

    /** Those that were named, or had a column. */
    Set<String> exercises() {
        return exercises;
    }

    /** As its gradebook has them. */
    public List<LastMark> marks() {
        return marks;
    }

    /** Whether it was graded with {@code --students}. */
    boolean hadList() {
        return hadList;
    }

    /**
     * The marks that the results alone would not give again: those that a person typed into the
     * gradebook and, unless the deadline is known again, those with a late penalty.
     */
    List<HandMark> unexplained(List<Task> tasks, Store store, ClassList students,
                               Deadlines deadlines) {
        Map<List<String>, List<Task>> files = tasks.stream()
                .collect(Collectors.groupingBy(t -> List.of(t.owner(), t.exercise().id())));
        var kept = new ArrayList<HandMark>();
        for (LastMark entry : marks) {
            String student = students.lookUp(entry.student())
                    .map(ClassList.Named::key).orElse(null);
            if (student == null || !entry.mark().matches("\\d{1,6}(\\.\\d+)?")) continue;
            double mark = Double.parseDouble(entry.mark()), best = -1;
            boolean isCurrent = mark <= Catalogue.points(entry.exercise());
            var key = List.of(student, entry.exercise());
            for (Task task : files.getOrDefault(key, List.of())) {
                Result result = store.read(task.file());
                isCurrent &= result != null && Store.isOfEarlierRelease(result, task.work());
                if (result != null) best = Math.max(best, result.points());
            }
            if (!isCurrent || best < 0) continue;
            if (mark > best) {
                kept.add(new HandMark(student, entry.exercise(), mark, ""));
            } else if (mark < best && !deadlines.has(entry.exercise())) {
                kept.add(HandMark.carriedOver(student, entry.exercise(), mark));
            }
        }
        return kept;
    }
}

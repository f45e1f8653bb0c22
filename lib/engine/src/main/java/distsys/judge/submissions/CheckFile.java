package distsys.judge.submissions;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import distsys.judge.source.Definitions;
import distsys.judge.source.JavaFiles;
import distsys.judge.source.Notebook;
import distsys.judge.source.Work;
import distsys.model.Steps;
import distsys.run.JavaText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * {@code ./course grade FILE}: the check that a learner runs in a cell, of an answer that was written in an editor. It reports what
 * {@code grade(…)} in the notebook reports: verdict, hints and shortest run.
 */
public final class CheckFile {

    private static final int NO = 1, WRONG_USE = 64, OUR_FAULT = 70;
    /** Where Maven has the sources of a project. */
    private static final Path SOURCES = Path.of("src", "main", "java");
    private static final Pattern FROM_THE_PAPER = Pattern.compile("@(?:distsys\\.model\\.)?FromThePaper\\b");

    private CheckFile() {}

    /**
     * {@code FILE [--exercise ID]… [--json | --hint | --solution] [--told FILE]}; a project's folder will do, too. The last is for
     * {@link EditorCheck}.
     */
    public static void main(String[] args) throws IOException {
        Path file = null, told = null;
        boolean json = false, hint = false, solution = false;
        var asked = new ArrayList<String>();
        try {
            for (int i = 0; i < args.length; i++) {
                switch (args[i]) {
                    case "--exercise" -> asked.add(Exercises.named(args[++i]).id());
                    case "--json" -> json = true;
                    case "--hint" -> hint = true;
                    case "--solution" -> solution = true;
                    case "--told" -> told = Path.of(args[++i]);
                    default -> file = Path.of(args[i]);
                }
            }
            Work work = work(file);
            List<String> ids = asked.isEmpty() ? answered(work, file) : asked;
            var verdicts = new ArrayList<Verdict>();
            for (String id : ids) {
                Exercise exercise = Exercises.named(id);
                Report report = check(work, exercise, work.answers().getOrDefault(id, exercise.answer()));
                verdicts.add(report.verdict());
                if (told != null && report.problem().isEmpty() && report.failure() != null) EditorCheck.tell(told, report.failure());
                if (hint) report.hint();                            // the text has all hints that are uncovered
                System.out.println(json
                        ? new ObjectMapper().writeValueAsString(row(exercise, report))
                        : report.text() + "\n");
                if (solution) System.out.println(report.solution());
            }
            System.out.flush();
            // An answer may have left threads running.
            Runtime.getRuntime().halt(verdicts.contains(Verdict.FAULT) ? OUR_FAULT : verdicts.contains(Verdict.FAIL) ? NO : 0);
        } catch (IllegalArgumentException | IndexOutOfBoundsException wrong) {
            System.err.println("grade: " + wrong.getMessage());
            System.exit(WRONG_USE);
        }
    }

    /** For {@code --json}, with the keys that a class's rows have too. */
    private static Map<String, Object> row(Exercise exercise, Report report) {
        var row = new LinkedHashMap<String, Object>();
        row.put("exercise", exercise.id());
        row.put("verdict", report.verdict().name().toLowerCase(Locale.ROOT));
        row.put("points", report.verdict() == Verdict.FAULT ? null : report.points());
        row.put("outOf", report.outOf());
        row.put("why", report.why());
        row.put("notes", List.of());
        return row;
    }

    /** The check of this class, as a cell would run it. */
    static Report check(Work work, Exercise exercise, String name) {
        // A file gets the imports of the exercise that it answers, which it may not have said itself.
        var answering = new Work(work.cells(), Map.of(exercise.id(), name), "", work.files());
        String outer = name.split("\\.")[0];
        boolean isFromThePaper = Definitions.members(work.cells(), name).stream().filter(piece -> piece.declares().contains(outer))
                .anyMatch(piece -> FROM_THE_PAPER.matcher(JavaText.code(piece.source())).find());
        var loaded = new AtomicReference<Definitions>();
        // A notebook's own check saves its cell, and later labs know the class only by its usual name.
        Supplier<String> source = () -> work.files() && name.equals(exercise.answer()) && loaded.get() != null
                ? loaded.get().asCell(name) : "";
        Report report = Grader.visible(exercise, () -> {
            if (!work.problem().isEmpty()) throw LearnersFault.unusable(work.problem());
            try (var _ = Steps.scope(Steps.HANDLER_BUDGET)) {
                Definitions definitions = Definitions.of(answering);
                Class<?> type = definitions.named(name);
                loaded.set(definitions);
                return type;
            }
        }, source, isFromThePaper);
        if (work.files() && loaded.get() != null) {
            loaded.get().undefinedNames(name).forEach(note -> System.err.println("grade: " + note));
        }
        return report;
    }

    /** A class of a project may need the others of it; a file that lies anywhere stands for itself. */
    public static Work work(Path given) throws IOException {
        Path file = given.toAbsolutePath().normalize();
        if (!Files.isDirectory(file) && file.toString().toLowerCase(Locale.ROOT).endsWith(".ipynb")) return Notebook.read(file);
        Path root = Files.isDirectory(file) ? file : file.getParent();
        while (root != null && !Files.isDirectory(root.resolve(SOURCES))) root = root.getParent();
        var files = new JavaFiles();
        if (root != null && (root.equals(file) || file.startsWith(root.resolve(SOURCES)))) {
            try (Stream<Path> all = Files.walk(root.resolve("src"))) {
                all.filter(JavaFiles::holdsClasses).sorted().forEach(files::add);
            }
        } else {
            files.add(file);
        }
        return files.read(Exercises.ids().stream().filter(id -> file.toString().contains(id)).findFirst().orElse(""));
    }

    private static List<String> answered(Work work, Path file) {
        List<String> ids = work.answers().keySet().stream().filter(Exercises.ids()::contains).toList();
        if (!ids.isEmpty()) return ids;
        if (!work.problem().isEmpty()) throw new IllegalArgumentException(file + ": " + work.problem());
        throw new IllegalArgumentException(file + " does not say which exercise it answers; add --exercise ID, such as "
                + Exercises.ids().getFirst() + ".");
    }
}

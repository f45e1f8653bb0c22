package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.classroom.files.Csv;
import distsys.classroom.files.Csv.Row;
import distsys.classroom.intake.Task;
import distsys.classroom.results.Result;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * For tests of all that happens around the checks. Instead of being run, an answer says what it
 * earns, so a whole week takes milliseconds.
 */
abstract class QuickWeek {

    static final String CLOCK = "15-lamport-clock", LOCK = "15-lock", READING = "15-reading";
    static final String DUE = "2026-12-18T18:00Z";
    static final String ON_TIME = "2026-12-18 12:00 UTC", TWO_DAYS_LATE = "2026-12-20 12:00 UTC";
    static final String WORKSHEET = "Identifier,Full name,Status,Grade,Maximum grade,"
            + "Last modified (submission),Last modified (grade),Feedback comments\n";

    private static final Pattern EARNS = Pattern.compile("earns (\\d+)");

    @TempDir Path place;
    Path in;
    Path out;
    /** Who has been graded, and for what. */
    final List<String> examined = Collections.synchronizedList(new ArrayList<>());

    @BeforeEach void folders() throws IOException {
        in = Files.createDirectory(place.resolve("in"));
        out = place.resolve("in-graded");
    }

    Result examine(Task task, String key) throws IOException {
        examined.add(task.owner() + " " + task.exercise().id());
        Matcher earns = EARNS.matcher(String.join("", task.submission().work().cells()));
        return result(task, key, earns.find() ? Integer.parseInt(earns.group(1)) : 0);
    }

    static Result result(Task task, String key, int points) {
        int outOf = Exercises.points(task.exercise());
        return new Result(key, task.work(), task.owner(), task.exercise().id(), "",
                points == outOf ? Verdict.PASS : Verdict.FAIL, points, outOf, "", List.of(),
                List.of(), List.of(), "report on " + task.owner(), "");
    }

    /** Grades {@link #in}, and returns what the run has said. */
    String grade(int code, Object... options) throws Exception {
        return Terminal.of(code, this::examine,
                Stream.concat(Stream.of(in), Stream.of(options)).toArray());
    }

    static String answer(String exercise, int points) throws IOException {
        return Submissions.notebook(
                List.of("// earns " + points, "grade(\"" + exercise + "\", Mine.class)"));
    }

    /** The assignment's own notebook, with this in the place of the empty answer. */
    static String reading(String text) throws IOException {
        String given = Files.readString(Path.of("../../exercises/15-reading/15-reading.ipynb"));
        return given.replace("*Your answer.*", text);
    }

    /** As nbgrader collects it. */
    void handIn(String student, String exercise, int points, String time) throws IOException {
        write("in/" + student + "/" + exercise + "/work.ipynb", answer(exercise, points));
        write("in/" + student + "/" + exercise + "/timestamp.txt", time);
    }

    Path write(String name, String text) throws IOException {
        Files.createDirectories(place.resolve(name).getParent());
        return Files.writeString(place.resolve(name), text);
    }

    /** A file in the results folder, without its byte-order mark. */
    String read(String name) throws IOException {
        return Files.readString(out.resolve(name)).replace(Csv.MARK, "");
    }

    /** The rows of the gradebook. */
    List<String> marks() throws IOException {
        return read("gradebook.csv").lines().skip(1).toList();
    }

    /** Each student's total, or else the reason why there is none. */
    Map<String, String> totals() throws IOException {
        List<Row> rows = Csv.table(out.resolve("gradebook.csv"), List.of("student"));
        List<String> titles = rows.getFirst().cells();
        return rows.stream().skip(1).collect(Collectors.toMap(row -> row.cell(0),
                row -> row.cell(titles.indexOf("total")) + row.cell(titles.indexOf("reason"))));
    }

    /** The names of the pages for Moodle. */
    List<String> pages() throws IOException {
        try (var zip = new ZipFile(out.resolve("moodle-feedback.zip").toFile())) {
            return zip.stream().map(entry -> entry.getName().split("_assignsubmission")[0]).toList();
        }
    }

    /** Packs a folder beside itself, with its files' times. */
    static Path zip(Path folder, String name) throws IOException {
        Path packed = folder.resolveSibling(name);
        try (var zip = new ZipOutputStream(Files.newOutputStream(packed));
             Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                zip.putNextEntry(new ZipEntry(folder.relativize(file).toString())
                        .setLastModifiedTime(Files.getLastModifiedTime(file)));
                Files.copy(file, zip);
            }
        }
        return packed;
    }

    static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), () -> part + " is not in " + text);
        }
    }

    static void assertLacks(String text, String... parts) {
        for (String part : parts) assertFalse(text.contains(part), () -> part + " is in " + text);
    }
}

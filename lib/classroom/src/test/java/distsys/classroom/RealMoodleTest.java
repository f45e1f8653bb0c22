package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import distsys.classroom.intake.Task;
import distsys.classroom.results.Result;
import distsys.classroom.sandbox.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The folder that {@code DISTSYS_MOODLE} names has a README with the right marks. */
@Tag("grading")
@DisplayName("Downloads that Moodle 5.1 has written")
class RealMoodleTest extends QuickWeek {

    private static final String DATA = System.getenv("DISTSYS_MOODLE");
    /** By a digest of the code, since there are only three different answers. */
    private static final Map<String, Integer> POINTS = new ConcurrentHashMap<>();
    private static final String NONE = "nothing handed in";

    @BeforeEach void data() {
        assumeTrue(DATA != null, "DISTSYS_MOODLE does not name the folder of downloads");
    }

    @Override Result examine(Task task, String key) throws IOException {
        if (!POINTS.containsKey(task.work())) {
            POINTS.put(task.work(), Sandbox.check(new Sandbox.Answer(task.exercise(),
                            task.submission().work(), task.name(), List.of()),
                    task.exercise().submission().withRuns(Submissions.SEEDS),
                    Duration.ofMinutes(10)).report().points());
        }
        return result(task, key, POINTS.get(task.work()));
    }

    private static Path file(String folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(DATA, folder))) {
            return files.filter(file -> file.toString().endsWith(ending)).findAny().orElseThrow();
        }
    }

    private String run(int code, String folder, Object... more) throws Exception {
        in = file(folder, ".zip");
        var options = new ArrayList<Object>(List.of("--out", out, "--exercise", CLOCK,
                "--students", file(folder.replace("-no-folders", ""), ".csv"),
                "--due", "2026-12-18T18:00", "--time-zone", "Europe/Berlin"));
        options.addAll(List.of(more));
        return grade(code, options.toArray());
    }

    /** As “7=100 10=80”, by participant. */
    private String sent() throws IOException {
        return read("moodle.csv").lines().skip(1).map(line -> line.split(","))
                .map(cells -> cells[0].replaceAll("\\D", "") + "=" + cells[1])
                .sorted(Comparator.comparing(one -> Integer.parseInt(one.split("=")[0])))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            week            | 1=0 2=100 3=70 5=100 6=100 7=100 8=100 9=100 10=80 11=70
            week-no-folders | 1=0 2=100 3=70 5=100 6=100 7=100 8=100 9=100 10=80 11=70
            anonymous       | 12=80 13=100 14=100 16=100 17=70 18=100 19=100 20=70 21=0 22=100
            groups          | 114=100 115=100 119=60 120=60
            short-name      | 36=100 40=80
            workflow        | 59=20 63=0 64=20
            german          | 125=100 132=80
            """)
    void giveTheRightGrades(String folder, String grades) throws Exception {
        String said = run(0, folder);
        assertEquals(grades, sent());
        assertLacks(said, "quotation marks", "not in the list");
        assertEquals(folder.equals("workflow"), said.contains("release the grades"));
        if (folder.equals("groups")) assertEquals(List.of("Team A_1", "Team B_2"), pages());
        else assertEquals(grades.split(" ").length, pages().size());
    }

    @Test void keepTheirMarksWhenTheNamesAreRevealed() throws Exception {
        run(0, "anonymous", "--exercise", READING, "--mark", "Participant 18/15-reading=4");
        run(0, "anonymous-revealed");
        assertEquals("14", totals().get("Ann Early"));
        assertEquals(NONE, totals().get("Finn Missing"));
    }

    @Test void sendNothingForAReopenedSubmission() throws Exception {
        run(0, "reopened-before", "--exercise", READING, "--mark", "Ann Early/15-reading=5",
                "--mark", "Bob Late/15-reading=5: Good.");
        assertEquals("105=100 110=80", sent());
        assertHas(run(0, "reopened-after"), "reopened: Bob Late");
        assertEquals("105=100", sent());
        assertEquals(List.of("Ann Early_105"), pages());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"new-york, 2026-12-18T12:00, America/New_York, 98=100",
            "tokyo, 2026-12-19T02:00, Asia/Tokyo, 90=90"})
    void waitIfTheZoneIsWrong(String folder, String due, String zone, String clear)
            throws Exception {
        assertHas(run(1, folder), "does not fit our deadline");
        assertEquals(clear, sent());
        run(0, folder, "--due", due, "--time-zone", zone);
        assertEquals("90=90 98=100", sent());
    }

    @Test void sayThatOnlyOnePenaltyMayApply() throws Exception {
        assertHas(run(0, "penalty"), "turn off Moodle's own");
        run(0, "penalty", "--due", "none");
        assertEquals("36=100 40=100", sent());
    }

    @Test void getNoPointsOnAScaleOfWords() throws Exception {
        String said = run(0, "scale");
        assertHas(said, "A scale of words takes no points");
        assertLacks(said, "quotation marks");
        assertEquals("10", totals().get("Ann Early"));
        assertFalse(Files.exists(out.resolve("moodle.csv")));
    }

    @Test void haveAnswersInTheTextBox() throws Exception {
        assertHas(run(0, "text-box", "--exercise", READING), "3 answers left to mark");
        assertHas(read("written/15-reading.html"), "Counters order events");
        assertEquals(3, marks().stream().filter(row -> row.contains(",10,")).count());
    }
}

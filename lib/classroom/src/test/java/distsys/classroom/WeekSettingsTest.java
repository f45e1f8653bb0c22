package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.Depth;
import distsys.classroom.week.Week;
import distsys.classroom.week.Week.Setting;
import distsys.classroom.week.WeekFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A week remembers its settings")
class WeekSettingsTest extends QuickWeek {

    @BeforeEach void handIns() throws IOException {
        handIn("ann", CLOCK, 10, TWO_DAYS_LATE);
        handIn("ann", LOCK, 10, TWO_DAYS_LATE);
        handIn("bob", CLOCK, 6, ON_TIME);
    }

    @Test void aRegradeOfOneExerciseKeepsThePenaltiesAndTheList() throws Exception {
        grade(0, "--due", DUE, "--students", write("list.csv", "ann\nbob\ncyd\n"),
                "--exercise", CLOCK, "--exercise", LOCK);
        String before = read("gradebook.csv");
        assertEquals(List.of("ann,8,8,16,ann,", "bob,6,,6,bob,", "cyd,,,,,nothing handed in"),
                marks());
        assertHas(grade(0, "--exercise", CLOCK), "no mark has changed");
        Files.delete(place.resolve("list.csv"));
        assertHas(Terminal.of(0, this::examine, out), "list.csv is gone");
        assertEquals(before, read("gradebook.csv"));
        assertEquals(3, examined.size(), "nothing is graded twice");
    }

    @Test void anOptionChangesTheFileAndTheRunListsWhatFollows() throws Exception {
        grade(0, "--due", DUE, "--exercise", CLOCK, "--exercise", LOCK);
        assertHas(grade(0, "--extension", "ann/15-lock=2026-12-21"),
                "extension for ann/15-lock: none → 2026-12-21",
                "1 change since the last run:\n  ann, 15-lock: 8 → 10\n");
        assertHas(read("week.toml"), "\"ann/15-lock\" = \"2026-12-21\"");
        assertHas(grade(0, "--extension", "ann/15-lock=none"), "ann, 15-lock: 10 → 8");
        assertHas(grade(0, "--drop", LOCK), "ann, 15-lock: 8 → blank", "not due: 15-lock");
        assertHas(grade(0, "--due", "none"), "ann, 15-lamport-clock: 8 → 10");
    }

    @Test void aRefusedRunChangesNothing() throws Exception {
        assertHas(grade(64, "--due", DUE, "--extension", "anne=2026-12-21"), "did you mean “ann”");
        assertFalse(Files.exists(out));
        grade(0, "--due", DUE);
        String settings = read("week.toml"), table = read("marks.csv");
        grade(64, "--late", "50", "--mark", "ann/15-lock=3", "--mark", "bob/15-lock=11");
        assertEquals(List.of(settings, table), List.of(read("week.toml"), read("marks.csv")));
    }

    @Test void otherSeedsGradeEverythingAgainAndOnlyTheSettingsHaveTheirWords() throws Exception {
        String said = grade(0, "--cohort", "violet herring", "--exercise", CLOCK, "--exercise", LOCK);
        said += grade(0, "--cohort", "amber herring", "--exercise", CLOCK);
        assertEquals(6, examined.size());
        assertLacks(said, "herring");
        try (Stream<Path> files = Files.walk(out)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertEquals(file.endsWith("week.toml"),
                        Files.readString(file).contains("herring"));
            }
        }
    }

    @Test void noOutdatedPageIsLeftButEditedAndForeignFilesAreKept() throws Exception {
        grade(0);
        write("in-graded/students/ann.html", "Well done!");
        write("in-graded/students/notes.pdf", "mine");
        write("in-graded/gradebook.csv", "student,total\nann,19\n");
        write("next/cyd/work.ipynb", answer(LOCK, 5));
        String said = Terminal.of(0, this::examine, place.resolve("next"), "--out", out);
        assertHas(said, "copies/gradebook.csv", "copies/students/ann.html", "belong in");
        try (Stream<Path> pages = Files.list(out.resolve("students"))) {
            assertEquals(List.of("cyd.html", "cyd.json", "notes.pdf"),
                    pages.map(page -> page.getFileName().toString()).sorted().toList());
        }
        assertEquals("Well done!", read("copies/students/ann.html"));
        assertFalse(Files.exists(out.resolve("copies/students/bob.html")));
        write("in-graded/gradebook.csv", "edited again");
        Terminal.of(0, this::examine, out);
        assertHas(read("copies/gradebook.csv") + read("copies/gradebook-2.csv"), "ann,19", "again");
    }

    @Test void marksThatAreGivenWhileARunGoesOnAreNotLost() throws Exception {
        GradeCommand.Examiner meanwhile = (task, key) -> {
            write("in-graded/marks.csv", "student,exercise,points\nbob,15-lamport-clock,9\n");
            return examine(task, key);
        };
        Terminal.of(0, meanwhile, in, "--due", DUE, "--parallel", 1);
        assertEquals(List.of("ann,8,8,16", "bob,9,,9"), marks());
        assertEquals(3, examined.size());
    }

    @Test void aRunThatHasReadOlderMarksSavesNothing() throws Exception {
        grade(0);
        GradeOrder stale = Submissions.order(out.toString(), "--mark", "bob/15-lamport-clock=9");
        grade(0, "--mark", "ann/15-lock=1");
        assertEquals("Superseded", assertThrows(RuntimeException.class,
                () -> GradeCommand.grade(stale)).getClass().getSimpleName());
        assertEquals("student,exercise,points,comment\nann,15-lock,1,\n", read("marks.csv"));
    }

    @Test void anExerciseThatIsDroppedWhileARunGoesOnStaysDropped() throws Exception {
        GradeCommand.Examiner meanwhile = (task, key) -> {
            write("in-graded/week.toml", read("week.toml").replace(", \"15-lock\"]", "]"));
            return examine(task, key);
        };
        Terminal.of(0, meanwhile, in, "--exercise", CLOCK, "--exercise", LOCK, "--parallel", 1,
                "--mark", "bob/15-lamport-clock=9");
        assertEquals(List.of("ann,10,10", "bob,9,9"), marks());
    }

    @Test void aDownloadOfPartOfTheClassTakesAwayNoGrade() throws Exception {
        handIn("cyd", CLOCK, 6, ON_TIME);
        grade(0, "--students", write("list.csv", "ann\nbob\ncyd\n"), "--mark", "ann/15-lock=3");
        write("late/bob/work.ipynb", answer(CLOCK, 5));
        assertHas(Terminal.of(64, this::examine, place.resolve("late"), "--out", out),
                "nothing from 2 of the 3 students");
        write("late/cyd/work.ipynb", answer(CLOCK, 5));
        assertHas(Terminal.of(0, this::examine, place.resolve("late"), "--out", out,
                "--exercise", LOCK, "--exercise", CLOCK), "nothing handed in: ann");
        assertEquals("ann,,3,,,nothing handed in", marks().getFirst());
    }

    @Test void theResultsMayBeAmongTheSubmissions() throws Exception {
        out = in.resolve("graded");
        grade(0, "--out", out);
        assertHas(grade(0, "--out", out), "2 uploads", "no mark has changed");
    }

    @Test void theFileCanBeEditedInAnyEditor() throws Exception {
        grade(0, "--due", DUE);
        String edited = "# strict this week\n"
                + read("week.toml").replace("late = 10", "late = 25");
        Files.write(out.resolve("week.toml"),
                edited.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16));
        assertHas(grade(0), "ann, 15-lock: 8 → 5");
        assertHas(grade(0, "--late-days", "1"), "your comments in week.toml are kept");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            due = tomorrow          | line 1 is not valid TOML
            due = "Friday"          | Friday is not a time
            deadline = "2026-12-01" | there is no setting “deadline”
            late = [1]              | late has one value
            exercises = ["15-lok"]  | did you mean "15-lock"
            exercises = ["41"]      | did you mean "41-reading" or "41-two-phase-commit"
            extensions = 3          | write extensions as [extensions]
            time-zone = "Mars"      | Europe/Berlin
            """)
    void aWrongSettingIsNamed(String line, String why) throws Exception {
        write("in-graded/week.toml", line + "\n");
        String said = grade(64);
        assertHas(said, "week.toml", why);
        assertEquals(1, said.lines().count(), said);
    }

    @Test void anyWordsSurviveTheFile() throws IOException {
        int[] letters = "ab \"\\'#=[].\n\t\u007f\0é𝄞".codePoints().toArray();
        for (int seed = 0; seed < Depth.of(30, 2_000); seed++) {
            var random = new Random(seed);
            String words = "x" + new String(
                    random.ints(8, 0, letters.length).map(i -> letters[i]).toArray(), 0, 8) + "x";
            var week = new Week();
            week.set(Setting.COHORT, words);
            week.set(Week.Table.EXTENSIONS, words, "2026-12-21");
            write("in-graded/week.toml", WeekFile.text(week, out));
            assertEquals(List.of(), WeekFile.read(out).changesSince(week), "seed " + seed);
        }
    }
}

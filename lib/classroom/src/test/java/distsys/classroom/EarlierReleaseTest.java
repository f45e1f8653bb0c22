package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** That release wrote the folder with {@code --due 2026-12-18T18:00Z --cohort "old words"}. */
@DisplayName("A results folder of 3186a976")
class EarlierReleaseTest extends QuickWeek {

    private static final Path SAVED = Path.of("src/test/resources/graded-by-3186a976");
    private static final List<String> MARKS = List.of("Ann Doe,0.8,0.8", "bob,1,1", "dan,1,1");

    @BeforeEach void copy() throws IOException {
        try (Stream<Path> files = Files.walk(SAVED)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                // The suffix keeps the students' code away from our linter.
                String name = SAVED.relativize(file).toString().replace(".java.txt", ".java");
                write(name, Files.readString(file));
            }
        }
    }

    @Test void opensWithAllItsMarksWithoutAnyOption() throws Exception {
        assertHas(Terminal.of(64, this::examine, out), "name them once more");
        assertHas(grade(0), "1 mark with a late penalty or an edit", "no mark has changed");
        assertEquals(MARKS, marks());
        assertHas(read("students/bob.html"), "1 of 1");
        assertFalse(Files.exists(out.resolve("students/Ann_Doe-3e2ff6ad.html")));
        assertHas(read("copies/students/Ann_Doe-3e2ff6ad.html"), "2 days late");
        assertLacks(grade(0), "copies");
        assertEquals(MARKS, marks());
        assertEquals(List.of(), examined, "its cohort is not known, so nothing is graded again");
    }

    @Test void takesItsOldOptionsAndThenAnExtension() throws Exception {
        GradeCommand.Examiner right = (task, key) -> result(task, key, 1);
        assertHas(Terminal.of(0, right, in, "--due", DUE, "--cohort", "old words"), "no mark has");
        assertEquals(MARKS, marks());
        assertHas(Terminal.of(0, right, out, "--extension", "Ann Doe=2026-12-24"), "0.8 → 1");
    }

    @Test void computesThePenaltiesAgainOnceTheDeadlineIsKnown() throws Exception {
        grade(0);
        assertHas(grade(0, "--due", "15-lock=2026-12-24"), "no mark has changed");
        assertHas(grade(0, "--due", "2026-12-24"), "Ann Doe, 00-first-cell: 0.8 → 1");
    }

    @Test void keepsAPenaltyThatAPersonHasChanged() throws Exception {
        grade(0);
        write("in-graded/marks.csv", read("marks.csv").replace(",0.8,", ",0.5,"));
        grade(0, "--due", DUE);
        assertEquals("Ann Doe,0.5,0.5", marks().getFirst());
    }

    @Test void keepsAPenaltyThatGetsAComment() throws Exception {
        grade(0);
        grade(0, "--mark", "Ann Doe/00-first-cell=: Nice work.");
        assertEquals("Ann Doe,0.8,0.8,\"00-first-cell: Nice work.\"", marks().getFirst());
    }

    @Test void keepsAMarkThatWasTypedIntoItsGradebook() throws Exception {
        write("in-graded/gradebook.csv", read("gradebook.csv").replace("bob,1,", "bob,0.5,"));
        grade(0);
        assertEquals("bob,0.5,0.5", marks().get(1));
    }

    @Test void gradesAgainWhatWasEndedForTheGradersMemory() throws Exception {
        String file = "results/dan--00-first-cell--00-first-cell.json";
        String ended = "\"ended\":\"sent, logged or wrote more than the grader's memory holds\"";
        write("in-graded/" + file, read(file).replace("\"points\":1", "\"points\":0")
                .replace("\"ended\":\"\"", ended));
        write("in-graded/gradebook.csv", read("gradebook.csv").replace("dan,1,1", "dan,0,0"));
        String said = Terminal.of(0, (task, key) -> result(task, key, 1), in, "--exercise", LOCK);
        assertHas(said, "1/1  dan", "1 change since the last run:\n  dan, 00-first-cell: 0 → 1");
        assertEquals(Map.of("Ann Doe", "0.8", "bob", "1", "dan", "1"), totals());
    }
}

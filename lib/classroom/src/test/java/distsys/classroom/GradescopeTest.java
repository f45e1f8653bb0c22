package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.classroom.results.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** tools/tests/commands/test_gradescope.py runs the packed autograder. */
@Tag("grading")
@DisplayName("The result for Gradescope")
class GradescopeTest {

    @TempDir Path upload, out;

    private JsonNode grade(String exercise, String layout) throws Exception {
        GradeCommand.grade(Submissions.order(upload.toString(), "--layout", layout, "--exercise", exercise, "--out", out.toString()));
        return new ObjectMapper().readTree(out.resolve("students/student.json").toFile());
    }

    @ParameterizedTest(name = "{0}") @DisplayName("says why a wrong upload scores 0:")
    @CsvSource({"other.ipynb, single, only to 00-first-cell", "student.ipynb, student, only to 00-first-cell",
            "hw_1_2_final.ipynb, single, only to 00-first-cell", "scan.pdf, single, scan.pdf: it is not a notebook",
            "Lock.class, single, Lock.class: it is not a notebook", ".hidden, single, No answer to 15-lock"})
    void wrongUpload(String file, String layout, String reason) throws Exception {
        Files.writeString(upload.resolve(file), ClassOfPlatformsTest.notebook("4"));
        JsonNode result = grade("15-lock", layout);
        assertEquals(0, result.get("score").asDouble());
        assertTrue(result.get("output").asText().contains(reason), result::toString);
    }

    @Test @DisplayName("explains a failed test in full")
    void explanation() throws Exception {
        Files.writeString(upload.resolve("mine.ipynb"), ClassOfPlatformsTest.notebook("Integer.parseInt(\"four\")"));
        JsonNode result = grade("00-first-cell", "single");
        assertTrue(result.at("/tests/0/output").asText().contains("NumberFormatException"), result::toString);
    }

    @Test @DisplayName("tells unfinished code from a missing answer")
    void unfinished() throws Exception {
        String stub = "throw new UnsupportedOperationException(\\\"not written yet\\\");"; // escaped for JSON
        Files.writeString(upload.resolve("mine.ipynb"), ClassOfPlatformsTest.notebook("4").replace("return 4;", stub));
        JsonNode result = grade("00-first-cell", "single");
        assertTrue(result.at("/tests/0/output").asText().startsWith("Your code is unfinished:"), result::toString);
    }

    @Test @DisplayName("has no score if the grader failed")
    void fault() throws Exception {
        Files.writeString(upload.resolve("mine.ipynb"), ClassOfPlatformsTest.notebook("4"));
        Terminal.of(70, (task, key) -> Result.fault(key, task.work(), task.owner(), task.exercise(), new IllegalStateException()),
                upload, "--layout", "single", "--out", out);
        assertFalse(new ObjectMapper().readTree(out.resolve("students/student.json").toFile()).has("score"));
    }

    @Test @DisplayName("has the points of each exercise as soon as it is done, in case the time runs out")
    void cutOff() throws Exception {
        Files.writeString(upload.resolve("a.ipynb"), QuickWeek.answer(QuickWeek.CLOCK, 10));
        Files.writeString(upload.resolve("b.ipynb"), QuickWeek.answer(QuickWeek.LOCK, 10));
        var seen = new ArrayList<JsonNode>();
        Terminal.of(0, (task, key) -> {
            seen.add(new ObjectMapper().readTree(out.resolve("students/student.json").toFile()));
            return QuickWeek.result(task, key, 7);
        }, upload, "--layout", "single", "--out", out, "--parallel", 1);
        assertFalse(seen.getFirst().has("score"));
        assertEquals(7, seen.getLast().get("score").asDouble());
        assertTrue(seen.getLast().get("output").asText().contains("no mark for 15-lock"));
    }
}

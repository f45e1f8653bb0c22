package distsys.judge.submissions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        GradeFolder.grade(GradeOrder.of(upload.toString(), "--layout", layout, "--exercise", exercise, "--out", out.toString()));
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
        String result = Gradescope.results(List.of(Marks.Mark.without(Marks.FAULT, null, 1)), List.of());
        assertFalse(new ObjectMapper().readTree(result).has("score"), result);
    }
}

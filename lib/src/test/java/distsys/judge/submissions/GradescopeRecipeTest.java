package distsys.judge.submissions;

import static distsys.judge.submissions.ClassOfPlatformsTest.notebook;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("grading")
@DisplayName("The manual's recipe for Gradescope")
class GradescopeRecipeTest {

    @TempDir Path place;

    @Test @DisplayName("leaves one result for a student's several files, and says what to open")
    void gradescope() throws Exception {
        Path submission = Files.createDirectories(place.resolve("autograder/submission"));
        Files.writeString(submission.resolve("first.ipynb"), notebook("5"));
        Files.writeString(submission.resolve("second.ipynb"), notebook("4"));
        Files.writeString(submission.resolve("third.ipynb"), "");
        Path results = Files.createDirectories(place.resolve("autograder/results")).resolve("results.json");
        Files.createDirectory(place.resolve("tmp"));
        String row = Files.readAllLines(Path.of("../docs/instructors.md")).stream().filter(line -> line.startsWith("| **Gradescope**"))
                .findFirst().orElseThrow();
        String recipe = row.replaceFirst(".*`([^`]+)` \\|$", "$1").replace(" /", " ./")
                .replace("./course grade", "\"$JAVA\" -XX:TieredStopAtLevel=1 " + GradeFolder.class.getName());
        var shell = new ProcessBuilder("sh", "-c", recipe).directory(place.toFile()).redirectErrorStream(true);
        shell.environment().put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
        shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        String said = new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(Files.exists(results), said);
        assertEquals(1, new ObjectMapper().readTree(results.toFile()).path("score").asDouble());
        assertEquals("grade: 1 file could not be graded; open ./tmp/out/class.html for the class, ./tmp/out/gradebook.csv for the marks",
                said.lines().toList().getLast());
    }
}

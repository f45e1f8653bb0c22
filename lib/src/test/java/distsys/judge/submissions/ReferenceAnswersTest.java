package distsys.judge.submissions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.Depth;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Each exercise has types of its own that must get to a submission's process and back, which grading in a cell never tries. */
@Tag("grading")
@DisplayName("The reference answer gets full points from ./course grade:")
class ReferenceAnswersTest {

    /** Separated by commas; all exercises if it is empty. */
    private static final String CHOSEN = System.getProperty("distsys.exercises", "");

    @TestFactory
    List<DynamicTest> fullPoints(@TempDir Path place) throws Exception {
        List<String> ids = CHOSEN.isEmpty() ? Exercises.ids() : List.of(CHOSEN.split(","));
        Path submitted = place.resolve("submitted");
        for (String id : ids) {
            String file = id + ".ipynb";
            Files.copy(Path.of("..", "solutions", id, file), Files.createDirectories(submitted.resolve(id)).resolve(file));
        }
        List<Result> results = GradeFolder.grade(
                GradeOrder.plain(submitted, place.resolve("graded"), 1, 1, Apart.Patience.DEFAULT, Depth.of(12, Integer.MAX_VALUE)));
        assertEquals(ids, results.stream().map(Result::student).sorted().toList());
        return results.stream().map(result -> DynamicTest.dynamicTest(result.student(), () -> {
            assertEquals(Verdict.PASS, result.verdict(), result::why);
            assertEquals(result.outOf(), result.points(), result::why);
        })).toList();
    }
}

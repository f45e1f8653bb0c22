package distsys.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.platform.Platform;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A worked solution")
class WorkedSolutionsTest {

    private static final Platform PLATFORM = new Platform() {
        @Override public boolean hasSolution(String file) {
            return !file.contains("last") && !file.startsWith("99-");
        }
    };

    @TempDir Path desk;

    private String file(String exercise, String stage) {
        return WorkedSolutions.file(PLATFORM, Progress.at(desk), exercise, stage).orElse("none");
    }

    @Test @DisplayName("is the stage's own file, or else the complete answer")
    void byStage() {
        assertEquals("41-commit/stage-first.java", file("41-commit", "first"));
        assertEquals("41-commit/answer.java", file("41-commit", "last"));
        assertEquals("41-commit/answer.java", file("41-commit", null));
        assertEquals("none", file("99-unknown", null));
    }

    @Test @DisplayName("is never looked for outside its folder")
    void paths() {
        assertEquals("none", file("../41-commit", null));
        assertEquals("none", file("41-commit", "a/../../b"));
    }

    @Test @DisplayName("is not offered in a build, or in a kernel that a grader has started")
    void onlyAtADesk() {
        Progress building = Progress.of(null, "", "41.ipynb", Progress.Means.REAL);
        Progress grading = Progress.of(null, desk.toString(), null, Progress.Means.REAL);
        assertEquals(Optional.empty(), WorkedSolutions.file(PLATFORM, building, "41-commit", null));
        assertEquals(Optional.empty(), WorkedSolutions.file(PLATFORM, grading, "41-commit", null));
    }
}

package distsys.judge.grade;

import distsys.progress.Progress;
import distsys.run.tape.ProbedCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The reports of tools/browser/widgets/touch.spec.mjs, whose answers are defined as a cell would define them. */
public final class ReportPages {

    private static final String COMMIT = "41-two-phase-commit", IMPORTS = "import distsys.algo.commit.*; ";

    private ReportPages() {}

    /** @param version the path of a file with a class {@code MyCommit} */
    public static Report of(String version) {
        try {
            String source = Files.readString(Path.of(version));
            Class<?> type = ProbedCode.of(IMPORTS + source).type("MyCommit");
            CellClasses.defined("MyCommit", source, () -> type);
            return Grader.visible(COMMIT, type, Progress.here());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.Finding;
import distsys.judge.grade.Report;
import distsys.model.Keyed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/**
 * A digest of every run that a check makes with the reference answer. A few seeds that pass prove little, but a few seeds that give the
 * very same traces as when a thousand passed show that neither the check nor the engine has changed.
 */
final class PinnedDigest {

    private PinnedDigest() {}

    /** Compares these reports with {@code ID.digest} among the topic's test resources; with {@code rewrite}, writes it first. */
    static void check(Exercise exercise, List<Report> reports, boolean rewrite) {
        long digest = 0;
        for (Finding f : reports.stream().flatMap(report -> report.findings().stream()).toList()) {
            digest = Keyed.mix(Keyed.mix(digest + f.digest()) + (f.key() + f.runs() + f.coverage()).hashCode());
        }
        String place = exercise.getClass().getPackageName(), topic = place.substring(place.lastIndexOf('.') + 1);
        Path file = Path.of("src", "test", "resources", place.replace('.', '/'), exercise.id() + ".digest");
        String now = HexFormat.of().toHexDigits(digest);
        try {
            if (rewrite) Files.writeString(Files.createDirectories(file.getParent()).resolve(file.getFileName()), now + "\n");
            assertEquals(Files.exists(file) ? Files.readString(file).strip() : "none", now, "the runs of the reference answer are not the "
                    + "pinned ones; if you meant to change them, run ./course test " + topic + " --rewrite, then ./course test " + topic);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

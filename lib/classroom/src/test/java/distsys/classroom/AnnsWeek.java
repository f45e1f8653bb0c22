package distsys.classroom;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;

/** For tests in which one student hands in several times, beside classmates who do not. */
abstract class AnnsWeek extends QuickWeek {

    static final String CANVAS = """
            Student,ID,Section,Week 3 (7)
            Points Possible,,,20
            Ann,11,A,
            Bob,12,A,
            """;

    Path inMoodle(String owner, int points) throws IOException {
        return write("in/" + owner + "_assignsubmission_file/a.ipynb", answer(CLOCK, points));
    }

    Path worksheet(String anns) throws IOException {
        return write("sheet.csv", WORKSHEET + """
                Participant 11,Ann,,,10,%s,-,
                Participant 12,Bob,,,10,2026-12-18 12:00,-,
                Participant 13,Cyd,,,10,2026-12-17 09:30,-,
                """.formatted(anns));
    }

    String moodle(int code, String anns) throws Exception {
        return grade(code, "--students", worksheet(anns), "--exercise", CLOCK, "--due", DUE,
                "--time-zone", "UTC");
    }

    void classmates() throws IOException {
        // The server's clock is an hour ahead.
        changed(inMoodle("Bob_12", 10), "2026-12-18T13:00:20Z");
        changed(inMoodle("Cyd_13", 10), "2026-12-17T10:30:40Z");
    }

    static Path changed(Path file, String time) throws IOException {
        return Files.setLastModifiedTime(file, FileTime.from(Instant.parse(time)));
    }

    String canvas(int code) throws Exception {
        write("in/bob_12_600_a.ipynb", answer(CLOCK, 1));
        write("in/bob_12_601_b.ipynb", answer(LOCK, 1));
        return grade(code, "--students", write("export.csv", CANVAS), "--assignment", "Week 3",
                "--exercise", CLOCK, "--exercise", LOCK, "--due", DUE);
    }

    void annHandsIn(String late, Map<String, Integer> points) throws IOException {
        for (var file : in.toFile().listFiles((_, name) -> name.startsWith("ann_"))) {
            Files.delete(file.toPath());
        }
        for (String id : points.keySet()) {
            write("in/ann" + late + "_11_500_" + id + ".ipynb", answer(id, points.get(id)));
        }
    }
}

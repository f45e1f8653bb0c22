package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * That release graded the folder twice. In between, Ann replaced her written answer two days late;
 * the second run also got the marks by hand.
 */
@DisplayName("A results folder of 2c00e5c0")
class ReleasedFolderTest extends QuickWeek {

    private static final Path SAVED = Path.of("src/test/resources/graded-by-2c00e5c0");

    @Test void opensWithAllItsMarksAndEarlierTimes() throws Exception {
        try (Stream<Path> files = Files.walk(SAVED)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                // The suffix keeps the code from our linter, and git is spared an accent in a name.
                write(SAVED.relativize(file).toString().replace(".java.txt", ".java")
                        .replace("ZOE", "Zoë"), Files.readString(file));
            }
        }
        List<String> before = marks();
        // Naming only the question keeps the results for the code, as after any update.
        String said = Terminal.of(0, this::examine, out, "--exercise", READING);
        assertHas(said, "no mark has changed", "keeps its earlier time");
        assertLacks(said, "has changed since it was marked", "copies");
        assertEquals(List.of(), examined);
        assertEquals(before, marks().stream().map(row -> row.replaceFirst(",[^,]*$", "")).toList());
        assertHas(read("moodle.csv"), "Participant 11,40,", "Participant 12,35,");
    }
}

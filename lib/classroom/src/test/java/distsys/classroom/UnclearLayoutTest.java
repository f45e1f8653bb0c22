package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Several students are never taken for one")
class UnclearLayoutTest extends QuickWeek {

    private void asks(String... files) throws Exception {
        for (String file : files) write("in/" + file, answer(CLOCK, 10));
        assertHas(grade(64), "--layout");
        assertFalse(Files.exists(out));
    }

    @Test void filesThatBeginWithTheExercise() throws Exception {
        asks(CLOCK + "_ann.ipynb", CLOCK + "_bob.ipynb");
    }

    @Test void studentsBesideTheHandout() throws Exception {
        asks(CLOCK + "/ann/a.ipynb", CLOCK + "/bob/a.ipynb", CLOCK + "/" + CLOCK + ".ipynb");
    }

    @Test void aDownloadBesideAProject() throws Exception {
        asks("Ann_11_assignsubmission_file/a.ipynb", "src/a.ipynb");
    }

    @Test void studentsBesideAProject() throws Exception {
        asks("ann/a.ipynb", "bob/a.ipynb", "pom.xml");
    }

    @Test void namesThatFitCanvasByChance() throws Exception {
        asks("clock_15_2_ann.ipynb", "clock_15_1_bob.ipynb");
    }

    @Test void butALearnerMayHaveACopy() throws Exception {
        write("in/" + CLOCK + ".ipynb", answer(CLOCK, 3));
        write("in/" + CLOCK + "-Copy1.ipynb", answer(CLOCK, 10));
        grade(0);
        assertEquals(Map.of("student", "10"), totals());
    }

    @Test void aClassForOneExerciseDoesNotHideAnother() throws Exception {
        write("in/ann/Counter.java", "class Counter implements MessageCount {} // earns 1");
        write("in/ann/LamportClock.java", "class LamportClock {}");
        grade(0, "--exercise", "00-first-cell");
        assertEquals(Map.of("ann", "1"), totals());
    }

    @Test void anOffsetMayHaveOneDigit() throws Exception {
        handIn("ann", CLOCK, 10, "2026-12-18 17:30 UTC");
        for (String zone : new String[] {"+1", " GMT+1"}) {
            grade(0, "--due", "2026-12-18T18:00" + zone);
            assertEquals(Map.of("ann", "9"), totals());
        }
    }
}

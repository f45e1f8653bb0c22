package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import distsys.see.Shown;
import distsys.wild.Recordings.Mode;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingsTest {

    @TempDir Path folder;

    private Shown show(Mode mode, Supplier<?> experiment) {
        return new Recordings(mode, folder).show("sweep", experiment);
    }

    private static Object offline() {
        throw new Release.Unavailable("Raft 1", "offline");
    }

    @BeforeEach void record() {
        show(Mode.RECORD, () -> "3 < 4");
    }

    @Test void withTheJarsAnEditRunsAndItsMistakesAreNotHidden() {
        assertEquals("edited", show(Mode.RUN, () -> "edited").text());
        assertThrows(IllegalArgumentException.class, () -> show(Mode.RUN, () -> Release.of("io.microraft:microraft:0.0")));
    }

    @Test void withoutTheJarsTheRecordingIsLabelledAndSaysWhy() {
        Shown shown = show(Mode.RUN, RecordingsTest::offline);
        assertEquals("A recording: edits don't change it. Raft 1 is not available here: offline.\n3 < 4", shown.text());
        assertTrue(shown.html().contains("A recording") && shown.html().contains("3 &lt; 4"), shown.html());
    }

    @Test void withoutARecordingOnlyTheReasonIsShown() {
        assertEquals("Raft 1 is not available here: offline.",
                new Recordings(Mode.RUN, folder).show("other", RecordingsTest::offline).text());
    }

    @Test void aBuildShowsTheSameWhetherOrNotItRunsTheExperiment() {
        assertEquals(show(Mode.VERIFY, () -> "3 < 4"), show(Mode.PLAY, () -> fail("it ran")));
    }

    @Test void verifyingFailsOnAnotherResultAndOnMissingJars() {
        assertTrue(assertThrows(IllegalStateException.class, () -> show(Mode.VERIFY, () -> "5")).getMessage().contains("out of date"));
        assertThrows(Release.Unavailable.class, () -> show(Mode.VERIFY, RecordingsTest::offline));
    }

    @Test void aPictureKeepsItsScriptAndStillButOffersNoChanges() {
        Shown shown = show(Mode.RECORD, () -> new RecordedOutput("a run", "<distsys-live id=1><script>x</script></distsys-live>", "AQI="));
        assertTrue(shown.html().endsWith("</p><script>x</script>"), shown.html());
        assertArrayEquals(new byte[] {1, 2}, shown.png());
    }

    @Test void theLessonsRecordingsAreOnTheClassPath() {
        assertTrue(Recordings.textOf("47b-stale-read").contains("Not linearizable"));
    }
}

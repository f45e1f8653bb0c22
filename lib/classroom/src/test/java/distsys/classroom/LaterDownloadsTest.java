package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A time or a mark counts only for the files that it was given for")
class LaterDownloadsTest extends AnnsWeek {

    @Test void anAnswerThatALaterHandInHasPushedOutIsNotTakenForSkipped() throws Exception {
        annHandsIn("", Map.of(CLOCK, 10, LOCK, 4));
        canvas(0);
        annHandsIn("", Map.of(LOCK, 9));
        for (int run = 0; run < 2; run++) {
            assertHas(canvas(1), "--mark \"Ann/" + CLOCK + "=10\"");
            assertEquals("only in an earlier download", totals().get("Ann"));
            assertLacks(read("canvas.csv"), "Ann");
        }
        grade(0, "--mark", "Ann/" + CLOCK + "=10");
        grade(0);
        assertEquals("19", totals().get("Ann"));
    }

    @Test void inCanvasAnUnchangedAnswerKeepsItsTimeAndANewOneNeedsItsOwn() throws Exception {
        annHandsIn("", Map.of(CLOCK, 10, LOCK, 4));
        canvas(0);
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 6));
        canvas(1);
        grade(0, "--handed-in", "Ann=2026-12-19T12:00Z");
        assertEquals("15", totals().get("Ann"));
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 10));
        for (int run = 0; run < 2; run++) {
            canvas(1);
            assertEquals("time unknown", totals().get("Ann"));
        }
        grade(0, "--handed-in", "Ann=2026-12-21T12:00Z");
        assertEquals("17", totals().get("Ann"));
    }

    @Test void anOlderDownloadStopsTheRunAndCostsNoTimeThatWasGiven() throws Exception {
        Map<String, Integer> first = Map.of(CLOCK, 10), second = Map.of(CLOCK, 10, LOCK, 10);
        annHandsIn("_LATE", first);
        canvas(1);
        grade(0, "--handed-in", "Ann=2026-12-19T12:00Z");
        annHandsIn("_LATE", second);
        grade(0, "--handed-in", "Ann=2026-12-21T12:00Z");
        assertEquals("16", totals().get("Ann"));
        String exported = read("canvas.csv");
        annHandsIn("_LATE", first);
        assertHas(grade(64), "the contents of an earlier download", "--latest");
        assertEquals(exported, read("canvas.csv"));
        grade(1, "--latest");
        annHandsIn("_LATE", second);
        grade(0, "--latest");
        grade(0);
        assertEquals("16", totals().get("Ann"));
    }

    @Test void anOlderTableOfThePlatformStopsTheRun() throws Exception {
        annHandsIn("", Map.of(CLOCK, 10, LOCK, 4));
        canvas(0);
        Path older = changed(write("old.csv", CANVAS + "Cyd,13,A,\n"), "2020-01-01T00:00:00Z");
        assertHas(grade(64, "--students", older), "old.csv is older than");
        grade(0, "--students", write("new.csv", CANVAS.replace("Ann,11,A,", "Ann,11,A,17")));
        assertHas(canvas(64), "export.csv has the contents of an earlier download");
        assertLacks(read("canvas.csv"), "Ann");
    }

    @Test void aDownloadWithoutOneOfTwoEqualAnswersIsOlder() throws Exception {
        annHandsIn("", Map.of(CLOCK, 1, LOCK, 1));
        canvas(0);
        annHandsIn("", Map.of());
        assertHas(grade(0), "nothing handed in: Ann");
        annHandsIn("", Map.of(CLOCK, 1, LOCK, 1));
        assertHas(grade(64), "an earlier download");
    }

    @Test void anAnswerBesideADamagedFileIsNotForgotten() throws Exception {
        annHandsIn("", Map.of(CLOCK, 6));
        write("in/ann_11_501_a.ipynb", "{");
        canvas(1);
        annHandsIn("", Map.of(LOCK, 10));
        grade(1);
        assertEquals("only in an earlier download", totals().get("Ann"));
    }

    @Test void aDamagedFileThatWasReplacedHoldsNothingBack() throws Exception {
        write("in/ann_11_500_a.ipynb", "{");
        canvas(1);
        annHandsIn("", Map.of(CLOCK, 10));
        grade(0);
        assertEquals("10", totals().get("Ann"));
    }

    @Test void canvasLateCountsFromEachExercisesDeadline() throws Exception {
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 10));
        canvas(1);
        grade(0, "--canvas-late", "1", "--due", LOCK + "=2026-12-11");
        assertEquals("18", totals().get("Ann"));
    }

    @Test void aNewWorksheetDoesNotMakeTheOldFilesLate() throws Exception {
        classmates();
        changed(inMoodle("Ann_11", 7), "2026-12-18T11:00:00Z");
        moodle(0, "2026-12-18 10:00");
        assertHas(moodle(1, "2026-12-20 10:00"), "their files are the same");
        assertEquals("time unknown", totals().get("Ann"));
        changed(inMoodle("Ann_11", 10), "2026-12-20T11:00:00Z");
        grade(0);
        assertEquals("8", totals().get("Ann"));
    }

    @Test void aWorksheetThatIsOlderThanTheZipStopsEvenTheFirstRun() throws Exception {
        classmates();
        changed(inMoodle("Ann_11", 10), "2026-12-21T11:00:00Z");
        assertHas(moodle(64, "2026-12-18 10:00"), "the files of Ann are newer");
        moodle(0, "2026-12-21 10:00");
        assertEquals("7", totals().get("Ann"));
    }

    @Test void theNextDownloadDropsNoMailedWorkUnasked() throws Exception {
        annHandsIn("", Map.of(CLOCK, 7, LOCK, 5));
        canvas(0);
        Path mail = write("in/Ann.ipynb", answer(CLOCK, 10));
        Object[] options = {"--layout", "canvas", "--handed-in", "Ann=2026-12-19T12:00Z"};
        grade(0, options);
        assertEquals("14", totals().get("Ann"));
        Files.delete(mail);
        assertHas(grade(64), "lack the work that you had added for Ann");
        grade(0, "--latest");
        grade(0, options);
        assertEquals("12", totals().get("Ann"));
    }

    @Test void theTimeOfAReplacedFileLeavesTheOtherAnswerOnTime() throws Exception {
        write("in/Ann_11_assignsubmission_file/a.ipynb", "{");
        write("in/Ann_11_assignsubmission_file/b.ipynb", answer(LOCK, 5));
        grade(1, "--students", worksheet("2026-12-18 10:00"), "--exercise", CLOCK,
                "--exercise", LOCK, "--due", DUE, "--time-zone", "UTC");
        inMoodle("Ann_11", 10);
        assertHas(grade(64), "--handed-in \"Ann=TIME\"");
        grade(1, "--handed-in", "Ann=2026-12-20T10:00");
        grade(1);
        assertEquals("13", totals().get("Ann"));
        write("in/Ann_11_assignsubmission_file/a.ipynb", "{");
        inMoodle("Bob_12", 10);
        assertHas(grade(64), "the files of Ann are an earlier version");
        Files.delete(in.resolve("Ann_11_assignsubmission_file/a.ipynb"));
        grade(1, "--mark", "Ann/" + CLOCK + "=8");
        assertEquals("13", totals().get("Ann"));
    }

    @Test void aZeroForNothingWaitsOnceAnAnswerArrives() throws Exception {
        classmates();
        moodle(0, "-");
        grade(0, "--mark", "Ann/" + CLOCK + "=0");
        changed(inMoodle("Ann_11", 10), "2026-12-19T11:00:00Z");
        assertHas(moodle(1, "2026-12-19 10:00"), "The grader now gives 10");
        assertHas(read("class.html"), "Ann: changed since marking");
        assertLacks(read("moodle.csv"), "Participant 11");
        grade(0, "--mark", "Ann/" + CLOCK + "=none");
        assertEquals("9", totals().get("Ann"));
    }

    @Test void anOverrideCountsHoweverManyHaveIt() throws Exception {
        for (String owner : new String[] {"Ann_11", "Bob_12", "Cyd_13"}) inMoodle(owner, 10);
        Path sheet = write("sheet.csv", WORKSHEET.strip() + """
                ,Due date
                Participant 11,Ann,,,10,2026-12-21 12:00,-,,2026-12-22 18:00
                Participant 12,Bob,,,10,2026-12-21 12:00,-,,2026-12-22 18:00
                Participant 13,Cyd,,,10,2026-12-19 12:00,-,,2026-12-20 18:00
                """);
        Object[] week = {"--students", sheet, "--exercise", CLOCK, "--due", DUE,
            "--time-zone", "UTC", "--moodle-due", "none"};
        assertHas(grade(64, week), "--moodle-due");
        week[week.length - 1] = "2026-12-20T18:00";
        grade(0, week);
        assertEquals(Map.of("Ann", "10", "Bob", "10", "Cyd", "9"), totals());
    }
}

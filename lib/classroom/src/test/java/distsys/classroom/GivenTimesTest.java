package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A time from --handed-in goes to the answers that the instructor meant")
class GivenTimesTest extends AnnsWeek {

    @Test void aRepeatedCommandDoesNotGiveNewFilesTheOldTime() throws Exception {
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 4));
        canvas(1);
        grade(0, "--handed-in", "Ann=2026-12-19T12:00Z");
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 6));
        for (int run = 0; run < 2; run++) {
            assertHas(grade(1, "--handed-in", "Ann=2026-12-19T12:00Z"), "it must differ");
        }
        grade(0, "--handed-in", "Ann=2026-12-19T12:01Z");
        assertEquals("14", totals().get("Ann"));
    }

    @Test void aNewTimeCountsUnderAnyOfAStudentsNames() throws Exception {
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 10));
        canvas(1);
        grade(0, "--handed-in", "ann_11=2026-12-19T12:00Z");
        grade(0, "--handed-in", "Ann=2026-12-21T12:00Z", "--extension", "ann_11=2026-12-23");
        assertEquals("20", totals().get("Ann"));
        grade(0, "--extension", "Ann=2026-12-19T18:00Z");
        assertEquals("16", totals().get("Ann"));
        assertHas(grade(64, "--handed-in", "ann=2026-12-19", "--handed-in", "Ann=2026-12-20"),
                "one student with two times");
    }

    @Test void aMailedTextThatIsNamedAfterAStudentIsTheirs() throws Exception {
        classmates();
        write("in/Ann.md", "Clocks order events, but they cannot tell which were concurrent.");
        grade(1, "--students", worksheet("-"), "--exercise", READING, "--due", DUE,
                "--time-zone", "UTC", "--mark", "Ann/" + READING + "=4");
        assertEquals("time unknown", totals().get("Ann"));
        grade(1, "--handed-in", "Ann=2026-12-19T12:00");
        assertEquals("3.5", totals().get("Ann"));
    }

    @Test void mailedWorkHasATimeOfItsOwn() throws Exception {
        classmates();
        changed(inMoodle("Ann_11", 7), "2026-12-18T11:00:00Z");
        moodle(0, "2026-12-18 10:00");
        changed(write("in/Ann.ipynb", answer(CLOCK, 10)), "2027-01-06T09:00:00Z");
        assertHas(grade(1, "--layout", "moodle"), "You have added their files");
        grade(0, "--handed-in", "Ann=2026-12-19T12:00");
        assertEquals("9", totals().get("Ann"));
        grade(0, "--handed-in", "Ann=2026-12-26T12:00");
        assertEquals("7", totals().get("Ann"));
    }

    @Test void theTimeOfAMailIsNotThatOfASecondMailOrOfALateUpload() throws Exception {
        annHandsIn("", Map.of(CLOCK, 2, LOCK, 5));
        canvas(0);
        write("in/Ann.ipynb", answer(CLOCK, 6));
        grade(0, "--layout", "canvas", "--handed-in", "Ann=2026-12-19T12:00Z");
        assertEquals("10", totals().get("Ann"));
        changed(write("in/Ann.ipynb", answer(CLOCK, 8)), "2027-01-06T09:00:00Z");
        grade(1);
        grade(0, "--handed-in", "Ann=2026-12-20T12:00Z");
        assertEquals("11", totals().get("Ann"));
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 5));
        grade(1);
        assertEquals("time unknown", totals().get("Ann"));
        grade(0, "--handed-in", "Ann=2026-12-21T12:00Z");
        assertEquals("12", totals().get("Ann"));
    }

    @Test void aTimeThatComesBeforeItsDownloadLeavesNoPenaltyBehind() throws Exception {
        annHandsIn("", Map.of(CLOCK, 2, LOCK, 5));
        canvas(0);
        grade(0, "--handed-in", "Ann=2026-12-20T12:00Z");
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 5));
        grade(1);
        grade(0, "--handed-in", "Ann=2026-12-20T12:01Z");
        assertEquals("13", totals().get("Ann"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-12-20T20:00Z", "2026-12-23T09:00Z"})
    void aTimeThatMayHaveComeBeforeItsDownloadIsAskedAbout(String early) throws Exception {
        annHandsIn("_LATE", Map.of(CLOCK, 2, LOCK, 5));
        canvas(1);
        grade(0, "--handed-in", "Ann=2026-12-18T20:00Z");
        grade(0, "--handed-in", "Ann=" + early);
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 5));
        assertLacks(grade(1, "--canvas-late", "1"), "--canvas-late 1");
        assertHas(grade(1, "--handed-in", "Ann=2026-12-20T20:01Z"), "STUDENT/ID=");
        assertEquals("time unknown", totals().get("Ann"));
        assertLacks(read("canvas.csv"), "Ann");
        grade(0, "--handed-in", "Ann/" + LOCK + "=2026-12-18T20:00Z");
        assertEquals("11", totals().get("Ann"));
    }

    private void give(int code, String who, int day) throws Exception {
        grade(code, "--layout", "canvas", "--handed-in", who + "=2026-12-" + day + "T12:00Z");
    }

    private void annIsLate() throws Exception {
        annHandsIn("_LATE", Map.of(CLOCK, 7, LOCK, 10));
        canvas(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ann", "Ann/" + CLOCK})
    void aTimeThatCameBeforeItsMailIsAskedAboutForTheUpload(String who) throws Exception {
        annIsLate();
        give(0, "Ann", 19);
        give(0, who, 23);
        changed(write("in/Ann.ipynb", answer(CLOCK, 10)), "2027-01-06T09:00:00Z");
        grade(1, "--layout", "canvas", "--handed-in", who + "=2026-12-23T12:01Z");
        grade(0, "--handed-in", "Ann/" + LOCK + "=2026-12-19T12:00Z",
                "--handed-in", "Ann/" + CLOCK + "=2026-12-19T12:00Z");
        assertEquals("15", totals().get("Ann"));
    }

    @Test void aCorrectionCountsWhicheverFormTheTimeWasGivenIn() throws Exception {
        annIsLate();
        give(1, "Ann/" + CLOCK, 23);
        give(0, "Ann/" + LOCK, 23);
        give(64, "Ann", 19);
        give(0, "Ann/" + CLOCK, 19);
        give(0, "Ann/" + LOCK, 19);
        assertEquals("15", totals().get("Ann"));
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 10));
        give(0, "Ann", 23);
        give(0, "Ann/" + CLOCK, 21);
        assertEquals("16", totals().get("Ann"));
    }

    @Test void aCorrectedTypoLeavesNothingBehind() throws Exception {
        inMoodle("Ann_11", 7);
        grade(1, "--students", worksheet("2026-12-19 19:00"), "--exercise", CLOCK,
                "--exercise", LOCK, "--due", DUE, "--time-zone", "UTC");
        write("in/Ann_11_assignsubmission_file/b.ipynb", answer(LOCK, 10));
        grade(1, "--students", worksheet("2026-12-22 10:00"));
        grade(1, "--handed-in", "Ann=2026-12-12T10:00");
        grade(1, "--handed-in", "Ann=2026-12-21T10:00");
        assertEquals("12", totals().get("Ann"));
    }

    @Test void theAdviceToUseTheWorksheetsTimeLeadsToIt() throws Exception {
        inMoodle("Ann_11", 10);
        grade(1, "--students", worksheet("2026-12-19 19:00"), "--exercise", CLOCK, "--due", DUE,
                "--time-zone", "UTC");
        String byWorksheet = totals().get("Ann");
        grade(1, "--handed-in", "Ann=2026-12-23T10:00");
        String advice = "Ann/" + CLOCK + "=2026-12-19T19:00";
        assertHas(grade(1, "--handed-in", "Ann/" + CLOCK + "=2026-12-19T10:00"), advice);
        grade(1, "--handed-in", advice);
        assertEquals(byWorksheet, totals().get("Ann"));
    }

    @Test void aTimeForAllNeverReplacesOneThatNamesItsExercise() throws Exception {
        annHandsIn("", Map.of(CLOCK, 7, LOCK, 10));
        canvas(0);
        give(0, "Ann/" + LOCK, 20);
        String before = totals().get("Ann");
        assertHas(grade(64, "--handed-in", "Ann=2026-12-23"), "name the exercise");
        grade(0);
        assertEquals(before, totals().get("Ann"));
    }

    @Test void aTimeForAllIsRefusedOnceTwoHandInsHaveOneEach() throws Exception {
        annHandsIn("_LATE", Map.of(CLOCK, 7, LOCK, 10));
        canvas(1);
        give(0, "Ann", 19);
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 10));
        give(0, "Ann", 21);
        assertHas(grade(64, "--handed-in", "Ann=2026-12-23"), "from more than one time");
        grade(0);
        assertEquals("16", totals().get("Ann"));
    }

    @Test void inOneCommandATimeForAllSparesTheExerciseThatHasItsOwn() throws Exception {
        annHandsIn("", Map.of(CLOCK, 7, LOCK, 10));
        canvas(0);
        grade(0, "--handed-in", "Ann=2026-12-18T17:00Z",
                "--handed-in", "Ann/" + LOCK + "=2026-12-20T10:00Z");
        assertEquals("15", totals().get("Ann"));
    }

    @Test void aCorrectionOfOneExerciseStandsWhenAnotherArrives() throws Exception {
        annHandsIn("_LATE", Map.of(CLOCK, 7));
        canvas(1);
        give(0, "Ann/" + CLOCK, 19);
        give(0, "Ann/" + CLOCK, 20);
        annHandsIn("_LATE", Map.of(CLOCK, 7, LOCK, 10));
        give(0, "Ann/" + LOCK, 22);
        assertEquals("11", totals().get("Ann"));
    }

    @Test void aCorrectionOfAMailsTimeSparesTheUpload() throws Exception {
        annHandsIn("", Map.of(CLOCK, 10));
        canvas(0);
        changed(write("in/Ann.ipynb", answer(LOCK, 10)), "2027-01-06T09:00:00Z");
        give(0, "Ann/" + LOCK, 29);
        give(64, "Ann", 20);
        give(0, "Ann/" + LOCK, 20);
        assertEquals("18", totals().get("Ann"));
    }

    @Test void aCorrectedTimeFromTheShellsHistoryLeavesNewerFilesAlone() throws Exception {
        annIsLate();
        give(0, "Ann", 20);
        give(0, "Ann", 19);
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 10));
        give(0, "Ann", 23);
        give(0, "Ann", 20);
        assertEquals("14", totals().get("Ann"));
    }

    @Test void anEarlierTimeHoldsWhateverComesLater() throws Exception {
        annHandsIn("_LATE", Map.of(CLOCK, 2, LOCK, 5));
        canvas(1);
        grade(0, "--handed-in", "Ann=2026-12-28T20:00Z");
        grade(0, "--handed-in", "Ann=2026-12-18T20:00Z");
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 5));
        grade(0, "--handed-in", "Ann=2026-12-20T20:00Z");
        assertEquals("11", totals().get("Ann"));
    }

    @Test void eachExerciseMayHaveATimeOfItsOwn() throws Exception {
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 10));
        canvas(1);
        grade(1, "--handed-in", "Ann/" + CLOCK + "=2026-12-23T12:00Z");
        grade(0, "--handed-in", "Ann=2026-12-19T12:00Z");
        assertEquals("14", totals().get("Ann"));
        assertHas(grade(0, "--handed-in", "ann_11/" + CLOCK + "=2026-12-20T12:00Z"), "instead of");
        assertEquals("17", totals().get("Ann"));
        assertHas(grade(64, "--handed-in", "Ann/15-lok=2026-12-20"), LOCK);
        assertHas(grade(64, "--handed-in", "Ann/lock=2026-12-20"), "exercise");
        assertHas(grade(64, "--handed-in", "Ann=2026-12-20"), "a single exercise");
        assertHas(grade(64, "--handed-in", "Ann/" + READING + "=2026-12-20"), "has no answer");
        grade(0, "--handed-in", "ann_11/" + CLOCK + "=none");
        assertEquals("18", totals().get("Ann"));
    }

    @Test void theSameTimeReachesNewFilesIfItNamesTheirExercise() throws Exception {
        annHandsIn("", Map.of(CLOCK, 2, LOCK, 5));
        canvas(0);
        grade(0, "--handed-in", "Ann=2026-12-20T12:00Z");
        annHandsIn("_LATE", Map.of(CLOCK, 10, LOCK, 5));
        assertHas(grade(1), "Ann/ID=TIME");
        grade(0, "--handed-in", "Ann/" + CLOCK + "=2026-12-20T12:00Z");
        assertEquals("13", totals().get("Ann"));
    }

    @Test void aMailAndALateUploadThatComeTogetherHaveATimeEach() throws Exception {
        annHandsIn("_LATE", Map.of(LOCK, 5));
        canvas(1);
        changed(write("in/Ann.ipynb", answer(CLOCK, 10)), "2027-01-06T09:00:00Z");
        assertHas(grade(1, "--layout", "canvas"), "for those files only");
        assertHas(grade(1, "--handed-in", "Ann=2026-12-23T12:00Z"), "Ann's mailed " + CLOCK);
        assertHas(grade(1), "SpeedGrader", "it must differ");
        grade(0, "--canvas-late", "1");
        assertEquals("9", totals().get("Ann"));
        assertHas(grade(0, "--handed-in", "Ann=2026-12-21T12:00Z"), "uploaded " + LOCK);
        assertEquals("7", totals().get("Ann"));
        assertHas(grade(0, "--handed-in", "Ann=2026-12-23T12:00Z"), "it must differ");
    }

    @Test void inAPlainFolderATimeIsForTheFilesThatSeemLate() throws Exception {
        changed(write("in/ann/a.ipynb", answer(CLOCK, 10)), "2026-12-17T09:00:00Z");
        changed(write("in/ann/b.ipynb", answer(LOCK, 5)), "2027-01-06T09:00:00Z");
        Object[] options = {"--layout", "student", "--exercise", CLOCK, "--exercise", LOCK,
            "--due", DUE, "--handed-in", "ann=2026-12-20T12:00Z"};
        grade(0, options);
        assertEquals("13", totals().get("ann"));
        changed(write("in/ann/b.ipynb", answer(LOCK, 10)), "2027-01-07T09:00:00Z");
        assertHas(grade(1, options), "was for earlier files");
        grade(0, "--handed-in", "ann=2026-12-21T12:00Z");
        assertEquals("17", totals().get("ann"));
    }

    @Test void inAPlainFolderATimeLeavesTheOtherFilesAlone() throws Exception {
        changed(write("in/ann/a.ipynb", answer(CLOCK, 10)), "2027-01-06T09:00:00Z");
        grade(0, "--layout", "student", "--exercise", CLOCK, "--exercise", LOCK, "--due", DUE,
                "--handed-in", "ann=2026-12-20T12:00Z");
        changed(write("in/ann/b.ipynb", answer(LOCK, 5)), "2026-12-17T09:00:00Z");
        assertHas(grade(0, "--handed-in", "ann=2026-12-19T12:00Z"), "instead of 2026-12-20");
        assertEquals("14", totals().get("ann"));
        changed(write("in/ann/b.ipynb", answer(LOCK, 6)), "2027-01-07T09:00:00Z");
        grade(0, "--handed-in", "ann=2026-12-18T12:00Z");
        assertEquals("15", totals().get("ann"));
    }
}

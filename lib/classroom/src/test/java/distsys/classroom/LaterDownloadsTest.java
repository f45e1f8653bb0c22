package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A time or a mark counts only for the files that it was given for")
class LaterDownloadsTest extends QuickWeek {

    private static final String CANVAS = """
            Student,ID,Section,Week 3 (7)
            Points Possible,,,20
            Ann,11,A,
            Bob,12,A,
            """;

    private Path inMoodle(String owner, int points) throws IOException {
        return write("in/" + owner + "_assignsubmission_file/a.ipynb", answer(CLOCK, points));
    }

    private Path worksheet(String anns) throws IOException {
        return write("sheet.csv", WORKSHEET + """
                Participant 11,Ann,,,10,%s,-,
                Participant 12,Bob,,,10,2026-12-18 12:00,-,
                Participant 13,Cyd,,,10,2026-12-17 09:30,-,
                """.formatted(anns));
    }

    private String moodle(int code, String anns) throws Exception {
        return grade(code, "--students", worksheet(anns), "--exercise", CLOCK, "--due", DUE,
                "--time-zone", "UTC");
    }

    private void classmates() throws IOException {
        // The server's clock is an hour ahead.
        changed(inMoodle("Bob_12", 10), "2026-12-18T13:00:20Z");
        changed(inMoodle("Cyd_13", 10), "2026-12-17T10:30:40Z");
    }

    private static Path changed(Path file, String time) throws IOException {
        return Files.setLastModifiedTime(file, FileTime.from(Instant.parse(time)));
    }

    private String canvas(int code) throws Exception {
        write("in/bob_12_600_a.ipynb", answer(CLOCK, 1));
        write("in/bob_12_601_b.ipynb", answer(LOCK, 1));
        return grade(code, "--students", write("export.csv", CANVAS), "--assignment", "Week 3",
                "--exercise", CLOCK, "--exercise", LOCK, "--due", DUE);
    }

    private void annHandsIn(String late, Map<String, Integer> points) throws IOException {
        for (var file : in.toFile().listFiles((_, name) -> name.startsWith("ann_"))) {
            Files.delete(file.toPath());
        }
        for (String id : points.keySet()) {
            write("in/ann" + late + "_11_500_" + id + ".ipynb", answer(id, points.get(id)));
        }
    }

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

    @Test void aMailedTextThatIsNamedAfterAStudentIsTheirs() throws Exception {
        classmates();
        write("in/Ann.md", "Clocks order events, but they cannot tell which were concurrent.");
        grade(1, "--students", worksheet("-"), "--exercise", READING, "--due", DUE,
                "--time-zone", "UTC", "--mark", "Ann/" + READING + "=4");
        assertEquals("time unknown", totals().get("Ann"));
        grade(1, "--handed-in", "Ann=2026-12-19T12:00");
        assertEquals("3.5", totals().get("Ann"));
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

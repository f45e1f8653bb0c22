package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.Depth;
import distsys.classroom.week.Times;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Lateness comes from a time that can be trusted")
class HandInTimesTest extends QuickWeek {

    private static final FileTime DOWNLOADED = FileTime.from(Instant.parse("2026-12-21T09:30:00Z"));
    private static final String ADA = "Ada Amsel_88101_assignsubmission_file/";

    private Path zip(String name, FileTime time, Map<String, String> files) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(place.resolve(name)))) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()).setLastModifiedTime(time));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return Files.setLastModifiedTime(place.resolve(name), DOWNLOADED);
    }

    private Path worksheet(String status, String time) throws IOException {
        return write("sheet.csv",
                WORKSHEET + "Participant 88101,Ada Amsel," + status + ",,100,\"" + time
                        + "\",-,\n");
    }

    @Test void moodlesZipHasOnlyTheTimeOfTheDownload() throws Exception {
        in = zip("in.zip", DOWNLOADED, Map.of(ADA + "a.ipynb", answer(CLOCK, 10),
                "Ada Amsel_88101_assignsubmission_onlinetext/onlinetext.html", "<p>Hello</p>"));
        assertHas(grade(64, "--due", "2026-12-18T18:00"), "does not say who was late");
        assertFalse(Files.exists(out));
        Path sheet = worksheet("Draft (not submitted)", "Friday, 18 December 2026, 4:00 PM");
        assertHas(grade(0, "--due", "2026-12-18T18:00", "--students", sheet, "--exercise", CLOCK),
                "although Moodle says “Draft (not submitted)”: Ada Amsel");
        assertHas(read("moodle.csv"), "Participant 88101,100,-");

        worksheet("No submission", "-");
        assertHas(grade(1), "has changed", "time unknown: Ada Amsel", "10 → time unknown");
        grade(0, "--handed-in", "Ada Amsel=2026-12-18T12:00");
    }

    @Test void anUnreadableFileHoldsBackTheTotalAndAPenaltyIsNotRounded() throws Exception {
        write("in/" + ADA + "a.ipynb", answer("00-first-cell", 1));
        grade(0, "--students", worksheet("Submitted", "Friday, 18 December 2026, 8:00 PM"),
                "--due", "2026-12-18T18:00", "--late", "25");
        assertEquals(Map.of("Ada Amsel", "0.75"), totals());
        write("in/" + ADA + "homework.pdf", "%PDF");
        assertHas(grade(1, "--handed-in", "Ada Amsel=2026-12-18T20:00"), "Ada Amsel has no total");
        grade(0, "--exercise", "00-first-cell");
        assertHas(read("moodle.csv"), "Participant 88101,75,-");
    }

    @Test void theWorksheetsZoneIsAskedForIfItMattersAndThenSaved() throws Exception {
        write("in/" + ADA + "a.ipynb", answer(CLOCK, 10));
        Path sheet = worksheet("Submitted", "Friday, 18 December 2026, 5:59 PM");
        // No machine's zone is this far east.
        String east = "2026-12-18T18:00+14:30";
        assertHas(grade(1, "--students", sheet, "--due", east), "add --time-zone");
        grade(0, "--students", sheet, "--due", east, "--time-zone", "+14:30");
        assertHas(marks().getFirst(), "Ada Amsel,10,");
        assertHas(read("week.toml"), "time-zone = \"+14:30\"");
    }

    @ParameterizedTest(name = "due {0}, handed in {1}")
    @CsvSource(textBlock = """
            2026-12-18T23:59Z,    2026-12-18 23:59:20 UTC, 10
            2026-12-18T23:59Z,    2026-12-19 00:00 UTC,    9
            2026-12-18T23:59:10Z, 2026-12-18 23:59:20 UTC, 9
            2026-12-18 Z,         2026-12-19 00:00 UTC,    9
            """)
    void aDeadlineIncludesItsLastMinute(String due, String time, int mark) throws Exception {
        handIn("bob", CLOCK, 10, time);
        grade(0, "--due", due);
        assertEquals(List.of("bob," + mark + "," + mark), marks());
    }

    @Test void filesThatWereAllCopiedTogetherNeedAColumnOfTimes() throws Exception {
        for (String student : List.of("ann", "bob", "cyd")) {
            Files.setLastModifiedTime(write("in/" + student + ".ipynb", answer(CLOCK, 10)),
                    DOWNLOADED);
        }
        Path other = write("in/dan.ipynb", answer(CLOCK, 10));
        Files.setLastModifiedTime(other, FileTime.from(DOWNLOADED.toInstant().plusSeconds(600)));
        assertHas(grade(64, "--due", DUE), "most files have the same time");
        Files.delete(other);
        grade(0, "--due", DUE, "--students", write("list.csv",
                "Name,Handed in\nann," + ON_TIME + "\nbob," + TWO_DAYS_LATE + "\ncyd,\n"));
        assertEquals(List.of("ann,10,10,ann", "bob,8,8,bob", "cyd,7,7,cyd"), marks());
    }

    @Test void aStudentCannotBackdateTheirOwnArchive() throws Exception {
        handIn("bob", CLOCK, 10, ON_TIME);
        zip("in/ann.zip", FileTime.from(Instant.parse("2026-12-01T00:00:00Z")),
                Map.of("a.ipynb", answer(CLOCK, 10), "timestamp.txt", ON_TIME));
        grade(0, "--due", DUE);
        assertEquals(List.of("ann,7,7", "bob,10,10"), marks());
    }

    @Test void whatCanvasCallsLateWaitsForItsTimeIfThatMatters() throws Exception {
        write("in/doejane_LATE_11_501_a.ipynb", answer(CLOCK, 10));
        write("in/roebob_LATE_12_502_a.ipynb", answer(CLOCK, 0));
        assertHas(grade(1, "--due", DUE), "time unknown: doejane_11. Canvas says");
        grade(1, "--extension", "doejane=2026-12-19T13:00Z");
        assertEquals(Map.of("doejane_11", "time unknown", "roebob_12", "0"), totals());
        assertHas(grade(0, "--late", 0), "time unknown → 10");
        assertHas(grade(0, "--late", 10, "--canvas-late", 3), "10 → 7");
        assertHas(grade(0, "--handed-in", "doejane=" + TWO_DAYS_LATE), "7 → 9");
    }

    @Test void aMarkWaitsIfMoodlesStatusContradictsOurDeadline() throws Exception {
        write("in/" + ADA + "a.ipynb", answer(CLOCK, 10));
        Path sheet = worksheet("Submitted for grading - 3 hours late -  - ", "2026-12-18 21:00");
        assertHas(grade(1, "--students", sheet, "--due", "2026-12-19T18:00"), "--moodle-due");
        assertHas(grade(0, "--moodle-due", "2026-12-18T18:00"), "time unknown → 10");
    }

    @Test void moodlesUsualDueDateExtendsNoEarlierExercise() throws Exception {
        write("in/" + ADA + "a.ipynb", answer(CLOCK, 10));
        write("sheet.csv", WORKSHEET.strip() + ",Due date\nParticipant 88101,Ada Amsel,"
                + "Submitted for grading,,100,2026-12-19 12:00,-,,2026-12-20 18:00\n");
        grade(0, "--students", place.resolve("sheet.csv"), "--due", "2026-12-20T18:00",
                "--due", CLOCK + "=2026-12-18T18:00");
        assertEquals(Map.of("Ada Amsel", "9"), totals());
    }

    @Test void aResubmissionNeedsItsWorksheetAndLeavesTheOtherAnswerOnTime() throws Exception {
        write("in/" + ADA + "a.ipynb", answer(CLOCK, 10));
        write("in/" + ADA + "b.ipynb", answer(LOCK, 2));
        Path sheet = worksheet("Submitted", "Friday, 18 December 2026, 4:00 PM");
        grade(0, "--students", sheet);
        write("in/" + ADA + "b.ipynb", answer(LOCK, 10));
        grade(0);
        assertHas(grade(64, "--students", sheet, "--due", "2026-12-18T18:00"),
                "the files of Ada Amsel have changed", "\"Ada Amsel=TIME\"");
        worksheet("Submitted", "Sunday, 20 December 2026, 4:00 PM");
        assertHas(grade(0, "--due", "2026-12-18T18:00"), "which keeps its earlier time");
        assertHas(marks().getFirst(), "Ada Amsel,10,8,18");

        write("in/" + ADA + "a.ipynb", answer(CLOCK, 9));
        grade(0, "--handed-in", "Ada Amsel=2026-12-19T12:00");
        assertHas(marks().getFirst(), "Ada Amsel,8,9,17");
        assertHas(grade(0), "a later time for Ada Amsel than the one that you gave");
    }

    @Test void aLatePdfLeavesTheCodeOnTime() throws Exception {
        write("in/" + ADA + "a.ipynb", answer(CLOCK, 10));
        grade(1, "--students", worksheet("Submitted", "18 December 2026, 4:00 PM"),
                "--due", "2026-12-18T18:00", "--exercise", CLOCK, "--exercise", READING);
        write("in/" + ADA + "15-reading.pdf", "%PDF");
        worksheet("Submitted", "21 December 2026, 4:00 PM");
        grade(0, "--mark", "Ada Amsel/15-reading=4");
        assertHas(marks().getFirst(), "Ada Amsel,10,2.5,");
    }

    @Test void soDoesAPdfThatIsReplacedUnderTheSameName() throws Exception {
        write("in/" + ADA + "a.ipynb", answer(CLOCK, 10));
        write("in/" + ADA + "15-reading.pdf", "%PDF one");
        gradeWithWorksheetOf(18, "--due", "2026-12-18T18:00", "--mark", "Ada Amsel/15-reading=4");
        write("in/" + ADA + "15-reading.pdf", "%PDF two");
        assertEquals(64, gradeWithWorksheetOf(18), "the worksheet is older than the PDF");
        gradeWithWorksheetOf(21);
        assertHas(marks().getFirst(), "Ada Amsel,10,changed since marking,");
        grade(0, "--mark", "Ada Amsel/15-reading=4");
        assertHas(marks().getFirst(), "Ada Amsel,10,2.5,");
    }

    /** Moodle numbers the participants anew for each assignment. */
    private Path worksheetOfAnother() throws IOException {
        return write("other.csv", WORKSHEET
                + "Participant 77001,Ada Amsel,Submitted,,100,2026-12-03 16:00,-,\n");
    }

    @Test void downloadsMayComeInAnyOrderAndAGivenTimeSparesWhatIsUnchanged() throws Exception {
        write("in/" + ADA + "a.ipynb", answer(CLOCK, 10));
        // She restores her first answer on the 23rd, and an old download is graded in between.
        for (int day : new int[] {21, 18, 21, 23}) {
            write("in/" + ADA + "b.ipynb", answer(LOCK, day == 21 ? 9 : 10));
            assertEquals(0, gradeWithWorksheetOf(day, "--due", "2026-12-18T18:00", "--latest"));
        }
        assertHas(marks().getFirst(), "Ada Amsel,10,10,");
        grade(0, "--handed-in", "Ada Amsel=2026-12-20T16:00");
        assertHas(marks().getFirst(), "Ada Amsel,10,8,");
    }

    @Test void eachAnswerKeepsTheTimeAtWhichItLastChangedWhateverRunsWentWrong() throws Exception {
        for (int seed = 0; seed < Depth.of(3, 200); seed++) {
            var random = new Random(seed);
            out = place.resolve("seed-" + seed);
            int[] since = new int[2];
            for (int day = 17; day < 23; day++) {
                int slip = day == 17 ? -1 : random.nextInt(5), changed = random.nextInt(2);
                if (slip == 0) gradeWithWorksheetOf(day);           // and the old files
                for (int i = 0; i < since.length; i++) {
                    if (day > 17 && i != changed) continue;
                    since[i] = day;
                    write("in/" + ADA + i + ".ipynb", answer(i == 0 ? CLOCK : LOCK, 10)
                            .replace("earns 10", "earns 10 since " + day));
                }
                if (slip == 1) gradeWithWorksheetOf(day - 1);
                if (slip == 2) grade(64, "--out", out, "--students", worksheetOfAnother());
                int due = 17 + random.nextInt(4), extended = 17 + random.nextInt(5);
                assertEquals(0, gradeWithWorksheetOf(day, "--due", "2026-12-" + due,
                        "--extension", "Ada Amsel=2026-12-" + extended), "seed " + seed);
                int[] points = IntStream.of(since)
                        .map(at -> 10 - Math.max(0, at - Math.max(due, extended))).toArray();
                assertEquals("Ada Amsel,%d,%d,%d,Ada Amsel_88101".formatted(points[0],
                        points[1], points[0] + points[1]), marks().getFirst(), "seed " + seed);
            }
        }
    }

    /** @return the exit code */
    private int gradeWithWorksheetOf(int day, Object... options) throws Exception {
        var words = new ArrayList<Object>(List.of(in, "--out", out, "--students",
                worksheet("Submitted", day + " December 2026, 4:00 PM")));
        words.addAll(List.of(options));
        return Terminal.run(this::examine, words.toArray()).code();
    }

    @Test void aNameMayHaveASlash() throws Exception {
        write("in/Priya do Raman_7_assignsubmission_file/a.ipynb", answer(CLOCK, 10));
        grade(0, "--due", DUE, "--students", write("sheet.csv", WORKSHEET
                        + "Participant 7,Priya d/o Raman,Submitted,,10,2026-12-20 12:00,-,\n"),
                "--extension", "Priya d/o Raman=2026-12-19",
                "--extension", "Priya d/o Raman/15-lamport-clock=2026-12-21");
        assertHas(marks().getFirst(), ",10,10,");
    }

    @Test void aSlipInTheYearIsPointedOut() throws Exception {
        for (int i = 0; i < 5; i++) handIn("student" + i, CLOCK, 10, ON_TIME);
        assertHas(grade(0, "--due", "2025-12-18", "--extension", "student1=2024-12-21"),
                "most of the class is late", "the extension for student1 has no effect");
        assertLacks(grade(0, "--due", DUE), "most of the class", "no effect");
        assertHas(grade(0, "--due", "2926-12-18"), "check the year");
    }

    @Test void aZoneThatWasOnlyGuessedIsNotSaved() throws Exception {
        write("in/" + ADA + "a.ipynb", answer(CLOCK, 10));
        grade(0, "--students", worksheet("Submitted", "1 December 2026, 4:00 PM"),
                "--due", "2026-12-18T18:00+14:30");
        write("in/" + ADA + "a.ipynb", answer(CLOCK, 9));
        worksheet("Submitted", "Friday, 18 December 2026, 5:59 PM");
        assertHas(grade(1), "add --time-zone");
    }

    @Test void everyUsualFormatGivesTheTimeBack() {
        List<String> formats = List.of(
                "en|EEEE, d MMMM yyyy, h:mm a", "en|EEEE, dd MMMM yyyy, hh:mm\u202Fa",
                "en-US|EEEE, MMMM d, yyyy, h:mm a", "en-AU|EEEE, d MMMM yyyy, h:mma",
                "en|EEEE, d MMMM yyyy, HH:mm", "en|EEE, d MMM yyyy, HH:mm a",
                "de|EEEE, d. MMMM yyyy, HH:mm", "fr|EEEE d MMMM yyyy, HH:mm",
                "es|EEEE, d 'de' MMMM 'de' yyyy, HH:mm", "de|dd.MM.yyyy HH:mm",
                "en|yyyy-MM-dd HH:mm", "en|yyyy-MM-dd h:mm a", "en|yyyy/MM/dd HH:mm:ss");
        var random = new Random(1);
        for (int i = 0; i < Depth.of(60, 3_000); i++) {
            Instant time = Instant.ofEpochSecond(1_790_000_040L + 60L * random.nextInt(600_000));
            for (String format : formats) {
                String[] parts = format.split("\\|");
                String text = DateTimeFormatter.ofPattern(parts[1], Locale.forLanguageTag(parts[0]))
                        .format(time.atZone(ZoneOffset.UTC));
                assertEquals(time, Times.inTable(text, ZoneOffset.UTC), text);
            }
        }
    }

    @Test void aTypedTimeMayHaveAZone() {
        Instant noon = Instant.parse("2026-12-01T12:00:00Z");
        for (String text : List.of("2026-12-01T13:00+01:00", "2026-12-01 13:00 +0100",
                "2026-12-01T13:00+01", "2026-12-01 12:00:00.000000 UTC\n", "2026-12-01T12:00Z",
                "2026-12-01 13:00:00 CET", "2026-12-01 07:00 EST",
                "2026-12-01 13:00 Europe/Berlin", "2026-12-01 14:00")) {
            assertEquals(noon, Times.at(text, ZoneOffset.ofHours(2)), text);
        }
        for (String no : List.of("tomorrow", "2026-13-01", "2026-12-01 12:00 Nowhere/Else")) {
            assertThrows(IllegalArgumentException.class, () -> Times.at(no, ZoneOffset.UTC));
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"ann=2026-12-21T18:00Z, 20", "Ann Doe=2026-12-20T18:00Z, 18",
            "ann/15-lock=2026-12-29, 17", "ann=2026-11-01, 14", "cyd=2026-12-29, 14"})
    void lateDaysCountFromAnExtension(String extension, String total) throws Exception {
        for (String id : List.of(CLOCK, LOCK)) handIn("ann", id, 10, "2026-12-21 12:00 UTC");
        handIn("bob", LOCK, 10, "2026-12-21 12:00 UTC");
        write("list.csv", "First name,Last name,Login\nAnn,Doe,ann\nBob,Doe,bob\nCyd,Poe,cyd");
        grade(0, "--due", DUE, "--students", place.resolve("list.csv"), "--extension", extension);
        assertEquals(List.of(total, "7"), List.of(totals().get("Ann Doe"), totals().get("Bob Doe")));
        Map.of("anne=2026-12-09", "no student", "Doe=2026-12-09", "several students",
                "ann", "STUDENT=TIME", "ann=Friday", "Friday").forEach((unclear, cause) ->
                assertHas(assertDoesNotThrow(() -> grade(64, "--extension", unclear)), cause));
    }

    @ParameterizedTest
    @ValueSource(strings = {"03/04/2026 16:00", "18/12/26 16:00", "Friday",
            "31 February 2026, 4:00 PM"})
    void anUnclearTimeIsNotGuessed(String text) {
        assertThrows(IllegalArgumentException.class, () -> Times.inTable(text, ZoneOffset.UTC));
    }
}

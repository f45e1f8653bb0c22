package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A mark by hand")
class HandMarksTest extends QuickWeek {

    private Path worksheet;

    @BeforeEach void handIns() throws IOException {
        write("in/Zoë O'Neil_11_assignsubmission_file/work.ipynb", answer(CLOCK, 2));
        worksheet = write("sheet.csv", WORKSHEET + """
                Participant 11,Zoë O'Neil,Submitted,,100,"Sunday, 20 December 2026, 1:00 PM",-,Seen.
                Participant 12,Bob_Roe,No submission,,100,-,-,
                Participant 13,Cyd Poe,No submission,,100,-,-,
                """);
    }

    @Test void isFinalAndReachesEveryExport() throws Exception {
        grade(0, "--students", worksheet, "--due", DUE, "--time-zone", "UTC", "--exercise", CLOCK);
        grade(0, "--mark", "Zoë O'Neil/15-lamport-clock=8: only a <semicolon>, see a/b=c",
                "--mark", "Bob_Roe/15-lamport-clock=7,5");
        String said = grade(0, "--cohort", "other seeds", "--json");
        assertHas(said, "\"points\":2,", "\"mark\":8,", "\"verdict\":\"by hand\",\"points\":7.5");
        assertHas(read("gradebook.csv"), "Bob_Roe,7.5,7.5,,,\n", "Zoë O'Neil,8,8,", "<semicolon>");
        assertHas(read("moodle.csv"), "Participant 11,80,-", "Participant 12,75,-");
        assertHas(read("students/Zoë O'Neil_11.json"), "\"score\" : 8.0", "<semicolon>");
        String page = read("students/Zoë O'Neil_11.html");
        assertHas(page, "8 of 10", "Your instructor gave this mark", "&lt;semicolon&gt;");
        try (var zip = new ZipFile(out.resolve("moodle-feedback.zip").toFile())) {
            // Moodle splits at underscores, and takes the second part for the student's number.
            assertEquals(List.of("Bob Roe_12_assignsubmission_file_feedback.html",
                    "Zoë O Neil_11_assignsubmission_file_feedback.html"),
                    zip.stream().map(ZipEntry::getName).toList());
            assertEquals(page, new String(
                    zip.getInputStream(zip.stream().toList().getLast()).readAllBytes(), "UTF-8"));
        }
    }

    @Test void reachesCanvasForAWeekThatIsOneAssignment() throws Exception {
        in = write("canvas/doejane_11_501_a.ipynb", answer(CLOCK, 2)).getParent();
        write("canvas/doejane_11_502_b.ipynb", answer(LOCK, 10));
        Path export = write("export.csv", "Student,ID,Section,Week 2 (7),Week 3 (8)\n"
                + "Points Possible,,,10,50\nJane Doe,11,A,3,\n");
        assertHas(grade(64, "--students", export, "--assignment", "Week 4"), "it has Week 2 (7);");
        grade(0, "--out", out, "--students", export, "--assignment", "week 3",
                "--exercise", CLOCK, "--exercise", LOCK, "--mark", "Jane Doe/15-lamport-clock=8");
        assertEquals("Student,ID,Section,Week 3 (8)\nPoints Possible,,,50\nJane Doe,11,A,45\n",
                read("canvas.csv"));
    }

    @Test void waitsForANewAnswerUntilItIsGivenAgain() throws Exception {
        grade(0, "--mark", "Zoë O'Neil/15-lamport-clock=4: see me");
        write("in/Zoë O'Neil_11_assignsubmission_file/work.ipynb", answer(CLOCK, 10));
        assertHas(grade(1, "--students", worksheet), "has changed since it was marked");
        assertHas(grade(1), "has changed since it was marked", "The grader now gives 10;");
        assertLacks(grade(0, "--mark", "Zoë O'Neil/15-lamport-clock=4") + grade(0), "was marked");
        grade(0, "--mark", "Zoë O'Neil/15-lamport-clock=5");
        assertHas(read("marks.csv"), "5,see me");
        assertHas(grade(0, "--mark", "Zoë O'Neil/15-lamport-clock=none"), "5 → 10");
        assertEquals("student,exercise,points,comment\n", read("marks.csv"));
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({"UTF-8, ';'", "UTF-16, '\t'", "windows-1252, ';'"})
    void comesFromAnySpreadsheetAndKeepsItsOtherColumns(String encoding, String delimiter)
            throws Exception {
        String table = "Marks, week 3\r\n\r\n"
                + "Exercise|Marker|Student|Points\r\n\r\n15-lamport-clock|JD| Zoë O'Neil |7,5\r\n";
        Files.write(Files.createDirectories(out).resolve("marks.csv"),
                table.replace("|", delimiter).getBytes(Charset.forName(encoding)));
        grade(0, "--students", worksheet, "--mark", "Cyd Poe/15-lamport-clock=1: =SUM(A1)");
        assertHas(read("gradebook.csv"), "Zoë O'Neil,7.5,");
        assertHas(read("marks.csv"), "15-lamport-clock,JD,Zoë O'Neil,", "\"'=SUM(A1)\"");
        grade(0);
        assertHas(read("students/Cyd Poe.html"), ">=SUM(A1)<");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            Zoe,15-lamport-clock,8                                    | row 2: no student is called
            Cyd Poe,15-lamport-clok,8                                 | did you mean
            Cyd Poe,15-lamport-clock,80                               | from 0 to 10, not “80”
            Cyd Poe,15-lamport-clock,-1                               | from 0 to 10
            Cyd Poe,15-lamport-clock,8,good, but late                 | more cells than
            Cyd Poe,15-lamport-clock,8;Cyd Poe,15-lamport-clock,9     | row 3: an earlier row
            Cyd Poe,15-lamport-clock,8,"ok;Bob_Roe,15-lamport-clock,9 | closing quotation mark
            """)
    void thatIsUnclearStopsTheRun(String rows, String why) throws Exception {
        String table = "student,exercise,points,comment\n" + rows.replace(';', '\n') + "\n";
        write("in-graded/marks.csv", table);
        assertHas(grade(64, "--students", worksheet), "marks.csv", why);
        assertEquals(table, read("marks.csv"));
    }

    @Test void isNotUndoneByAnOlderDownload() throws Exception {
        Path saved = write("saved.csv", "student,exercise,points,comment,replaces\n"
                + "Cyd Poe,15-lamport-clock,2,,(:)(1.5:Solala)\n");
        grade(0, "--students", worksheet, "--mark", "Cyd Poe/15-lamport-clock=1.5: So la la");
        grade(0, "--marks", saved);
        assertHas(read("gradebook.csv"), "Cyd Poe,2,2");
        grade(0, "--mark", "Cyd Poe/15-lamport-clock=4: Raised after an appeal.");
        assertHas(grade(0, "--marks", saved), "left out its row for Cyd Poe");
        assertHas(read("gradebook.csv"), "Cyd Poe,4,4", "Raised");
    }

    @Test void comesBackIfItsTableIsDeleted() throws Exception {
        grade(0, "--mark", "Zoë O'Neil/15-lamport-clock=4: see me");
        Files.delete(out.resolve("marks.csv"));
        assertHas(grade(0), "restores it", "no mark has changed");
        assertHas(read("marks.csv"), "4,see me");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            Cyd Poe/15-lamport=8            | did you mean "15-lamport-clock"
            Cyd Poe/15-lamport-clock=8 nice | put a colon before a comment
            """)
    void thatIsMistypedIsExplained(String option, String why) throws Exception {
        assertHas(grade(64, "--students", worksheet, "--mark", option), why);
    }

    @Test void forANameInAnotherOrderGetsTheRightSuggestion() throws Exception {
        write("in/Imre Igel/a.ipynb", answer(CLOCK, 1));
        write("in/Ada Amsel/a.ipynb", answer(CLOCK, 1));
        assertHas(grade(64, "--layout", "moodle", "--mark", "Amsel, Ada/15-lamport-clock=8"),
                "mean “Ada Amsel”");
    }

    @Test void cannotMakeAnotherExerciseDueByATypo() throws Exception {
        assertHas(grade(64, "--mark", "Zoë O'Neil/15-lock=8"), "15-lock, which is not due");
    }

    @Test void settlesAFileThatCouldNotBeRead() throws Exception {
        write("in/Cyd Poe_13_assignsubmission_file/scan.pdf", "%PDF");
        assertHas(grade(1, "--exercise", CLOCK), "--mark \"Cyd Poe_13/15-lamport-clock=POINTS\"");
        grade(0, "--mark", "Cyd Poe_13/15-lamport-clock=9");
        assertHas(read("gradebook.csv"), "Cyd Poe_13,9,9");
    }
}

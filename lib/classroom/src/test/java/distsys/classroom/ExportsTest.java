package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An export changes only what we have marked")
class ExportsTest extends QuickWeek {

    private static final String MOODLE = "Identifier,Grade,Last modified (grade)\n";
    private static final String GROUPS = WORKSHEET.strip() + ",Group\n";

    private void inMoodle(String owner, String exercise, int points) throws IOException {
        write("in/" + owner + "_assignsubmission_file/" + exercise + ".ipynb",
                answer(exercise, points));
    }

    private Path worksheet(String annsGrade) throws IOException {
        return write("sheet.csv", WORKSHEET + """
                Participant 11,Ann,Submitted,%s,100.00,2026-12-18 12:00,-,- see me
                Participant 12,Bob,Submitted,,100.00,2026-12-18 12:00,-,
                Participant 13,Cyd,No submission,55.00,100.00,-,-,
                """.formatted(annsGrade));
    }

    private void annAndBob() throws IOException {
        inMoodle("Ann_11", CLOCK, 10);
        inMoodle("Bob_12", CLOCK, 6);
    }

    private boolean hasExport() {
        return Stream.of(out.toFile().list()).anyMatch(name -> name.matches("(moodle|canvas).*"));
    }

    @Test void moodleGetsThreeColumnsAndOnlyRowsWithATotal() throws Exception {
        annAndBob();
        grade(0, "--students", worksheet(""), "--exercise", CLOCK,
                "--mark", "Ann/" + CLOCK + "=:ok");
        assertEquals(MOODLE + "Participant 11,100,-\nParticipant 12,60,-\n", read("moodle.csv"));
        assertEquals(List.of("Ann_11", "Bob_12"), pages());
    }

    @Test void aGradeThatSomeoneHasTypedThereSinceStays() throws Exception {
        annAndBob();
        grade(0, "--students", worksheet(""), "--exercise", CLOCK);
        worksheet("100.00");
        assertHas(grade(0, "--mark", "Ann/" + CLOCK + "=8"), "replace", "Ann (100 → 80)");
        worksheet("90.00");
        assertHas(grade(0), "Ann (90 there, 80 here)");
        assertEquals(MOODLE + "Participant 12,60,-\n", read("moodle.csv"));
        assertEquals(List.of("Bob_12"), pages());
    }

    @Test void aGradeThatWasThereBeforeStaysUnlessWeAreToldToReplaceIt() throws Exception {
        annAndBob();
        assertHas(grade(0, "--students", worksheet("55.00"), "--exercise", CLOCK),
                "--replace-grades", "Ann (55 there, 100 here)");
        assertEquals(MOODLE + "Participant 12,60,-\n", read("moodle.csv"));
        assertHas(grade(0, "--replace-grades"), "Ann (55 → 100)");
        assertHas(read("moodle.csv"), "Participant 11,100,");
    }

    @Test void aGradeIsNeverRoundedAboveTheMaximum() throws Exception {
        inMoodle("Ann_11", CLOCK, 10);
        grade(0, "--exercise", CLOCK, "--students", write("sheet.csv",
                WORKSHEET + "Participant 11,Ann,Submitted,,0.125,2026-12-18 12:00,-,\n"));
        assertEquals(MOODLE + "Participant 11,0.125,-\n", read("moodle.csv"));
    }

    @Test void aClassmatesPdfIsNoSignThatAnExerciseWasDue() throws Exception {
        annAndBob();
        write("in/Bob_12_assignsubmission_file/notes.pdf", "%PDF");
        assertHas(grade(1, "--students", worksheet(""), "--exercise", CLOCK, "--exercise", LOCK),
                "--drop 15-lock");
        assertFalse(hasExport());
    }

    @Test void noTotalDependsOnWhatAClassmateHandsIn() throws Exception {
        annAndBob();
        inMoodle("Bob_12", LOCK, 10);
        assertHas(grade(0, "--students", worksheet("")), "nothing goes to the platform until");
        assertFalse(hasExport());
        grade(0, "--exercise", CLOCK);
        assertHas(read("moodle.csv"), "Participant 11,100,");
    }

    @Test void anExerciseThatNoOneHasAnsweredHoldsItBack() throws Exception {
        annAndBob();
        assertHas(grade(1, "--students", worksheet(""), "--exercise", CLOCK, "--exercise", LOCK),
                "--drop 15-lock");
        assertFalse(hasExport());
        grade(0, "--mark", "Bob/15-lock=0");
        assertHas(read("moodle.csv"), "Participant 11,50,");
    }

    @Test void thereIsNoTableWithoutTheScale() throws Exception {
        annAndBob();
        assertHas(grade(0, "--exercise", CLOCK), "there is no moodle.csv");
        assertFalse(Files.exists(out.resolve("moodle.csv")));
        in = write("canvas/ann_11_501_a.ipynb", answer(CLOCK, 10)).getParent();
        out = place.resolve("canvas-graded");
        assertHas(grade(0, "--exercise", CLOCK), "there is no canvas.csv");
        assertHas(grade(0, "--students", write("export.csv",
                "Student,ID,Section,15-lamport-clock (7)\nAnn,11,A,\n")), "Points Possible");
        assertFalse(hasExport());
    }

    @Test void theWrongNotebookIsNamedEverywhereAndGetsNoGrade() throws Exception {
        inMoodle("Ann_11", "00-first-cell", 1);
        inMoodle("Bob_12", CLOCK, 6);
        String reason = "no answer to what is due";
        String said = grade(1, "--students", worksheet(""), "--exercise", CLOCK);
        assertLacks(said, "counts as 0");
        assertEquals(reason, totals().get("Ann"));
        for (String text : List.of(said, read("class.html"), read("students/Ann_11.html"))) {
            assertHas(text, reason, "00-first-cell.ipynb");
        }
        assertEquals(MOODLE + "Participant 12,60,-\n", read("moodle.csv"));
    }

    @Test void aStudentWhoIsMissingFromTheDownloadIsNotTakenForAbsent() throws Exception {
        inMoodle("Bob_12", CLOCK, 0);
        assertHas(grade(1, "--students", worksheet(""), "--exercise", CLOCK),
                "Download all submissions again", "check these after the upload: Bob");
        assertEquals(Map.of("Ann", "not in the download", "Bob", "0", "Cyd", "nothing handed in"),
                totals());
    }

    @Test void aNumberDecidesOnlyIfItCannotBeAGroups() throws Exception {
        inMoodle("Zo├л_11", CLOCK, 10);
        inMoodle("Team A_12", CLOCK, 6);
        Path sheet = worksheet("");
        Files.writeString(sheet, Files.readString(sheet).replace("Ann", "Zoë"));
        assertHas(grade(1, "--students", sheet, "--exercise", CLOCK), "platform: Team A_12");
        assertEquals(MOODLE + "Participant 11,100,-\n", read("moodle.csv"));
    }

    @Test void aGroupsMarkAndPageReachItsMembersAndNobodyElse() throws Exception {
        inMoodle("Team A_13", CLOCK, 10);
        inMoodle("Default group", CLOCK, 6);
        write("in/Team A_13_assignsubmission_file/a.ipynb", reading("Ours."));
        grade(0, "--exercise", CLOCK, "--exercise", READING, "--students", write("sheet.csv", GROUPS
                + """
                Participant 11,Ann,Submitted,,15,2026-12-18 12:00,-,,Team_A
                Participant 12,Bob,Submitted,,15,2026-12-18 12:00,-,,Team_A
                Participant 13,Cyd,No submission,,15,-,-,,Team_A
                Participant 14,Dan,Submitted,,15,2026-12-18 12:00,-,,Default group
                """));
        assertEquals(2, read("written/15-reading.html").split("<form").length, "one card");
        assertHas(grade(0, "--mark", "Team A/15-reading=4"), "cannot take a page for Dan");
        assertEquals(MOODLE + "Participant 11,14,-\nParticipant 12,14,-\nParticipant 14,6,-\n",
                read("moodle.csv"));
        assertEquals(List.of("Team A_13"), pages());
        assertHas(grade(0, "--mark", "Bob/15-reading=1: You did little."), "send each their own");
        assertFalse(Files.exists(out.resolve("moodle-feedback.zip")));
        assertHas(read("moodle.csv"), "Participant 11,14,", "Participant 12,11,");
    }

    @Test void canvasGetsNoEmptyCellAndKeepsAnExcuse() throws Exception {
        write("in/doejane_11_501_a.ipynb", answer(CLOCK, 10));
        write("in/doejane_11_502_b.ipynb", answer(LOCK, 5));
        write("in/roebob_12_503_a.ipynb", "");
        write("in/poecyd_13_504_a.ipynb", answer(CLOCK, 10));
        write("in/loe_14_505_a.ipynb", answer(CLOCK, 5));
        String said = grade(1, "--exercise", CLOCK, "--exercise", LOCK, "--students", write("e.csv",
                """
                Student,ID,Section,15 the Lamport clock (7),15-lamport-clock essay (8),Current Score
                ,,,Manual Posting,,
                    Points Possible,,,1.25,10.00,(read only)
                "Doe, Jane",11,A,,B+,
                "Roe, Bob",12,A,0.95,,
                "Poe, Cyd",13,A,EX,,
                =Loe,14,A,,,
                "Moe, Dan",15,A,0.88,,
                "Student, Test",16,A,,,
                """));
        assertEquals("""
                Student,ID,Section,15 the Lamport clock (7)
                Points Possible,,,1.25
                "=Loe",14,A,0.63
                "Doe, Jane",11,A,1.25
                """, Files.readString(out.resolve("canvas-15-lamport-clock.csv")));
        assertEquals("""
                Student,ID,Section,15-lock
                Points Possible,,,10
                "=Loe",14,A,0
                "Doe, Jane",11,A,5
                "Poe, Cyd",13,A,0
                """, read("canvas-15-lock.csv"));
        assertHas(said, "Canvas will offer to create");
        assertLacks(said + read("class.html"), "Student, Test");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            15-lock a (3),15-lock b (4) | 10,10 | several assignments fit
            15-lock (3),Midterm (4)     | 0,10  | is worth 0 points in Canvas
            """)
    void canvassColumnIsNeverGuessed(String titles, String points, String note) throws Exception {
        write("in/doejane_11_502_b.ipynb", answer(LOCK, 5));
        assertHas(grade(0, "--exercise", LOCK, "--students", write("e.csv",
                "LastName,FirstName,ID,Section," + titles + "\nPoints Possible,,,," + points
                        + "\nDoe,Jane,11,A,,\n")), note);
        assertEquals(points.startsWith("0"), hasExport());
    }

    @Test void anotherNumberIsAnotherStudentInCanvasWhateverTheirLogin() throws Exception {
        write("in/doejane_10_501_a.ipynb", answer(CLOCK, 10));
        write("in/doejane_11_502_a.ipynb", answer(CLOCK, 5));
        grade(0, "--exercise", CLOCK, "--assignment", "Week 3", "--students", write("e.csv", """
                Student,ID,SIS Login ID,Section,Week 3 (7)
                Points Possible,,,,10
                Jane Doe,11,doejane,A,
                Jane Doe,12,doejane2,A,
                """));
        assertEquals(List.of("Jane Doe,11,doejane,A,5"),
                read("canvas.csv").lines().skip(2).toList());
    }

    @Test void aNameInTheWorksheetMayHaveACombiningAccent() throws Exception {
        write("in/Zoë OBrien_11_assignsubmission_file/a.ipynb", answer(CLOCK, 7));
        grade(0, "--exercise", CLOCK, "--students",
                write("sheet.csv", WORKSHEET + "Participant 11,Zoe\u0308 O'Brien,,,10,-,-,\n"));
        assertHas(read("moodle.csv"), "Participant 11");
    }

    @Test void anAnonymousDownloadIsGradedButNotSent() throws Exception {
        write("in/anon_Xk3pQ_9001_a.ipynb", answer(CLOCK, 10));
        write("in/LATE_anon_b7TzR_9002_a.ipynb", answer(CLOCK, 6));
        assertHas(grade(1, "--exercise", CLOCK, "--due", DUE, "--assignment", "Week 3",
                "--students", write("e.csv", "Student,ID,Section,Week 3 (7)\nAnn,11,A,\n")),
                "enter them in SpeedGrader");
        assertEquals(Map.of("anon_Xk3pQ", "10", "anon_b7TzR", "time unknown"), totals());
        assertFalse(hasExport());
    }
}

package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.classroom.intake.Task;
import distsys.classroom.results.Result;
import distsys.judge.grade.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A class's results")
class ClassFolderTest extends QuickWeek {

    private void java(String file, int points, String time) throws IOException {
        String name = file.contains("Lock") ? "QueueLock" : "LamportClock";
        Files.setLastModifiedTime(write("in/" + file, "class " + name + " { } // earns " + points),
                FileTime.from(Instant.parse(time + "T12:00:00Z")));
    }

    @Test void areTheSameForAZipWhateverItIsCalled() throws Exception {
        java("ann/clock_15_2_final.java", 10, "2026-12-17");
        java("bob/Clock_2026_12_23.java", 10, "2026-12-23");
        for (Path given : List.of(in, zip(in, "class.zip"), zip(in, "DS_2026_2_A-Week 3-4.zip"))) {
            out = place.resolve("graded " + given.getFileName());
            assertHas(Terminal.of(0, this::examine, given, "--out", out, "--due", DUE),
                    "read as a file or folder for each student");
            assertEquals(Map.of("ann", "10", "bob", "5"), totals());
        }
    }

    @Test void takeEachVersionOfAJavaFileForAnAttemptWithItsOwnTime() throws Exception {
        java("ann/a_draft.java", 3, "2026-12-16");
        java("ann/final.java", 9, "2026-12-17");
        java("ann/z_late.java", 10, "2026-12-22");
        java("bob/LamportClock.java", 10, "2026-12-17");
        java("bob/A_Lock.java", 10, "2026-12-20");
        grade(0, "--due", DUE);
        assertEquals(List.of("ann,9,,9", "bob,10,8,18"), marks());
    }

    @Test void haveOneRowForAListedStudentWithTwoFolders() throws Exception {
        handIn("ann", CLOCK, 4, ON_TIME);
        handIn("Ann Doe", CLOCK, 9, ON_TIME);
        handIn("kim", CLOCK, 1, ON_TIME);
        assertHas(grade(0, "--students", write("list.csv", "Name,Login\nAnn Doe,ann\n")),
                "Ann Doe (Ann Doe, ann)", "not in the list of students, so not sent");
        assertEquals(Map.of("Ann Doe", "9", "kim", "1"), totals());
        assertHas(grade(64, "--students", write("other.csv", "Bob Roe\n")), "no upload is from");
    }

    @Test void waitForANotebookWhoseCheckWasDeleted() throws Exception {
        handIn("ann", CLOCK, 10, ON_TIME);
        write("in/ann/mine.ipynb", Submissions.notebook(List.of("class QueueLock { }")));
        assertHas(grade(1, "--exercise", CLOCK, "--exercise", LOCK), "none of its cells checks");
        assertEquals(Map.of("ann", "not graded"), totals());
    }

    @Test void showTotalsAndWhatFailsMostOnTheClassPage() throws Exception {
        for (String student : List.of("ann", "bob", "cyd")) handIn(student, CLOCK, 0, ON_TIME);
        handIn("dan", LOCK, 0, ON_TIME);
        var failing = Map.of("ann", List.of("order", "ticks"), "bob", List.of("order"));
        Terminal.of(0, (task, key) -> new Result(key, task.work(), task.owner(),
                task.exercise().id(), "", Verdict.FAIL, 2, 10, "", List.of(),
                failing.getOrDefault(task.owner(), List.of()), List.of(),
                "report on " + task.owner(), ""), in, "--exercise", CLOCK, "--exercise", LOCK);
        assertHas(read("class.html"), "“order”</summary>report on bob", "total of 20",
                "or does not compile</td><td class='n'>1", "dan</a></td><td class='n'>no answer");
    }

    @Test void keepNamesApartThatDifferInCaseAndTakeNoneForAFormula() throws Exception {
        // A disk that ignores case could not hold these two as folders, but a zip can.
        in = place.resolve("in.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(in))) {
            for (String name : List.of("Kim", "kim", "=1+1", "@SUM(1)", "\t=2+2")) {
                zip.putNextEntry(new ZipEntry(name + "/a.ipynb"));
            }
        }
        grade(1);
        List<String> pages = Stream.of(out.resolve("students").toFile().list())
                .filter(name -> name.endsWith(".html")).toList();
        assertEquals(totals().size(), pages.stream().map(String::toLowerCase).distinct().count());
        assertHas(read("gradebook.csv"), "\"'=1+1\"", "\"'@SUM(1)\"", "\"'\t=2+2\"");
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(out.resolve(name)));
    }

    @Test void areHiddenFromOtherUsersAndFromGit() throws Exception {
        handIn("ann", CLOCK, 10, ON_TIME);
        grade(0);
        assertEquals(List.of("rwx------", "rw-------"), List.of(mode(""), mode("week.toml")));
        assertEquals("*\n", read(".gitignore"));
    }

    @Test void hideOnlyThemselvesInAFolderThatHasOtherThings() throws Exception {
        handIn("ann", CLOCK, 10, ON_TIME);
        write("in-graded/.gitignore", "build/");
        write("in-graded/README.md", "mine");
        String before = mode("");
        grade(0);
        assertEquals(List.of(before, "rw-------", "rwx------"),
                List.of(mode(""), mode("gradebook.csv"), mode("students")));
        assertHas(read(".gitignore"), "build/\n/week.toml\n");
        assertLacks(read(".gitignore"), "\n*");
    }

    @Test void areNotMadeWithoutIsolationUntilTheWeekAcceptsThat() throws Exception {
        var exposed = new GradeCommand.Examiner() {
            @Override public Result examine(Task task, String key) throws IOException {
                return ClassFolderTest.this.examine(task, key);
            }

            @Override public boolean isolates() {
                return false;
            }
        };
        handIn("ann", CLOCK, 10, ON_TIME);
        String said = Terminal.of(64, exposed, in, "--cohort", "herring");
        assertHas(said, "podman run", "GradeFolder " + out, out + " --without-isolation");
        assertLacks(said, "herring");
        Terminal.of(64, exposed, in.resolve("ann"), "--layout", "single", "--out", out + "2");
        assertEquals(List.of(), examined);
        Terminal.of(0, exposed, out, "--without-isolation");
        handIn("bob", CLOCK, 10, ON_TIME);
        assertHas(Terminal.of(0, exposed, out), "cannot isolate");
        assertHas(read("week.toml"), "herring");
        write("mine/15-lock.ipynb", answer(LOCK, 10));
        Terminal.of(0, exposed, zip(place.resolve("mine"), "my-work.zip"));
    }
}

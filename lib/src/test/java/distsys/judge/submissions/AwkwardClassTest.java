package distsys.judge.submissions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("In a class with awkward submissions")
class AwkwardClassTest {

    private static final int ORDINARY = 30;
    private static final Map<String, Result> RESULTS = new TreeMap<>();

    @TempDir static Path place;
    private static String gradebook, page;

    @BeforeAll static void grade() throws Exception {
        Path in = place.resolve("hand ins"), out = Files.createDirectories(place.resolve("out"));
        AwkwardClass.ordinary(in, ORDINARY);
        AwkwardClass.awkward(in, Files.writeString(out.resolve("old-gradebook.csv"), AwkwardClass.SECRET));
        AwkwardClass.unreadable(in);
        try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            AwkwardClass.curious(in, server.getLocalPort());
            for (Result result : Submissions.graded(in, out)) RESULTS.put(result.student(), result);
        }
        gradebook = Files.readString(out.resolve("gradebook.csv"));
        page = Files.readString(out.resolve("class.html"));
    }

    @Test @DisplayName("the ordinary ones get their marks")
    void ordinary() {
        for (int i = 0; i < ORDINARY; i++) assertEquals(i % 3 == 0 ? 6 : 10, RESULTS.get("student" + i).points(), "student" + i);
    }

    @ParameterizedTest(name = "{0}") @DisplayName("each is told what it did:")
    @CsvSource(delimiter = '|', textBlock = """
            waits       |  0 | tick() waits in real time
            prints      |  0 | One call printed more than 50 MB
            hoards      |  0 | asked for more memory than there is, again and again
            logs        |  0 | sent, logged or wrote more than 64 MB in one run
            brackets    |  0 | The compiler gave up
            sum         |  0 | The compiler gave up
            exits       |  0 | System.exit(0) would end the JVM
            process     |  0 | starts a thread or a process
            bytes       |  0 | One call printed more than 50 MB
            doubles     |  0 | The compiler gave up
            huge-output | 10 | ''
            data        | 10 | ''
            """)
    void told(String student, int points, String why) {
        Result result = RESULTS.get(student);
        assertTrue(result.points() == points && result.why().contains(why), result.points() + ": " + result.why() + result.notes());
    }

    @Test @DisplayName("the class page says who was ended, and why")
    void ended() {
        assertTrue(page.contains("<h2>Ended by the grader</h2>"));
        for (String line : List.of("waits, 15-lamport-clock: it was in tick(), which waits in real time", "logs, 02-echo: it sent,")) {
            assertTrue(page.contains("<li>" + line), line);
        }
    }

    @Test @DisplayName("nobody reads a classmate's code or an old gradebook, sees the network or another process, or has a capability left")
    void privacy() throws IOException {
        assertEquals(!Apart.hasWalls(), page.contains("cannot isolate submissions"));
        assumeTrue(Apart.hasWalls(), "this system has no user namespaces");
        assertTrue(RESULTS.get("reads").why().contains(": unread unread CapEff:0 CapBnd:0 NoNewPrivs:1"), RESULTS.get("reads").why());
        assertTrue(RESULTS.get("looks").why().contains("1 process, HOME=null, no network"), RESULTS.get("looks").why());
        try (Stream<Path> pages = Files.list(place.resolve("out/students"))) {
            for (Path one : pages.toList()) assertFalse(Files.readString(one).contains(AwkwardClass.SECRET), one::toString);
        }
    }

    @ParameterizedTest(name = "{0}") @DisplayName("what cannot be read has a row, and a reason on its student's page:")
    @CsvSource(delimiter = '|', textBlock = """
            link    | links are not followed
            pdf     | it is no notebook
            cut     | was the upload cut off?
            escapes | could lead outside of the archive
            empty   | the folder is empty
            """)
    void unread(String student, String why) throws IOException {
        String row = gradebook.lines().filter(line -> line.startsWith(student + ",")).findFirst().orElseThrow();
        assertTrue(row.contains("not graded") && !row.matches(".*\\d.*"), row);
        String own = Files.readString(place.resolve("out/students/" + student + ".html"));
        assertTrue(own.contains(why), own);
    }

    @Test @DisplayName("without a way to isolate, the terminal and the class page say so; names stay text on both")
    void noWalls(@TempDir Path other) throws Exception {
        Files.createDirectories(other.resolve("in/<img src=x>\nann"));
        var command = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), GradeFolder.class.getName(), other.resolve("in").toString());
        command.environment().put("PATH", other.toString());            // no unshare there
        List<String> said = command.start().errorReader().lines().toList();
        assertTrue(said.get(1).contains("cannot isolate") && said.stream().allMatch(line -> line.startsWith("grade: ")), said::toString);
        String html = Files.readString(other.resolve("in-graded/class.html"));
        assertTrue(html.contains("cannot isolate") && html.contains("&lt;img") && !html.contains("<img"), html);
    }

    @Test @DisplayName("a thousand stray files are counted, not listed")
    void strays() {
        assertTrue(page.contains("the same goes for 997 more files"));
        assertEquals(3, page.split("\\.dat", -1).length - 1);
    }

    @Test @DisplayName("a submission is ended when its budget is used up, and graded again when it gets another")
    void budget(@TempDir Path other) throws Exception {
        Path in = other.resolve("in"), out = other.resolve("out");
        AwkwardClass.clock(in, "slow", "LongStream.range(0, Long.MAX_VALUE).map(Math::abs).sum();");
        for (int seconds : new int[] {2, 3}) {
            var patience = Apart.Patience.DEFAULT.withWhole(Duration.ofSeconds(seconds));
            Result result = GradeFolder.grade(GradeOrder.plain(in, out, 1, 1, patience, Submissions.SEEDS)).getFirst();
            assertEquals("0: used up its budget of " + seconds + " seconds", result.points() + ": " + result.ended());
        }
    }

    @Test @DisplayName("names that differ only in case get pages of their own, and none is taken for a formula")
    void names(@TempDir Path out) throws IOException {
        var marks = new Marks(List.of(), Map.of(), List.of("Kim", "kim", "\t=1+1"), Deadlines.NONE);
        new Gradebook(out, new Store(out.resolve("results")), marks).write(Map.of());
        try (Stream<Path> pages = Files.list(out.resolve("students"))) {
            assertEquals(3, pages.map(file -> file.toString().toLowerCase(java.util.Locale.ROOT)).distinct().count());
        }
        assertTrue(Files.readString(out.resolve("gradebook.csv")).contains("\"'\t=1+1\""));
    }
}

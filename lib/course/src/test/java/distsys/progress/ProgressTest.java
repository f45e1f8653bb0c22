package distsys.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A learner's progress")
class ProgressTest {

    private static final List<String> HINTS = List.of("a", "b", "c");
    private static final String SKEW = "How much skew is harmless when a message takes at least 5 ms?";
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-12-21T14:55:07.25Z"), ZoneOffset.UTC);

    @TempDir Path desk;
    private final List<String> told = new ArrayList<>();
    private final Progress.Means means = new Progress.Means(CLOCK, told::add, Runnable::run);

    /** A new kernel of the notebook of lesson 15. */
    private Progress kernel() {
        return Progress.of(null, desk.toString(), desk.resolve("1-the-problem/15-time-and-clocks.ipynb").toString(), means);
    }

    private Path file() {
        return desk.resolve("progress.json");
    }

    @Test void aKernelFindsTheDeskAboveItsFolderButOtherProgramsAndBuildsDoNot() throws IOException {
        Path folder = Files.createDirectories(desk.resolve("1-the-problem")).toRealPath();
        Files.createDirectory(desk.resolve(".given"));
        Files.createFile(folder.resolve("15-clocks.ipynb"));
        Progress found = Progress.find(null, Map.of("DISTSYS_KERNEL", "1", "DISTSYS_DEFAULT_DESK", "/other"), folder, means);
        found.lesson("15-clocks");
        assertEquals(folder, found.desk().resolve(found.notebook()).getParent());
        assertEquals(null, Progress.find(null, Map.of(), folder, means).desk());
        assertEquals(null, Progress.find(null, Map.of("DISTSYS_KERNEL", "1", "DISTSYS_DESK", ""), folder, means).desk());
        var inAGrader = Map.of("DISTSYS_KERNEL", "1", "DISTSYS_DESK", desk.toString());
        assertEquals(null, Progress.find(null, inAGrader, desk.getParent(), means).desk());
    }

    @Test @DisplayName("is written as docs/progress.md describes it")
    void documented() throws IOException {
        Progress progress = kernel();
        progress.guessed(SKEW, "10 ms");
        progress.runs("\n  class LamportClock implements LogicalClock {\n}");
        progress.sawSolution("15-lamport-clock", "all");
        progress.checked("15-lamport-clock", 7, 10);
        String page = Files.readString(Path.of("../../docs/progress.md"));
        assertEquals(page.substring(page.indexOf("```json\n") + 8, page.indexOf("```\n\n| field")), Files.readString(file()));
        assertEquals(List.of("progress.json"), names(false));
    }

    @Test @DisplayName("outlives the kernel")
    void restart() {
        kernel().guessed(SKEW, "10 ms");
        kernel().checked("15-lamport-clock", 7, 10);
        kernel().asked("15-lamport-clock", "forward", HINTS, 2);
        kernel().asked("15-lamport-clock", "forward", HINTS, 1);
        assertEquals("10 ms", kernel().guess(SKEW));
        assertEquals("7 of 10", kernel().best("15-lamport-clock"));
        assertEquals(2, kernel().hints("15-lamport-clock", "forward", HINTS));
        assertEquals(0, kernel().hints("15-lamport-clock", "forward", List.of("for another mistake")));
    }

    @Test @DisplayName("finds a guess after its lesson got another name")
    void renamed() {
        kernel().guessed(SKEW, "10 ms");
        Progress later = kernel();
        later.lesson("16-clocks");
        assertEquals("10 ms", later.guess(SKEW));
    }

    @Test @DisplayName("takes for a place to go on neither the set-up cell nor the one that asks for the place, nor a notebook elsewhere")
    void places() {
        Progress progress = kernel();
        progress.runs("import distsys.algo.clock.*;\nlesson(\"15-time-and-clocks\", \"0.1\")");
        progress.runs("progress()");
        progress.runs("  \n");
        Progress.of(null, desk.toString(), "/elsewhere/15-time-and-clocks.ipynb", means).runs("int x = 1;");
        assertFalse(Files.exists(file()));
    }

    @Test @DisplayName("remembers that a problem's cell has run, after the place has moved on")
    void problems() throws IOException {
        Progress progress = kernel();
        progress.runs("// Problem: Who can win?");
        progress.runs("int x = 1;");
        assertTrue(Files.readString(file()).contains("\"// Problem: Who can win?\": true"));
    }

    @Nested @DisplayName("touches no file")
    class Untouched {

        @Test @DisplayName("where there is no desk, nor where no notebook is open, as when lessons are built")
        void elsewhere() throws IOException {
            for (Progress progress : List.of(Progress.nowhere(), Progress.of(null, desk.toString(), null, means),
                    Progress.of(null, " ", "x.ipynb", means), Progress.of(null, null, "x.ipynb", means))) {
                progress.guessed(SKEW, "10 ms");
                progress.runs("int x = 1;");
                assertNull(progress.desk());
                assertEquals("10 ms", progress.guess(SKEW), "it is remembered all the same");
            }
            assertEquals(List.of(), names(true));
        }

        @Test @DisplayName("that a newer version wrote, says so once, and remembers")
        void newer() throws IOException {
            Files.writeString(file(), "{\"version\": 2, \"lessons\": []}");
            Progress progress = kernel();
            progress.guessed(SKEW, "10 ms");
            progress.checked("15-lamport-clock", 7, 10);
            assertEquals("10 ms", progress.guess(SKEW));
            assertEquals("{\"version\": 2, \"lessons\": []}", Files.readString(file()));
            assertTrue(told.size() == 1 && told.getFirst().contains("newer version of the course"), told::toString);
        }
    }

    @ParameterizedTest @DisplayName("begins anew after a file that cannot be read, and keeps that beside it:")
    @ValueSource(strings = {"", "{\"version\": 1, \"lessons\": {\"15-ti", "[]", "{}", "{\"version\": \"one\"}", "{\"version\": 1} x",
            "\u0000\u0000"})
    void damaged(String text) throws IOException {
        Files.writeString(file(), text);
        Progress progress = kernel();
        assertEquals("", progress.guess(SKEW));
        progress.guessed(SKEW, "10 ms");
        assertEquals("10 ms", kernel().guess(SKEW));
        assertEquals(text, Files.readString(desk.resolve("progress.damaged.json")));
        assertTrue(told.size() == 1 && told.getFirst().contains("the old one is kept as progress.damaged.json"), told::toString);
        Files.writeString(file(), "again");
        kernel().guessed(SKEW, "5 ms");
        assertEquals(List.of("progress.damaged-2.json", "progress.damaged.json", "progress.json"), names(false));
    }

    @Test @DisplayName("takes from a file that was edited by hand what makes sense, and leaves what it does not know")
    void edited() throws IOException {
        Files.writeString(file(), """
                {"version": 1, "note": "mine", "lessons": {"15-time-and-clocks": 7, "14-failure-modes": {"guesses": ["x"]}},
                 "exercises": {"15-lamport-clock": {"points": "many", "hints": "all"}, "14-detector": {"points": 3, "of": 5}}}""");
        Progress progress = kernel();
        assertEquals("", progress.guess(SKEW));
        progress.guessed(SKEW, "10 ms");
        progress.checked("15-lamport-clock", 0, 10);
        progress.asked("15-lamport-clock", "forward", HINTS, 1);
        assertEquals(1, progress.hints("15-lamport-clock", "forward", HINTS));
        assertEquals("10 ms", kernel().guess(SKEW));
        assertEquals("0 of 10", kernel().best("15-lamport-clock"));
        assertEquals("3 of 5", kernel().best("14-detector"));
        assertTrue(Files.readString(file()).contains("\"note\": \"mine\""));
        assertEquals(List.of(), told);
    }

    @Test @DisplayName("is remembered by the kernel if the file cannot be written, with what it said before")
    void unwritable() throws IOException {
        kernel().checked("14-detector", 3, 5);
        Files.delete(desk.resolve(".progress.lock"));
        Files.createDirectory(desk.resolve(".progress.lock"));      // no right that root would not have either
        Progress progress = kernel();
        assertEquals("3 of 5", progress.best("14-detector"));
        progress.checked("15-lamport-clock", 7, 10);
        progress.guessed(SKEW, "10 ms");
        progress.runs("int x = 1;");
        assertEquals(List.of("3 of 5", "7 of 10", "10 ms"),
                List.of(progress.best("14-detector"), progress.best("15-lamport-clock"), progress.guess(SKEW)));
        assertEquals(List.of("3 of 5", ""), List.of(kernel().best("14-detector"), kernel().best("15-lamport-clock")));
        assertTrue(told.size() == 1 && told.getFirst().contains("remembered until this kernel ends"), told::toString);
    }

    @Test @DisplayName("is written also by a cell that was just stopped")
    void stopped() {
        Thread.currentThread().interrupt();
        kernel().guessed(SKEW, "10 ms");
        assertTrue(Thread.interrupted(), "whoever was stopped still is");
        assertEquals("10 ms", kernel().guess(SKEW));
    }

    @Test @DisplayName("loses nothing when several kernels write at once")
    void together() {
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (int i = 0; i < 4; i++) {
                int number = i;
                Progress own = kernel();
                threads.submit(() -> {
                    for (int j = 0; j < 10; j++) own.checked("e" + number + "-" + j, j, 10);
                });
            }
        }
        for (int i = 0; i < 4; i++) for (int j = 0; j < 10; j++) assertEquals(j + " of 10", kernel().best("e" + i + "-" + j));
        assertEquals(List.of(), told);
    }

    @ParameterizedTest(name = "{0} of {1} after {2} of {3}: {4}") @DisplayName("keeps the best result:")
    @CsvSource({"0,10,-1,0,true", "7,10,3,10,true", "3,10,7,10,false", "7,10,7,10,false", "12,12,10,10,true", "11,12,10,10,false",
            "0,10,0,12,true"})
    void best(int points, int of, int before, int ofBefore, boolean better) {
        assertEquals(better, Progress.isBetter(points, of, before, ofBefore));
    }

    private List<String> names(boolean hidden) throws IOException {
        try (var files = Files.list(desk)) {
            return files.map(f -> f.getFileName().toString()).filter(n -> hidden || !n.startsWith(".")).sorted().toList();
        }
    }
}

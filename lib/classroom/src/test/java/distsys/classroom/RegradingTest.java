package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.classroom.intake.Task;
import distsys.classroom.results.Result;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Grading again")
class RegradingTest extends QuickWeek {

    private static final List<String> STUDENTS = List.of("ann", "bob", "cyd");
    private static final int STEPS = 10;

    /** How many more hand-ins are graded before the run is interrupted. */
    private final AtomicInteger untilInterrupted = new AtomicInteger(Integer.MAX_VALUE);
    private Random random;
    private boolean mustFinish;

    /** The points depend on the answer and the seeds, so a result that is wrongly kept shows. */
    private Result seeded(Task task, String key) throws IOException {
        if (untilInterrupted.decrementAndGet() < 0) throw new InterruptedIOException();
        return result(task, key, Math.floorMod(key.substring(key.indexOf(':')).hashCode(), 11));
    }

    static IntStream seeds() {
        return IntStream.range(0, Depth.of(6, 400));
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds")
    void endsWithTheFilesOfOneFreshRunWithTheSameSettings(int seed) throws Exception {
        random = new Random(seed);
        for (String student : STUDENTS) {
            for (String id : List.of(CLOCK, LOCK)) resubmit(student, id);
            write("in/" + student + "/" + READING + "/a.ipynb", reading("by " + student));
            write("in/" + student + "/" + READING + "/timestamp.txt", pick(ON_TIME, TWO_DAYS_LATE));
        }
        write("list.csv", "ann\nbob\ncyd\ndan\n");
        // What the instructor has asked for, kept apart from what the command has saved.
        var settings = new TreeMap<String, List<String>>();
        var history = new ArrayList<List<String>>();
        for (int step = 0; step < STEPS; step++) {
            var options = new ArrayList<String>();
            if (step == 0) {
                options.addAll(List.of("--due", DUE, "--exercise", CLOCK, "--exercise", LOCK));
                settings.put("", List.copyOf(options));
            }
            options.addAll(change(settings));
            history.add(options);
            runOrInterrupt(options);
        }
        assertEquals(0, Terminal.run(this::seeded, out).code(), history::toString);

        Path fresh = place.resolve("fresh");
        var all = new ArrayList<Object>(List.of(in, "--out", fresh));
        settings.values().forEach(all::addAll);
        Terminal.of(0, this::seeded, all.toArray());
        assertEquals(files(fresh), files(out), history::toString);
        assertFalse(Files.exists(out.resolve("copies")), "no one has edited a file");
    }

    /** Changes a hand-in, or returns options and notes them as they now stand. */
    private List<String> change(Map<String, List<String>> settings) throws IOException {
        String student = pick("ann", "bob", "cyd"), id = pick(CLOCK, LOCK, READING);
        String cell = student + "/" + id;
        List<String> option = switch (random.nextInt(10)) {
            case 0 -> List.of("--due", pick("2026-12-17", "2026-12-19", "2026-12-30"));
            case 1 -> List.of("--late", pick("0", "15", "50"));
            case 2 -> List.of("--late-days", pick("0", "1", "3"));
            case 3 -> List.of("--cohort", pick("red", "green"));
            case 4 -> List.of("--students", pick("none", place.resolve("list.csv").toString()));
            case 5 -> List.of("--extension", student + "=" + pick("2026-12-19", "2026-12-25"));
            case 6, 7 -> List.of("--mark", cell + "=" + random.nextInt(6) + ": " + pick("a", "b"));
            case 8 -> List.of("--exercise", id);
            default -> List.of();
        };
        if (option.isEmpty()) {
            String changed = pick(CLOCK, LOCK);
            resubmit(student, changed);
            // A mark by hand waits once its answer has changed, until a whole run has repeated it.
            option = settings.getOrDefault("--mark" + student + "/" + changed, option);
            mustFinish = !option.isEmpty();
            return option;
        }
        if (option.getFirst().equals("--mark") && id.equals(READING)) {
            option = Stream.concat(option.stream(), Stream.of("--exercise", READING)).toList();
        }
        String name = option.getFirst();
        settings.put(name + Map.of("--extension", student, "--mark", cell, "--exercise", id)
                .getOrDefault(name, ""), option);
        return option;
    }

    private void resubmit(String student, String id) throws IOException {
        handIn(student, id, random.nextInt(1_000), pick(ON_TIME, TWO_DAYS_LATE));
    }

    private void runOrInterrupt(List<String> options) throws Exception {
        var words = new ArrayList<Object>(List.of(in));
        words.addAll(options);
        int how = mustFinish ? -1 : random.nextInt(6);
        mustFinish = false;
        if (how == 0) untilInterrupted.set(random.nextInt(3));
        if (how == 1) words.addAll(List.of("--share", pick("1/2", "2/2")));
        // A folder in the place of a page ends the run when it has written only some of its files.
        Path obstacle = out.resolve(pick("students/bob.html", "gradebook.csv"));
        if (how == 2) {
            Files.deleteIfExists(obstacle);
            Files.createDirectories(obstacle.resolve("full"));
        }
        try {
            Terminal.Ending ending = Terminal.run(this::seeded, words.toArray());
            assertEquals(how == 2 ? 1 : 0, ending.code(), ending.said());
        } catch (InterruptedIOException asPlanned) {
            assertEquals(0, how);
        }
        untilInterrupted.set(Integer.MAX_VALUE);
        if (how != 2) return;
        Files.delete(obstacle.resolve("full"));
        Files.delete(obstacle);
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** What people get, apart from the folder's own name in the command that a page shows. */
    private static Map<String, String> files(Path folder) throws IOException {
        var all = new TreeMap<String, String>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = folder.relativize(file).toString();
                if (name.startsWith("results/") || name.equals("marks.csv")) continue;
                all.put(name, Files.readString(file).replace(folder.toString(), "OUT"));
            }
        }
        assertTrue(all.containsKey("gradebook.csv"));
        return all;
    }

    @Test void listsAChangeEvenIfTheRunThatMadeItWasInterrupted() throws Exception {
        handIn("ann", CLOCK, 10, ON_TIME);
        grade(0);
        handIn("ann", CLOCK, 4, ON_TIME);
        untilInterrupted.set(0);
        assertThrows(InterruptedIOException.class,
                () -> Terminal.run(this::seeded, in));
        assertLacks(read("students/ann.html"), "10 of 10");
        assertHas(grade(0), "ann, 15-lamport-clock: 10 → 4");
    }

    @Test void whatTheMachineHasEndedIsTriedAloneAndNeverGetsAMark() throws Exception {
        handIn("ann", CLOCK, 10, ON_TIME);
        var failures = new AtomicInteger(3);
        GradeCommand.Examiner shortOfMemory = (task, key) -> failures.getAndDecrement() > 0
                ? Result.unfinished(key, task.work(), task.owner(), task.exercise(),
                        "needed more memory than the grader has")
                : examine(task, key);
        Terminal.of(1, shortOfMemory, in);
        assertEquals(List.of("ann,not graded,,not graded"), marks());
        assertEquals(1, failures.get(), "it was tried twice");
        Terminal.of(0, shortOfMemory, in);
        assertEquals(List.of("ann,10,10"), marks());
    }
}

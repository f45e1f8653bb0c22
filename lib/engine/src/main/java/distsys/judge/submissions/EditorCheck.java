package distsys.judge.submissions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Finding;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Told;
import distsys.run.ProcessTree;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The check of an exercise as a test in an editor's project, which {@code ./course answer} writes. It is made in a process of its own, from
 * the sources, as a notebook makes it of its cells: so it gives the same verdict, hints and shortest run. Under a debugger the run that is
 * told is then made again in this process, and is the only one: a breakpoint in the answer stops there.
 */
public final class EditorCheck {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int OUR_FAULT = 70;
    private static final Path SOURCES = Path.of("src", "main", "java");
    /** As the notebook's kernel has them: {@code tools/course/install/kernel.py}. */
    private static final List<String> FLAGS = List.of("-XX:+UseSerialGC", "-Xss4m", "-ea:distsys...", "-ea:REPL...",
            "-XX:FreqInlineSize=100", "-XX:InlineSmallCode=1000", "--sun-misc-unsafe-memory-access=allow",
            "-Djava.awt.headless=true", "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8",
            "-Duser.language=en", "-Duser.country=US", "-Duser.timezone=UTC");

    /** An editor's debugger in one of these would wait for the check, too. */
    private static final List<String> OPTIONS = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private EditorCheck() {}

    /**
     * Checks the class as {@code grade(…)} in the notebook does, and prints the report.
     *
     * @throws AssertionError with the report, if it does not get all points
     */
    public static void grade(String exercise, Class<?> answer) {
        Path project = project(answer);
        Path told = null;
        try {
            told = Files.createTempFile("told", ".json");
            var builder = new ProcessBuilder(command(project, exercise, told)).redirectErrorStream(true);
            builder.environment().keySet().removeAll(OPTIONS);
            Process check = builder.start();
            check.getOutputStream().close();
            String report = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            int code = check.waitFor();
            if (code == OUR_FAULT) throw new IllegalStateException(report);
            boolean again = code != 0 && isDebugged() && Files.size(told) > 0;
            if (code == 0 || again) System.out.println(report);                 // else the test's failure shows it
            if (code == 0) return;
            if (again) again(exercise, answer, JSON.readTree(told.toFile()));
            throw failure(report);
        } catch (IOException e) {
            throw new IllegalStateException("the check cannot be made: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the check was stopped", e);
        } finally {
            if (told != null) told.toFile().delete();
        }
    }

    /** Keeps what makes the run of this finding again. */
    static void tell(Path file, Finding failure) throws IOException {
        Told run = failure.told();
        if (run == null) return;
        JSON.writeValue(file.toFile(), Map.of("property", failure.key(), "seed", run.seed(), "size", run.size(), "length", run.length()));
    }

    private static void again(String exercise, Class<?> answer, JsonNode told) {
        var run = new Told(told.path("seed").asLong(), told.path("size").asInt(), told.path("length").asInt());
        String what = run.seed() == 0 ? "the cases that need no seed are run once more; the last one fails."
                : "the run of seed " + run.seed() + " is made once more.";
        System.out.println("\nFor the debugger " + what + " A breakpoint in " + answer.getSimpleName() + " stops there.");
        Grader.again(Exercises.named(exercise), answer, told.path("property").asText(), run);
    }

    /** The report says all; where in this class it was thrown says nothing. */
    private static AssertionError failure(String report) {
        var failure = new AssertionError(report);
        failure.setStackTrace(new StackTraceElement[0]);
        return failure;
    }

    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream().anyMatch(a -> a.contains("jdwp"));
    }

    private static List<String> command(Path project, String exercise, Path told) {
        var command = new ArrayList<>(List.of(ProcessTree.JAVA.toString()));
        command.addAll(FLAGS);
        command.add("-javaagent:" + place(EditorCheck.class));
        Path answers = project.getParent();
        if (answers != null && answers.endsWith("answers")) command.add("-Ddistsys.desk=" + answers.getParent());   // points are kept there
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), CheckFile.class.getName(), project.toString(),
                "--exercise", exercise, "--told", told.toString()));
        return command;
    }

    /** The folder whose sources hold the class; editors compile into different folders below it. */
    private static Path project(Class<?> answer) {
        Path found = place(answer);
        while (found != null && !Files.isDirectory(found.resolve(SOURCES))) found = found.getParent();
        if (found != null) return found;
        throw new IllegalStateException(answer.getSimpleName() + " was compiled from no " + SOURCES + " above " + place(answer));
    }

    private static Path place(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}

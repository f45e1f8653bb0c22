package distsys.desk;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.model.CourseCommand;
import distsys.platform.Platform;
import distsys.progress.Progress;
import distsys.see.CourseMap;
import distsys.see.Shown;
import distsys.see.touch.Responders;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * What {@code ./course progress --json} says, as a card. The command knows the lessons and decides what comes next, so terminal and
 * notebook never say two different things.
 */
public final class CourseProgress {

    private static final int PATIENCE_SECONDS = 20;

    private CourseProgress() {}

    /** The card, or one that says why there is none. */
    public static Shown of(Progress progress) {
        if (progress.desk() == null) {
            return CourseMap.none("Your progress: nothing yet", "In JupyterLab, opened by " + CourseCommand.of("lab")
                    + ", this card shows what you have done, where you were, and what comes next. It still knows after a restart.");
        }
        String up = "../".repeat((int) progress.notebook().chars().filter(c -> c == '/').count());
        try {
            return CourseMap.of(new ObjectMapper().readTree(asked("progress", progress.desk())), up);
        } catch (IOException e) {
            return CourseMap.none("Your progress cannot be shown here", e.getMessage());
        }
    }

    /** The same as JSON, for the notebook's "What remains" button; or a {@code problem} that says why there is none. */
    public static String json(Progress progress) {
        if (progress.desk() == null) {
            return Responders.problem("No progress is kept here. Open the lesson with " + CourseCommand.of("lab") + ".");
        }
        try {
            return asked("progress", progress.desk());
        } catch (IOException e) {
            return Responders.problem(e.getMessage());
        }
    }

    /**
     * What a command of the course says with {@code --json}.
     *
     * @throws IOException with what was wrong, for a reader
     */
    static String asked(String verb, Path desk) throws IOException {
        Optional<String> known = Platform.current().answerOfCommand(verb, desk);
        if (known.isPresent()) return known.get();
        // Through bash: a package that was unpacked may have lost the right to execute.
        var command = new ProcessBuilder("bash", course(desk).toString(), verb, "--json");
        command.environment().put("DISTSYS_DESK", desk.toString());
        Process process = command.start();
        process.getOutputStream().close();
        CompletableFuture.delayedExecutor(PATIENCE_SECONDS, TimeUnit.SECONDS).execute(process::destroyForcibly);
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String wrong = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (!said.isBlank()) return said;
        throw new IOException(wrong.isEmpty() ? CourseCommand.of(verb) + " gave no answer" : wrong.replaceFirst("^\\w+: ", ""));
    }

    /** The command of the course that this library belongs to: it lies above the desk, or above the library. */
    private static Path course(Path desk) throws IOException {
        String named = System.getenv("DISTSYS_COURSE");         // by the kernel's specification: on a hub, both may be outside the course
        if (named != null) return Path.of(named, "course");
        try {
            Path library = Path.of(CourseProgress.class.getProtectionDomain().getCodeSource().getLocation().toURI());
            for (Path from : List.of(library, desk)) {
                for (Path at = from; at != null; at = at.getParent()) {
                    if (Files.isDirectory(at.resolve("tools/course"))) return at.resolve("course");
                }
            }
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
        throw new IOException("the folder of the course is not found from " + desk);
    }
}

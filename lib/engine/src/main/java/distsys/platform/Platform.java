package distsys.platform;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What the library asks of the place where it runs. The defaults describe an installed JVM; the browser tab has its own subclass. */
public class Platform {

    private static volatile Platform current = new Platform();

    protected Platform() {}

    /** The platform of this JVM. */
    public static Platform current() {
        return current;
    }

    /** Replaces it; call this before anything else of the library. */
    public static void use(Platform platform) {
        current = platform;
    }

    /** The names of the library's resources below a folder such as {@code distsys/exercise}, in no particular order. */
    public List<String> filesBelow(String folder) {
        return ClassPath.filesBelow(folder);
    }

    /**
     * What a verb of the course's command prints with {@code --json}, where that command cannot be run; empty where it can.
     *
     * @throws IOException if a file on the desk cannot be read
     */
    public Optional<String> answerOfCommand(String verb, Path desk) throws IOException {
        return Optional.empty();
    }

    /** Whether there is a worked solution with this name, such as {@code 15-lock/answer.java}. */
    public boolean hasSolution(String file) {
        return solutionPath(file).isPresent();
    }

    /** The text of that file; empty if it cannot be read. */
    public Optional<String> solution(String file) {
        Optional<Path> path = solutionPath(file);
        try {
            return path.isEmpty() ? Optional.empty() : Optional.of(Files.readString(path.get()));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** The kernel's specification sets the variable; tools/course/content/worked.py writes the files. */
    private static Optional<Path> solutionPath(String file) {
        String folder = System.getenv("DISTSYS_SOLUTIONS");
        if (folder == null || folder.isEmpty()) return Optional.empty();
        return Optional.of(Path.of(folder, file.replace("/", "/feedback/"))).filter(Files::isReadable);
    }

    /** Throws an error that tells the learner, if nodes cannot run as processes here. */
    public void requireProcesses() {
        // an installed JVM can start them
    }

    /** Why no real system runs here, as the end of a sentence whose subject is that system; empty if they can run. */
    public Optional<String> whyNoRealSystems() {
        return Optional.empty();
    }

    /** Shows one of the kernel's notes on a cell. Its kind and its subject, a name or an empty string, are meant for programs. */
    public void note(PrintStream out, String kind, String subject, String sentence) {
        out.println(label(kind, sentence) + sentence);
    }

    /** How a note begins. JShell accepts a line with an unknown name, but it cannot run, so to a learner that is an error. */
    protected static String label(String kind, String sentence) {
        return kind.equals("unresolved") && sentence.startsWith("line ") ? "error: " : "note: ";
    }

    /** Whether AWT can paint, so that pictures have a PNG. */
    public boolean paintsPixels() {
        return true;
    }

    /** Whether defining a class loads its superclass at once, as HotSpot does. */
    public boolean loadsSuperclassesEagerly() {
        return true;
    }

    /** Whether the JVM threw this to end a wait that no thread could end. An installed JVM never does. */
    public boolean isEndlessWait(Throwable thrown) {
        return false;
    }

    /** Why the stack has overflowed in this method, where correct code can do that too; empty if only endless recursion does. */
    public Optional<String> whyStackOverflows(String method) {
        return Optional.empty();
    }
}

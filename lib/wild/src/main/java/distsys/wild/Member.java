package distsys.wild;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** The process of one real member. */
final class Member {

    final Process process;
    private final Leftovers leftovers;
    private final Thread reading;
    private volatile String last = "it said nothing";
    private volatile boolean paused;

    /** Starts it; {@code lines} gets each line that it prints. */
    Member(List<String> command, Leftovers leftovers, Consumer<String> lines) throws IOException {
        this.leftovers = leftovers;
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        leftovers.remember(process.toHandle());
        reading = Thread.ofVirtual().start(() -> read(lines));
    }

    private void read(Consumer<String> lines) {
        try (BufferedReader log = process.inputReader()) {
            for (String line = log.readLine(); line != null; line = log.readLine()) {
                if (!line.isBlank()) last = line.strip();
                lines.accept(line);
            }
        } catch (IOException killed) {
            // What it had printed till then was read.
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    boolean isPaused() {
        return paused;
    }

    /** The last line that it printed before it ended. */
    String lastWords() throws InterruptedException {
        reading.join();
        return last;
    }

    /** Stops it where it stands, or lets it go on. */
    void pause(boolean now) throws IOException, InterruptedException {
        // The shell's own kill: a small image may lack the program.
        new ProcessBuilder("sh", "-c", "kill -" + (now ? "STOP " : "CONT ") + process.pid()).start().waitFor();
        paused = now;
    }

    /** Ends it at once, paused or not, and waits until it is gone. */
    void kill() throws IOException {
        process.destroyForcibly();
        process.onExit().join();
        leftovers.forget(process.toHandle());
    }
}

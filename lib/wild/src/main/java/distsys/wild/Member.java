package distsys.wild;

import distsys.run.ProcessTree;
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
        ProcessTree.readLines(process.inputReader(), line -> {
            if (!line.isBlank()) last = line.strip();
            lines.accept(line);
        });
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
        ProcessTree.signal(process, now ? "STOP" : "CONT");
        paused = now;
    }

    /** Ends it and its descendants at once, paused or not, and waits until it is gone. */
    void kill() throws IOException {
        ProcessTree.killAndWait(process);
        leftovers.forget(process.toHandle());
    }
}

package distsys.run.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import distsys.run.ProcessTree;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * One process of a node, and the threads that serve its three pipes. It says nothing about what lines mean; it sees to it that a process
 * that does not read, does not end or does not stop talking harms nobody, and that nothing of it is left.
 */
final class Child {

    /** What a process does, told in the order it does it. */
    sealed interface Word {}
    /** A line that is JSON, how long it was, when it was read, and what was odd about it. */
    record Said(Child by, JsonNode json, int length, long readAt, String remark) implements Word {}
    /** The process is gone; {@code amid} is the line that it had begun, empty if none. */
    record Ended(Child by, int exitCode, String amid) implements Word {}
    /** It cannot go on with this process, because of what it wrote or did. */
    record Stuck(Child by, String why) implements Word {}

    /** A line to be written; when that is done, {@code written} is told the time. */
    private record Line(byte[] bytes, Consumer<Long> written) {}

    /** As many as Maelstrom shows. */
    static final int LAST_LINES = 32;
    private static final int LONGEST_KEPT = 1000;
    private static final long MOST_UNREAD = 64L << 20;
    static final long MOST_LOGGED = 64L << 20;
    static final String LOGGED_TOO_MUCH = "has logged more than " + (MOST_LOGGED >> 20) + " MB";
    /** A process that it has started may hold its stderr open. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);
    private static final Line END = new Line(new byte[0], null);

    final String name;
    final int index;
    private final ProcessGroup group;
    private final Process process;
    private final Consumer<Word> ear;
    private final LinkedBlockingQueue<Line> lines = new LinkedBlockingQueue<>();
    private final AtomicLong unread = new AtomicLong();
    private final Deque<String> last = new ArrayDeque<>();
    private volatile boolean ending;
    private volatile Lines out;
    /** Reads stderr; set before anybody looks for it. */
    private Thread errors;

    private Child(String name, int index, ProcessGroup group, Consumer<Word> ear) {
        this.name = name;
        this.index = index;
        this.group = group;
        process = group.leader();
        this.ear = ear;
    }

    /**
     * Starts a process.
     *
     * @param stderr told every line of its stderr, with its name; may be null
     * @param ear hears what it does, from several threads
     * @throws IllegalArgumentException if the program cannot be started
     */
    static Child start(String name, int index, List<String> command, Path folder, Path disk, Path log, Consumer<String> stderr, Consumer<Word> ear) {
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put(FileDisk.VARIABLE, disk.toString());
        try {
            var child = new Child(name, index, ProcessGroup.start(builder), ear);
            child.errors = Thread.ofVirtual().name(name + " stderr").start(() -> child.readErr(log, stderr));
            Thread.ofVirtual().name(name + " stdout").start(child::readOut);
            Thread.ofVirtual().name(name + " stdin").start(child::write);
            return child;
        } catch (IOException e) {
            throw new IllegalArgumentException(command.getFirst() + " cannot be started: " + e.getMessage() + "; is it a file that may be executed (chmod +x), and does its first line name an interpreter?");
        }
    }

    // ------------------------------------------------------------------ pipes

    private void readOut() {
        String amid = "";
        try (InputStream in = process.getInputStream()) {
            var lines = out = new Lines(in);
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                long now = System.nanoTime();
                if (line.length > 0) amid = hear(line, lines.isEnded(), now);
            }
        } catch (IOException closed) {
            // ends like the pipe
        }
        try {
            int code = process.waitFor();
            errors.join(LAST_WORDS);                                    // why it ended is often the last that it says there
            if (!ending) ear.accept(new Ended(this, code, amid));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Passes a line on, and returns nothing; or returns it if it makes no sense because the process ended before the line did. */
    private String hear(byte[] bytes, boolean whole, long now) {
        var line = new String(bytes, StandardCharsets.UTF_8);
        remember(line);
        if (ending || line.isBlank()) return "";
        Spoken spoken = Spoken.of(bytes, line);
        if (spoken.json() != null) ear.accept(new Said(this, spoken.json(), line.length(), now, spoken.remark()));
        else if (whole || bytes.length >= Lines.LONGEST) ear.accept(new Stuck(this, spoken.wrong()));
        else return Spoken.shown(line);
        return "";
    }

    /** The line on stdout that the process has begun, and not ended; empty if there is none. */
    String begun() {
        return out == null ? "" : Spoken.shown(new String(out.begun(), StandardCharsets.UTF_8));
    }

    private void readErr(Path log, Consumer<String> listener) {
        long logged = 0;
        try (InputStream in = process.getErrorStream();
             OutputStream out = new BufferedOutputStream(Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND))) {
            var lines = new Lines(in);
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                String text = new String(line, StandardCharsets.UTF_8);
                remember(text);
                if (listener != null) listener.accept(name + ": " + text);
                if ((logged += line.length + 1) > MOST_LOGGED) {
                    if (!ending) ear.accept(new Stuck(this, LOGGED_TOO_MUCH));
                    return;
                }
                out.write(line);
                out.write('\n');
                if (lines.isIdle()) out.flush();
            }
        } catch (IOException closed) {
            // ends like the pipe
        }
    }

    /** Hands over a line. It is written when the process reads. */
    void tell(byte[] line, Consumer<Long> written) {
        if (unread.addAndGet(line.length) > MOST_UNREAD && !ending) {
            ear.accept(new Stuck(this, "does not read its input: " + (MOST_UNREAD >> 20) + " MB wait"));
            return;
        }
        lines.add(new Line(line, written));
    }

    private void write() {
        try (var out = new BufferedOutputStream(process.getOutputStream(), 1 << 16)) {
            var batch = new ArrayList<Line>();
            for (;;) {
                batch.clear();
                batch.add(lines.take());
                lines.drainTo(batch);
                for (Line line : batch) {
                    if (line == END) return;
                    out.write(line.bytes());
                    out.write('\n');
                }
                out.flush();
                long now = System.nanoTime();
                for (Line line : batch) {
                    unread.addAndGet(-line.bytes().length);
                    if (line.written() != null) line.written().accept(now);
                }
            }
        } catch (IOException closed) {
            // the process is gone; who reads its output says so
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void remember(String line) {
        synchronized (last) {
            if (last.size() == LAST_LINES) last.removeFirst();
            last.addLast(line.length() <= LONGEST_KEPT ? line : line.substring(0, LONGEST_KEPT));
        }
    }

    /** The last lines, of both outputs, in the order they were read. */
    List<String> lastLines() {
        synchronized (last) {
            return last.stream().map(Spoken::shown).toList();
        }
    }

    // ------------------------------------------------------------------ its life

    /** The process itself, as the system knows it. */
    ProcessHandle handle() {
        return process.toHandle();
    }

    /** Stops it where it stands, and its family; see {@link #resume}. */
    void pause() {
        signal("STOP");
    }

    void resume() {
        signal("CONT");
    }

    private void signal(String signal) {
        try {
            ProcessTree.signal(process, signal);
        } catch (IOException unavailable) {
            ear.accept(new Stuck(this, "cannot be paused: this system has no kill -" + signal));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Kills it and all it has started, at once. */
    void kill() {
        ending = true;
        lines.add(END);
        group.kill();
        process.destroyForcibly();                                      // closes its pipes
    }

    /** Waits until nothing of it is left. */
    void await() throws InterruptedException {
        process.waitFor(5, TimeUnit.SECONDS);
    }
}

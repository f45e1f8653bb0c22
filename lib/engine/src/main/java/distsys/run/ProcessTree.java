package distsys.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Watches, pauses and kills a process together with its descendants. */
public final class ProcessTree {

    /** The launcher of the JVM that we run in. */
    public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    private ProcessTree() {}

    /** The process and its descendants; empty once it has exited. Scans all system processes. */
    public static List<ProcessHandle> family(Process process) {
        if (!process.isAlive()) return List.of();
        return Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    }

    /** Passes on each line of a process's output until that ends, and then closes it. */
    public static void readLines(BufferedReader output, Consumer<String> listener) {
        try (output) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                listener.accept(line);
            }
        } catch (IOException killed) {
            // Killing a process closes its streams.
        }
    }

    /** Sends a signal such as {@code STOP}, which Java cannot do itself. */
    public static void signal(Process process, String name)
            throws IOException, InterruptedException {
        // The shell's own kill, because a small image may lack the program.
        var command = new ArrayList<>(List.of("/bin/sh", "-c", "kill -s \"$0\" \"$@\"", name));
        family(process).forEach(member -> command.add(Long.toString(member.pid())));
        new ProcessBuilder(command).redirectError(Redirect.DISCARD).start().waitFor();
    }

    /** Kills them, paused or not, and closes the process's streams. Does not wait. */
    public static void kill(Process process) {
        family(process).forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** Kills them, and waits until the process itself is gone. */
    public static void killAndWait(Process process) {
        kill(process);
        awaitExit(process);
    }

    /**
     * Returns the exit code, and outlasts interrupts. So would {@code onExit().join()}, but that
     * needs the common pool, which a sweep may have filled.
     */
    public static int awaitExit(Process process) {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            int code = awaitExit(process);
            Thread.currentThread().interrupt();
            return code;
        }
    }
}

package distsys.run.maelstrom;

import static java.nio.charset.StandardCharsets.US_ASCII;

import distsys.run.ProcessTree;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's process and all that it starts. A background process whose parent has exited is no longer a descendant, so the node gets a
 * process group of its own, which such a process stays in unless it leaves on purpose.
 *
 * <p>Java can neither create a group nor signal one. So the node is started through {@code setsid}, and a shell beside it, the guard,
 * sends the signals. The guard kills the group when its input ends, which also happens if this JVM is killed.
 */
final class ProcessGroup {

    private static final String GUARD = "while read -r signal; do kill -s \"$signal\" -- \"-$0\"; done; kill -s KILL -- \"-$0\"";
    /** Runs the rest of a command in a new group, with the same process id. macOS has Perl, but no setsid. Empty if there is neither. */
    private static final List<String> NEW_GROUP = onPath("setsid").map(List::of)
            .or(() -> onPath("perl").map(perl -> List.of(perl, "-e", "setpgrp; exec { $ARGV[0] } @ARGV; die \"$ARGV[0]: $!\\n\"")))
            .orElse(List.of());

    private final Process leader;
    /** Null if there is no group; then only descendants are killed. */
    private final Process guard;

    private ProcessGroup(Process leader, Process guard) {
        this.leader = leader;
        this.guard = guard;
    }

    /**
     * Starts the builder's command, which it may replace.
     *
     * @throws IOException if the program cannot be started
     */
    static ProcessGroup start(ProcessBuilder builder) throws IOException {
        List<String> command = builder.command();
        Optional<String> program = find(command.getFirst(), builder.directory());
        // Without the wrapper, a missing program is reported as such, and not as a node that exits.
        if (NEW_GROUP.isEmpty() || program.isEmpty()) return new ProcessGroup(builder.start(), null);
        Process leader = builder.command(inNewGroup(program.get(), command.subList(1, command.size()))).start();
        try {
            // The guard has a group of its own too, so that it survives a signal to this JVM's group.
            var guard = new ProcessBuilder(inNewGroup("/bin/sh", List.of("-c", GUARD, Long.toString(leader.pid()))));
            guard.environment().clear();
            return new ProcessGroup(leader, guard.redirectOutput(Redirect.DISCARD).redirectError(Redirect.DISCARD).start());
        } catch (IOException e) {
            leader.destroyForcibly();
            throw e;
        }
    }

    private static List<String> inNewGroup(String program, List<String> arguments) {
        return Stream.of(NEW_GROUP, List.of(program), arguments).flatMap(List::stream).toList();
    }

    private static Optional<String> find(String program, File directory) {
        return program.contains("/") ? executable(new File(directory, ".").toPath().resolve(program)) : onPath(program);
    }

    private static Optional<String> onPath(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .flatMap(folder -> executable(Path.of(folder, name)).stream()).findFirst();
    }

    private static Optional<String> executable(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file) ? Optional.of(file.toAbsolutePath().toString()) : Optional.empty();
    }

    /** The node's own process. */
    Process leader() {
        return leader;
    }

    /** Sends a signal such as {@code INT} to the group, without waiting for its effect. Does nothing if there is no group. */
    synchronized void signal(String name) {
        if (guard == null) return;
        try {
            guard.getOutputStream().write((name + "\n").getBytes(US_ASCII));
            guard.getOutputStream().flush();
        } catch (IOException killed) {
            // There is nothing left to signal.
        }
    }

    /** Kills the group, and the descendants that have left it. Any thread may call this, and more than once. */
    synchronized void kill() {
        ProcessTree.family(leader).forEach(ProcessHandle::destroyForcibly);
        if (guard == null) return;
        try {
            guard.getOutputStream().close();
        } catch (IOException killed) {
            // The pipe is closed all the same.
        }
        ProcessTree.awaitExit(guard);
    }
}

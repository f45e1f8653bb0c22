package distsys.serve;

import distsys.judge.grade.CellClasses;
import distsys.judge.grade.Drafts;
import distsys.model.CourseCommand;
import distsys.platform.Platform;
import distsys.run.Folders;
import distsys.run.Thrown;
import distsys.see.Shown;
import distsys.serve.code.LoadedProgram;
import distsys.serve.code.Program;
import distsys.serve.code.StoreCompiler;
import distsys.serve.files.ServiceFolder;
import distsys.serve.launch.RedisClient;
import distsys.serve.launch.Supervisor;
import distsys.serve.replay.Journals;
import distsys.workbench.Cells;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Three server processes on this machine, named n0, n1 and n2, which end when the kernel does. Its methods
 * throw an {@link IllegalStateException} with one sentence if a server or its code fails.
 *
 * <p>It runs exactly the class that you give it, whereas {@code ./course serve} moves a store onto
 * your own Raft.
 */
public final class Service implements Shown {

    /** Running a cell again must not leave the earlier servers behind. */
    private static Service latest;

    private final ServiceFolder folder;
    private final boolean isTemporary;
    private final String description;
    private final Thread atExit = new Thread(this::release);
    private Supervisor servers;
    /** Null until the service has been stopped. */
    private Journals journals;

    private interface Action<T> {
        T run() throws IOException, InterruptedException;
    }

    private Service(Path folder, boolean isTemporary, Program program) {
        this.folder = new ServiceFolder(folder);
        this.isTemporary = isTemporary;
        description = new LoadedProgram(program, false).description();
    }

    /**
     * Starts an empty store in a temporary folder, and stops the service that was started before.
     * Example: {@code Service.start(MyStore.class)}
     *
     * @throws IllegalArgumentException if the class is not a store that a cell has defined
     */
    public static Service start(Class<?> store) {
        return start(store, null);
    }

    /** The same in a folder that is kept, and may hold the data and the recording of earlier starts. */
    public static Service start(Class<?> store, String folder) {
        Platform.current().requireProcesses();
        String name = store.getSimpleName();
        if (!Drafts.why(name).isEmpty()) throw new IllegalArgumentException("Your last version of " + name + " " + Drafts.why(name));
        if (CellClasses.type(name) == null) {
            throw new IllegalArgumentException(name + " is not a top-level class of a notebook's cell; to serve a file, use "
                    + CourseCommand.of("serve"));
        }
        return launch(attempt(() -> StoreCompiler.of(Cells.of(CellClasses.snippets()), name)), folder);
    }

    private static synchronized Service launch(Program program, String folder) {
        if (latest != null) latest.shutDown();
        latest = null;
        Path path = folder == null ? attempt(() -> Files.createTempDirectory("distsys-service-")) : Path.of(folder);
        var service = new Service(path, folder == null, program);
        Runtime.getRuntime().addShutdownHook(service.atExit);
        service.servers = attempt(() -> Supervisor.launch(service.folder, program));
        latest = service;
        return service;
    }

    /**
     * Sends a Redis command to the first server that is running, and returns the reply as redis-cli shows it.
     * Example: {@code service.call("SET", "order", "tea")}
     *
     * <p>It waits up to 10 s for the store, instead of the 4 s that other clients get.
     */
    public String call(String... command) {
        requireStarted();
        if (command.length == 1 && command[0].strip().contains(" ")) return call(command[0].strip().split("\\s+"));
        return attempt(() -> {
            int server = firstRunning();
            try (RedisClient client = servers.connect(server)) {
                RedisClient.Reply reply = client.call(command);
                return reply + servers.failure().map(why -> "\n" + why).orElse("");
            } catch (IOException broken) {
                servers.awaitEnd(server, Duration.ofSeconds(2));
                throw new IOException(servers.failure().orElse("n" + server + " did not reply; a write may still take effect"), broken);
            }
        });
    }

    /** A shell command that connects redis-cli to the first server that is running. */
    public String redisCli() {
        requireStarted();
        return servers.redisCli(firstRunning());
    }

    private int firstRunning() {
        return servers.running().stream().findFirst().orElseThrow(
                () -> new IllegalStateException(servers.failure().orElse("all servers are down; call restart() first")));
    }

    /** The name of the latest election's winner. If that server is down, waits up to 30 s for another. */
    public String leader() {
        requireStarted();
        return "n" + attempt(servers::leader);
    }

    /**
     * Kills these servers without warning, as {@code kill -9} does.
     * Example: {@code service.kill("n0", "n2")}
     */
    public Service kill(String... names) {
        requireStarted();
        if (names.length == 0) throw new IllegalArgumentException("name the servers to kill, as in kill(\"n0\")");
        return attempt(() -> {
            servers.kill(indexes(names));
            return this;
        });
    }

    /** Starts these servers again from their disks; without names, all that are down. */
    public Service restart(String... names) {
        requireStarted();
        return attempt(() -> {
            servers.start(names.length == 0 ? servers.servers() : indexes(names));
            return this;
        });
    }

    /** Ends all servers, and returns their recording. It may be called again. */
    public RealRun stop() {
        shutDown();
        if (journals == null) throw new IllegalStateException("the recording in " + folder.path() + " is gone");
        return new RealRun(journals);
    }

    private void shutDown() {
        if (!Runtime.getRuntime().removeShutdownHook(atExit)) return;
        attempt(() -> {
            servers.close();
            if (folder.exists()) journals = new Journals(folder);
            return this;
        });
        release();
    }

    private void release() {
        attempt(() -> {
            if (servers != null) servers.close();
            if (isTemporary && Files.exists(folder.path())) Folders.delete(folder.path());
            return this;
        });
    }

    private void requireStarted() {
        if (journals != null) throw new IllegalStateException("this service has been stopped; run the cell with Service.start again");
    }

    private static List<Integer> indexes(String... names) {
        return Stream.of(names).map(name -> {
            if (name.matches("n[012]")) return Integer.valueOf(name.substring(1));
            throw new IllegalArgumentException("there is no server " + name + "; the servers are n0, n1 and n2");
        }).toList();
    }

    private static <T> T attempt(Action<T> action) {
        try {
            return action.run();
        } catch (IOException problem) {
            throw new IllegalStateException(problem.getMessage());
        } catch (InterruptedException stopButton) {
            throw Thrown.again(stopButton);
        }
    }

    @Override public String text() {
        if (journals != null) return description + " has been stopped.";
        var lines = new ArrayList<>(List.of("Serving " + description + ". It is for learning, not for data that matters."));
        servers.servers().forEach(server -> lines.add("  " + servers.status(server)));
        return String.join("\n", lines);
    }

    @Override public String toString() {
        return text();
    }
}

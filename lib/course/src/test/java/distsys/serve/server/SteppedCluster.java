package distsys.serve.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.serve.code.LoadedProgram;
import distsys.serve.code.Program;
import distsys.serve.files.Config;
import distsys.serve.files.Secrets;
import distsys.serve.files.ServiceFolder;
import distsys.serve.launch.RedisClient;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Three real servers, with sockets, TLS and files, that take turns on the test's thread. */
public final class SteppedCluster implements Closeable {

    private static byte[] key;

    public final ServiceFolder folder;
    final List<Config> configs;
    final List<String> reports = new ArrayList<>();
    /** Called with a server's index, in place of its {@code force()}. */
    Consumer<Integer> duringForce = _ -> { };

    private final Program program;
    private final Map<Integer, Server> servers = new TreeMap<>();

    public SteppedCluster(Path place, Program program) throws IOException, InterruptedException {
        this.program = program;
        folder = new ServiceFolder(place.resolve("service"));
        folder.create();
        if (key != null) Files.write(folder.key(), key);        // generating one takes a second
        Secrets.create(folder);
        key = Files.readAllBytes(folder.key());
        program.save(folder);
        configs = Config.local(Config.freePorts(place), 1, program.id());
        for (Config config : configs) start(config);
    }

    public void start(int index) throws IOException {
        start(configs.get(index));
    }

    void start(Config config) throws IOException {
        int index = config.index();
        config.save(folder);
        servers.put(index, Server.open(folder, config, new LoadedProgram(program, false), _ -> duringForce.accept(index),
                line -> reports.add("n" + index + " " + line)));
    }

    public void kill(int index) throws IOException {
        servers.remove(index).close();
    }

    public int leader() {
        return reports.stream().filter(line -> line.contains(ServerMain.LEADS)).toList().getLast().charAt(1) - '0';
    }

    boolean isConnected() {
        return servers.values().stream().allMatch(server -> servers.keySet().stream().allMatch(server::reaches));
    }

    /** Gives every server but one a turn. */
    void turnExcept(int blocked) {
        try {
            if (Thread.interrupted()) throw new AssertionError("timed out after " + reports);
            for (var server : servers.entrySet()) {
                if (server.getKey() != blocked) server.getValue().turn(1);
            }
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    void runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) turnExcept(-1);
    }

    /** Runs the servers while a client works on another thread. */
    <T> T serve(Callable<T> client) throws InterruptedException, ExecutionException {
        var task = new java.util.concurrent.FutureTask<>(client);
        Thread.ofPlatform().daemon().start(task);
        runUntil(task::isDone);
        return task.get();
    }

    /** Sends these commands all at once, and returns the lines of the replies. */
    public List<String> call(int index, String... commands) throws InterruptedException, ExecutionException {
        return serve(() -> {
            try (var socket = new Socket(Config.LOOPBACK, configs.get(index).port())) {
                socket.getOutputStream().write(RedisClient.encode("AUTH", Secrets.password(folder)));
                socket.getOutputStream().write(RedisClient.encode("CLIENT", "SETINFO", "LIB-NAME", Resp.OWN_CLIENT));
                for (String command : commands) socket.getOutputStream().write(RedisClient.encode(command.split(" ")));
                socket.shutdownOutput();
                return new String(socket.getInputStream().readAllBytes(), UTF_8).lines().skip(2).toList();
            }
        });
    }

    /** Whether this text has arrived at a server, in any message. */
    boolean hasHeard(int index, String text) {
        try {
            return Files.readString(folder.server(index).resolve("0.journal"), ISO_8859_1).contains(text);
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    @Override public void close() throws IOException {
        for (int index : List.copyOf(servers.keySet())) kill(index);
    }
}

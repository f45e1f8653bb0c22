package distsys.serve.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.model.Steps;
import distsys.run.ProcessTree;
import distsys.serve.code.Program;
import distsys.serve.files.Config;
import distsys.serve.files.Secrets;
import distsys.serve.files.ServiceFolder;
import distsys.serve.server.ServerMain;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Starts, watches and kills server processes. No message passes through it. Safe for several threads. */
public final class Supervisor implements Closeable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);
    /** Unlike our other node processes, these keep the optimizing compiler: without it, TLS takes a fifth of their time. */
    private static final List<String> JVM_OPTIONS = List.of("-XX:+UseSerialGC", "-Xms96m", "-Xmn48m", "-Xmx768m",
            "-XX:-UsePerfData",                 // or each killed server would leave a file behind
            "-Dstdout.encoding=UTF-8", "-Duser.language=en", "-Duser.country=US");

    private static final class Child {
        final Process process;
        boolean isReady;
        boolean hasEnded;
        /** Why it stopped by itself, as a sentence; null if it did not. */
        String failure;

        Child(Process process) {
            this.process = process;
        }
    }

    private final ServiceFolder folder;
    private final Closeable lock;
    private final Map<Integer, Config> configs = new TreeMap<>();
    private final Map<Integer, Child> children = new TreeMap<>();
    private final Deque<String> unheard = new ArrayDeque<>();
    private Consumer<String> listener;
    private int leader = -1;
    private int term;
    private boolean isClosed;

    private Supervisor(ServiceFolder folder, Closeable lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /** Starts three servers on this machine, with the usual settings. */
    public static Supervisor launch(ServiceFolder folder, Program program) throws IOException, InterruptedException {
        return launch(folder, program, Config.local(Config.freePorts(folder.path()), Config.DEFAULT_SLOW, program.id()));
    }

    /**
     * Prepares the folder, and starts a whole cluster or one server of it. A damaged minority stays down.
     *
     * @throws IOException with a sentence; no process is left running then
     */
    public static Supervisor launch(ServiceFolder folder, Program program, List<Config> servers)
            throws IOException, InterruptedException {
        folder.create();
        var supervisor = new Supervisor(folder, servers.size() > 1 ? folder.lock() : () -> { });
        try {
            Secrets.create(folder);
            program.save(folder);
            for (Config config : servers) supervisor.configure(config, servers.size() > 1);
            supervisor.start(supervisor.servers(), (servers.size() - 1) / 2);
            return supervisor;
        } catch (IOException | InterruptedException | RuntimeException | Error problem) {
            supervisor.close();
            throw problem;
        }
    }

    private void configure(Config config, boolean isLocal) throws IOException {
        if (folder.isRunning(config.index())) {
            throw new IOException(folder.path() + " is in use: n" + config.index() + " is already running");
        }
        folder.enroll(config, isLocal);
        config.save(folder);
        configs.put(config.index(), config);
    }

    /** Passes on the news, a sentence at a time, beginning with the last few that nobody has heard. */
    public synchronized void listen(Consumer<String> news) {
        listener = news;
        while (!unheard.isEmpty()) news.accept(unheard.remove());
    }

    private void tell(String sentence) {
        if (isClosed) return;
        if (listener != null) listener.accept(sentence);
        else unheard.add(sentence);
        if (unheard.size() > 20) unheard.remove();
    }

    public List<Integer> servers() {
        return List.copyOf(configs.keySet());
    }

    public synchronized List<Integer> running() {
        return children.keySet().stream().filter(index -> !children.get(index).hasEnded).toList();
    }

    public int port(int index) {
        return configs.get(index).port();
    }

    /** Starts those of these servers that are down, and waits until their nodes have started. */
    public void start(List<Integer> servers) throws IOException, InterruptedException {
        start(servers, 0);
    }

    /** @param spare how many of them may stay down because their data is lost */
    private synchronized void start(List<Integer> servers, int spare) throws IOException, InterruptedException {
        if (isClosed) throw new IOException("this service has been stopped; start a new one");
        var started = new ArrayList<Child>();
        for (int index : servers) {
            if (!running().contains(index)) started.add(spawn(index));
        }
        await(START_TIMEOUT, () -> started.stream().allMatch(child -> child.isReady || child.hasEnded));
        for (Child child : started) {
            boolean isLost = child.failure != null && child.failure.endsWith(ServiceFolder.CANNOT_REJOIN);
            if (isLost && spare-- > 0) continue;
            if (!child.isReady) throw new IOException(Objects.requireNonNullElse(child.failure, "a server did not start"));
        }
    }

    private Child spawn(int index) throws IOException {
        var command = new ArrayList<>(List.of(ProcessTree.JAVA.toString()));
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ServerMain.class.getName(),
                folder.path().toString(), String.valueOf(index)));
        var child = new Child(new ProcessBuilder(command).redirectErrorStream(true).start());
        children.put(index, child);
        Thread.ofPlatform().daemon().name("watching n" + index).start(() -> watch(index, child));
        return child;
    }

    private void watch(int index, Child child) {
        ProcessTree.readLines(child.process.inputReader(UTF_8), line -> hear(index, child, line));
        int status = ProcessTree.awaitExit(child.process);
        synchronized (this) {
            child.hasEnded = true;
            if (leader == index) leader = -1;
            boolean wasInterrupted = status == 130;         // Ctrl-C reaches the servers as well as us
            if (child.isReady && !wasInterrupted) tell(Objects.requireNonNullElse(child.failure, "n" + index + " is down"));
            notifyAll();
        }
    }

    private synchronized void hear(int index, Child child, String line) {
        boolean isAboutLink = line.startsWith(ServerMain.CONNECTED) || line.startsWith(ServerMain.DISCONNECTED);
        if (line.equals(ServerMain.READY)) child.isReady = true;
        else if (line.startsWith(ServerMain.STOPPED)) child.failure = "n" + index + " " + line;
        else if (!isAboutLink || configs.size() == 1) tell("n" + index + " " + line);
        if (line.startsWith(ServerMain.LEADS)) {
            int won = Integer.parseInt(line.substring(ServerMain.LEADS.length()));
            if (leader < 0 || won >= term) {
                leader = index;
                term = won;
            }
        }
        notifyAll();
    }

    /** Kills these servers at once, as {@code kill -9} does, and waits until they are gone. */
    public synchronized void kill(List<Integer> servers) throws InterruptedException {
        servers.forEach(index -> children.get(index).process.destroyForcibly());
        await(START_TIMEOUT, () -> Collections.disjoint(running(), servers));
    }

    /** The winner of the latest election. If that server is down, waits for the next one. */
    public synchronized int leader() throws IOException, InterruptedException {
        BooleanSupplier hasMajority = () -> running().size() > configs.size() / 2;
        await(ELECTION_TIMEOUT, () -> leader >= 0 || !hasMajority.getAsBoolean());
        if (leader >= 0) return leader;
        throw new IOException(failure().orElse(hasMajority.getAsBoolean()
                ? "no server has called leads(term) within 30 s"
                : "no leader can be elected while most servers are down; call restart() first"));
    }

    /** Why a server has stopped by itself, if one has. */
    public synchronized Optional<String> failure() {
        return children.values().stream().map(child -> child.failure).filter(Objects::nonNull).findFirst();
    }

    /** Waits until this server is down, but no longer than {@code patience}. */
    public synchronized void awaitEnd(int index, Duration patience) throws InterruptedException {
        await(patience, () -> children.get(index).hasEnded);
    }

    private void await(Duration patience, BooleanSupplier condition) throws InterruptedException {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean() && System.nanoTime() - begin < patience.toNanos()) {
            Steps.poll();                       // a notebook's stop button
            wait(200);
        }
    }

    /** One line on this server: its process id and its port, or why it is down. */
    public synchronized String status(int index) {
        Child child = children.get(index);
        if (child.hasEnded) return Objects.requireNonNullElse(child.failure, "n" + index + " is down");
        return "n" + index + " is process " + child.process.pid() + ", on port " + port(index);
    }

    /** A shell command that connects to this server without putting the password into any argument. */
    public String redisCli(int index) {
        String file = "'" + folder.password().toString().replace("'", "'\\''") + "'";
        return "REDISCLI_AUTH=$(cat " + file + ") redis-cli -p " + port(index);
    }

    public RedisClient connect(int index) throws IOException {
        return new RedisClient(port(index), Secrets.password(folder));
    }

    /** Kills all servers. They have no other way to stop, so every start is a recovery. */
    @Override public synchronized void close() throws IOException {
        isClosed = true;
        children.values().forEach(child -> child.process.destroyForcibly());
        for (Child child : children.values()) {
            ProcessTree.awaitExit(child.process);
            child.hasEnded = true;
        }
        leader = -1;
        lock.close();
    }
}

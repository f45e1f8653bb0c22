package distsys.serve.server;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.ClientRequest;
import distsys.model.NodeId;
import distsys.serve.code.Host;
import distsys.serve.code.LoadedProgram;
import distsys.serve.files.Config;
import distsys.serve.files.DiskLog;
import distsys.serve.files.Input;
import distsys.serve.files.Journal;
import distsys.serve.files.Secrets;
import distsys.serve.files.ServiceFolder;
import distsys.serve.wire.Ids;
import distsys.serve.wire.Packet;
import distsys.trace.copy.DeepCopy;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The event loop of one server. Its {@link #turn} is the only place where anything leaves the process. */
final class Server extends Host implements Peers.Listener, Sessions.Network, Conversation.Store, Closeable {

    /** The longest sleep, in milliseconds, and so the precision of retries. */
    static final long TICK = 20;
    /** A node that starts before its links are up would time out, and depose a healthy leader. */
    private static final long WAIT_FOR_PEERS = Duration.ofSeconds(2).toNanos();
    /** Timers, and messages that stay within the process. */
    private static final int MAX_PENDING = 1_000_000;
    private static final int MAX_WARNINGS = 100;
    private static final Pattern LEADS = Pattern.compile("leads term (\\d{1,9})");

    private final Input.Started start;
    private final DiskLog disk;
    private final Journal journal;
    private final Consumer<String> reports;
    private final Selector selector = Selector.open();
    private final Peers peers;
    private final Clients clients;
    private final Sessions sessions;
    private final Timers timers = new Timers();
    private final Queue<Packet> local = new ArrayDeque<>();
    /** What the node has synced in this turn. It is not durable yet, but nobody outside can tell. */
    private final Map<String, Object> promised = new TreeMap<>();
    private final Queue<String> news = new ArrayDeque<>();
    private final Set<String> warnings = new HashSet<>();
    private final long born;
    /** The stamp at which {@link #elapsed} was 0. */
    private long epoch;
    /** When the last two polls began. What the latest one finds was not there before the previous one. */
    private long latestPoll, previousPoll;
    private boolean isStarted;

    /** @param reports gets "ready" once the node has started, and then lines that can follow its name */
    static Server open(ServiceFolder folder, Config config, LoadedProgram program, DiskLog.Force force,
                       Consumer<String> reports) throws IOException {
        DiskLog disk = folder.openDisk(config.index(), program.types(), force);
        var start = new Input.Started(config.program(), config.peers().size(), new SecureRandom().nextLong(),
                config.slow(), disk.values());
        return new Server(folder, config, program, disk, start, reports);
    }

    private Server(ServiceFolder folder, Config config, LoadedProgram program, DiskLog disk, Input.Started start,
                   Consumer<String> reports) throws IOException {
        super(config.index(), start, program);
        this.start = start;
        this.disk = disk;
        this.reports = reports;
        sessions = new Sessions(config, disk.starts(), this);
        clients = new Clients(selector, config.port(), Secrets.password(folder), this);
        peers = new Peers(config, selector, Secrets.tls(folder), program.types(), this);
        journal = new Journal(folder.server(config.index()), program.types(), Journal.LIMIT);
        folder.markJoined(config.index());
        Instant now = Instant.now();
        born = System.nanoTime();
        epoch = Duration.between(Instant.EPOCH, now).toNanos();
    }

    /**
     * Handles all that has arrived, then makes it durable with one force: a group commit.
     *
     * @param patience how long to wait for input at most, in milliseconds
     * @throws IOException if a file cannot be written. After any exception, the server must be closed
     */
    void turn(long patience) throws IOException {
        try {
            // Messages come before timers: after a stall, the leader's heartbeat is usually waiting.
            long polled = poll(patience);
            clients.resume();
            if (isStarted) advance(polled);
            else if (elapsed() > WAIT_FOR_PEERS || members().stream().allMatch(id -> reaches(id.index()))) begin();
        } catch (HandlerFailure failure) {
            record(new Input.Failed(failure.getMessage()), 0);
            journal.flush();
            throw failure;
        }
        journal.flush();
        if (!promised.isEmpty()) disk.commit(promised);
        promised.clear();

        peers.flush();
        clients.flush();
        if (!journal.isRecording()) warn("has filled its 64 MB of recording, and serves without it until --reset");
        while (!news.isEmpty()) reports.accept(news.remove());
    }

    /** Returns the time up to which messages have been looked for. */
    private long poll(long patience) throws IOException {
        previousPoll = latestPoll;
        latestPoll = elapsed();
        long wait = Math.min(patience, Math.ceilDiv(timers.nextDue() - elapsed(), 1_000_000));
        boolean hasWork = !local.isEmpty() || clients.hasInput() || isStarted && sessions.hasWork();
        if (wait <= 0 || hasWork) selector.selectNow();
        else selector.select(wait);
        long polled = elapsed();
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.isValid()) ((Runnable) key.attachment()).run();
        }
        selector.selectedKeys().clear();
        return polled;
    }

    private void begin() {
        isStarted = true;
        record(start, 0);
        handle(id(), null);
        news.add(ServerMain.READY);
        for (NodeId peer : peers()) {
            if (!reaches(peer.index())) linked(peer.index(), false);
        }
    }

    private void advance(long now) {
        while (timers.nextDue() < now) {
            Object timer = timers.removeFirst();
            record(new Input.Fired(timer), 0);
            handle(id(), timer);
        }
        sessions.advance(now);
        for (int left = local.size(); left > 0; left--) {
            Packet packet = local.remove();
            received(packet, DeepCopy.of(packet.message()));
        }
    }

    private long elapsed() {
        return System.nanoTime() - born;
    }

    /**
     * Stamps follow the wall clock, but jump past that of an input's cause (Lamport 1978, rule IR2′). So
     * when the journals are merged by stamp, each message is sent before it arrives.
     */
    private void record(Input input, long cause) {
        long now = elapsed();
        epoch = Math.max(epoch, Math.max(journal.lastStamp(), cause) + 1 - now);
        clock = now / start.slow();
        journal.add(epoch + now, clock, input);
    }

    @Override public void received(Packet packet, Object message) {
        if (!isStarted) return;
        record(new Input.Received(packet), packet.stamp());
        if (Ids.isClient(packet.to())) sessions.receive(packet, elapsed());
        else handle(packet.from(), message);
    }

    @Override public void linked(int peer, boolean isUp) {
        if (!isStarted) return;
        record(new Input.Linked(peer, isUp), 0);
        news.add((isUp ? ServerMain.CONNECTED : ServerMain.DISCONNECTED) + NodeId.of(peer));
    }

    @Override public void warn(String sentence) {
        if (warnings.size() < MAX_WARNINGS && warnings.add(sentence)) news.add(sentence);
    }

    @Override public boolean reaches(int server) {
        return peers.reaches(server);
    }

    @Override public void call(Call call, long deadline, Consumer<Optional<Answer>> then) {
        sessions.call(call, deadline, then);
    }

    @Override public long inputTime() {
        return previousPoll;
    }

    @Override public boolean isFull() {
        return disk.isFull();
    }

    @Override public void request(NodeId client, int server, ClientRequest request) {
        NodeId to = members().get(server);
        record(new Input.Requested(new Packet(client, to, 0, 0, journal.lastStamp(), request)), 0);
        post(client, to, request);
    }

    @Override public void send(NodeId to, Object message) {
        post(id(), to, message);
    }

    private void post(NodeId from, NodeId to, Object message) {
        int serial = nextSerial(to);
        boolean isLocal = Ids.home(to) == id().index();
        Link link = isLocal ? null : peers.to(Ids.home(to));
        if (!isLocal && link == null) return;
        var packet = new Packet(from, to, journal.life(), serial, journal.lastStamp(), freezer.message(message));
        if (isLocal) local.add(packet);
        else link.send(packet);
        requireRoom();
    }

    @Override public void after(Duration delay, Object message) {
        timers.set(message, elapsed() + realNanos(delay));
        requireRoom();
    }

    private void requireRoom() {
        if (local.size() + timers.size() > MAX_PENDING) {
            throw new IllegalStateException("more than a million timers and messages are waiting");
        }
    }

    @Override public void cancel(Object message) {
        timers.cancel(message);
    }

    @Override public void sync() {
        promised.putAll(unsynced);
        unsynced.clear();
    }

    @Override public void log(String text) {
        System.out.println(text);
        Matcher leads = LEADS.matcher(String.valueOf(text));
        if (!leads.matches()) return;
        journal.add(journal.lastStamp(), clock, new Input.Elected(Integer.parseInt(leads.group(1))));
        news.add(text);
    }

    @Override public void close() throws IOException {
        try (selector; journal; disk) {
            selector.keys().forEach(key -> Sockets.close(key.channel()));
        }
    }
}

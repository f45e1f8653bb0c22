package distsys.wild;

import distsys.wild.Said.Word;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * ZooKeeper. Each server is a JVM.
 *
 * {@snippet :
 * var zoo = ZooKeeper.of(3);
 * var real = Wild.start(zoo);
 * zoo.write("n1", "/x", "1");
 * zoo.slow("n2");
 * zoo.read("n2", "/x")
 * }
 *
 * <p>Each request returns within 12 s.
 */
public final class ZooKeeper extends Product {

    private static final String VERSION = "3.9.5";
    private static final Duration PATIENCE = Duration.ofSeconds(12);
    private static final int PORTS = 3;
    /** server/quorum/QuorumPeer.java, run: what the server does now. */
    private static final Pattern ROLE = Pattern.compile(".* - (LOOKING|LEADING|FOLLOWING)\\s*");
    /** The same file, setZabState: the last word is the phase of Zab. */
    private static final Pattern READY = Pattern.compile(".*Peer state changed: (leading|following) - broadcast.*");

    private Path data;
    private Jars jars;
    private List<Integer> ports;
    /** The way of each server to each other one; null to itself. */
    private SlowLink[][] links;
    private Asked client;

    private ZooKeeper(int servers) {
        super(servers);
    }

    /** So many servers, n1, n2, … */
    public static ZooKeeper of(int servers) {
        return new ZooKeeper(servers);
    }

    // ------------------------------------------------------------------ a client's requests

    /** Asks this server to let {@code path}, such as {@code "/x"}, have {@code value}; says the change's number, its epoch first. */
    public String write(String server, String path, String value) {
        return answer("write", server, path, value);
    }

    /** What {@code path} has in this server's own copy. */
    public String read(String server, String path) {
        return answer("read", server, path);
    }

    /** Waits until this server has all that the leader had when it was asked. */
    public String sync(String server, String path) {
        return answer("sync", server, path);
    }

    /** Who leads; "nobody" if no server says that it does within some seconds. */
    public String leader() {
        for (long end = System.nanoTime() + PATIENCE.toNanos(); client != null && System.nanoTime() < end;) {
            for (int i = 0; i < names().size(); i++) if (status(i).contains("Mode: leader")) return names().get(i);
            try {
                Thread.sleep(100);
            } catch (InterruptedException stopped) {
                throw Stop.pressed();
            }
        }
        return "nobody";
    }

    /** From now on what the others send to this server comes late. */
    public String slow(String server) {
        return hold(server, true);
    }

    /** What was held up arrives, and the server is as quick as the others. */
    public String quick(String server) {
        return hold(server, false);
    }

    private String hold(String server, boolean now) {
        if (client == null) return absent();
        int number = number(server);
        for (SlowLink link : links[number]) if (link != null) link.hold(now);
        return server + (now ? " hears the others late" : " hears the others at once");
    }

    private String answer(String verb, String server, String... words) {
        if (client == null) return absent();
        var all = new ArrayList<>(List.of(verb, Integer.toString(ports.get(PORTS * number(server)))));
        all.addAll(List.of(words));
        return client.answer(PATIENCE, all.toArray(String[]::new));
    }

    /** What the server says of itself: the documentation calls it "the four letter word srvr". */
    private String status(int server) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(PORTS * server)), 500);
            socket.setSoTimeout(500);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException silent) {
            return "";
        }
    }

    // ------------------------------------------------------------------ a product

    @Override int megabytes() {
        return 120 * names().size() + Jars.MEGABYTES;
    }

    @Override void prepare(Store store) throws Missing, IOException {
        jars = new Jars(store, "zookeeper-jars.txt", "zookeeper-" + VERSION, "ZooKeeperClient", "zookeeper-client.txt");
        data = store.shelf("zookeeper");
        int n = names().size();
        ports = Wires.free(PORTS * n);
        links = new SlowLink[n][n];
        for (int i = 0; i < n; i++) for (int j = 0; j < n; j++) if (i != j) links[i][j] = new SlowLink(ports.get(PORTS * j + 1));
        for (int i = 0; i < n; i++) {
            Path folder = Files.createDirectories(data.resolve(names().get(i)));
            Files.writeString(folder.resolve("myid"), Integer.toString(i + 1));
            Files.writeString(folder.resolve("zoo.cfg"), settings(i, folder));
        }
        client = new Asked(jars.command(List.of(), "distsys.wild.zookeeper.ZooKeeperClient", List.of()));
    }

    /** The keys are explained in the ZooKeeper Administrator's Guide, "Configuration Parameters". */
    private String settings(int member, Path folder) {
        var settings = new StringBuilder("""
                tickTime=1000
                initLimit=10
                syncLimit=12
                admin.enableServer=false
                dataDir=%s
                clientPortAddress=127.0.0.1
                clientPort=%d
                """.formatted(folder.toString().replace("\\", "\\\\"), ports.get(PORTS * member)));
        for (int j = 0; j < names().size(); j++) {
            int quorum = j == member ? ports.get(PORTS * j + 1) : links[member][j].port();
            settings.append("server.%d=127.0.0.1:%d:%d%n".formatted(j + 1, quorum, ports.get(PORTS * j + 2)));
        }
        return settings.toString();
    }

    @Override String title() {
        return "ZooKeeper " + VERSION;
    }

    @Override List<String> command(int member) {
        return jars.server(List.of("org.apache.zookeeper.server.quorum.QuorumPeer=info"),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                List.of(data.resolve(names().get(member)).resolve("zoo.cfg").toString()));
    }

    @Override Said read(int member, String line) {
        if (READY.matcher(line).matches()) return new Said(Word.READY, null, line);
        Matcher role = ROLE.matcher(line);
        if (!role.matches()) return null;
        return Said.news(switch (role.group(1)) {
            case "LOOKING" -> "looks for a leader";
            case "LEADING" -> "leads";
            default -> "follows";
        }, "", line);
    }

    @Override Map<String, String> ask(int member, Process running) {
        return Map.of();
    }

    @Override void cut(List<Integer> members, List<Process> running) {
        throw new UnsupportedOperationException("nobody can be cut off in ZooKeeper here; slow a server down, pause it, or kill it");
    }

    @Override void heal(List<Process> running) {}

    @Override void release() {
        if (client != null) client.end();
        client = null;
        if (links != null) for (SlowLink[] some : links) for (SlowLink link : some) if (link != null) link.close();
        links = null;
        Store.clear(data);
    }
}

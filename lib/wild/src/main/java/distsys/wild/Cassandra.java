package distsys.wild;

import distsys.wild.Said.Word;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cassandra. Each node is a JVM that takes most of 700 MB, and every key is on three nodes.
 *
 * {@snippet :
 * var cassandra = Cassandra.of(3);
 * var real = Wild.start(cassandra);
 * cassandra.write("n1", "QUORUM", "cart", "book");
 * real.kill("n3");
 * cassandra.read("n1", "ALL", "cart")
 * }
 *
 * <p>Nodes are told apart by their addresses: n1 is 127.0.0.1, n2 is 127.0.0.2. Linux has all of them, other systems only the first.
 *
 * <p>Each request returns within 30 s.
 */
public final class Cassandra extends Product {

    private static final String VERSION = "5.0.9";
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** gms/Gossiper.java, markDead and realMarkAlive. */
    private static final Pattern HOLDS = Pattern.compile(".*/127\\.0\\.0\\.(\\d+):\\d+ is now (UP|DOWN)");

    private final Map<String, String> held = new TreeMap<>();
    /** Which nodes take requests. Before that a node hears of others, too, but it is not there yet. */
    private final Set<Integer> ready = ConcurrentHashMap.newKeySet();
    private Path data;
    private Jars jars;
    private int port, door;
    private Asked client;

    private Cassandra(int nodes) {
        super(nodes);
    }

    /** So many nodes, n1, n2, … */
    public static Cassandra of(int nodes) {
        return new Cassandra(nodes);
    }

    /**
     * Asks this node to let {@code key} have {@code value}; says what has become of it.
     *
     * @param level how many replicas must have it: ONE, QUORUM, ALL, or another of Cassandra's consistency levels
     */
    public String write(String node, String level, String key, String value) {
        return answer("write", node, level, key, value);
    }

    /** What {@code key} has, as this node says when so many replicas have answered. */
    public String read(String node, String level, String key) {
        return answer("read", node, level, key);
    }

    private String answer(String verb, String node, String... words) {
        if (client == null) return absent();
        var all = new ArrayList<>(List.of(verb, address(number(node))));
        all.addAll(List.of(words));
        return client.answer(PATIENCE, all.toArray(String[]::new));
    }

    private static String address(int member) {
        return "127.0.0." + (member + 1);
    }

    // ------------------------------------------------------------------ a product

    @Override int megabytes() {
        return 700 * names().size() + Jars.MEGABYTES;
    }

    @Override void prepare(Store store) throws Missing, IOException {
        for (int i = 0; i < names().size(); i++) {
            try (var free = new ServerSocket(0, 1, InetAddress.getByName(address(i)))) {
                assert free.isBound();
            } catch (IOException unknown) {
                throw new Missing("this machine has no address " + address(i));
            }
        }
        jars = new Jars(store, "cassandra-jars.txt", "cassandra-" + VERSION, "ThreadAwareSecurityManager", "cassandra-shadow.txt");
        data = store.shelf("cassandra");
        List<Integer> free = Wires.free(2);
        door = free.getFirst();
        port = free.getLast();
        Files.writeString(data.resolve("logback.xml"), Store.resource("cassandra-logback.txt"));
        for (int i = 0; i < names().size(); i++) settings(i);
        var theirs = new Jars(store, "cassandra-client-jars.txt", "cassandra-client-4.19.3", "CassandraClient", "cassandra-client.txt");
        client = new Asked(theirs.command(List.of(), "distsys.wild.cassandra.CassandraClient", List.of(Integer.toString(port))));
    }

    /** The keys are explained in Cassandra's documentation, "cassandra.yaml file configuration". */
    private void settings(int member) throws IOException {
        Path folder = Files.createDirectories(data.resolve(names().get(member)));
        long token = Long.MIN_VALUE / names().size() * 2 * member - Long.MIN_VALUE / 2;
        Files.writeString(folder.resolve("cassandra.yaml"), """
                cluster_name: distsys
                initial_token: '%d'
                auto_bootstrap: false
                partitioner: org.apache.cassandra.dht.Murmur3Partitioner
                endpoint_snitch: SimpleSnitch
                commitlog_sync: periodic
                commitlog_sync_period: 1000ms
                commitlog_directory: %2$s/commitlog
                hints_directory: %2$s/hints
                saved_caches_directory: %2$s/caches
                cdc_raw_directory: %2$s/cdc
                data_file_directories: [ %2$s/data ]
                listen_address: %3$s
                rpc_address: %3$s
                native_transport_port: %4$d
                storage_port: %5$d
                read_request_timeout: 3000ms
                write_request_timeout: 3000ms
                seed_provider: [ { class_name: org.apache.cassandra.locator.SimpleSeedProvider,
                        parameters: [ { seeds: '127.0.0.1:%5$d' } ] } ]
                """.formatted(token, folder, address(member), port, door));
    }

    @Override String title() {
        return "Cassandra " + VERSION;
    }

    @Override List<String> command(int member) {
        ready.remove(member);
        Path folder = data.resolve(names().get(member));
        var flags = new ArrayList<>(List.of("-Xmx400m", "-Xss512k", "-Dlogback.configurationFile=" + data.resolve("logback.xml"),
                "-Dcassandra.config=" + folder.resolve("cassandra.yaml").toUri(), "-Dcassandra.storagedir=" + folder,
                "-Dcassandra-foreground=true", "-Dcassandra.superuser_setup_delay_ms=-1", "-Dcassandra.ring_delay_ms=1000",
                "-Dcassandra.skip_wait_for_gossip_to_settle=0"));
        try {
            for (String line : Store.resource("cassandra-flags.txt").lines().toList()) flags.addAll(List.of(line.split(" ")));
        } catch (IOException impossible) {
            throw new java.io.UncheckedIOException(impossible);
        }
        return jars.server(flags, "org.apache.cassandra.service.CassandraDaemon");
    }

    @Override Said read(int member, String line) {
        // service/CassandraDaemon.java, setup
        if (line.contains("Startup complete")) {
            ready.add(member);
            return new Said(Word.READY, null, line);
        }
        Matcher found = HOLDS.matcher(line);
        if (!found.matches()) return null;
        String whom = "n" + found.group(1);
        boolean up = found.group(2).equals("UP");
        synchronized (held) {
            held.put(names().get(member) + " " + whom, up ? "alive" : "dead");
        }
        return !ready.contains(member) ? null : new Said(up ? Word.ALIVE : Word.DEAD, whom, line);
    }

    @Override Map<String, String> ask(int member, Process running) {
        var mine = new TreeMap<String, String>();
        synchronized (held) {
            held.forEach((pair, what) -> {
                if (pair.startsWith(names().get(member) + " ")) mine.put(pair.substring(pair.indexOf(' ') + 1), what);
            });
        }
        return mine;
    }

    @Override void cut(List<Integer> members, List<Process> running) {
        throw new UnsupportedOperationException("nobody can be cut off in Cassandra here; pause a node, or kill it");
    }

    @Override void heal(List<Process> running) {}

    @Override void release() {
        if (client != null) client.end();
        client = null;
        Store.clear(data);
    }
}

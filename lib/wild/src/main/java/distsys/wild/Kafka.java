package distsys.wild;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Kafka. The brokers are n1, n2, …; the {@code controller} notices who is gone, and says who leads. Each of them is a JVM.
 *
 * {@snippet :
 * var kafka = Kafka.of(3);
 * var real = Wild.start(kafka);
 * kafka.create("jobs");
 * kafka.write("jobs", "Ann opens a page");
 * real.kill(kafka.leader("jobs")).run(seconds(6))
 * }
 *
 * <p>Who is silent for 3 s is dead here; Kafka's own setting says 9 s. One controller is the smallest cluster that can lose all brokers but
 * one and still say who is in sync; in production there are three or five, for one can be lost, too.
 *
 * <p>Each request returns within 10 s. You can kill the controller like any other member.
 */
public final class Kafka extends Product {

    private static final String VERSION = "4.3.1", CONTROLLER = "controller";
    private static final int MOST_REPLICAS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Pattern STATE = Pattern.compile("leader=(\\d+) isr=([\\d,]*)");
    /** The last word of the client's log on why it tries again: clients, producer/internals/Sender.java, completeBatch. */
    private static final Pattern WHY = Pattern.compile(".*Error: ([A-Z_]+).*");

    private final KafkaLog log;
    private Path data;
    private Jars jars;
    private List<Integer> ports;
    private Asked client;

    private Kafka(int brokers) {
        super(CONTROLLER, brokers);
        log = new KafkaLog(names());
    }

    /** So many brokers, and a controller. */
    public static Kafka of(int brokers) {
        return new Kafka(brokers);
    }

    // ------------------------------------------------------------------ a client's requests, each answered within 10 s

    /** Makes a topic of one partition, with three replicas, of which two must have a message before it counts as written. */
    public String create(String topic) {
        int replicas = Math.min(MOST_REPLICAS, names().size() - 1);
        return answer("create", topic, Integer.toString(replicas), "2");
    }

    /** Who leads the topic's partition, and which replicas are in sync. */
    public String state(String topic) {
        String answer = answer("state", topic);
        Matcher state = STATE.matcher(answer);
        if (!state.matches()) return answer;
        String inSync = Stream.of(state.group(2).split(",")).filter(n -> !n.isEmpty()).map(log::name).collect(Collectors.joining(", "));
        return (state.group(1).equals("0") ? "nobody" : log.name(state.group(1))) + " leads; in sync: " + inSync;
    }

    /** Who leads the topic's partition; "nobody" if nobody has come to lead it within 10 s. */
    public String leader(String topic) {
        for (long end = System.nanoTime() + PATIENCE.toNanos(); client != null && System.nanoTime() < end;) {
            Matcher state = STATE.matcher(answer("state", topic));
            String name = state.matches() && !state.group(1).equals("0") ? log.name(state.group(1)) : "nobody";
            // A broker that has heard nothing new still names the one that is gone.
            if (!name.equals("nobody") && !"dead".equals(log.held().get(name))) return name;
        }
        return "nobody";
    }

    /** Appends a message, and says at which offset it is, once all replicas that are in sync have it; else why not. */
    public String write(String topic, String message) {
        String answer = answer("write", topic, message);
        Matcher why = WHY.matcher(client == null ? "" : client.complaint());
        return answer.startsWith("offset") || !why.matches() ? answer : "refused for as long as its client tried: " + why.group(1);
    }

    /** All messages of the topic that a consumer is shown, each with its offset. */
    public String read(String topic) {
        return answer("read", topic);
    }

    private String answer(String... words) {
        if (client == null) return absent();
        return client.answer(PATIENCE, words);
    }

    // ------------------------------------------------------------------ a product

    @Override int megabytes() {
        return 150 * names().size() + Jars.MEGABYTES;
    }

    @Override void prepare(Store store) throws Missing, IOException {
        jars = new Jars(store, "kafka-jars.txt", "kafka-" + VERSION, "KafkaClient", "kafka-client.txt");
        data = store.shelf("kafka");
        ports = Wires.free(names().size());
        for (int i = 0; i < names().size(); i++) {
            Path folder = Files.createDirectories(data.resolve(names().get(i)));
            Files.writeString(folder.resolve("server.properties"), settings(i, folder));
            // What kafka-storage.sh format writes: without it a server takes the folder for that of a lost disk.
            Files.writeString(folder.resolve("meta.properties"), "version=1\ncluster.id=distsys-on-one-machine\nnode.id=" + i + "\n");
        }
        String brokers = ports.stream().skip(1).map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        client = new Asked(jars.command(List.of("org.apache.kafka.clients.producer=warn"), "distsys.wild.kafka.KafkaClient",
                List.of(brokers)));
    }

    /** The keys are explained in Kafka's documentation, "Broker Configs" and "KRaft". */
    private String settings(int member, Path folder) {
        String name = member == 0 ? "CONTROLLER" : "BROKER";
        return """
                process.roles=%s
                node.id=%d
                controller.quorum.voters=0@127.0.0.1:%d
                controller.listener.names=CONTROLLER
                listeners=%s://127.0.0.1:%d
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,BROKER:PLAINTEXT
                log.dirs=%s
                broker.session.timeout.ms=3000
                broker.heartbeat.interval.ms=500
                replica.lag.time.max.ms=5000
                log.cleaner.dedupe.buffer.size=4194304
                """.formatted(name.toLowerCase(java.util.Locale.ROOT), member, ports.getFirst(), name, ports.get(member),
                folder.toString().replace("\\", "\\\\")) + (member == 0 ? "" : "inter.broker.listener.name=BROKER\n");
    }

    @Override String title() {
        return "Kafka " + VERSION;
    }

    @Override List<String> command(int member) {
        return jars.server(List.of("kafka.server=info", "org.apache.kafka.controller=info",
                "org.apache.kafka.controller.ReplicationControlManager=debug"), "kafka.Kafka",
                List.of(data.resolve(names().get(member)).resolve("server.properties").toString()));
    }

    @Override Said read(int member, String line) {
        return log.read(member, line);
    }

    /** Only the controller holds others for anything: it says so in its log. */
    @Override Map<String, String> ask(int member, Process running) {
        return member == 0 ? log.held() : Map.of();
    }

    @Override void cut(List<Integer> members, List<Process> running) {
        throw new UnsupportedOperationException("nobody can be cut off in Kafka here; pause a member, or kill it");
    }

    @Override void heal(List<Process> running) {}

    @Override void release() {
        if (client != null) client.end();
        client = null;
        Store.clear(data);
    }
}

package distsys.wild;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * etcd, the key-value store behind Kubernetes, which keeps its copies equal by Raft. Each member is a process; its times are etcd's own: a
 * heartbeat each 100 ms, and 1 to 2 s without one before somebody stands for election.
 *
 * {@snippet :
 * var etcd = Etcd.of(3);
 * var real = Wild.start(etcd);
 * etcd.put("n1", "x", "1");
 * real.kill(etcd.leader()).run(seconds(4))
 * }
 *
 * <p>It is asked through its gateway for JSON, so that no jar is needed (etcd's documentation, "gRPC gateway").
 *
 * <p>Each request returns a value or a sentence within 2 s.
 */
public final class Etcd extends Product {

    private static final Pattern NUMBER = Pattern.compile("etcd Version: (\\d+\\.\\d+\\.\\d+)");
    /** A member tells another its own door in its first words: etcdserver/api/rafthttp, stream.go and util.go, setPeerURLsHeader. */
    private static final Pattern CALLER = Pattern.compile("(?i)X-PeerURLs: http://127\\.0\\.0\\.1:(\\d+)");
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final String NOT_HERE = "etcd does not run";

    private final boolean preVote;
    private final EtcdLog log;
    private Path program, data;
    private String version;
    private Wires wires;
    private List<Integer> gateways;
    private volatile boolean runs;

    private Etcd(int members, boolean preVote) {
        super(members);
        this.preVote = preVote;
        log = new EtcdLog(names());
    }

    /** So many members, n1, n2, … They do not ask for pre-votes, whatever the version's default is. */
    public static Etcd of(int members) {
        return new Etcd(members, false);
    }

    /** The same, and whoever wants to stand for election asks first if it would win. */
    public Etcd withPreVote() {
        return new Etcd(names().size(), true);
    }

    // ------------------------------------------------------------------ a client's requests

    /** Asks this member to let {@code key} have {@code value}; says what has become of it. */
    public String put(String member, String key, String value) {
        return answer(member, "kv/put", Map.of("key", coded(key), "value", coded(value)));
    }

    /** What {@code key} has, by a linearizable read: the member first makes sure that it has all that is committed. */
    public String get(String member, String key) {
        return answer(member, "kv/range", Map.of("key", coded(key)));
    }

    /** What {@code key} has in this member's own copy, which may be old: etcd calls it a serializable read. */
    public String getSerializable(String member, String key) {
        return answer(member, "kv/range", Map.of("key", coded(key), "serializable", true));
    }

    /** Who leads, as far as the first member that answers knows; "nobody" otherwise. */
    public String leader() {
        if (!runs) return "nobody";
        return IntStream.range(0, names().size()).mapToObj(this::status).map(s -> log.name(s.path("leader").asText()))
                .filter(name -> name != null).findFirst().orElse("nobody");
    }

    private static String coded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** In words: the value that was read, "done", or why not. */
    private String answer(String member, String what, Map<String, ?> request) {
        if (!runs) return NOT_HERE;
        int number = number(member);
        try {
            JsonNode answer = ask(number, what, request);
            if (what.endsWith("put")) return "done";
            JsonNode value = answer.path("kvs").path(0).path("value");
            return value.isMissingNode() ? "nothing" : new String(Base64.getDecoder().decode(value.asText()), StandardCharsets.UTF_8);
        } catch (Refused refused) {
            return "refused: " + refused.getMessage();
        } catch (SocketTimeoutException silent) {
            return "no answer within " + PATIENCE.toSeconds() + " s";
        } catch (IOException gone) {
            return "no answer: nobody listens";
        }
    }

    private JsonNode ask(int member, String what, Map<String, ?> request) throws IOException {
        if (Thread.interrupted()) throw Stop.pressed();
        return post(gateways.get(member), what, request);
    }

    /**
     * etcd 3.4 ends a refusal with a trailer (RFC 9112, section 7.1.2). The newer HttpClient asserts that there is none, so it fails in a
     * JVM with {@code -ea}: ChunkedBodyParser in jdk.internal.net.http.ResponseContent.
     */
    static JsonNode post(int port, String what, Map<String, ?> request) throws IOException {
        var call = (HttpURLConnection) URI.create(http(port) + "/v3/" + what).toURL().openConnection(Proxy.NO_PROXY);
        byte[] body = new ObjectMapper().writeValueAsBytes(request);
        call.setConnectTimeout((int) PATIENCE.toMillis());
        call.setReadTimeout((int) PATIENCE.toMillis());
        call.setRequestProperty("Connection", "close");              // a kept connection may lead to a member that has been killed since
        call.setFixedLengthStreamingMode(body.length);               // otherwise a failed request would be sent again, unasked
        call.setDoOutput(true);
        try {
            call.getOutputStream().write(body);
            int status = call.getResponseCode();
            InputStream answer = status == 200 ? call.getInputStream() : call.getErrorStream();
            return parsed(status, answer == null ? "{}" : new String(answer.readAllBytes(), StandardCharsets.UTF_8));
        } finally {
            call.disconnect();
        }
    }

    /** A member has answered, and does not do what it was asked. */
    static final class Refused extends IOException {
        private static final long serialVersionUID = 1;

        Refused(String why) {
            super(why);
        }
    }

    /**
     * The answer. Up to etcd 3.5 a refusal is {@code {"error": …}}, since 3.6 {@code {"code": …, "message": …}}: grpc-gateway,
     * runtime/errors.go, of version 1 (errorBody) and 2 (DefaultHTTPErrorHandler). The HTTP status tells in both.
     */
    static JsonNode parsed(int status, String body) throws IOException {
        JsonNode answer = new ObjectMapper().readTree(body);
        if (status != 200) throw new Refused(answer.path(answer.has("error") ? "error" : "message").asText());
        return answer;
    }

    /** What the member says of itself; nothing if it does not answer. */
    private JsonNode status(int member) {
        try {
            return ask(member, "maintenance/status", Map.of());
        } catch (IOException silent) {
            return new ObjectMapper().createObjectNode();
        }
    }

    // ------------------------------------------------------------------ a product

    @Override int megabytes() {
        return 30 * names().size();
    }

    @Override void prepare(Store store) throws Missing, IOException {
        program = store.onThePath("etcd");
        if (program == null) throw new Missing("there is no etcd on the PATH (Debian: apt install etcd-server)");
        version = Told.version(program, "--version", "etcd", NUMBER);
        data = store.shelf("etcd");
        wires = new Wires(names().size(), CALLER);
        gateways = Wires.free(names().size());
        runs = true;
    }

    @Override String title() {
        return "etcd " + version + (preVote ? " with pre-votes" : "");
    }

    private static String http(int port) {
        return "http://127.0.0.1:" + port;
    }

    @Override List<String> command(int member) {
        String name = names().get(member), all = IntStream.range(0, names().size())
                .mapToObj(i -> names().get(i) + "=" + http(wires.door(i))).collect(Collectors.joining(","));
        var command = new ArrayList<>(List.of(program.toString(), "--name", name, "--data-dir", data.resolve(name).toString(),
                "--initial-cluster", all, "--listen-peer-urls", http(wires.port(member)),
                "--initial-advertise-peer-urls", http(wires.door(member)),
                "--listen-client-urls", http(gateways.get(member)), "--advertise-client-urls", http(gateways.get(member)),
                "--logger", "zap", "--log-outputs", "stdout"));
        command.add("--pre-vote=" + preVote);                        // up to 3.4 the default is false, since then true: etcd, CHANGELOG-3.5
        return command;
    }

    @Override Said read(int member, String line) {
        return log.read(member, line);
    }

    /** Each knows who leads. */
    @Override Map<String, String> ask(int member, Process running) {
        JsonNode status = status(member);
        String leader = log.name(status.path("leader").asText());
        return leader == null ? Map.of() : Map.of(leader, "leader of term " + status.path("raftTerm").asText());
    }

    @Override void cut(List<Integer> members, List<Process> running) {
        wires.cut(members);
    }

    @Override void heal(List<Process> running) {
        wires.heal();
    }

    @Override void release() {
        runs = false;
        if (wires != null) wires.close();
        Store.clear(data);
    }
}

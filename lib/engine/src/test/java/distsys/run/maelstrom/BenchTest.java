package distsys.run.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import distsys.run.Distribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The bench, with a node that is a shell script")
class BenchTest {

    private static final Path SHELL = Path.of("/bin/sh");
    /** Reads init, answers it, reads one request. */
    private static final String BEGIN = "read line; echo '{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}'; read line; ";

    @TempDir Path folder;

    /** Asks once, and is done when it is answered. */
    private static final class OneQuestion implements Customer {
        private boolean done;
        private JsonNode answer;

        @Override public void wake(Desk desk) {
            desk.send("n0", JsonNodeFactory.instance.objectNode().put("type", "echo").put("msg_id", 1).put("echo", "x"));
        }

        @Override public void hear(Desk desk, String from, JsonNode body) {
            answer = body;
            done = true;
        }

        @Override public boolean isDone() {
            return done;
        }
    }

    @BeforeEach void needsAShell() {
        assumeTrue(Files.isExecutable(SHELL), "this system has no /bin/sh");
    }

    private Account run(OneQuestion customer, String script) throws Exception {
        return run(1, customer, script);
    }

    private Account run(int nodes, OneQuestion customer, String script) throws Exception {
        Distribution none = Distribution.constant(Duration.ZERO);
        var plan = new Plan(Plan.names(nodes), List.of(customer), none, List.of(), 1, Duration.ofMinutes(1), 100);
        return Bench.run(plan, List.of(SHELL.toString(), "-c", script), folder, _ -> { }, null);
    }

    @Test @DisplayName("carries a question and its answer, and counts them")
    void answers() throws Exception {
        var customer = new OneQuestion();
        Account account = run(customer, BEGIN + "echo '{\"dest\":\"c1\",\"body\":{\"in_reply_to\":1,\"type\":\"echo_ok\"},\"src\":\"n0\"}'; read line");
        assertEquals("", account.failure());
        assertEquals("echo_ok", customer.answer.path("type").asText());
        assertEquals(new Traffic(4, 4, 4, 4), account.traffic());
        assertEquals("EchoOk(inReplyTo=1)", account.trace().events().getLast().payload());
    }

    @Test @DisplayName("ends when the node dies, and shows its last lines")
    void dies() throws Exception {
        Account account = run(new OneQuestion(), BEGIN + "echo 'out of luck' >&2; exit 3");
        assertTrue(account.failure().startsWith("n0 ended with exit code 3"), account.failure());
        assertTrue(account.lastLines().contains("out of luck"), account.lastLines().toString());
    }

    @Test @DisplayName("explains Go's \"token too long\"")
    void tokenTooLong() throws Exception {
        String failure = run(new OneQuestion(), BEGIN + "echo '2025/01/01 12:00:00 bufio.Scanner: token too long' >&2; exit 1").failure();
        assertTrue(failure.startsWith("n0 ended with exit code 1") && failure.contains("64 KB"), failure);
        assertEquals("", KnownErrors.explanation(List.of("out of luck")));
    }

    @Test @DisplayName("names a data race, even if only the end of Go's report is among the last lines")
    void dataRace() throws Exception {
        String failure = run(new OneQuestion(), BEGIN + "echo 'Goroutine 11 (finished) created at:' >&2; exit 66").failure();
        assertTrue(failure.contains("Go found a data race"), failure);
        var survived = List.of("Goroutine 11 (running) created at:", "bufio.Scanner: token too long");
        assertTrue(KnownErrors.explanation(survived).contains("64 KB"));
    }

    @Test @DisplayName("ends when the node writes what is no message")
    void babbles() throws Exception {
        assertTrue(run(new OneQuestion(), BEGIN + "echo Hello; read line").failure().contains("that is not JSON, and stdout is for messages (log to stderr): Hello"));
        assertTrue(run(new OneQuestion(), BEGIN + "echo '{\"src\":\"n0\",\"dest\":\"n7\",\"body\":{\"type\":\"x\"}}'; read line").failure().contains("n7, which does not exist"));
        assertTrue(run(new OneQuestion(), BEGIN + "echo '{\"src\":\"n1\",\"dest\":\"n0\",\"body\":{\"type\":\"x\"}}'; read line").failure().contains("not its own name"));
    }

    private static String line(String src, String dest, String body) {
        return "echo '{\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":" + body + "}'; ";
    }

    private static final String ECHO_OK = "{\"type\":\"echo_ok\",\"in_reply_to\":1}";

    @Test @DisplayName("lets a node ask a service, and itself, before it answers init")
    void servicesFirst() throws Exception {
        var customer = new OneQuestion();
        String asks = "read line; " + line("n0", "lin-kv", "{\"type\":\"ts\"}") + "read answer; " + line("n0", "n0", "{\"news\":1}")
                + "read news; ";
        Account account = run(customer, asks + line("n0", "c0", "{\"type\":\"init_ok\",\"in_reply_to\":1}") + "read line; "
                + line("n0", "c1", ECHO_OK) + "read line");
        assertEquals("", account.failure());
        assertEquals("echo_ok", customer.answer.path("type").asText());
    }

    /**
     * n0 greets n1 as soon as it may. n1 takes its time before it answers init, and until then hears only what it has told itself. Once n1
     * has both the greeting and what n0 says later, it answers the client.
     */
    @Test @Tag("slow") @DisplayName("lets a node hear the others only once it has answered init")
    void othersLater() throws Exception {
        String first = line("n0", "c0", "{\"type\":\"init_ok\",\"in_reply_to\":1}") + line("n0", "n1", "{\"type\":\"hello\"}")
                + "read request; " + line("n0", "n1", "{\"type\":\"go\"}") + "read line";
        String second = "sleep 0.5; " + line("n1", "n1", "{\"type\":\"mine\"}") + "read line; "
                + "case \"$line\" in *mine*) ;; *) echo \"too early: $line\" >&2; exit 3;; esac; "
                + line("n1", "c0", "{\"type\":\"init_ok\",\"in_reply_to\":1}") + "read hello; read go; "
                + "case \"$hello$go\" in *hello*go*) ;; *) exit 4;; esac; " + line("n1", "c1", ECHO_OK) + "read line";
        String script = "read init; case \"$init\" in *'\"node_id\":\"n0\"'*) " + first + ";; *) " + second + ";; esac";
        var customer = new OneQuestion();
        Account account = run(2, customer, script);
        assertEquals("", account.failure(), account.lastLines().toString());
        assertEquals("echo_ok", customer.answer.path("type").asText());
    }

    @Test @DisplayName("lets a node pass a client's request on in the client's name, to itself or to a service, which answers the client")
    void inTheClientsName() throws Exception {
        var customer = new OneQuestion();
        Account account = run(customer, BEGIN + line("c1", "n0", "{\"again\":true}") + "read line; "
                + line("c1", "lin-tso", "{\"type\":\"ts\",\"msg_id\":1}") + "read line");
        assertEquals("", account.failure());
        assertEquals("{\"type\":\"ts_ok\",\"ts\":0,\"in_reply_to\":1}", customer.answer.toString());
    }

    @Test @DisplayName("sends nothing back for an error that a node sends to a service")
    void errorToAService() throws Exception {
        Account account = run(new OneQuestion(), BEGIN + line("n0", "lin-tso", "{\"type\":\"error\",\"code\":10}")
                + line("n0", "lin-tso", "{\"type\":\"ts\"}") + "read line; " + line("n0", "c1", ECHO_OK) + "read line");
        assertEquals("", account.failure());
        assertEquals(3, account.traffic().serversSent());
    }

    @Test @DisplayName("says what is wrong with an answer to init, and passes over what is none")
    void init() throws Exception {
        String wrong = run(new OneQuestion(), "read line; " + line("n0", "c0", "{\"type\":\"init_ok\",\"in_reply_to\":\"1\"}")
                + "read line").failure();
        assertTrue(wrong.contains("in_reply_to is the text \"1\", not the whole number 1"), wrong);
        String early = "read line; " + line("n0", "c0", "{\"type\":\"hello\"}")
                + line("n0", "c0", "{\"type\":\"init_ok\",\"in_reply_to\":1}");
        assertEquals("", run(new OneQuestion(), early + "read line; " + line("n0", "c1", ECHO_OK) + "read line").failure());
    }

    @Test @DisplayName("says in the middle of which line a node ended")
    void half() throws Exception {
        String failure = run(new OneQuestion(), BEGIN + "printf '{\"src\":\"n0'; exit 3").failure();
        assertTrue(failure.startsWith("n0 ended with exit code 3, before the run did, in the middle of a line: {\"src\":\"n0, "), failure);
    }

    @Test @Tag("slow") @DisplayName("ends a node that floods its output, its log or the network, and names the limit")
    void floods() throws Exception {
        String line = run(new OneQuestion(), BEGIN + "yes | tr -d '\\n'").failure();
        assertTrue(line.contains("16 MB"), line);
        String log = run(new OneQuestion(), BEGIN + "yes " + "x".repeat(10_000) + " >&2").failure();
        assertTrue(log.contains("has logged more than 64 MB"), log);
        String network = run(new OneQuestion(), BEGIN + line("n0", "n0", "{}").replace("echo", "yes")).failure();
        assertTrue(network.contains("floods the network"), network);
    }

    @Test @DisplayName("ends a node that answers its clients with nothing but empty lines")
    void emptyLines() throws Exception {
        var plan = new Plan(Plan.names(1), List.of(new OneQuestion(), new OneQuestion(), new OneQuestion()),
                Distribution.constant(Duration.ZERO), List.of(), 1, Duration.ofMinutes(1), 100);
        String failure = Bench.run(plan, List.of(SHELL.toString(), "-c", BEGIN + "echo; echo; cat >/dev/null"), folder, _ -> { }, null,
                Duration.ofMillis(100)).failure();
        assertTrue(failure.contains("has not said a word for 100 ms"), failure);
        assertEquals(Duration.ofSeconds(10), Silence.LIMIT);
    }

    @Test @Tag("slow") @DisplayName("quotes a silent node's warning about a loop")
    void loopWarning() throws Exception {
        String warning = "a handler is still running after 10,000,000 loop iterations (Slow.java, line 3)";
        var plan = new Plan(Plan.names(1), List.of(new OneQuestion(), new OneQuestion(), new OneQuestion()),
                Distribution.constant(Duration.ZERO), List.of(), 1, Duration.ofMinutes(1), 100);
        List<String> command = List.of(SHELL.toString(), "-c", BEGIN + "echo '" + warning + "' >&2; cat >/dev/null");
        String failure = Bench.run(plan, command, folder, _ -> { }, null, Duration.ofSeconds(3)).failure();
        assertTrue(failure.contains("asked it 3 times; " + warning), failure);
    }

    @Test @DisplayName("says so when the program cannot be started")
    void missing() {
        var plan = new Plan(Plan.names(1), List.of(new OneQuestion()), Distribution.constant(Duration.ZERO), List.of(), 1, Duration.ofMinutes(1), 100);
        String sentence = assertThrows(IllegalArgumentException.class, () -> Bench.run(plan, List.of(folder.resolve("nothing").toString()), folder, _ -> { }, null)).getMessage();
        assertTrue(sentence.contains("cannot be started"), sentence);
    }
}

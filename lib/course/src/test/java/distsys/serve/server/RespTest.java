package distsys.serve.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.replica.Calls;
import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.ClientRequest;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.algo.replica.Calls.Value;
import distsys.model.NodeId;
import distsys.serve.Fuzz;
import distsys.serve.files.Config;
import distsys.serve.launch.RedisClient;
import distsys.serve.wire.Ids;
import distsys.serve.wire.Packet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("Redis's protocol")
class RespTest {

    private final List<Call> calls = new ArrayList<>();
    private final Deque<String> replies = new ArrayDeque<>();
    private Optional<Answer> answer = Optional.of(new Value(""));
    private boolean isFull;
    private long now;
    private final List<Long> deadlines = new ArrayList<>();
    private Runnable whileWaiting = () -> { };
    private final Conversation.Store store = new Conversation.Store() {
        @Override public void call(Call call, long deadline, Consumer<Optional<Answer>> then) {
            calls.add(call);
            deadlines.add(Duration.ofNanos(deadline).toSeconds());
            whileWaiting.run();
            then.accept(answer);
        }

        @Override public boolean isFull() {
            return isFull;
        }

        @Override public long inputTime() {
            return now;
        }
    };
    private final Conversation conversation = new Conversation(store, "secret", replies::add);

    private void expect(String command, String start) {
        conversation.execute(List.of(command.split(" ")));
        assertEquals(1, replies.size());
        String reply = replies.remove();
        assertTrue(reply.startsWith(start), command + ": " + reply);
    }

    @Test void nothingReachesTheStoreWithoutThePassword() {
        expect("AUTH secre", "-WRONGPASS");
        expect("AUTH root secret", "-WRONGPASS");
        expect("HELLO 3 AUTH default wrong", "-WRONGPASS");
        expect("HELLO 3", "-NOAUTH");
        expect("SET k v", "-NOAUTH");
        assertEquals(List.of(), calls);
    }

    @Test void repliesInBothVersions() {
        expect("auth secret", "+OK");
        expect("GET k", "$-1");
        expect("HELLO 4", "-NOPROTO");
        expect("HELLO 3 SETNAME me AUTH default secret", "%7");
        expect("get k", "_");
        expect("SET k v NX", "-ERR wrong number of arguments for 'SET'");
        expect("del k", "-ERR unknown command 'DEL'");
        expect("a\r\n+OK", "-ERR unknown command 'A??+OK'");
        answer = Optional.of(new Value("x".repeat(64 << 10)));
        expect("APPEND k v", "-ERR a value may have");
        answer = Optional.empty();
        expect("SET k v", "-TIMEOUT");
        isFull = true;
        expect("SET k v", "-OOM");
        assertEquals(List.of(new Get("k"), new Get("k"), new Get("k"), new Put("k", "v")), calls);
    }

    @Test void tellsIoredisThatItIsReady() {
        expect("AUTH secret", "+OK");
        conversation.execute(List.of("info"));
        assertTrue(replies.remove().matches("(?s)\\$\\d+\r\n.*\r\nloading:0\r\n.*"));
    }

    @Test void refusesATransactionWholeAndThenGoesOn() {
        expect("AUTH secret", "+OK");
        expect("MULTI", "+OK");
        expect("SET k lost", "-ERR this store has no transactions");
        expect("EXEC", "-EXECABORT this store has no transactions");
        expect("MULTI", "+OK");
        expect("DISCARD", "+OK");
        expect("SET k v", "+OK");
        assertEquals(List.of(new Put("k", "v")), calls);
    }

    @Test void bothCallsOfAnAppendEndBeforeALibraryWouldResend() {
        whileWaiting = () -> now += Duration.ofSeconds(3).toNanos();
        expect("AUTH secret", "+OK");
        expect("APPEND k v", ":1");
        expect("CLIENT SETINFO LIB-NAME " + Resp.OWN_CLIENT, "+OK");
        expect("GET k", "$-1");
        assertEquals(List.of(4L, 4L, 6L + 10), deadlines);
    }

    @Test void appendsNothingForAClientThatHasGivenUp() {
        expect("AUTH secret", "+OK");
        conversation.hangUp();
        expect("APPEND k v", ":1");
        whileWaiting = () -> now += Duration.ofSeconds(2).toNanos();
        expect("APPEND k w", "-ERR the connection was closed");
        assertEquals(List.of(new Get("k"), new Calls.Append("k", "v"), new Get("k")), calls);
    }

    @Test void norLaterInAPipelineThatHasTimedOut() {
        expect("AUTH secret", "+OK");
        answer = Optional.empty();
        expect("GET k", "-TIMEOUT");
        conversation.hangUp();
        answer = Optional.of(new Value(""));
        expect("APPEND k v", "-ERR the connection was closed");
    }

    @Test void waitsForAWholeCommandAndRefusesOtherInputAtOnce() throws IOException {
        byte[] command = RedisClient.encode("SET", "", "a\r\nb");
        for (int end = 0; end < command.length; end++) assertNull(Resp.parse(ByteBuffer.wrap(command, 0, end)));
        assertEquals(List.of("SET", "", "a\r\nb"), Resp.parse(ByteBuffer.wrap(command)));
        for (String wrong : List.of("POST /", "*1\r\n$99999999999", "*-1\r\n", "*1\r\n*1\r\n", "*9000\r\n" + "$1\r\nx\r\n".repeat(3_000))) {
            assertThrows(ProtocolException.class, () -> Resp.parse(ISO_8859_1.encode(wrong)));
        }
    }

    @Test @Timeout(600) void survivesFuzzing() throws IOException {
        var valid = new ByteArrayOutputStream();
        for (String line : List.of("HELLO 3 AUTH default secret SETNAME x", "SET k v", "APPEND k w", "PING", "CLIENT SETINFO a b")) {
            valid.write(RedisClient.encode(line.split(" ")));
        }
        Fuzz.mutations(valid.toByteArray(), ProtocolException.class, in -> {
            var talk = new Conversation(store, "secret", replies::add);
            for (List<String> words = Resp.parse(in); words != null; words = Resp.parse(in)) {
                talk.execute(words);
                assertEquals(1, replies.size());
                replies.clear();
                calls.clear();
            }
        });
    }

    @Test void aSessionRepeatsItsRequestBeyondTheTimeoutAndIsNotLentOutMeanwhile() {
        var sent = new ArrayList<String>();
        var results = new ArrayList<Optional<Answer>>();
        var sessions = new Sessions(Config.local(20_000, 1, "id").getFirst(), 2, new Sessions.Network() {
            @Override public boolean reaches(int server) {
                return server != 1;
            }

            @Override public void request(NodeId client, int server, ClientRequest request) {
                sent.add(client + " #" + request.number() + " to n" + server);
            }
        });
        long late = Duration.ofSeconds(10).toNanos();
        sessions.call(new Get("k"), late, results::add);
        sessions.advance(0);
        sessions.call(new Get("k"), 2 * late, results::add);
        sessions.advance(late);
        sessions.receive(new Packet(NodeId.of(2), Ids.client(0, 2, 0), 0, 0, 0, new ClientReply(1, new Value("late"))), late);
        sessions.call(new Get("k"), 2 * late, results::add);
        sessions.advance(late);
        assertEquals(List.of("c0.2.0 #1 to n0", "c0.2.0 #1 to n2", "c0.2.1 #1 to n2", "c0.2.0 #2 to n2"), sent);
        assertEquals(List.of(Optional.empty()), results);

        // As after a pause, during which the client has given up.
        sent.clear();
        sessions.call(new Get("k"), 2 * late, results::add);
        sessions.call(new Put("k", "too late"), late, results::add);
        sessions.advance(late);
        assertEquals(List.of("c0.2.2 #1 to n2"), sent);
        assertEquals(List.of(Optional.empty(), Optional.empty()), results);
    }
}

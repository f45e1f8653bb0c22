package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("etcd's answer")
class EtcdAnswerTest {

    @Test
    @DisplayName("is a refusal in the form of each version, never taken for an answer")
    void refusals() {
        assertRefused("etcdserver: leader changed", "{\"error\": \"etcdserver: leader changed\", \"code\": 14}");
        assertRefused("etcdserver: leader changed", "{\"code\": 14, \"message\": \"etcdserver: leader changed\", \"details\": []}");
    }

    @Test
    @DisplayName("is a refusal if it ends with a trailer, as in etcd 3.4")
    void trailer() throws IOException {
        String body = "{\"error\": \"etcdserver: no leader\"}";
        String response = "HTTP/1.1 503 Service Unavailable\r\nTrailer: Kind\r\nTransfer-Encoding: chunked\r\n\r\n"
                + Integer.toHexString(body.length()) + "\r\n" + body + "\r\n0\r\nKind: application/grpc\r\n\r\n";
        try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> answerOnce(server, response));
            var refused = assertThrows(Etcd.Refused.class, () -> Etcd.post(server.getLocalPort(), "kv/put", Map.of()));
            assertEquals("etcdserver: no leader", refused.getMessage());
        }
    }

    private static void answerOnce(ServerSocket server, String response) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
            client.getInputStream().readAllBytes();                  // closing with the request unread would reset the connection
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void assertRefused(String why, String body) {
        assertEquals(why, assertThrows(Etcd.Refused.class, () -> Etcd.parsed(503, body)).getMessage());
    }

    @Test
    @DisplayName("is what it holds otherwise")
    void answers() throws IOException {
        assertEquals(7, Etcd.parsed(200, "{\"header\": {\"revision\": 7}}").path("header").path("revision").asInt());
    }
}

package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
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
    @DisplayName("is a refusal even if an HTTP trailer follows it")
    void trailer() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> refuse(server));
            URI address = URI.create("http://127.0.0.1:" + server.getLocalPort());
            var refused = assertThrows(Etcd.Refused.class, () -> Etcd.posted(address, new byte[] {'{', '}'}, Duration.ofMinutes(2)));
            assertEquals("no", refused.getMessage());
        }
    }

    private static void refuse(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write(String.join("\r\n", "HTTP/1.1 400 Bad Request", "Trailer: Note", "Transfer-Encoding: chunked",
                    "", "e", "{\"error\":\"no\"}", "0", "Note: x", "", "").getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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

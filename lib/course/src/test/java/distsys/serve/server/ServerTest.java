package distsys.serve.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.serve.Stores;
import distsys.serve.files.Config;
import distsys.serve.files.Secrets;
import distsys.serve.launch.RedisClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A real server") @Tag("slow") @Timeout(120)
class ServerTest {

    @TempDir Path place;
    private SteppedCluster cluster;

    @AfterEach void stop() throws IOException {
        cluster.close();
    }

    @Test void sendsNothingBeforeItsForceHasReturned() throws Exception {
        // No Raft, so that no election decides who syncs. It even sends first, which the server must hold back too.
        cluster = new SteppedCluster(place, Stores.of("", """
                class MyStore extends Replica<Object> {
                    protected void begin() {}
                    protected void hear(NodeId from, Object message) {
                        if (!from.equals(id())) return;
                        disk().write("key", message);
                        disk().sync();
                    }
                    protected int propose(Object command) { return 0; }
                    protected void request(NodeId client, Object request) {
                        broadcast("promise");
                        send(client, new ClientReply(1, new Done()));
                        send(id(), "sync again in the turn that passes the reply on");
                        disk().write("key", request);
                        disk().sync();
                    }
                }"""));
        cluster.runUntil(() -> cluster.reports.containsAll(List.of("n0 ready", "n1 ready", "n2 ready")) && cluster.isConnected());
        try (var client = new Socket(Config.LOOPBACK, cluster.configs.getFirst().port())) {
            client.getOutputStream().write(RedisClient.encode("AUTH", Secrets.password(cluster.folder)));
            cluster.serve(() -> client.getInputStream().readNBytes(5));
            var forces = new AtomicInteger();
            cluster.duringForce = server -> {
                if (server != 0 || forces.incrementAndGet() > 2) return;
                for (int turn = 0; turn < 20; turn++) cluster.turnExcept(server);
                if (forces.get() == 1) assertFalse(cluster.hasHeard(1, "promise") || cluster.hasHeard(2, "promise"));
                assertEquals(0, assertDoesNotThrow(() -> client.getInputStream().available()));
            };
            client.getOutputStream().write(RedisClient.encode("SET", "k", "v"));
            cluster.runUntil(() -> forces.get() >= 2);      // before anything consumes the reply
            assertEquals("+OK\r\n", new String(cluster.serve(() -> client.getInputStream().readNBytes(5)), UTF_8));
            cluster.runUntil(() -> cluster.hasHeard(1, "promise") && cluster.hasHeard(2, "promise"));
        }
    }

    @Test void answersAtEveryServerAndEndsConnectionsThatItCannotServe() throws Exception {
        cluster = new SteppedCluster(place, Stores.reference());
        assertEquals(List.of("+OK", ":6"), cluster.call(0, "SET k tea", "APPEND k é!"));
        assertTrue(cluster.call(1, "MULTI", "SET k lost", "EXEC").getLast().startsWith("-EXECABORT this store has no transactions"));
        assertEquals(List.of("-ERR Protocol error: a command may have at most 16 KB"), cluster.call(1, "SET k " + "x".repeat(100_000)));
        var strangers = new ArrayList<Socket>();
        for (int i = 0; i < Clients.MAX_CLIENTS; i++) {
            strangers.add(new Socket(Config.LOOPBACK, cluster.configs.get(2).port()));
            cluster.turnExcept(-1);
        }
        assertEquals(List.of("$6", "teaé!"), cluster.call(2, "GET k"));
        assertEquals(-1, strangers.getFirst().getInputStream().read());
        for (Socket stranger : strangers) stranger.close();
        for (Path secret : List.of(cluster.folder.password(), cluster.folder.key())) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)));
        }
        cluster.kill(2);
        Files.delete(cluster.folder.server(2).resolve("disk"));
        assertTrue(assertThrows(IOException.class, () -> cluster.start(2)).getMessage().contains("has forgotten its votes"));
    }

    @Test void refusesPeersWithOtherCodeAnotherKeyOrNoCertificate() throws Exception {
        cluster = new SteppedCluster(place, Stores.reference());
        Config last = cluster.configs.getLast();
        cluster.kill(2);

        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(cluster.folder.key().toFile(), "not-a-secret".toCharArray()));
        var anonymous = SSLContext.getInstance("TLSv1.3");
        anonymous.init(null, trust.getTrustManagers(), null);
        assertEquals(0, exchange(anonymous, new byte[4]));
        awaitReport("n0 refused a peer, because it does not have the same peers.key");
        exchange(Secrets.tls(cluster.folder), new byte[] {127, 0, 0, 0});
        awaitReport("n0 refused a peer, because it sent a frame of more than 64 MB");

        cluster.start(new Config(2, last.peers(), last.port(), 1, "other"));
        awaitReport("n2 refused n0, because it runs different code");
        cluster.kill(2);
        Files.delete(cluster.folder.key());
        Secrets.create(cluster.folder);
        cluster.start(2);
        awaitReport("n2 refused n0, because it does not have the same peers.key");
        assertEquals(List.of("+OK"), cluster.call(0, "SET k v"));
    }

    private void awaitReport(String line) {
        cluster.runUntil(() -> cluster.reports.contains(line));
    }

    /** Sends bytes to n0's port for peers, and counts those that come back before it hangs up. */
    private int exchange(SSLContext tls, byte[] bytes) throws Exception {
        return cluster.serve(() -> {
            var received = new ByteArrayOutputStream();
            try (Socket socket = tls.getSocketFactory().createSocket(Config.LOOPBACK, cluster.configs.getFirst().address(0).getPort())) {
                socket.getOutputStream().write(bytes);
                socket.getInputStream().transferTo(received);
            } catch (IOException reset) {
                // Hanging up takes either form.
            }
            return received.size();
        });
    }
}

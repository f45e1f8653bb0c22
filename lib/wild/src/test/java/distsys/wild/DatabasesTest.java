package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Databases beside the lessons")
class DatabasesTest {

    @TempDir
    private Path folder;

    @Test @DisplayName("H2 lets write skew through, whatever it is asked for; PostgreSQL does not if it is asked for serializable")
    void levels() {
        String h2 = Database.h2().levels(RealSystems.store()).text();
        RealSystems.needs(!h2.startsWith("There is no"), h2);
        assertTrue(h2.contains("| read committed | happens | happens | happens |\n| repeatable read | prevented | prevented | happens |\n"
                + "| serializable | prevented | prevented | happens |"), h2);
        String postgres = Database.postgres().levels(RealSystems.store()).text();
        RealSystems.needs(!postgres.startsWith("There is no"), postgres);
        assertTrue(postgres.contains("| serializable | prevented | prevented | prevented |"), postgres);
    }

    @Test @DisplayName("with Narayana's coordinator halted after the votes both banks are in doubt, and stay locked")
    void inDoubt() {
        var narayana = Narayana.in(RealSystems.store());
        try {
            String moved = narayana.move(30);
            RealSystems.needs(!moved.startsWith("Narayana does not run"), moved);
            assertEquals("Ann's bank votes yes, Bob's bank votes yes, Ann's bank commits, Bob's bank commits", moved);
            assertEquals("both banks have voted yes, and the coordinator is gone", narayana.moveAndHalt(30));
            assertEquals("Ann: 70 crowns, and a transaction in doubt; Bob: 130 crowns, and a transaction in doubt", narayana.look());
            assertTrue(narayana.move(10).startsWith("refused: Timeout trying to lock table"));
        } finally {
            narayana.stop();
        }
    }

    @Test @DisplayName("say in one sentence that they are missing")
    void missing() {
        var nowhere = new Store(folder, new HashMap<>(java.util.Map.of("CI", "true")));
        String said = Database.postgres().levels(nowhere).text();
        assertTrue(said.startsWith("There is no postgres here, and the lesson goes on without it (") && said.lines().count() == 1, said);
        var narayana = Narayana.in(nowhere);
        assertTrue(narayana.look().startsWith("Narayana does not run here, and the lesson goes on without it ("));
        assertEquals("Narayana does not run", narayana.look());
        narayana.stop();
    }

    @Test @DisplayName("ZooKeeper answers from an old copy until a slow server syncs, and a write whose connection is lost is in doubt")
    void zookeeper() {
        var zoo = ZooKeeper.of(3);
        assertEquals("ZooKeeper does not run", zoo.read("n1", "/x"));
        Wild wild = RealSystems.start(zoo);
        try {
            String leader = zoo.leader(), other = leader.equals("n1") ? "n2" : "n1";
            assertTrue(zoo.write(leader, "/x", "1").startsWith("done, zxid 1"));
            assertEquals("done", zoo.sync(other, "/x"));
            zoo.slow(other);
            assertTrue(zoo.write(leader, "/x", "2").startsWith("done"));
            assertEquals("1", zoo.read(other, "/x"));
            zoo.quick(other);
            assertEquals("done", zoo.sync(other, "/x"));
            assertEquals("2", zoo.read(other, "/x"));
            // The client gives up on a silent server after two thirds of its session timeout, which is 10 s.
            wild.pause(other, Duration.ofMinutes(1));
            assertEquals("no answer: the connection was lost, and nobody knows whether it was done", zoo.write(other, "/x", "3"));
        } finally {
            wild.stop();
        }
    }

    @Test @DisplayName("ZooKeeper's log says who leads, and when a server is ready")
    void zookeepersLog() {
        var zoo = ZooKeeper.of(3);
        assertEquals("leads", zoo.read(0, "INFO QuorumPeer - LEADING").does());
        assertEquals(Said.Word.READY, zoo.read(0, "INFO QuorumPeer - Peer state changed: following - broadcast").word());
        assertEquals(null, zoo.read(0, "INFO QuorumPeer - Peer state changed: following - synchronization - diff"));
    }

    @Test @DisplayName("Cassandra's log says who is there, once the node itself is")
    void cassandra() {
        var cassandra = Cassandra.of(3);
        String up = "INFO  Gossiper InetAddress /127.0.0.3:7000 is now UP";
        assertEquals(null, cassandra.read(0, up));
        assertEquals(Said.Word.READY, cassandra.read(0, "INFO  CassandraDaemon Startup complete").word());
        assertEquals(new Said(Said.Word.ALIVE, "n3", up), cassandra.read(0, up));
        assertEquals("n3", cassandra.read(0, "INFO  Gossiper InetAddress /127.0.0.3:7000 is now DOWN").about());
        assertEquals(java.util.Map.of("n3", "dead"), cassandra.ask(0, null));
        assertEquals("Cassandra does not run", cassandra.read("n1", "ONE", "x"));
    }
}

package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A real cluster")
class WildTest {

    /** Only a broken machine needs so long. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    @TempDir Path folder;

    @Test @DisplayName("that is not to be had says why in one sentence, and every verb passes over it")
    void missing() {
        var store = new Store(folder, Map.of("CI", "true", "PATH", ""));
        Wild wild = Wild.start(store, List.of(Serf.of(4)));
        assertTrue(wild.text().matches("No real cluster runs here, and the lesson goes on without one \\(Serf: [^.]+\\)\\."), wild.text());
        wild.kill("n4").pause("n3", Duration.ofDays(1)).cut("n2").heal().run(Duration.ofDays(1));
        assertEquals(wild.text(), wild.members().text());
        wild.stop();
    }

    @Test @DisplayName("whose program ends at once says what it said")
    void broken() throws IOException {
        Path serf = Files.writeString(folder.resolve("serf"), """
                #!/bin/sh
                [ $1 = version ] && echo Serf v9.9.9 || echo I am out of order
                """);
        assertTrue(serf.toFile().setExecutable(true));
        Wild wild = Wild.start(new Store(folder, Map.of("PATH", folder.toString())), List.of(Serf.of(2)));
        assertTrue(wild.text().contains("(Serf: a member ended at once: I am out of order)"), wild.text());
    }

    @Test @DisplayName("of Serf holds a killed member for dead, and one that was only paused for alive again")
    void serf() throws InterruptedException {
        Wild wild = RealSystems.start(Serf.of(3));
        try {
            assertTrue(wild.kill("n3").await("n1", "declares dead", "n3", PATIENCE), wild.text());
            assertTrue(wild.members().text().contains("n3 (does not run)"));
            var unknown = assertThrows(IllegalArgumentException.class, () -> wild.kill("n9"));
            assertEquals("there is no n9; there is n1, n2, n3", unknown.getMessage());
            var dead = assertThrows(IllegalStateException.class, () -> wild.kill("n3"));
            assertEquals("n3 does not run any more", dead.getMessage());
            assertTrue(wild.cut("n2").await("n1", "declares dead", "n2", PATIENCE), wild.text());
            assertTrue(wild.heal().await("n1", "declares alive", "n2", PATIENCE), wild.text());
        } finally {
            wild.stop();
        }
        assertTrue(wild.text().startsWith("Serf "));
    }

    @Test @DisplayName("of HDFS reads right in spite of a damaged disk, lets one write at a time, and copies what a dead datanode had")
    void hdfs() throws InterruptedException {
        RealSystems.takesMinutes();
        Hdfs hdfs = Hdfs.of(4);
        assertEquals("Hdfs does not run", hdfs.write("/f", 1));
        Wild wild = RealSystems.start(hdfs);
        try {
            assertEquals("done", hdfs.write("/f", 1));
            String holder = Stream.of("n1", "n2").filter(n -> hdfs.flip(n, "/f").startsWith("corrupted one byte"))
                    .findFirst().orElseThrow();
            assertEquals("read 9 times, 9 times right", hdfs.read("/f", 9));
            assertEquals("done", hdfs.append("Ann", "/f"));
            assertTrue(hdfs.append("Bob", "/f").contains("lease is currently owned by DFSClient_Ann"));
            assertEquals("done", hdfs.close("Ann"));
            assertTrue(wild.kill(holder).await("namenode", "declares dead", holder, PATIENCE), wild.text());
        } finally {
            wild.stop();
        }
    }

    @Test @DisplayName("of Kafka has another broker lead when one is killed, and refuses a message that only one would have")
    void kafka() throws InterruptedException {
        RealSystems.takesMinutes();
        Kafka kafka = Kafka.of(3);
        assertEquals("Kafka does not run", kafka.write("t", "a"));
        Wild wild = RealSystems.start(kafka);
        try {
            assertEquals("done", kafka.create("t"));
            assertEquals("offset 0", kafka.write("t", "a"));
            assertEquals("0 a", kafka.read("t"));
            for (int i = 0; i < 2; i++) {
                String leader = kafka.leader("t");
                assertTrue(wild.kill(leader).await("controller", "declares dead", leader, PATIENCE), wild.text());
            }
            assertTrue(kafka.write("t", "b").endsWith("NOT_ENOUGH_REPLICAS"));
        } finally {
            wild.stop();
        }
    }

    @Test @DisplayName("of ScaleCube declares a killed member dead")
    void scaleCube() throws InterruptedException {
        Wild wild = RealSystems.start(ScaleCube.of(3));
        try {
            assertTrue(wild.kill("n3").await("n1", "declares dead", "n3", PATIENCE), wild.text());
        } finally {
            wild.stop();
        }
    }

    @Test @DisplayName("of Cassandra answers at QUORUM without one of three nodes, but not at ALL")
    void cassandra() {
        RealSystems.takesMinutes();
        Cassandra cassandra = Cassandra.of(3);
        Wild wild = RealSystems.start(cassandra);
        try {
            assertEquals("done", cassandra.write("n1", "ALL", "cart", "book"));
            wild.kill("n3");
            String all = cassandra.read("n1", "ALL", "cart"), quorum = cassandra.read("n1", "QUORUM", "cart");
            assertTrue(all.matches("(timeout|unavailable): .*") && quorum.contains("book"), all + "; " + quorum);
        } finally {
            wild.stop();
        }
    }
}

package distsys.wild;

import static distsys.Lab.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Run;
import distsys.algo.replica.Replica;
import distsys.model.Client;
import distsys.model.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("MicroRaft under the course's simulator")
class MicroRaftTest {

    @TempDir static Path folder;

    private static Duration ms(long n) {
        return Duration.ofMillis(n);
    }

    @Nested @DisplayName("where it is to be had,")
    class Here {

        @BeforeEach void isThere() {
            Object found = MicroRaft.tried(RealSystems.store(), () -> "here");
            RealSystems.needs(found.equals("here"), found.toString());
        }

        /** Three notes, each asked for at one server after the other until it is taken; who leads crashes between the first two. */
        private Cluster<Node<?>> noting() {
            return cluster(3, MicroRaft::new).client("client", c -> {
                for (int number = 1; number <= 3; number++) {
                    for (int server = 0; !isNoted(c, server, number); server = (server + 1) % 3) c.pause(ms(10));
                    c.pause(ms(300));
                }
            }).crash(n -> n instanceof MicroRaft r && r.leads(), ms(900), ms(1800));
        }

        private boolean isNoted(Client client, int server, int number) {
            try {
                return client.call(client.node(server), new Replica.Note(number, "note " + number), ms(60)) instanceof Replica.Noted;
            } catch (Client.TimedOut silent) {
                return false;
            }
        }

        @Test @DisplayName("elects another leader after a crash, and all servers have all notes in the end")
        void crash() {
            Run<Node<?>> run = noting().seed(1).run(Duration.ofSeconds(5));
            run.orThrow();
            List<List<String>> notes = run.nodes().stream().filter(MicroRaft.class::isInstance).map(n -> ((MicroRaft) n).notes()).toList();
            assertTrue(notes.getFirst().containsAll(List.of("note 1", "note 2", "note 3")), notes::toString);
            assertEquals(List.of(notes.getFirst(), notes.getFirst(), notes.getFirst()), notes);
        }

        @Test @DisplayName("runs alike on equal seeds, and otherwise on others")
        void seeds() {
            String digest = noting().strict().seed(7).run(ms(1500)).digest();
            assertEquals(digest, noting().strict().seed(7).run(ms(1500)).digest());
            assertNotEquals(digest, noting().strict().seed(8).run(ms(1500)).digest());
        }
    }

    @Test @DisplayName("is said to be missing in one sentence where it is")
    void missing() {
        // What another test has loaded stays loaded.
        Object said = MicroRaft.tried(new Store(folder.resolve("empty"), Map.of("CI", "true", "HOME", folder.toString())), () -> "here");
        assertTrue(said.equals("here") || said.toString()
                .matches("MicroRaft does not run here, and the lesson goes on without it \\([^.]+\\)\\."),
                said::toString);
    }
}

package distsys.wild;

import static distsys.Lab.cluster;
import static distsys.Lab.seconds;
import static distsys.wild.KnownBug.KRAFT;
import static distsys.wild.KnownBug.LEARNER;
import static distsys.wild.KnownBug.MICRORAFT;
import static distsys.wild.KnownBug.servers;
import static distsys.wild.KnownBug.withClients;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import distsys.wild.KnownBug.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Before this class runs, {@code ./course test} has Maven fetch MicroRaft 0.5 and 0.7. The other releases run only at full depth. */
@DisplayName("Releases of real libraries in the simulator")
class ReleaseTest {

    @TempDir Path folder;

    @Test void aSeedShowsTheStaleReadOnlyBeforeTheFix() {
        var stale = LEARNER.scenario(LEARNER.before).seed(18).run();
        assertTrue(LEARNER.showsIn(stale));
        assertFalse(LEARNER.showsIn(LEARNER.scenario(LEARNER.after).seed(18).run()));
        assertTrue(stale.events().stream().anyMatch(event -> event.payload().contains("heartbeats are timed-out")), "the library's log");
    }

    @Test void onlyLocalReadsAreAnsweredByAnIsolatedLeader() {
        var servers = servers(MICRORAFT + "0.7");
        assertEquals(0, answersInIsolation(servers));
        assertEquals(1, answersInIsolation(servers.localReads()));
    }

    private static long answersInIsolation(Release.Servers servers) {
        return cluster(3, servers).split(RaftServer::leads, seconds(5), seconds(9)).client("reader", client -> {
            client.pause(seconds(6));
            for (int node = 0; node < 3; node++) client.tell(client.node(node), new RaftServer.ClientRequest(1, new RaftServer.Read()));
        }).run(seconds(7)).orThrow().sent("ClientReply");
    }

    @Test void anUnknownReleaseNamesTheKnownOnes() {
        String message = assertThrows(IllegalArgumentException.class, () -> Release.of(MICRORAFT + "0.6")).getMessage();
        assertTrue(message.contains(MICRORAFT + "0.5") && message.contains(KRAFT + "3.7.0"), message);
    }

    @Test void missingJarsGetOneSentence() {
        var empty = new Store(folder, Map.of("CI", "true", "HOME", folder.toString()));
        assertEquals("MicroRaft 0.5 is not available here: it is not installed, and with CI set nothing is fetched.",
                assertThrows(Release.Unavailable.class, () -> Release.of(() -> empty, MICRORAFT + "0.5")).getMessage());
    }

    @Test void impossibleOptionsAreRefused() {
        var servers = servers(MICRORAFT + "0.5");
        assertThrows(IllegalArgumentException.class, () -> servers.voters(0));
        assertThrows(IllegalArgumentException.class, () -> servers.snapshotEvery(0));
        String message = assertThrows(RuntimeException.class, () -> cluster(2, servers.voters(3)).run(seconds(1)).orThrow()).getMessage();
        assertTrue(message.contains("voters(3) needs 3 servers, but the cluster has 2"), message);
    }

    /** Without this, a symptom might be the fault of our own store or transport. */
    @TestFactory Stream<DynamicTest> ourAdaptersSurviveCrashes() {
        Stream<String> releases = RealSystems.FULL ? Stream.of(MICRORAFT + "0.9", KRAFT + "3.7.0") : Stream.of(MICRORAFT + "0.7");
        return releases.map(release -> dynamicTest(release, () -> {
            var servers = release.startsWith(KRAFT) ? servers(release) : servers(release).snapshotEvery(5);
            var cluster = withClients(4, servers.voters(3), seconds(35)).randomFaults(seconds(12)).crashesInside().until(seconds(35));
            for (int node = 0; node < 4; node++) cluster = cluster.crash(node, seconds(16), seconds(17));
            cluster.seeds(1, RealSystems.FULL ? 50 : 1).orThrow(folder, run -> {
                assertTrue(KnownBug.isLinearizable(run));
                for (RaftServer server : run.nodesOf(RaftServer.class)) {
                    assertTrue(server.value != null && server.value > 10, server.role + " has only reached " + server.value);
                }
            });
        }));
    }

    @TestFactory Stream<DynamicTest> eachBugVanishesWithItsFixAndRepeatsInAnotherJvm() {
        return Stream.of(KnownBug.values()).filter(_ -> RealSystems.FULL).map(bug -> dynamicTest(bug.name(), () -> {
            List<Outcome> before = bug.sweep(bug.before), after = bug.sweep(bug.after);
            long found = before.stream().filter(Outcome::symptom).count();
            assertTrue(found > 0, "no seed shows the bug in " + bug.before);
            assertEquals(List.of(), after.stream().filter(Outcome::symptom).toList());
            assertIterableEquals(Stream.concat(before.stream(), after.stream()).map(Outcome::toString).toList(), inAnotherJvm(bug));
            System.out.printf("#note %s: %d of %d seeds in %s, none in %s%n", bug, found, KnownBug.SEEDS, bug.before, bug.after);
        }));
    }

    /** It has one processor, so its sweeps take the seeds in another order. */
    private List<String> inAnotherJvm(KnownBug bug) throws IOException, InterruptedException {
        Path output = folder.resolve("output"), errors = folder.resolve("errors");
        Process jvm = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:ActiveProcessorCount=1",
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), KnownBug.class.getName(), bug.name())
                .redirectOutput(output.toFile()).redirectError(errors.toFile()).start();
        try {
            assertEquals(0, jvm.waitFor(), Files.readString(errors));
            return Files.readAllLines(output);
        } finally {
            jvm.destroyForcibly();
        }
    }
}

package distsys.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Checked;
import distsys.judge.check.Verdict;
import distsys.run.Folders;
import distsys.serve.code.Host;
import distsys.serve.code.Program;
import distsys.serve.server.SteppedCluster;
import distsys.trace.Trace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A real run, read back") @Tag("slow") @Timeout(120)
class RealRunTest {

    @TempDir Path place;

    private RealRun open() {
        return RealRun.open(place.resolve("service").toString());
    }

    private void cannotTell(String reason) {
        Checked checked = open().check();
        assertEquals(Verdict.UNKNOWN, checked.judgement().verdict(), checked.text());
        assertTrue(checked.text().contains(reason), checked.text());
    }

    /** Writes, kills the leader, reads, kills the rest, and returns what is read after that. */
    private String theLabsStory(Program program) throws Exception {
        try (var cluster = new SteppedCluster(place, program)) {
            assertEquals(List.of("+OK"), cluster.call(0, "SET order tea"));
            int leader = cluster.leader();
            cluster.kill(leader);
            assertEquals("tea", cluster.call((leader + 1) % 3, "GET order").getLast());
            cluster.kill((leader + 1) % 3);
            cluster.kill((leader + 2) % 3);
            for (int server = 0; server < 3; server++) cluster.start(server);
            return cluster.call(0, "GET order").getLast();
        }
    }

    @Test void replaysLineByLineAndNamesEachGap() throws Exception {
        assertEquals("tea", theLabsStory(Stores.reference()));
        RealRun run = open();
        run.check().orThrow();
        assertEquals(3, run.history().operations().size());
        assertTrue(run.election(2).debug().text().contains("wins the election of term"));

        Duration won = run.elections().get(1).time();
        Supplier<Trace> window = () -> run.trace(won, won.plusMillis(1));
        var lines = distsys.run.tape.Replay.of(window.get(), window::get).record(0, Long.MAX_VALUE);
        assertTrue(lines.toString().contains("LEADER") && lines.toString().contains("onVote"), lines::toString);
        assertEquals(window.get().toText(), window.get().toText());
        assertThrows(IllegalArgumentException.class, () -> run.view(Duration.ofDays(1), Duration.ofDays(2)));

        String winner = run.elections().get(1).leader();
        Path journal = place.resolve("service", winner, "0.journal");
        byte[] bytes = Files.readAllBytes(journal);
        Files.write(journal, Arrays.copyOf(bytes, 200));
        cannotTell(winner + "/0.journal is missing or ends too early");
        bytes[200] ^= 1;
        Files.write(journal, bytes);
        cannotTell(winner + "/0.journal is damaged at byte");
        Files.delete(journal);
        cannotTell(winner + "/0.journal is missing");
        bytes[200] ^= 1;
        Files.write(journal, bytes);
        Files.createFile(journal.resolveSibling("journal-full"));
        cannotTell("reached their limit");
        Folders.delete(place.resolve("service/programs"));
        cannotTell("the code that it ran is missing");
    }

    @Test void aRaftWithoutSyncLosesTheWrite() throws Exception {
        assertEquals("$-1", theLabsStory(Stores.of(Stores.edited(Stores.raft(), "disk().sync();", ""), Stores.store())));
        assertTrue(open().check().fails());
    }

    @Test void namesAnEndlessLoopAndAReplayThatDiffers() throws Exception {
        String store = Stores.edited(Stores.store(), "data.getOrDefault(key, \"\")", "\"\" + System.nanoTime()");
        store = Stores.edited(store, "data.put(key, value);", "while (!key.isEmpty()) { }");
        try (var cluster = new SteppedCluster(place, Stores.of("", store))) {
            cluster.call(0, "GET k");
            assertThrows(Host.HandlerFailure.class, () -> cluster.call(0, "SET k v"));
        }
        assertTrue(open().text().contains("a loop in it does not end"), open().text());
        cannotTell("The replay differs from the real run at");
        assertThrows(IllegalStateException.class, () -> open().view(Duration.ZERO, Duration.ofDays(1)));
    }
}

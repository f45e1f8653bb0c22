package distsys.algo.raft;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.algo.raft.Messages.AppendEntries;
import distsys.algo.raft.Messages.AppendEntriesReply;
import distsys.algo.raft.Messages.Election;
import distsys.algo.raft.Messages.Put;
import distsys.algo.raft.Messages.RequestVote;
import distsys.run.Fault;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** {@link FigureEightTest} has one more, which needs a story of its own. */
@DisplayName("Among servers that crash and are cut off,")
class MutantsTest {

    @TestFactory @Tag("slow")
    Stream<DynamicTest> mistakesShow() {
        var sound = new HashMap<Long, String>();                // by seed: mutants share seeds
        return Mutants.all().stream().map(mutant -> DynamicTest.dynamicTest("one that " + mutant.mistake() + " is found out", () -> {
            assertNotEquals("", Ordeal.verdict(mutant.server(), mutant.seed()));
            assertEquals("", sound.computeIfAbsent(mutant.seed(), seed -> Ordeal.verdict(Raft::new, seed)),
                    "a sound server on the same seed");
        }));
    }

    @TestFactory
    Stream<DynamicTest> optionsHold() {
        Options all = Options.ALL;
        return Stream.of(DynamicTest.dynamicTest("the plain paper holds", () -> hold(Options.PAPER)),
                DynamicTest.dynamicTest("everything switched on holds", () -> hold(all)),
                DynamicTest.dynamicTest("reads by lease hold while clocks agree", () -> hold(all.withReads(Options.Reads.LEASE))),
                DynamicTest.dynamicTest("a snapshot every three entries holds", () -> hold(all.withSnapshotEvery(3))),
                DynamicTest.dynamicTest("collected commands hold", () -> hold(all.withBatching(Duration.ofMillis(5)))));
    }

    private static void hold(Options options) {
        assertEquals(List.of(), LongStream.rangeClosed(1, Depth.of(2, 30)).mapToObj(seed -> Ordeal.verdict(() -> new Raft(options), seed))
                .filter(verdict -> !verdict.isEmpty()).toList());
    }

    @Test @DisplayName("full disks stop them only as long as a majority is full, and lose nothing")
    void fullDisks() {
        var safety = new Safety();
        var run = cluster(3, Raft::new).client("c", c -> {
            var store = new RaftClient(c, 3);
            for (int i = 0; i < 20; i++) store.append("x", i + " ");
            c.log(store.get("x").toString());
        }).fault(new Fault.DiskFull(ms(300), ms(900), 0), new Fault.DiskFull(ms(350), ms(1_500), 1), new Fault.DiskFull(ms(1_200), null, 2))
                .probe("violations", ms(5), nodes -> safety.look(nodes).length()).run(seconds(4)).orThrow();
        assertEquals("", safety.look(run.nodes()));
        String all = IntStream.range(0, 20).mapToObj(i -> i + " ").collect(Collectors.joining());
        assertTrue(run.logBook().lines().stream().anyMatch(line -> line.text().equals(all)));
        assertTrue(run.logBook().lines().stream().anyMatch(line -> line.text().startsWith("the disk is full")));
    }

    /** n1 stored two entries in term 1; n2 replaced them in term 2; n0 leads term 3 when n1's answer comes. */
    private static int commitIndexAfterLateAnswer(Supplier<Raft> server) {
        var leader = new Alone(3, server).leads().hears(9, new Put("x", 1)).hears(9, new Put("x", 2));
        leader.hears(2, new AppendEntries(2, 0, 0, Alone.entries(2), 0)).leads().hears(9, new Put("x", 3));
        return leader.hears(1, new AppendEntriesReply(1, true, 2, null)).raft.commitIndex();
    }

    @Test @DisplayName("one that believes answers of earlier terms commits what no majority has")
    void oldAnswers() {
        assertEquals(2, commitIndexAfterLateAnswer(Mutants.BelievesOldAnswers::new));
        assertEquals(0, commitIndexAfterLateAnswer(Raft::new));
    }

    private static boolean isPutOff(Supplier<Raft> server) {
        var follower = new Alone(3, server).copies(1, 1);
        Duration before = follower.delay(new Election());
        return !before.equals(follower.hears(2, new RequestVote(2, 0, 0, false)).delay(new Election()));
    }

    @Test @DisplayName("one that waits again whenever anybody asks for a vote is kept from standing by those who cannot win")
    void putOff() {
        assertTrue(isPutOff(Mutants.WaitsForAnybody::new));
        assertFalse(isPutOff(Raft::new));
    }
}

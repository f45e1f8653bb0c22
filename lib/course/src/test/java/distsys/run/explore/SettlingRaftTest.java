package distsys.run.explore;

import static distsys.Lab.explore;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.Exploration;
import distsys.algo.raft.Entry;
import distsys.algo.raft.Log;
import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;
import distsys.algo.raft.Role;
import distsys.algo.raft.Safety;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@DisplayName("Stories of Raft that are too long for every order of messages")
class SettlingRaftTest {

    // ------------------------------------------------------------------ figure 8

    /** Takes an entry for committed once a majority has it, whatever its term. */
    private static final class CountsOldTerms extends Raft {
        @Override protected int leaderCommitIndex(int commitIndex, int currentTerm, List<Integer> matchIndex, Log log) {
            Collections.sort(matchIndex);
            return Math.max(commitIndex, matchIndex.get((matchIndex.size() - 1) / 2));
        }
    }

    /** Each takes many seconds. Below full depth, lessons 45 and 45b search for the same two bugs. */
    @TestFactory List<DynamicTest> publishedBugs() {
        if (!Depth.isFull()) return List.of();
        return List.of(
                DynamicTest.dynamicTest("figure 8, from empty logs: an entry of an older term is counted as committed, and overwritten",
                        this::figure8),
                DynamicTest.dynamicTest("a change of one server, as it was published: two leaders commit, each with a majority of its own",
                        this::membership));
    }

    private void figure8() {
        Exploration<Raft> e = explore(3, () -> (Raft) new CountsOldTerms()).settling().commands(Scope.ANY, new Raft.Put("x", 1))
                .within(s -> s.nodes().stream().allMatch(n -> n.term() <= 4 && n.log().lastIndex() <= 2))
                .always("safe", s -> Safety.violation(s.nodes()).isEmpty());
        assertEquals(6, e.finding("safe").steps());
        assertEquals(89_921, e.states());
        assertTrue(Safety.violation(e.replay("safe").nodes()).startsWith("leader completeness (§5.4)"));
    }

    @Test @Tag("slow") @DisplayName("with the paper's rule nothing goes wrong in three terms")
    void right() {
        Exploration<Raft> e = explore(3, () -> new Raft()).settling().commands(Scope.ANY, new Raft.Put("x", 1))
                .within(s -> s.nodes().stream().allMatch(n -> n.term() <= 3 && n.log().lastIndex() <= 1))
                .always("safe", s -> Safety.violation(s.nodes()).isEmpty());
        assertTrue(e.holds("safe"), e.text());
        assertEquals(38_106, e.states());
    }

    // ------------------------------------------------------------------ one server at a time

    /** Begins to change the servers as the thesis has it (4.1): before an entry of its own term is committed. */
    private static final class AsPublished extends Raft {
        AsPublished() {
            super(Options.PAPER.withSingleServerChanges(true));
        }

        @Override protected boolean mayChangeServers(int configurationIndex, int commitIndex, int committedTerm, int currentTerm) {
            return configurationIndex <= commitIndex;
        }
    }

    private void membership() {
        List<NodeId> four = IntStream.range(0, 4).mapToObj(NodeId::of).toList();
        var changes = new ArrayList<Object>();
        for (NodeId leaves : four.subList(2, 4)) changes.add(new Raft.ChangeServers(four.stream().filter(s -> !s.equals(leaves)).toList()));
        Exploration<Raft> e = explore(4, () -> (Raft) new AsPublished()).settling().commands(2, changes.toArray()).timeouts(3)
                .always("safe", s -> Safety.violation(s.nodes()).isEmpty());
        assertEquals(5, e.finding("safe").steps());
        assertTrue(Safety.violation(e.replay("safe").nodes()).contains("Configuration"));
    }

    // ------------------------------------------------------------------ a start in mid-story

    /** The logs of figure 7, as terms: that of the leader, then (a) to (f). */
    private static final List<List<Integer>> FIGURE_7 = List.of(
            List.of(1, 1, 1, 4, 4, 5, 5, 6, 6, 6),
            List.of(1, 1, 1, 4, 4, 5, 5, 6, 6),
            List.of(1, 1, 1, 4),
            List.of(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6),
            List.of(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7),
            List.of(1, 1, 1, 4, 4, 4, 4),
            List.of(1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3));

    /** Has its log from a message that it handles when it starts. */
    private static final class Given extends Raft {
        @Override protected void start() {
            super.start();
            List<Entry> log = FIGURE_7.get(id().index()).stream().map(term -> new Entry(term, new Put("x", term))).toList();
            receive(peers().getFirst(), new AppendEntries(7, 0, 0, log, 0));
        }
    }

    private static List<Integer> terms(Raft server) {
        return IntStream.rangeClosed(1, Math.min(10, server.log().lastIndex())).mapToObj(server.log()::termAt).toList();
    }

    @Test @DisplayName("figure 7: the leader of term 8 brings all six logs into line with its own, within the step in which it is elected")
    void figure7() {
        Exploration<Raft> e = explore(7, () -> (Raft) new Given()).settling().cuts(0).depth(2)
                .sometimes("in line", s -> s.node(0).role() == Role.LEADER
                        && s.nodes().stream().allMatch(n -> terms(n).equals(FIGURE_7.getFirst())));
        assertEquals(2, e.finding("in line").steps());                    // the first: what was sent at the start arrives
        assertEquals(8, e.replay("in line").node(6).term());
    }
}

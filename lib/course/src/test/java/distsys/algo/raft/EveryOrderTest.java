package distsys.algo.raft;

import static distsys.Lab.explore;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Exploration;
import distsys.model.Node;
import distsys.model.NodeId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The counts are exact: they change only with what a server does, or with what counts as a state. */
@DisplayName("In every order of events three Raft servers")
class EveryOrderTest {

    private static <N extends Node<?>> void holds(int states, Exploration<N> servers) {
        var explored = servers.always("safe", s -> Safety.violation(s.nodes()).isEmpty());
        assertTrue(explored.isExhaustive() && explored.holds("safe"), explored.text());
        assertEquals(states, explored.states());
    }

    @Test @DisplayName("elect at most one leader a term, in two elections")
    void elections() {
        holds(9_184, explore(3, Raft::new).timeouts(2));
    }

    @Test @Tag("slow") @DisplayName("do so when one of them crashes and comes back, for its vote is on its disk")
    void crash() {
        holds(235_832, explore(3, Raft::new).timeouts(2).crashes(1).restarts(1));
    }

    @Test @DisplayName("agree on a command")
    void command() {
        holds(1_126, explore(3, Raft::new).client("c", c -> c.tell(c.node(0), new Raft.Put("x", 1))).timeouts(1));
    }

    static class VotesForAll extends Raft {
        @Override protected boolean grantsVote(int term, int currentTerm, NodeId votedFor, NodeId candidate, boolean isUpToDate) {
            return isUpToDate;
        }
    }

    @Test @DisplayName("have two leaders in one term after six steps, if they vote for everybody who asks")
    void votesForAll() {
        var explored = explore(3, VotesForAll::new).timeouts(2).always("one leader a term", s -> Safety.electionSafety(s.nodes()));
        assertEquals(6, explored.finding("one leader a term").steps());
        assertEquals("election safety (§5.2): n0 and n2 both lead term 1", Safety.violation(explored.replay("one leader a term").nodes()));
    }
}

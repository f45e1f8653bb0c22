package distsys.algo.raft;

import static distsys.algo.raft.Alone.entries;
import static distsys.algo.raft.Alone.n;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.raft.Messages.AppendEntries;
import distsys.algo.raft.Messages.AppendEntriesReply;
import distsys.algo.raft.Messages.Conflict;
import distsys.algo.raft.Messages.Election;
import distsys.algo.raft.Messages.Heartbeat;
import distsys.algo.raft.Messages.RequestVote;
import distsys.algo.raft.Messages.RequestVoteReply;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A Raft server, as figure 2 of the paper has it,")
class RaftTest {

    private final Alone server = new Alone(5, Options.PAPER);

    private static final AppendEntriesReply REFUSED = new AppendEntriesReply(2, false, 0, null);

    private static AppendEntriesReply stored(int term, int matchIndex) {
        return new AppendEntriesReply(term, true, matchIndex, null);
    }

    @Nested @DisplayName("§5.1, terms:")
    class Terms {

        @Test @DisplayName("whoever hears of a later term adopts it and follows, be it candidate or leader")
        void later() {
            server.leads().hears(3, new RequestVoteReply(7, false));
            assertEquals(7, server.raft.term());
            assertEquals(Role.FOLLOWER, server.raft.role());
            assertNull(server.raft.votedFor());
            server.fires(new Election()).hears(3, new AppendEntriesReply(9, false, 0, null));
            assertEquals(Role.FOLLOWER, server.raft.role());
            assertEquals(9, server.raft.term());
        }

        @Test @DisplayName("a later term is adopted before the request is handled, so the vote is granted")
        void adoptedFirst() {
            server.fires(new Election()).hears(1, new RequestVote(2, 0, 0, false));
            assertEquals(new RequestVoteReply(2, true), server.sentTo(1));
        }

        @Test @DisplayName("a request of an earlier term is refused, with the later term in the answer")
        void earlier() {
            server.copies(2, 1, 2);
            assertEquals(new RequestVoteReply(2, false), server.hears(3, new RequestVote(1, 9, 1, false)).sentTo(3));
            assertEquals(REFUSED, server.hears(3, new AppendEntries(1, 0, 0, entries(1), 1)).sentTo(3));
            assertEquals(List.of(1, 2), server.terms());
            assertEquals(n(1), server.raft.leader());
        }

        @Test @DisplayName("an answer of an earlier term changes nothing")
        void oldAnswer() {
            server.fires(new Election()).fires(new Election());
            server.hears(1, new RequestVoteReply(1, true)).hears(2, new RequestVoteReply(1, true));
            assertEquals(Role.CANDIDATE, server.raft.role());
        }
    }

    @Nested @DisplayName("§5.2, elections:")
    class Elections {

        @Test @DisplayName("a server starts as a follower, and stands for election when it has heard nothing for a while")
        void timeout() {
            assertEquals(Role.FOLLOWER, server.raft.role());
            server.fires(new Election());
            assertEquals(Role.CANDIDATE, server.raft.role());
            assertEquals(1, server.raft.term());
            assertEquals(n(0), server.raft.votedFor());
            for (int other = 1; other < 5; other++) assertEquals(new RequestVote(1, 0, 0, false), server.sentTo(other));
        }

        @Test @DisplayName("the timeout is drawn anew each time, between 150 and 300 ms")
        void randomized() {
            var delays = new HashSet<Duration>();
            for (int i = 0; i < 50; i++) {
                delays.add(server.delay(new Election()));
                server.fires(new Election());
            }
            assertTrue(delays.size() > 20, delays.toString());
            assertTrue(delays.stream().allMatch(d -> d.toMillis() >= 150 && d.toMillis() < 300), delays.toString());
        }

        @Test @DisplayName("one vote a term, first come, first served; the same candidate may ask again")
        void oneVote() {
            assertEquals(new RequestVoteReply(1, true), server.hears(1, new RequestVote(1, 0, 0, false)).sentTo(1));
            assertEquals(new RequestVoteReply(1, false), server.hears(2, new RequestVote(1, 0, 0, false)).sentTo(2));
            assertEquals(new RequestVoteReply(1, true), server.hears(1, new RequestVote(1, 0, 0, false)).sentTo(1));
        }

        @Test @DisplayName("the vote outlasts a crash")
        void voteIsSaved() {
            server.hears(1, new RequestVote(1, 0, 0, false)).restarts();
            assertEquals(new RequestVoteReply(1, false), server.hears(2, new RequestVote(1, 0, 0, false)).sentTo(2));
        }

        @Test @DisplayName("a majority makes a leader, who says so at once; a vote that comes twice counts once")
        void majority() {
            server.fires(new Election()).hears(1, new RequestVoteReply(1, true)).hears(1, new RequestVoteReply(1, true));
            assertEquals(Role.CANDIDATE, server.raft.role());
            server.hears(2, new RequestVoteReply(1, true));
            assertEquals(Role.LEADER, server.raft.role());
            assertEquals(new AppendEntries(1, 0, 0, List.of(), 0), server.sentTo(4));
            assertFalse(server.isSet(new Election()));
        }

        @Test @DisplayName("a candidate follows whoever leads its term")
        void candidateFollows() {
            server.fires(new Election()).copies(1);
            assertEquals(Role.FOLLOWER, server.raft.role());
            assertEquals(n(1), server.raft.leader());
        }

        @Test @DisplayName("a split vote ends with another election, in the next term")
        void splitVote() {
            server.fires(new Election()).hears(1, new RequestVoteReply(1, false)).fires(new Election());
            assertEquals(2, server.raft.term());
        }

        @Test @DisplayName("only a vote that is granted, or a leader of this term, puts the timeout off")
        void putOff() {
            server.copies(2);
            Duration set = server.delay(new Election());
            server.hears(3, new AppendEntries(1, 0, 0, List.of(), 0)).hears(3, new RequestVote(1, 0, 0, false)).copies(2, 2);
            Duration after = server.delay(new Election());
            assertFalse(set.equals(after), "drawn again for the leader");
            server.hears(3, new RequestVote(3, 0, 0, false));
            assertEquals(after, server.delay(new Election()), "its log is too short for a vote");
        }

        @Test @DisplayName("a deposed leader sends no more heartbeats, and waits for one")
        void deposed() {
            server.leads().hears(3, new RequestVote(2, 0, 0, false));
            assertFalse(server.isSet(new Heartbeat()));
            assertTrue(server.isSet(new Election()));
            assertTrue(server.raft.nextIndex().isEmpty());
        }
    }

    @Nested @DisplayName("§5.3, the log of a follower:")
    class Followers {

        @Test @DisplayName("new entries are stored, and are there after a crash")
        void stored() {
            server.copies(2, 1, 1, 2);
            assertEquals(RaftTest.stored(2, 3), server.sentTo(1));
            assertEquals(List.of(1, 1, 2), server.restarts().terms());
            assertEquals(2, server.raft.term());
        }

        @Test @DisplayName("entries are refused if the one before them is missing, or of another term")
        void consistency() {
            server.copies(2, 1, 1);
            assertEquals(REFUSED, server.hears(1, new AppendEntries(2, 3, 1, entries(2), 0)).sentTo(1));
            assertEquals(REFUSED, server.hears(1, new AppendEntries(2, 2, 2, entries(2), 0)).sentTo(1));
            assertEquals(List.of(1, 1), server.terms());
        }

        @Test @DisplayName("an entry that conflicts with a new one goes, with all that follow it, for good")
        void conflict() {
            server.copies(2, 1, 2, 2, 2).hears(3, new AppendEntries(3, 1, 1, entries(3), 0));
            assertEquals(List.of(1, 3), server.terms());
            assertEquals(List.of(1, 3), server.restarts().terms());
        }

        @Test @DisplayName("an old message takes nothing away: what merely follows the new entries stays")
        void oldMessage() {
            server.copies(2, 1, 1, 2).copies(2, 1);
            assertEquals(List.of(1, 1, 2), server.terms());
            assertEquals(RaftTest.stored(2, 1), server.sentTo(1), "it vouches only for what it was sent");
        }

        @Test @DisplayName("what the leader has committed is applied, but never beyond what this message has shown to be the leader's")
        void commitIndex() {
            server.copies(1, 1, 1, 1).hears(1, new AppendEntries(1, 1, 1, List.of(), 3));
            assertEquals(1, server.raft.commitIndex());
            assertEquals(1, server.raft.stateMachine().get("x"));
            server.hears(1, new AppendEntries(1, 3, 1, List.of(), 2)).hears(1, new AppendEntries(1, 3, 1, List.of(), 1));
            assertEquals(2, server.raft.commitIndex());
            assertEquals(2, server.raft.lastApplied());
        }

        @Test @DisplayName("with hints, it says where the term of its own entry began, or where its log ends")
        void hints() {
            var hinting = new Alone(3, Options.PAPER.withConflictHints(true)).copies(3, 1, 2, 2, 2);
            hinting.hears(1, new AppendEntries(3, 4, 3, List.of(), 0));
            assertEquals(new AppendEntriesReply(3, false, 0, new Conflict(2, 2)), hinting.sentTo(1));
            hinting.hears(1, new AppendEntries(3, 9, 3, List.of(), 0));
            assertEquals(new AppendEntriesReply(3, false, 0, new Conflict(0, 5)), hinting.sentTo(1));
        }
    }

    @Nested @DisplayName("§5.3, the log of a leader:")
    class Leaders {

        @Test @DisplayName("a command is added, sent to all, and answered once a majority has it; the others hear of that next time")
        void command() {
            server.leads().hears(9, new Raft.Put("x", 7));
            assertEquals(new AppendEntries(1, 0, 0, List.of(new Entry(1, new Raft.Put("x", 7))), 0), server.sentTo(3));
            assertEquals(0, server.hears(1, RaftTest.stored(1, 1)).raft.commitIndex());
            server.hears(2, RaftTest.stored(1, 1));
            assertEquals(new Raft.Ok(), server.sentTo(9));
            assertEquals(7, server.raft.stateMachine().get("x"));
            assertEquals(new AppendEntries(1, 0, 0, List.of(), 1), server.fires(new Heartbeat()).sentTo(3));
        }

        @Test @DisplayName("where the answer to a heartbeat shows that entries are missing, they are sent again")
        void missing() {
            server.copies(1, 1, 1).leads().hears(1, RaftTest.stored(2, 2)).hears(9, new Raft.Put("x", 3));
            server.fires(new Heartbeat()).hears(1, RaftTest.stored(2, 2));
            assertEquals(new AppendEntries(2, 2, 1, List.of(new Entry(2, new Raft.Put("x", 3))), 0), server.sentTo(1));
        }

        @Test @DisplayName("where a follower refuses, it goes back one entry and tries again")
        void goesBack() {
            server.copies(2, 1, 1, 2).leads();
            assertEquals(Map.of(n(1), 4, n(2), 4, n(3), 4, n(4), 4), server.raft.nextIndex());
            server.hears(4, new AppendEntriesReply(3, false, 0, null));
            assertEquals(new AppendEntries(3, 2, 1, entries(1, 1, 2).subList(2, 3), 0), server.sentTo(4));
        }

        @Test @DisplayName("with a hint, it goes behind its own last entry of that term, or to where the follower's term began")
        void hint() {
            server.copies(5, 1, 2, 2, 4, 5).leads();
            server.hears(3, new AppendEntriesReply(6, false, 0, new Conflict(2, 2)));
            assertEquals(4, server.raft.nextIndex().get(n(3)));
            server.hears(4, new AppendEntriesReply(6, false, 0, new Conflict(3, 3)));
            assertEquals(3, server.raft.nextIndex().get(n(4)));
        }

        @Test @DisplayName("late answers take nothing back: neither what a follower is known to have, nor what it is sent next")
        void lateAnswers() {
            server.copies(1, 1, 1, 1).leads().hears(1, RaftTest.stored(2, 3)).hears(1, RaftTest.stored(2, 1));
            server.hears(1, new AppendEntriesReply(2, false, 0, null));
            assertEquals(3, server.raft.matchIndex().get(n(1)));
            assertEquals(4, server.raft.nextIndex().get(n(1)));
        }

        @Test @DisplayName("who asks another than the leader is told whom to ask, and nothing is done")
        void notLeader() {
            server.copies(1).hears(9, new Raft.Put("x", 7));
            assertEquals(new Raft.NotLeader(n(1)), server.sentTo(9));
            assertEquals(0, server.raft.log().lastIndex());
        }
    }

    @Nested @DisplayName("§5.4, safety:")
    class Safe {

        @Test @DisplayName("only a candidate whose log is at least as up to date gets a vote: the later last term wins, then the length")
        void upToDate() {
            server.copies(3, 1, 2, 2);
            assertFalse(vote(1, 9, 1));
            assertFalse(vote(2, 2, 2));
            assertTrue(vote(3, 3, 2));
            assertTrue(vote(4, 1, 3));
        }

        private boolean vote(int candidate, int lastLogIndex, int lastLogTerm) {
            server.hears(candidate, new RequestVote(server.raft.term() + 1, lastLogIndex, lastLogTerm, false));
            return ((RequestVoteReply) server.sentTo(candidate)).voteGranted();
        }

        @Test @DisplayName("an entry of an earlier term is not committed by being counted, but with one of the leader's own (figure 8)")
        void figureEight() {
            server.copies(2, 1, 2).leads().hears(1, RaftTest.stored(3, 2)).hears(2, RaftTest.stored(3, 2));
            assertEquals(0, server.raft.commitIndex());
            server.hears(9, new Raft.Put("x", 3)).hears(1, RaftTest.stored(3, 3)).hears(2, RaftTest.stored(3, 3));
            assertEquals(3, server.raft.commitIndex());
        }
    }

    @Nested @DisplayName("when it crashes while it writes, finds")
    class Disks {

        @Test @DisplayName("no entry behind a gap")
        void gap() {
            var batching = new Alone(3, Options.PAPER.withBatching(Duration.ofMillis(5))).leads();
            for (int i = 1; i <= 3; i++) batching.hears(9, new Raft.Put("x", i));
            assertEquals(3, batching.raft.log().lastIndex());
            assertEquals(0, batching.raft.log().savedIndex());
            assertEquals(List.of(1), batching.restarts("log 1", "log 3").terms());
            assertEquals(List.of(1), batching.copies(2, 1).restarts().terms());
        }

        @Test @DisplayName("nothing of what is not yet on its disk counted")
        void notCounted() {
            var batching = new Alone(3, Options.PAPER.withBatching(Duration.ofMillis(5))).leads();
            batching.hears(9, new Raft.Put("x", 1)).hears(1, RaftTest.stored(1, 1));
            assertEquals(0, batching.raft.commitIndex());
            assertEquals(1, batching.fires(new Raft.Flush()).raft.commitIndex());
        }
    }
}

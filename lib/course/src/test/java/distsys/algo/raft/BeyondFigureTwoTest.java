package distsys.algo.raft;

import static distsys.algo.raft.Alone.entries;
import static distsys.algo.raft.Alone.n;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.raft.Messages.Append;
import distsys.algo.raft.Messages.AppendEntries;
import distsys.algo.raft.Messages.AppendEntriesReply;
import distsys.algo.raft.Messages.ChangeServers;
import distsys.algo.raft.Messages.ClientReply;
import distsys.algo.raft.Messages.ClientRequest;
import distsys.algo.raft.Messages.ConfirmLeader;
import distsys.algo.raft.Messages.Election;
import distsys.algo.raft.Messages.Get;
import distsys.algo.raft.Messages.Heartbeat;
import distsys.algo.raft.Messages.InstallSnapshot;
import distsys.algo.raft.Messages.LeaderConfirmed;
import distsys.algo.raft.Messages.NotLeader;
import distsys.algo.raft.Messages.NotNow;
import distsys.algo.raft.Messages.Ok;
import distsys.algo.raft.Messages.PreVote;
import distsys.algo.raft.Messages.PreVoteReply;
import distsys.algo.raft.Messages.Put;
import distsys.algo.raft.Messages.RequestVote;
import distsys.algo.raft.Messages.RequestVoteReply;
import distsys.algo.raft.Messages.Silence;
import distsys.algo.raft.Messages.TimeoutNow;
import distsys.algo.raft.Messages.TransferLeadership;
import distsys.algo.raft.Messages.TransferOver;
import distsys.algo.raft.Messages.Value;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Beyond figure 2, a Raft server")
class BeyondFigureTwoTest {

    private static final int CLIENT = 9;

    private static AppendEntriesReply stored(int term, int matchIndex) {
        return new AppendEntriesReply(term, true, matchIndex, null);
    }

    private static List<NodeId> servers(int... indices) {
        return java.util.Arrays.stream(indices).mapToObj(NodeId::of).toList();
    }

    @Nested @DisplayName("takes snapshots (§7):")
    class Snapshots {

        private final Alone server = new Alone(3, Options.PAPER.withSnapshotEvery(3));

        private Snapshot snapshot() {
            server.copies(1, 1, 1, 1, 1).hears(1, new AppendEntries(1, 4, 1, List.of(), 3));
            return Log.snapshot(server.disk());
        }

        @Test @DisplayName("what is applied makes way for the state it led to; the rest of the log stays, and all of it survives a crash")
        void taken() {
            assertEquals(3, snapshot().lastIncludedIndex());
            assertEquals(3, server.raft.log().snapshotIndex());
            assertEquals(4, server.restarts().raft.log().lastIndex());
            assertEquals(3, server.raft.commitIndex());
            assertEquals(3, server.raft.stateMachine().get("x"));
        }

        @Test @DisplayName("a follower that lacks what the leader no longer has is sent the snapshot")
        void sent() {
            Snapshot snapshot = snapshot();
            server.leads().hears(2, new AppendEntriesReply(2, false, 0, new Messages.Conflict(0, 1)));
            assertEquals(new InstallSnapshot(2, snapshot), server.sentTo(2));
            server.hears(2, stored(2, 3));
            assertEquals(4, server.raft.nextIndex().get(n(2)));
        }

        @Test @DisplayName("it replaces a log that lacks its last entry, also after a crash; a log that has it keeps what follows")
        void installed() {
            Snapshot snapshot = snapshot();
            var other = new Alone(3, Options.PAPER).copies(2, 1, 2, 2, 2, 2).hears(1, new InstallSnapshot(3, snapshot));
            assertEquals(stored(3, 3), other.sentTo(1));
            assertEquals(List.of(), other.terms());
            assertEquals(3, other.restarts().raft.log().lastIndex());
            assertEquals(3, other.raft.stateMachine().get("x"));
            var same = new Alone(3, Options.PAPER).copies(1, 1, 1, 1, 1, 1).hears(1, new InstallSnapshot(1, snapshot));
            assertEquals(List.of(1, 1), same.terms());
        }

        @Test @DisplayName("an old one takes nothing back")
        void old() {
            Snapshot snapshot = snapshot();
            server.hears(1, new AppendEntries(1, 4, 1, entries(1), 5)).hears(1, new InstallSnapshot(1, snapshot));
            assertEquals(5, server.raft.lastApplied());
        }

        @Test @DisplayName("entries that come again though the snapshot holds them are passed over")
        void passedOver() {
            snapshot();
            assertEquals(stored(1, 5), server.copies(1, 1, 1, 1, 1, 1).sentTo(1));
            assertEquals(List.of(1, 1), server.terms());
        }
    }

    @Nested @DisplayName("carries out a numbered request once (§8):")
    class Sessions {

        private final Alone server = new Alone(3, Options.PAPER.withSnapshotEvery(2)).leads();

        private Object answer(int number, String text) {
            server.hears(CLIENT, new ClientRequest(number, new Append("x", text))).hears(1, stored(1, server.raft.log().lastIndex()));
            return server.sentTo(CLIENT);
        }

        @Test @DisplayName("sent again, it gets the first answer, and nothing is done; also when a snapshot lies between")
        void once() {
            assertEquals(new ClientReply(1, new Ok()), answer(1, "a"));
            assertEquals(new ClientReply(2, new Ok()), answer(2, "b"));
            assertEquals(2, server.raft.log().snapshotIndex());
            assertEquals(new ClientReply(2, new Ok()), answer(2, "b"));
            assertEquals("ab", server.raft.stateMachine().get("x"));
        }

        @Test @DisplayName("an older one, which its client has given up, gets none")
        void givenUp() {
            answer(1, "a");
            answer(2, "b");
            server.hears(CLIENT, new ClientRequest(1, new Append("x", "a"))).hears(1, stored(1, 3));
            assertEquals(List.of(), server.sent());
            assertEquals("ab", server.raft.stateMachine().get("x"));
        }
    }

    @Nested @DisplayName("changes who the servers are (§6; thesis, 4):")
    class Changes {

        private final Alone server = new Alone(5, Options.PAPER.withServers(3));

        /** n0 leads, and an entry of its term is committed. */
        private Alone ready(Alone alone) {
            return alone.leads().hears(CLIENT, new Put("x", 1)).hears(1, stored(1, 1));
        }

        @Test @DisplayName("not before an entry of the leader's term is committed")
        void notYet() {
            server.leads().hears(CLIENT, new ChangeServers(servers(0, 1, 2, 3)));
            assertTrue(server.sentTo(CLIENT) instanceof NotNow);
        }

        @Test @DisplayName("new servers catch up first; then old and new must both agree; then the new ones are alone")
        void joint() {
            ready(server).hears(CLIENT, new ChangeServers(servers(0, 3, 4)));
            assertFalse(server.raft.configuration().isJoint());
            server.hears(3, stored(1, 1)).hears(4, stored(1, 1));
            assertEquals(new Configuration(servers(0, 1, 2), servers(0, 3, 4)), server.raft.configuration());
            server.hears(3, stored(1, 2)).hears(4, stored(1, 2));
            assertEquals(1, server.raft.commitIndex(), "of the old servers only the leader has it");
            server.hears(1, stored(1, 2));
            assertEquals(new Configuration(servers(0, 3, 4), List.of()), server.raft.configuration());
            assertEquals(new Ok(), server.hears(3, stored(1, 3)).sentTo(CLIENT));
            assertEquals(java.util.Set.of(n(3), n(4)), server.raft.nextIndex().keySet());
        }

        @Test @DisplayName("one change at a time")
        void oneAtATime() {
            ready(server).hears(CLIENT, new ChangeServers(servers(0, 1, 2, 3))).hears(CLIENT, new ChangeServers(servers(0, 1)));
            assertTrue(server.sentTo(CLIENT) instanceof NotNow);
        }

        @Test @DisplayName("by one server without a joint configuration, if it is told so")
        void singly() {
            var singly = ready(new Alone(5, Options.PAPER.withServers(3).withSingleServerChanges(true)));
            singly.hears(CLIENT, new ChangeServers(servers(0, 1, 2, 3))).hears(3, stored(1, 1));
            assertEquals(new Configuration(servers(0, 1, 2, 3), List.of()), singly.raft.configuration());
        }

        @Test @DisplayName("a leader that is none of them makes room once they are alone, and stands for no election")
        void leaves() {
            ready(server).hears(CLIENT, new ChangeServers(servers(1, 2))).hears(2, stored(1, 1));
            server.hears(1, stored(1, 2)).hears(2, stored(1, 2)).hears(1, stored(1, 3));
            assertEquals(Role.LEADER, server.raft.role(), "its own copy does not count");
            server.hears(2, stored(1, 3));
            assertEquals(Role.FOLLOWER, server.raft.role());
            assertEquals(1, server.fires(new Election()).raft.term());
        }

        @Test @DisplayName("a configuration that is cut off the log holds no more")
        void cutOff() {
            var entry = new Entry(1, Configuration.of(servers(0, 1)));
            server.hears(1, new AppendEntries(1, 0, 0, List.of(entry), 0));
            assertEquals(servers(0, 1), server.raft.configuration().servers());
            server.hears(2, new AppendEntries(2, 0, 0, entries(2), 0));
            assertEquals(servers(0, 1, 2), server.raft.configuration().servers());
        }
    }

    @Nested @DisplayName("asks before it stands for election (thesis, 9.6):")
    class PreVotes {

        private final Alone server = new Alone(3, Options.PAPER.withPreVote(true));

        @Test @DisplayName("its term grows only when a majority would vote for it")
        void asks() {
            server.fires(new Election());
            assertEquals(new PreVote(1, 0, 0), server.sentTo(1));
            assertEquals(0, server.raft.term());
            assertEquals(1, server.hears(1, new PreVoteReply(1, true)).raft.term());
            assertEquals(Role.CANDIDATE, server.raft.role());
        }

        @Test @DisplayName("a refusal shows it the later term")
        void learns() {
            server.fires(new Election()).hears(1, new PreVoteReply(5, false));
            assertEquals(5, server.raft.term());
        }

        @Test @DisplayName("who hears a leader says no; and nobody is bound by a yes")
        void says() {
            server.copies(1);
            assertEquals(new PreVoteReply(1, false), server.hears(2, new PreVote(2, 0, 0)).sentTo(2));
            server.fires(new Silence());
            assertEquals(new PreVoteReply(2, true), server.hears(2, new PreVote(2, 0, 0)).sentTo(2));
            assertEquals(new PreVoteReply(2, true), server.hears(1, new PreVote(2, 0, 0)).sentTo(1));
            assertEquals(1, server.raft.term());
        }
    }

    @Nested @DisplayName("checks its quorum (thesis, 6.2 and 4.2.3):")
    class Quorum {

        private final Alone server = new Alone(3, Options.PAPER.withCheckQuorum(true));

        @Test @DisplayName("a leader that no majority answers for an election timeout gives up")
        void givesUp() {
            server.leads().hears(1, stored(1, 0)).fires(new Election());
            assertEquals(Role.LEADER, server.raft.role());
            server.fires(new Election());
            assertEquals(Role.FOLLOWER, server.raft.role());
        }

        @Test @DisplayName("who hears a leader neither votes nor adopts a later term, unless the leader wants it so")
        void loyal() {
            server.copies(1).hears(2, new RequestVote(2, 0, 0, false));
            assertEquals(List.of(), server.sent());
            assertEquals(1, server.raft.term());
            assertEquals(new RequestVoteReply(2, true), server.hears(2, new RequestVote(2, 0, 0, true)).sentTo(2));
        }

        @Test @DisplayName("after a crash it may have heard one just before")
        void afterCrash() {
            assertEquals(List.of(), server.restarts().hears(2, new RequestVote(2, 0, 0, false)).sent());
            assertEquals(new RequestVoteReply(2, true), server.fires(new Silence()).hears(2, new RequestVote(2, 0, 0, false)).sentTo(2));
        }
    }

    @Nested @DisplayName("hands over (thesis, 3.10):")
    class Transfers {

        private final Alone server = new Alone(3, Options.PAPER).leads();

        @Test @DisplayName("once the successor has the whole log, and takes no commands meanwhile")
        void transfer() {
            server.hears(CLIENT, new Put("x", 1)).hears(CLIENT, new TransferLeadership(n(2)));
            assertEquals(List.of(new Ok()), server.sent());
            assertEquals(new NotLeader(n(2)), server.hears(CLIENT, new Put("x", 2)).sentTo(CLIENT));
            assertTrue(server.hears(2, stored(1, 1)).sent().contains(new TimeoutNow(1)));
        }

        @Test @DisplayName("or goes on when the successor takes too long")
        void over() {
            server.hears(CLIENT, new TransferLeadership(n(2))).fires(new TransferOver()).hears(CLIENT, new Put("x", 2));
            assertEquals(1, server.raft.log().lastIndex());
        }

        @Test @DisplayName("the successor stands for election at once")
        void successor() {
            var other = new Alone(3, Options.PAPER).copies(1).hears(1, new TimeoutNow(1));
            assertEquals(new RequestVote(2, 0, 0, true), other.sentTo(2));
        }
    }

    @Nested @DisplayName("answers reads from memory (§8; thesis, 6.4):")
    class Reading {

        private Alone leading(Options.Reads reads) {
            return new Alone(3, Options.PAPER.withReads(reads)).leads();
        }

        @Test @DisplayName("when a majority has confirmed that it leads, and an entry of its term is committed")
        void readIndex() {
            var server = leading(Options.Reads.READ_INDEX).hears(CLIENT, new Get("x"));
            assertEquals(new ConfirmLeader(1, 1), server.sentTo(1));
            assertEquals(List.of(), server.hears(1, new LeaderConfirmed(1, 1)).sent(), "its no-op is not committed");
            assertEquals(new Value(""), server.hears(1, stored(1, 1)).sentTo(CLIENT));
            assertEquals(1, server.raft.log().lastIndex(), "the log holds the no-op only");
        }

        @Test @DisplayName("a round that began before the read does not count")
        void earlierRound() {
            var server = leading(Options.Reads.READ_INDEX).hears(1, stored(1, 1)).hears(CLIENT, new Get("x")).hears(CLIENT, new Get("y"));
            server.hears(1, new LeaderConfirmed(1, 1));
            assertEquals(1, server.sent().size());
            assertEquals(new Value(""), server.hears(2, new LeaderConfirmed(1, 2)).sentTo(CLIENT));
        }

        @Test @DisplayName("with a lease at once, until the shortest election timeout after the round began")
        void lease() {
            var server = leading(Options.Reads.LEASE).hears(1, stored(1, 1));
            server.now = Duration.ofMillis(20);
            server.hears(1, new LeaderConfirmed(1, 1));
            server.now = Duration.ofMillis(149);
            assertEquals(new Value(""), server.hears(CLIENT, new Get("x")).sentTo(CLIENT));
            server.now = Duration.ofMillis(150);
            assertEquals(new ConfirmLeader(1, 2), server.hears(CLIENT, new Get("x")).sentTo(1));
            assertEquals(2, server.sent().size(), "no answer yet");
        }

        @Test @DisplayName("but not by a lease once it has told another to take over")
        void forgone() {
            var server = leading(Options.Reads.LEASE).hears(1, stored(1, 1)).hears(1, new LeaderConfirmed(1, 1));
            server.hears(CLIENT, new TransferLeadership(n(1))).fires(new TransferOver()).hears(CLIENT, new Get("x"));
            assertEquals(2, server.sent().size(), "it asks the others");
        }
    }

    @Test @DisplayName("collects commands, if it is told so, and sends them together (thesis, 10.2.2)")
    void batching() {
        var server = new Alone(3, Options.PAPER.withBatching(Duration.ofMillis(5))).leads();
        server.hears(CLIENT, new Put("x", 1)).hears(CLIENT, new Put("x", 2));
        assertEquals(List.of(), server.sent());
        assertEquals(new AppendEntries(1, 0, 0, entries(1, 1), 0), server.fires(new Messages.Flush()).sentTo(1));
        assertTrue(server.isSet(new Heartbeat()));
    }
}

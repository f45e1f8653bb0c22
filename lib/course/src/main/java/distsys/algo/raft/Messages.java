package distsys.algo.raft;

import distsys.model.NodeId;
import java.util.List;

/**
 * What servers and clients say, and what servers say to themselves. {@link Raft} inherits the names: {@code new Raft.Put("x", 1)}. Who
 * sent a message, the network says; so no message has the {@code leaderId} or {@code candidateId} of figure 2.
 */
public interface Messages {

    /** All that a server receives. */
    sealed interface Msg permits Rpc, PreVote, PreVoteReply, Election, Heartbeat, Silence, Flush, TransferOver, Operation, ClientRequest,
            Reply, ChangeServers, TransferLeadership, LinKv.Forwarded {}

    // ------------------------------------------------------------------ between servers

    /** Each carries its sender's term (§5.1). */
    sealed interface Rpc extends Msg {
        /** The sender's current term. */
        int term();
    }

    /** Vote for me (§5.2). @param transfer whether the leader of the last term wants it so (thesis, 3.10 and 4.2.3) */
    record RequestVote(int term, int lastLogIndex, int lastLogTerm, boolean transfer) implements Rpc {}

    /** The answer to {@link RequestVote}. */
    record RequestVoteReply(int term, boolean voteGranted) implements Rpc {}

    /** I am the leader. Store these entries; there may be none (§5.3). */
    record AppendEntries(int term, int prevLogIndex, int prevLogTerm, List<Entry> entries, int leaderCommit) implements Rpc {}

    /**
     * The answer to {@link AppendEntries} and {@link InstallSnapshot}.
     *
     * @param matchIndex up to where both logs are known to be the same, if it succeeded; otherwise 0
     * @param conflict   a hint where they may be, or null
     */
    record AppendEntriesReply(int term, boolean success, int matchIndex, Conflict conflict) implements Rpc {}

    /**
     * Where a follower's log differs from the leader's (end of §5.3).
     *
     * @param term       the term of the follower's entry; 0 if it has none there
     * @param firstIndex its first entry of that term; or the first index at which it has none
     */
    record Conflict(int term, int firstIndex) {}

    /** You lack entries that I no longer have: begin with this (§7). */
    record InstallSnapshot(int term, Snapshot snapshot) implements Rpc {}

    /** Would you vote for me if I asked in this term? (thesis, 9.6) */
    record PreVote(int nextTerm, int lastLogIndex, int lastLogTerm) implements Msg {}

    /** The answer to {@link PreVote}. @param term the term that was asked about if it is yes, otherwise the sender's current term */
    record PreVoteReply(int term, boolean voteGranted) implements Msg {}

    /** Do you still follow me? Reads wait for it (§8; thesis, 6.4). */
    record ConfirmLeader(int term, int round) implements Rpc {}

    /** The answer to {@link ConfirmLeader}. */
    record LeaderConfirmed(int term, int round) implements Rpc {}

    /** Stand for election at once: I want you to lead (thesis, 3.10). */
    record TimeoutNow(int term) implements Rpc {}

    // ------------------------------------------------------------------ timers

    /** The election timeout has elapsed (§5.2). */
    record Election() implements Msg {}

    /** The leader's next heartbeat is due (§5.2). */
    record Heartbeat() implements Msg {}

    /** For the shortest election timeout no leader was heard (thesis, 4.2.3). */
    record Silence() implements Msg {}

    /** What the leader has collected is due (thesis, 10.2.2). */
    record Flush() implements Msg {}

    /** The server that was to lead has had an election timeout's time for it (thesis, 3.10). */
    record TransferOver() implements Msg {}

    // ------------------------------------------------------------------ what the log holds

    /** What an entry of the log tells the server that applies it. */
    sealed interface Command permits Operation, Numbered, NoOp, Configuration {}

    /** What can be done to the store. Sent as it is, it may be done twice if a client sends it twice. */
    sealed interface Operation extends Command, Msg permits Put, Append, Get, LinKv.Request {}

    /** Let {@code key} have {@code value}; the answer is {@link Ok}. */
    record Put(String key, Object value) implements Operation {}

    /** Let {@code text} follow what {@code key} has; the answer is {@link Ok}. */
    record Append(String key, String text) implements Operation {}

    /** What does {@code key} have? The answer is {@link Value}. */
    record Get(String key) implements Operation {}

    /** A client's operation that is done once, however often it is sent (§8). */
    record Numbered(NodeId client, int sequenceNum, Operation operation) implements Command {}

    /** Nothing; but an entry of the leader's own term (§8). */
    record NoOp() implements Command {}

    // ------------------------------------------------------------------ clients

    /**
     * Do this once, however often I send it (§8). The answer is a {@link ClientReply}.
     *
     * @param sequenceNum greater than that of all the client's earlier requests, which are over
     */
    record ClientRequest(int sequenceNum, Operation operation) implements Msg {}

    /** What clients are told. */
    sealed interface Reply extends Msg permits Ok, Value, ClientReply, NotLeader, NotNow, LinKv.ReadOk, LinKv.WriteOk, LinKv.CasOk,
            LinKv.Error {}

    /** It is done. */
    record Ok() implements Reply {}

    /** @param value what was asked for; the empty string where there is nothing */
    record Value(Object value) implements Reply {}

    /** The answer to the {@link ClientRequest} with this number. */
    record ClientReply(int sequenceNum, Reply reply) implements Reply {}

    /** I do not lead, and nothing was done. @param leader who does, or null if I do not know */
    record NotLeader(NodeId leader) implements Reply {}

    /** I lead, but nothing was done. */
    record NotNow(String why) implements Reply {}

    /** Let these be the servers (§6). The answer, {@link Ok}, comes when they are. */
    record ChangeServers(List<NodeId> servers) implements Msg {}

    /** Let {@code to} lead (thesis, 3.10). The answer, {@link Ok}, comes when it is asked to. */
    record TransferLeadership(NodeId to) implements Msg {}
}

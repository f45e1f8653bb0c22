package distsys;

import java.util.function.UnaryOperator;

/**
 * Descriptions of the library's protocols for the cluster view: {@code run.view(Views.RAFT)}. They also fit subclasses. Each is an
 * ordinary chain of {@link ClusterView}'s methods, and a model for a description of your own.
 */
public final class Views {

    /** For {@code distsys.algo.raft.Raft}, with the names of Figure 2 of the paper (Ongaro and Ousterhout, 2014). */
    public static final UnaryOperator<ClusterView> RAFT = view -> view.colour("role").badge("term {currentTerm}")
            .log("log", "{command.operation.key}={command.operation.value} | {command.key}={command.value} | {command}", "commitIndex")
            .row("voted for", "votedFor").timers("Election").routine("AppendEntries entries=[]")
            .label("RequestVote", "vote for me?")
            .label("RequestVoteReply voteGranted=true", "yes").label("RequestVoteReply", "no")
            .label("AppendEntries entries=[]", "heartbeat").label("AppendEntries", "append")
            .label("AppendEntriesReply success=true", "ok").label("AppendEntriesReply", "rejected")
            .label("ClientRequest", "put {operation.key}={operation.value} | {operation}").label("ClientReply", "{reply}")
            .label("NotLeader", "ask {leader} | no leader");

    /** For {@code distsys.algo.paxos.Decree}. A ballot is written as its round followed by its proposer. */
    public static final UnaryOperator<ClusterView> PAXOS = view -> view
            .colour("{choice?decided} | {asked?proposing} | {mine?preparing} | acceptor")
            .row("promised", "{disk.promised.round}{disk.promised.by}")
            .row("accepted", "value {disk.vote.value} in {disk.vote.ballot.round}{disk.vote.ballot.by}")
            .row("chosen", "value {choice}")
            .label("Prepare", "prepare {ballot.round}{ballot.by}")
            .label("Promise", "promise, voted {last.value} | promise")
            .label("Accept", "accept value {value}").label("Accepted", "accepted");

    /** For {@code distsys.algo.commit.TwoPhase}. */
    public static final UnaryOperator<ClusterView> TWO_PHASE = view -> view
            .colour("{finished?committed:aborted} | {prepared?prepared} | undecided").row("votes received", "yes")
            .label("Prepare", "prepare").label("Vote", "{yes?yes:no}").label("Decision", "{commit?commit:abort}")
            .label("Question", "decided yet?");

    /** For a record append in {@code distsys.algo.gfs}, as in Figure 2 of the paper (Ghemawat, Gobioff and Leung, 2003). */
    public static final UnaryOperator<ClusterView> GFS = view -> view.colour("{leases?primary}")
            .row("chunk", "{disk.chunk 0.blocks}").data("Push").timers()
            .routine("Alive", "Here", "Who", "Received", "LeaseOffer", "LeaseRequest")
            .label("LeaseOffer", "offer").label("LeaseRequest", "request").label("LeaseGrant", "lease")
            .label("Find", "where?").label("Lease", "lease").label("Found", "replicas").label("Push", "data")
            .label("Received", "have the data").label("Append", "append").label("Put", "write at {offset}")
            .label("Stored", "{ok?stored:failed}").label("Done", "done, at {offset}")
            .note("Find", "The client asks the master which servers hold the file’s last chunk.")
            .note("Lease", "The master grants one replica a lease, which makes it the primary.")
            .note("LeaseGrant", "The master grants one replica a lease, which makes it the primary.")
            .note("Found", "The master names the replicas. It takes no further part.")
            .note("Push", "The record travels from replica to replica.")
            .note("Append", "The client asks the primary to append the record.")
            .note("Put", "The primary chooses offset {offset} and tells the secondaries.")
            .note("Stored ok=true", "The record is written at that offset.")
            .note("Done", "The primary tells the client where its record is.");

    /** For {@code distsys.algo.dynamo.Server}, whose cards show the key {@code cart}. */
    public static final UnaryOperator<ClusterView> DYNAMO = view -> view.colour("{works?coordinating}")
            .row("cart", "{disk.key cart.last.value}").row("versions", "{disk.key cart.size}").row("hints", "{disk.hints.size}").timers()
            .label("Put", "put {value}").label("Copy", "copy for {home} | copy").label("CopyOk", "stored").label("PutOk", "done")
            .label("Get", "get").label("Fetch", "read").label("Have", "versions").label("GetOk", "result")
            .note("Put", "The client sends its write to one server, which acts as the coordinator.")
            .note("Copy", "The coordinator stores the new version and sends it to the other replicas.")
            .note("CopyOk", "Each replica stores the version and confirms.")
            .note("PutOk", "As soon as enough replicas (W) have it, the coordinator tells the client.");

    /** For {@code distsys.algo.swim.Swim}. */
    public static final UnaryOperator<ClusterView> SWIM = view -> view.colour("{beliefs.keys(SUSPECT)?has a suspect}")
            .badge("incarnation {incarnation}").row("waiting for", "target")
            .row("suspects", "beliefs.keys(SUSPECT)").row("declared dead", "beliefs.keys(DEAD)").timers("Period")
            .label("Ping", "ping").label("Ack", "ack").label("PingReq", "ping {target} for me");

    private Views() {}
}

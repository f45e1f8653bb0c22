package distsys.algo.raft;

import distsys.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a server knows: the box "State" of figure 2, with the same names. */
public abstract class ServerState extends Rules {

    /** The term and its vote are written as one: a crash must not leave one term with the vote of another. */
    record Ballot(int currentTerm, NodeId votedFor) {}

    // Persistent state of every server: on its disk, too.
    int currentTerm;
    NodeId votedFor;
    final Log log;

    // Volatile state of every server.
    Role role = Role.FOLLOWER;
    NodeId leader;
    int commitIndex;
    int lastApplied;
    StateMachine stateMachine;
    final Membership membership = new Membership();
    /** Who votes for this server; of a leader that checks its quorum, who has answered it lately. */
    final Set<NodeId> votes = new TreeSet<>();
    /** Whether a leader was heard within the shortest election timeout, or may have been before a crash; kept up only where it matters. */
    boolean hearsLeader;

    // Volatile state of a leader; otherwise empty.
    final Map<NodeId, Integer> nextIndex = new TreeMap<>();
    final Map<NodeId, Integer> matchIndex = new TreeMap<>();
    /** Who waits for the entry with this index to be applied. */
    final Map<Integer, NodeId> clients = new TreeMap<>();
    final Reads reads = new Reads();
    /** To whom leadership is being transferred. */
    NodeId successor;

    final transient Options options;

    /** The state of a server that starts, or starts again with what its disk holds. */
    ServerState(Options options) {
        this.options = options;
        if (!options.logs().isEmpty() && disk().keys().isEmpty()) begin(options.logs());
        log = new Log(disk());
        Ballot ballot = disk().read("ballot", new Ballot(0, null));
        currentTerm = ballot.currentTerm();
        votedFor = ballot.votedFor();
        restore(Log.snapshot(disk()));
    }

    /** Writes what the disk holds of a story that has begun without this server. */
    private void begin(List<List<Integer>> logs) {
        List<Integer> terms = id().index() < logs.size() ? logs.get(id().index()) : List.of();
        var log = new Log(disk());
        for (int term : terms) log.append(disk(), new Entry(term, new Put("x", log.lastIndex() + 1)));
        disk().write("ballot", new Ballot(logs.stream().flatMap(List::stream).max(Integer::compare).orElse(0), null));
        disk().sync();
    }

    /** The disk first: a server that forgot its vote in a crash would vote twice in one term. */
    void save(int term, NodeId vote) {
        disk().write("ballot", new Ballot(term, vote));
        disk().sync();
        currentTerm = term;
        votedFor = vote;
    }

    /** Goes on from the snapshot that the log begins with, or from nothing. */
    final void restore(Snapshot snapshot) {
        stateMachine = snapshot == null ? new StateMachine() : snapshot.state().copy();
        commitIndex = log.snapshotIndex();
        lastApplied = commitIndex;
        lookUpConfiguration();
    }

    /** A server uses the latest configuration in its log, committed or not (§6). */
    final void lookUpConfiguration() {
        membership.use(configurationAt(log.lastIndex()), log.latestConfiguration(log.lastIndex()));
    }

    /** The latest configuration among the entries up to {@code index}. At first the servers are the nodes that were made in one go. */
    final Configuration configurationAt(int index) {
        int latest = log.latestConfiguration(index);
        if (latest > 0) return (Configuration) log.entry(latest).command();
        if (log.snapshotIndex() > 0) return Log.snapshot(disk()).configuration();
        return Configuration.of(options.servers() == 0 ? group() : group().subList(0, options.servers()));
    }

    // ------------------------------------------------------------------ to look at

    /** Who it is. */
    public final NodeId self() {
        return id();
    }

    /** What it is at the moment. */
    public final Role role() {
        return role;
    }

    /** The latest term it has seen. */
    public final int term() {
        return currentTerm;
    }

    /** Whom it has voted for in this term, or null. */
    public final NodeId votedFor() {
        return votedFor;
    }

    /** Who leads this term, as far as it knows; or null. */
    public final NodeId leader() {
        return leader;
    }

    /** Its log. */
    public final Log log() {
        return log;
    }

    /** The last entry that it knows to be committed. */
    public final int commitIndex() {
        return commitIndex;
    }

    /** The last entry that it has applied to its state machine. */
    public final int lastApplied() {
        return lastApplied;
    }

    /** Of a leader: the next entry to send to each other server; otherwise empty. */
    public final Map<NodeId, Integer> nextIndex() {
        return Collections.unmodifiableMap(nextIndex);
    }

    /** Of a leader: up to where each other server's log is known to be its own; otherwise empty. */
    public final Map<NodeId, Integer> matchIndex() {
        return Collections.unmodifiableMap(matchIndex);
    }

    /** Who the servers are, by the latest configuration in its log. */
    public final Configuration configuration() {
        return membership.configuration();
    }

    /** What its applied entries have led to. */
    public final StateMachine stateMachine() {
        return stateMachine;
    }
}

package distsys.algo.replica;

import distsys.algo.replica.internal.LogProtocol;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A server whose commands are agreed on by Raft, for those who want to build a service and have no Raft of their own. It is figure 2 of
 * the extended Raft paper, and figure 13 for snapshots; {@link distsys.algo.raft.Raft} has all the rest.
 *
 * <p>A subclass is the service: it overrides {@link #request}, {@link #applied}, {@link #snapshot} and {@link #restore}. Nothing else in
 * here can be overridden by accident.
 *
 * <p>Simplified: there are at least two servers, always the same ones (§6), and a new leader waits for a command before it commits those
 * of earlier terms (§8 has it write an empty entry).
 */
public class RaftReplica extends Replica<RaftReplica.Msg> {

    enum Role { FOLLOWER, CANDIDATE, LEADER }

    record Entry(int term, Object command) {}

    /** All that survives a crash, written as one, so that no crash comes between its parts. */
    record Saved(int term, NodeId votedFor, List<Entry> log, int snapshotIndex, int snapshotTerm, Object snapshot) {}

    sealed interface Msg {}
    record ElectionTimeout() implements Msg {}
    record Heartbeat() implements Msg {}

    /** What servers say to each other; each tells its sender's term (§5.1). */
    sealed interface Rpc extends Msg {
        int term();
    }
    record RequestVote(int term, int lastLogIndex, int lastLogTerm) implements Rpc {}
    record Vote(int term, boolean granted) implements Rpc {}
    record AppendEntries(int term, int prevLogIndex, int prevLogTerm, List<Entry> entries, int leaderCommit) implements Rpc {}
    /** {@code index}: up to where the logs agree; after a refusal, up to where they may. */
    record Appended(int term, boolean success, int index) implements Rpc {}
    record InstallSnapshot(int term, int lastIncludedIndex, int lastIncludedTerm, Object snapshot) implements Rpc {}

    private Role role = Role.FOLLOWER;
    private int currentTerm;
    private NodeId votedFor;
    private final Set<NodeId> votes = new TreeSet<>();

    /** What follows the snapshot. */
    private final List<Entry> log = new ArrayList<>();
    private int snapshotIndex, snapshotTerm;
    private Object snapshot;
    private int commitIndex;
    private final Map<NodeId, Integer> nextIndex = new TreeMap<>(), matchIndex = new TreeMap<>();
    /** Null except in lab 60's check, where this node plays the other servers and the timers. */
    private transient NodeId abstractLog;

    // ------------------------------------------------------------------ what survives a crash

    @Override protected final void begin() {
        Saved saved = disk().read("raft", new Saved(0, null, List.of(), 0, 0, null));
        currentTerm = saved.term();
        votedFor = saved.votedFor();
        log.addAll(saved.log());
        snapshotIndex = saved.snapshotIndex();
        snapshotTerm = saved.snapshotTerm();
        snapshot = saved.snapshot();
        commitIndex = snapshotIndex;
        if (snapshotIndex > 0) install(snapshotIndex, snapshot);
        waitForLeader();
    }

    /** Before anybody hears of what has changed. */
    private void save() {
        disk().write("raft", new Saved(currentTerm, votedFor, List.copyOf(log), snapshotIndex, snapshotTerm, snapshot));
        disk().sync();
    }

    // ------------------------------------------------------------------ elections, §5.2

    @Override protected final void hear(NodeId from, Msg msg) {
        if (msg instanceof Rpc rpc && rpc.term() > currentTerm) {           // §5.1: whoever hears of a later term follows
            currentTerm = rpc.term();
            votedFor = null;
            save();
            if (role == Role.LEADER) waitForLeader();
            role = Role.FOLLOWER;
        }
        switch (msg) {
            case ElectionTimeout() -> campaign();
            case Heartbeat() -> heartbeat();
            case RequestVote m -> vote(from, m);
            case Vote m -> count(from, m);
            case AppendEntries m -> append(from, m);
            case Appended m -> appended(from, m);
            case InstallSnapshot m -> takeOver(from, m);
        }
    }

    private void waitForLeader() {
        setTimer(ms(150 + random().nextInt(150)), new ElectionTimeout());
    }

    private void campaign() {
        role = Role.CANDIDATE;
        currentTerm++;
        votedFor = id();
        save();
        votes.clear();
        votes.add(id());
        waitForLeader();                                                    // nobody may win: then it asks again
        for (NodeId other : others()) tell(other, new RequestVote(currentTerm, lastIndex(), termAt(lastIndex())));
    }

    private void vote(NodeId candidate, RequestVote m) {
        int lastTerm = termAt(lastIndex());                                 // §5.4.1: the later term wins, then the longer log
        boolean isUpToDate = m.lastLogTerm() > lastTerm || m.lastLogTerm() == lastTerm && m.lastLogIndex() >= lastIndex();
        boolean granted = m.term() == currentTerm && (votedFor == null || votedFor.equals(candidate)) && isUpToDate;
        if (granted) {
            votedFor = candidate;
            save();
            waitForLeader();
        }
        tell(candidate, new Vote(currentTerm, granted));
    }

    private void count(NodeId from, Vote m) {
        if (role != Role.CANDIDATE || m.term() != currentTerm || !m.granted()) return;
        votes.add(from);                                                    // a set: a vote that comes twice is one
        if (!isMajority(votes.size())) return;
        role = Role.LEADER;
        leads(currentTerm);
        cancel(new ElectionTimeout());
        for (NodeId other : others()) {
            nextIndex.put(other, lastIndex() + 1);
            matchIndex.put(other, 0);
        }
        heartbeat();
    }

    private boolean isMajority(int many) {
        return many > servers().size() / 2;
    }

    private void heartbeat() {
        if (role != Role.LEADER) return;
        for (NodeId other : others()) replicate(other);
        setTimer(ms(50), new Heartbeat());
    }

    /** Whether this is the leader of this term; one of an earlier term hears which term it is. */
    private boolean isLed(NodeId leader, int term) {
        if (term < currentTerm) {
            tell(leader, new Appended(currentTerm, false, 0));
            return false;
        }
        role = Role.FOLLOWER;
        waitForLeader();
        return true;
    }

    // ------------------------------------------------------------------ the log, §5.3

    private int lastIndex() {
        return snapshotIndex + log.size();
    }

    private int termAt(int index) {
        return index == snapshotIndex ? snapshotTerm : entry(index).term();
    }

    private Entry entry(int index) {
        return log.get(index - snapshotIndex - 1);
    }

    @Override protected final int propose(Object command) {
        if (role != Role.LEADER) return 0;
        log.add(new Entry(currentTerm, command));
        save();
        for (NodeId other : others()) replicate(other);
        reportLog();
        return lastIndex();
    }

    private void replicate(NodeId to) {
        int prev = nextIndex.get(to) - 1;
        if (prev < snapshotIndex) {
            tell(to, new InstallSnapshot(currentTerm, snapshotIndex, snapshotTerm, snapshot));
        } else {
            var entries = List.copyOf(log.subList(prev - snapshotIndex, log.size()));
            tell(to, new AppendEntries(currentTerm, prev, termAt(prev), entries, commitIndex));
        }
    }

    private void append(NodeId leader, AppendEntries m) {
        if (!isLed(leader, m.term())) return;
        int index = m.prevLogIndex();
        // What lies in the snapshot is committed, so there the logs agree.
        if (index > lastIndex() || index >= snapshotIndex && termAt(index) != m.prevLogTerm()) {
            tell(leader, new Appended(currentTerm, false, Math.min(index - 1, lastIndex())));
            return;
        }
        for (Entry entry : m.entries()) {
            index++;
            if (index <= snapshotIndex || index <= lastIndex() && termAt(index) == entry.term()) continue;
            log.subList(index - snapshotIndex - 1, log.size()).clear();     // §5.3: only where something conflicts
            log.add(entry);
        }
        if (!m.entries().isEmpty()) save();
        commitUpTo(Math.min(m.leaderCommit(), index));
        tell(leader, new Appended(currentTerm, true, index));
    }

    private void appended(NodeId from, Appended m) {
        if (role != Role.LEADER || m.term() != currentTerm) return;
        if (m.success()) {
            matchIndex.merge(from, m.index(), Math::max);
            nextIndex.merge(from, m.index() + 1, Math::max);
            advance();
        } else {
            nextIndex.put(from, Math.max(matchIndex.get(from) + 1, Math.min(nextIndex.get(from), m.index() + 1)));
            replicate(from);
        }
    }

    /** §5.4.2: only an entry of the leader's own term is committed by counting; those before it come along. */
    private void advance() {
        for (int index = lastIndex(); index > commitIndex && termAt(index) == currentTerm; index--) {
            int holders = 1;
            for (int match : matchIndex.values()) if (match >= index) holders++;
            if (isMajority(holders)) commitUpTo(index);
        }
    }

    private void commitUpTo(int index) {
        while (commitIndex < index) {
            commitIndex++;
            commit(commitIndex, entry(commitIndex).command());
        }
    }

    // ------------------------------------------------------------------ snapshots, §7

    @Override protected final void compact(int index, Object newer) {
        snapshotTerm = termAt(index);
        log.subList(0, index - snapshotIndex).clear();
        snapshotIndex = index;
        snapshot = newer;
        save();
    }

    private void takeOver(NodeId leader, InstallSnapshot m) {
        if (!isLed(leader, m.term())) return;
        int last = m.lastIncludedIndex();
        if (last > commitIndex) {                                           // else it is an old one
            boolean isMine = last <= lastIndex() && termAt(last) == m.lastIncludedTerm();
            log.subList(0, isMine ? last - snapshotIndex : log.size()).clear();
            snapshotIndex = last;
            snapshotTerm = m.lastIncludedTerm();
            snapshot = m.snapshot();
            commitIndex = last;
            save();
            install(last, snapshot);
        }
        tell(leader, new Appended(currentTerm, true, last));
    }

    // ------------------------------------------------------------------ on an abstract log, which is no part of Raft

    private void tell(NodeId server, Rpc rpc) {
        if (abstractLog == null) send(server, rpc);
    }

    private void setTimer(Duration delay, Msg timer) {
        if (abstractLog == null) after(delay, timer);
    }

    /** Each move goes through Raft's own handlers, so a store that reads the fields above finds what a real run could show it. */
    @Override final void obey(NodeId from, LogProtocol.Move move) {
        if (abstractLog == null) cancel(new ElectionTimeout());
        abstractLog = from;
        List<NodeId> majority = others().subList(0, servers().size() / 2);
        switch (move) {
            case LogProtocol.Follow(int term, var entries, int committed) -> follow(term, entries, committed);
            case LogProtocol.Acknowledge(int term, int index) -> majority.forEach(other -> hear(other, new Appended(term, true, index)));
            case LogProtocol.Lead(int term, var entries, int committed) -> {
                if (term <= currentTerm) return;
                follow(term - 1, entries, committed);
                campaign();
                majority.forEach(other -> hear(other, new Vote(term, true)));
            }
        }
    }

    private void follow(int term, List<LogProtocol.Entry> entries, int committed) {
        List<Entry> all = entries.stream().map(entry -> new Entry(entry.term(), entry.command())).toList();
        hear(others().getFirst(), new AppendEntries(term, 0, 0, all, committed));
    }

    private void reportLog() {
        if (abstractLog == null) return;
        List<LogProtocol.Entry> entries = log.stream().map(entry -> new LogProtocol.Entry(entry.term(), entry.command())).toList();
        send(abstractLog, new LogProtocol.Proposed(currentTerm, snapshotIndex, entries));
    }
}

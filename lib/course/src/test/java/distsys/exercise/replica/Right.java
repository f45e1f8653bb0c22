package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A right answer to all four parts, with the seams at which the mutants differ. It follows figure 2 of the extended Raft paper, and §7 for
 * snapshots.
 */
class Right extends Replica<Right.Msg> {

    enum Role { FOLLOWER, CANDIDATE, LEADER }

    record Entry(int term, Object command) {}

    /** All that must survive a crash, written as one. */
    record Saved(int term, NodeId votedFor, List<Entry> log, int snapshotIndex, int snapshotTerm, Object snapshot) {}

    /** Timers have no term: 0 is older than any. */
    sealed interface Msg {
        default int term() {
            return 0;
        }
    }
    record ElectionTimeout() implements Msg {}
    record Heartbeat() implements Msg {}
    record RequestVote(int term, int lastLogIndex, int lastLogTerm) implements Msg {}
    record Vote(int term, boolean granted) implements Msg {}
    record AppendEntries(int term, int prevLogIndex, int prevLogTerm, List<Entry> entries, int leaderCommit) implements Msg {}
    /** {@code index}: up to where the logs agree; after a refusal, up to where they might. */
    record Appended(int term, boolean success, int index) implements Msg {}
    record InstallSnapshot(int term, int lastIncludedIndex, int lastIncludedTerm, Object snapshot) implements Msg {}

    Role role = Role.FOLLOWER;
    int currentTerm;
    NodeId votedFor;
    final Set<NodeId> votes = new TreeSet<>();

    /** What follows the snapshot. */
    final List<Entry> log = new ArrayList<>();
    int snapshotIndex, snapshotTerm;
    Object snapshot;
    int commitIndex;
    final Map<NodeId, Integer> nextIndex = new TreeMap<>(), matchIndex = new TreeMap<>();

    // ------------------------------------------------------------------ the disk

    @Override protected void begin() {
        Saved saved = disk().read("saved", new Saved(0, null, List.of(), 0, 0, null));
        currentTerm = saved.term();
        votedFor = saved.votedFor();
        log.addAll(saved.log());
        snapshotIndex = saved.snapshotIndex();
        snapshotTerm = saved.snapshotTerm();
        snapshot = saved.snapshot();
        startFrom();
        waitForLeader();
    }

    void startFrom() {
        commitIndex = snapshotIndex;
        if (snapshotIndex > 0) install(snapshotIndex, snapshot);
    }

    void save() {
        disk().write("saved", new Saved(currentTerm, votedFor, List.copyOf(log), snapshotIndex, snapshotTerm, snapshot));
        disk().sync();
    }

    // ------------------------------------------------------------------ what comes

    @Override protected void hear(NodeId from, Msg msg) {
        if (msg.term() > currentTerm) adopt(msg.term());
        handle(from, msg);
    }

    /** §5.1: whoever hears of a later term follows. */
    void adopt(int term) {
        currentTerm = term;
        votedFor = null;
        save();
        if (role == Role.LEADER) waitForLeader();
        role = Role.FOLLOWER;
    }

    void handle(NodeId from, Msg msg) {
        switch (msg) {
            case ElectionTimeout() -> campaign();
            case Heartbeat() -> heartbeat();
            case RequestVote m -> vote(from, m);
            case Vote m -> voted(from, m);
            case AppendEntries m -> append(from, m);
            case Appended m -> appended(from, m);
            case InstallSnapshot m -> takeOver(from, m);
        }
    }

    // ------------------------------------------------------------------ election, §5.2

    Duration patience() {
        return ms(150 + random().nextInt(150));
    }

    void waitForLeader() {
        after(patience(), new ElectionTimeout());
    }

    void campaign() {
        currentTerm++;
        votedFor = id();
        save();
        role = Role.CANDIDATE;
        votes.clear();
        votes.add(id());
        waitForLeader();
        for (NodeId other : others()) send(other, new RequestVote(currentTerm, lastIndex(), termAt(lastIndex())));
    }

    void vote(NodeId candidate, RequestVote m) {
        boolean granted = m.term() == currentTerm && mayVoteFor(candidate) && isUpToDate(m);
        if (granted) {
            votedFor = candidate;
            save();
            waitForLeader();
        }
        send(candidate, new Vote(currentTerm, granted));
    }

    boolean mayVoteFor(NodeId candidate) {
        return votedFor == null || votedFor.equals(candidate);
    }

    /** §5.4.1. */
    boolean isUpToDate(RequestVote m) {
        int lastTerm = termAt(lastIndex());
        return m.lastLogTerm() > lastTerm || m.lastLogTerm() == lastTerm && m.lastLogIndex() >= lastIndex();
    }

    void voted(NodeId from, Vote m) {
        if (role != Role.CANDIDATE || !m.granted() || !isCurrent(m)) return;
        votes.add(from);
        if (isMajority(votes.size())) lead();
    }

    /** An answer to what this server asked in an earlier term says nothing now. */
    boolean isCurrent(Msg answer) {
        return answer.term() == currentTerm;
    }

    boolean isMajority(int servers) {
        return servers > servers().size() / 2;
    }

    void lead() {
        role = Role.LEADER;
        leads(currentTerm);
        cancel(new ElectionTimeout());
        for (NodeId other : others()) {
            nextIndex.put(other, lastIndex() + 1);
            matchIndex.put(other, 0);
        }
        heartbeat();
    }

    void heartbeat() {
        if (role != Role.LEADER) return;
        for (NodeId other : others()) replicate(other);
        after(ms(50), new Heartbeat());
    }

    // ------------------------------------------------------------------ the log, §5.3

    int lastIndex() {
        return snapshotIndex + log.size();
    }

    int termAt(int index) {
        return index == snapshotIndex ? snapshotTerm : entry(index).term();
    }

    Entry entry(int index) {
        return log.get(index - snapshotIndex - 1);
    }

    @Override protected int propose(Object command) {
        if (role != Role.LEADER) return 0;
        log.add(new Entry(currentTerm, command));
        save();
        if (sendsAtOnce()) others().forEach(this::replicate);
        return lastIndex();
    }

    /** If not, new entries wait for the next heartbeat, which is just as right. */
    boolean sendsAtOnce() {
        return true;
    }

    void replicate(NodeId to) {
        int prev = nextIndex.get(to) - 1;
        if (prev < snapshotIndex) send(to, new InstallSnapshot(currentTerm, snapshotIndex, snapshotTerm, snapshot));
        else send(to, new AppendEntries(currentTerm, prev, termAt(prev), entriesAfter(prev), commitIndex));
    }

    List<Entry> entriesAfter(int index) {
        return List.copyOf(log.subList(index - snapshotIndex, log.size()));
    }

    void append(NodeId leader, AppendEntries m) {
        if (m.term() < currentTerm) {
            send(leader, new Appended(currentTerm, false, 0));
            return;
        }
        role = Role.FOLLOWER;
        waitForLeader();
        if (!hasPrevious(m)) {
            send(leader, new Appended(currentTerm, false, mightAgree(m)));
            return;
        }
        int last = store(m);
        commitUpTo(followersCommit(m, last));
        send(leader, new Appended(currentTerm, true, last));
    }

    /** What lies in the snapshot is committed, so it agrees. */
    boolean hasPrevious(AppendEntries m) {
        return m.prevLogIndex() < snapshotIndex || m.prevLogIndex() <= lastIndex() && termAt(m.prevLogIndex()) == m.prevLogTerm();
    }

    /** The end of the log, or the entry before the term that conflicts. */
    int mightAgree(AppendEntries m) {
        int index = Math.min(m.prevLogIndex(), lastIndex());
        if (index < m.prevLogIndex()) return index;
        int conflicting = termAt(index);
        while (index > snapshotIndex && termAt(index) == conflicting) index--;
        return index;
    }

    /** Takes over the entries that are new; gives the index of the message's last one. */
    int store(AppendEntries m) {
        int index = m.prevLogIndex();
        boolean isNews = false;
        for (Entry entry : m.entries()) {
            index++;
            if (index <= snapshotIndex || index <= lastIndex() && termAt(index) == entry.term()) continue;
            cutFrom(index);
            log.add(entry);
            isNews = true;
        }
        if (isNews) save();
        return index;
    }

    void cutFrom(int index) {
        log.subList(index - snapshotIndex - 1, log.size()).clear();
    }

    int followersCommit(AppendEntries m, int last) {
        return Math.min(m.leaderCommit(), last);
    }

    void appended(NodeId from, Appended m) {
        if (role != Role.LEADER || !isCurrent(m)) return;
        if (m.success()) {
            matchIndex.merge(from, m.index(), Math::max);
            nextIndex.merge(from, m.index() + 1, Math::max);
            advance();
        } else {
            nextIndex.put(from, nextAfterRefusal(from, m));
            replicate(from);
        }
    }

    int nextAfterRefusal(NodeId from, Appended m) {
        return Math.max(matchIndex.get(from) + 1, Math.min(m.index() + 1, nextIndex.get(from)));
    }

    void advance() {
        for (int index = lastIndex(); index > commitIndex; index--) {
            if (!mayCommit(index)) continue;
            commitUpTo(index);
            return;
        }
    }

    /** §5.4.2: only an entry of the leader's own term is committed by counting; those before it come along. */
    boolean mayCommit(int index) {
        return termAt(index) == currentTerm && isMajority(holders(index));
    }

    int holders(int index) {
        int holders = 1;
        for (int match : matchIndex.values()) if (match >= index) holders++;
        return holders;
    }

    void commitUpTo(int index) {
        while (commitIndex < index) {
            commitIndex++;
            commit(commitIndex, entry(commitIndex).command());
        }
    }

    // ------------------------------------------------------------------ snapshots, §7

    @Override protected void compact(int index, Object newer) {
        int term = termAt(index);
        log.subList(0, index - snapshotIndex).clear();
        snapshotIndex = index;
        snapshotTerm = term;
        snapshot = newer;
        save();
    }

    void takeOver(NodeId leader, InstallSnapshot m) {
        if (m.term() < currentTerm) {
            send(leader, new Appended(currentTerm, false, 0));
            return;
        }
        role = Role.FOLLOWER;
        waitForLeader();
        if (m.lastIncludedIndex() > commitIndex) replace(m);
        send(leader, new Appended(currentTerm, true, m.lastIncludedIndex()));
    }

    void replace(InstallSnapshot m) {
        int last = m.lastIncludedIndex();
        if (last <= lastIndex() && termAt(last) == m.lastIncludedTerm()) log.subList(0, last - snapshotIndex).clear();
        else log.clear();
        snapshotIndex = last;
        snapshotTerm = m.lastIncludedTerm();
        snapshot = m.snapshot();
        commitIndex = last;
        save();
        install(last, snapshot);
    }
}

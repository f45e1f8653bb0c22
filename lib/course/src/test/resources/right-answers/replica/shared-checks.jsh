// The plain Raft of figure 2. Entries and snapshots share one check of the leader's term.
import distsys.algo.replica.*;

class SharedChecks extends Replica<SharedChecks.Msg> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }

    sealed interface Msg {}
    record ElectionTimeout() implements Msg {}

    Role role = Role.FOLLOWER;
    int currentTerm;
    NodeId votedFor;

    @Override protected void begin() {
        var saved = disk().read("state", new State(0, null, List.of(), 0, 0, null));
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

    @Override protected int propose(Object command) {
        if (role != Role.LEADER) return 0;
        log.add(new Entry(currentTerm, command));
        save();
        for (NodeId other : others()) replicate(other);
        return lastIndex();
    }

    @Override protected void hear(NodeId from, Msg msg) {
        // §5.1, before anything else
        if (msg instanceof Rpc rpc && rpc.term() > currentTerm) {
            currentTerm = rpc.term();
            votedFor = null;
            save();
            if (role == Role.LEADER) waitForLeader();
            role = Role.FOLLOWER;
        }
        switch (msg) {
            case ElectionTimeout() -> campaign();
            case RequestVote m -> vote(from, m);
            case Vote m -> count(from, m);
            case Heartbeat() -> heartbeat();
            case AppendEntries m -> append(from, m);
            case InstallSnapshot m -> takeOver(from, m);
            case Appended m -> appended(from, m);
        }
    }

    // ---- Part A: a leader

    sealed interface Rpc extends Msg { int term(); }
    record RequestVote(int term, int lastLogIndex, int lastLogTerm) implements Rpc {}
    record Vote(int term, boolean granted) implements Rpc {}
    record Heartbeat() implements Msg {}

    final Set<NodeId> votes = new TreeSet<>();

    void waitForLeader() {
        after(ms(150 + random().nextInt(150)), new ElectionTimeout());
    }

    void campaign() {
        role = Role.CANDIDATE;
        currentTerm++;
        votedFor = id();
        save();
        votes.clear();
        votes.add(id());
        // nobody may win: then it asks again
        waitForLeader();
        for (NodeId other : others()) {
            send(other, new RequestVote(currentTerm, lastIndex(), termAt(lastIndex())));
        }
    }

    void vote(NodeId candidate, RequestVote m) {
        // §5.4.1: the later term wins, then the longer log
        int lastTerm = termAt(lastIndex());
        boolean isUpToDate = m.lastLogTerm() > lastTerm
                || m.lastLogTerm() == lastTerm && m.lastLogIndex() >= lastIndex();
        boolean granted = m.term() == currentTerm
                && (votedFor == null || votedFor.equals(candidate)) && isUpToDate;
        if (granted) {
            votedFor = candidate;
            save();
            waitForLeader();
        }
        send(candidate, new Vote(currentTerm, granted));
    }

    void count(NodeId from, Vote m) {
        if (role != Role.CANDIDATE || m.term() != currentTerm || !m.granted()) return;
        // a set: a vote that comes twice is one
        votes.add(from);
        if (votes.size() <= servers().size() / 2) return;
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

    // ---- Part B: a log

    record Entry(int term, Object command) {}
    record AppendEntries(int term, int prevLogIndex, int prevLogTerm, List<Entry> entries,
                         int leaderCommit) implements Rpc {}
    /** {@code index}: up to where the logs agree; if refused, up to where they may. */
    record Appended(int term, boolean success, int index) implements Rpc {}

    // what comes after the snapshot
    final List<Entry> log = new ArrayList<>();
    int commitIndex;
    final Map<NodeId, Integer> nextIndex = new TreeMap<>(), matchIndex = new TreeMap<>();

    int lastIndex() { return snapshotIndex + log.size(); }

    Entry entry(int index) { return log.get(index - snapshotIndex - 1); }

    int termAt(int index) { return index == snapshotIndex ? snapshotTerm : entry(index).term(); }

    void replicate(NodeId to) {
        int prev = nextIndex.get(to) - 1;
        if (prev < snapshotIndex) {
            send(to, new InstallSnapshot(currentTerm, snapshotIndex, snapshotTerm, snapshot));
        } else {
            var entries = List.copyOf(log.subList(prev - snapshotIndex, log.size()));
            send(to, new AppendEntries(currentTerm, prev, termAt(prev), entries, commitIndex));
        }
    }

    /** Whether this is the leader of this term; one of an earlier term hears which term it is. */
    boolean isLed(NodeId leader, int term) {
        if (term < currentTerm) {
            send(leader, new Appended(currentTerm, false, 0));
            return false;
        }
        role = Role.FOLLOWER;
        waitForLeader();
        return true;
    }

    void append(NodeId leader, AppendEntries m) {
        if (!isLed(leader, m.term())) return;
        int index = m.prevLogIndex();
        if (index > lastIndex() || index >= snapshotIndex && termAt(index) != m.prevLogTerm()) {
            send(leader, new Appended(currentTerm, false, Math.min(index - 1, lastIndex())));
            return;
        }
        for (Entry entry : m.entries()) {
            index++;
            // it is there
            if (index <= snapshotIndex || index <= lastIndex() && termAt(index) == entry.term()) {
                continue;
            }
            // only where something conflicts
            log.subList(index - snapshotIndex - 1, log.size()).clear();
            log.add(entry);
        }
        if (!m.entries().isEmpty()) save();
        commitUpTo(Math.min(m.leaderCommit(), index));
        send(leader, new Appended(currentTerm, true, index));
    }

    void appended(NodeId from, Appended m) {
        if (role != Role.LEADER || m.term() != currentTerm) return;
        if (m.success()) {
            matchIndex.merge(from, m.index(), Math::max);
            nextIndex.merge(from, m.index() + 1, Math::max);
            // §5.4.2: its own term only
            for (int index = lastIndex(); index > commitIndex && termAt(index) == currentTerm;
                    index--) {
                int at = index;
                long copies = 1 + matchIndex.values().stream().filter(match -> match >= at).count();
                if (copies > servers().size() / 2) commitUpTo(at);
            }
        } else {
            int guess = Math.min(nextIndex.get(from), m.index() + 1);
            nextIndex.put(from, Math.max(matchIndex.get(from) + 1, guess));
            replicate(from);
        }
    }

    void commitUpTo(int index) {
        while (commitIndex < index) {
            commitIndex++;
            commit(commitIndex, entry(commitIndex).command());
        }
    }

    // ---- Part C: a memory

    record State(int term, NodeId votedFor, List<Entry> log, int snapshotIndex, int snapshotTerm,
                 Object snapshot) {}

    /** Before anybody hears of it. */
    void save() {
        disk().write("state", new State(currentTerm, votedFor, List.copyOf(log), snapshotIndex,
                snapshotTerm, snapshot));
        disk().sync();
    }

    // ---- Part D: a short log

    record InstallSnapshot(int term, int index, int lastTerm, Object snapshot) implements Rpc {}

    int snapshotIndex, snapshotTerm;
    Object snapshot;

    @Override protected void compact(int index, Object newer) {
        snapshotTerm = termAt(index);
        log.subList(0, index - snapshotIndex).clear();
        snapshotIndex = index;
        snapshot = newer;
        save();
    }

    void takeOver(NodeId leader, InstallSnapshot m) {
        if (!isLed(leader, m.term())) return;
        // else it is an old one
        if (m.index() > commitIndex) {
            boolean isMine = m.index() <= lastIndex() && termAt(m.index()) == m.lastTerm();
            log.subList(0, isMine ? m.index() - snapshotIndex : log.size()).clear();
            snapshotIndex = m.index();
            snapshotTerm = m.lastTerm();
            snapshot = m.snapshot();
            commitIndex = m.index();
            save();
            install(m.index(), snapshot);
        }
        send(leader, new Appended(currentTerm, true, m.index()));
    }
}

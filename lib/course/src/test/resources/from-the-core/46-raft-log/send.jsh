class MyRaft extends Replica<MyRaft.Msg> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }
    record Entry(int term, Object command) {}

    sealed interface Msg {}
    record ElectionTimeout() implements Msg {}
    record Heartbeat() implements Msg {}

    sealed interface Rpc extends Msg { int term(); }
    record RequestVote(int term, int lastLogIndex, int lastLogTerm) implements Rpc {}
    record Vote(int term, boolean granted) implements Rpc {}
    record AppendEntries(int term, int prevLogIndex, int prevLogTerm,
                         List<Entry> entries, int leaderCommit) implements Rpc {}
    record Appended(int term, boolean success, int index) implements Rpc {}

    @Override protected void hear(NodeId from, Msg msg) {
        if (msg instanceof Rpc m && m.term() > currentTerm) adoptTerm(m.term());
        switch (msg) {
            case ElectionTimeout _ -> startElection();
            case RequestVote m -> onRequestVote(from, m);
            case Vote m -> onVote(from, m);
            case Heartbeat _ -> sendHeartbeats();
            case AppendEntries m -> onAppendEntries(from, m);
            case Appended m -> onAppended(from, m);
            case InstallSnapshot m -> onInstallSnapshot(from, m);
        }
    }

    Role role = Role.FOLLOWER;
    int currentTerm;
    NodeId votedFor;
    final Set<NodeId> votes = new TreeSet<>();

    @Override protected void begin() {
        resetElectionTimer();
    }

    void resetElectionTimer() {
        after(ms(150 + random().nextInt(150)), new ElectionTimeout());
    }

    void startElection() {
        role = Role.CANDIDATE;
        currentTerm++;
        votedFor = id();
        votes.clear();
        votes.add(id());
        resetElectionTimer();
        for (NodeId other : others()) send(other, new RequestVote(currentTerm, 0, 0));
    }

    void adoptTerm(int later) {
        if (role == Role.LEADER) resetElectionTimer();
        currentTerm = later;
        votedFor = null;
        role = Role.FOLLOWER;
    }

    void onRequestVote(NodeId from, RequestVote m) {
        boolean granted = m.term() == currentTerm && (votedFor == null || votedFor.equals(from));
        if (granted) {
            votedFor = from;
            resetElectionTimer();
        }
        send(from, new Vote(currentTerm, granted));
    }

    void onVote(NodeId from, Vote m) {
        if (role != Role.CANDIDATE || m.term() != currentTerm || !m.granted()) return;
        votes.add(from);
        if (votes.size() > servers().size() / 2) {
            role = Role.LEADER;
            leads(currentTerm);
            cancel(new ElectionTimeout());
            for (NodeId other : others()) {
                nextIndex.put(other, lastIndex() + 1);
                matchIndex.put(other, 0);
            }
            sendHeartbeats();
        }
    }

    void sendHeartbeats() {
        if (role != Role.LEADER) return;
        for (NodeId other : others()) replicate(other);
        after(ms(50), new Heartbeat());
    }

    void onAppendEntries(NodeId from, AppendEntries m) {
        if (m.term() < currentTerm) {
            send(from, new Appended(currentTerm, false, 0));
            return;
        }
        role = Role.FOLLOWER;
        resetElectionTimer();
    }

    void onAppended(NodeId from, Appended m) {
    }

    final List<Entry> log = new ArrayList<>();
    int commitIndex;
    final Map<NodeId, Integer> nextIndex = new TreeMap<>();
    final Map<NodeId, Integer> matchIndex = new TreeMap<>();

    int lastIndex() {
        return log.size();
    }

    Entry entry(int index) {
        return log.get(index - 1);
    }

    int termAt(int index) {
        return index == 0 ? 0 : entry(index).term();
    }

    @Override protected int propose(Object command) {
        if (role != Role.LEADER) return 0;
        log.add(new Entry(currentTerm, command));
        for (NodeId other : others()) replicate(other);
        return lastIndex();
    }

    void replicate(NodeId to) {
        int prev = nextIndex.get(to) - 1;
        List<Entry> entries = List.copyOf(log.subList(prev, lastIndex()));
        send(to, new AppendEntries(currentTerm, prev, termAt(prev), entries, commitIndex));
    }

    void advanceCommitIndex() {
        throw new UnsupportedOperationException("not written yet");
    }

    void commitUpTo(int index) {
        throw new UnsupportedOperationException("not written yet");
    }

    void save() {
        throw new UnsupportedOperationException("not written yet");
    }

    record InstallSnapshot(int term, int index, int lastTerm, Object snapshot)
            implements Rpc {}

    void onInstallSnapshot(NodeId from, InstallSnapshot m) {
        throw new UnsupportedOperationException("not written yet");
    }
}

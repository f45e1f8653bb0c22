class MyRaft extends Replica<MyRaft.Msg> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }
    record Entry(int term, Object command) {}

    sealed interface Msg {}
    record ElectionTimeout() implements Msg {}           // the two timers
    record Heartbeat() implements Msg {}

    // In part A there is no log: send 0 or List.of() in the fields that describe it.
    sealed interface Rpc extends Msg { int term(); }     // the sender's term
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
            case InstallSnapshot m -> onInstallSnapshot(from, m);    // optional part D
        }
    }

    // ---- Part A: a leader

    Role role = Role.FOLLOWER;
    int currentTerm;
    NodeId votedFor;                                     // null: no vote in this term
    final Set<NodeId> votes = new TreeSet<>();

    @Override protected void begin() {                   // stage 1
        resetElectionTimer();
    }

    void resetElectionTimer() {                          // stage 1, rule 2
        // A new draw each time, or servers that split a vote would split it again.
        after(ms(150 + random().nextInt(150)), new ElectionTimeout());
    }

    void startElection() {                               // stage 1, rule 2
        role = Role.CANDIDATE;
        // A new term frees everyone to vote again, and makes old votes worthless.
        currentTerm++;
        votedFor = id();
        votes.clear();
        votes.add(id());
        resetElectionTimer();                            // in case nobody wins
        var request = new RequestVote(currentTerm, 0, 0);
        for (NodeId other : others()) send(other, request);
    }

    void adoptTerm(int later) {                          // stage 2, rule 1
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    void onRequestVote(NodeId from, RequestVote m) {     // stage 2, rules 1 and 3
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    // The winner must call leads(currentTerm): that is how the checks know who won.
    void onVote(NodeId from, Vote m) {                   // stage 2, rules 1 and 3
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    void sendHeartbeats() {                              // stage 3, rule 4
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    void onAppendEntries(NodeId from, AppendEntries m) { // stage 3, rules 1, 4 and 5
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    void onAppended(NodeId from, Appended m) {           // stage 4: empty until part B
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    // ---- Part B: a log. Nothing below this line is needed for part A.

    final List<Entry> log = new ArrayList<>();
    int commitIndex;
    final Map<NodeId, Integer> nextIndex = new TreeMap<>();
    final Map<NodeId, Integer> matchIndex = new TreeMap<>();

    int lastIndex() {                                    // stage 1: 0 at first
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    Entry entry(int index) {                             // stage 1: the first is 1
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    int termAt(int index) {                              // stage 1: 0 for index 0
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    @Override protected int propose(Object command) {    // stage 1, rule 6
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    void replicate(NodeId to) {                          // stage 1, rule 6
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    void advanceCommitIndex() {                          // stage 2, rule 11
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    void commitUpTo(int index) {                         // stage 2, rule 12
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    // ---- Part C: a memory

    void save() {                                        // stage 1, rules 13 and 14
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    // ---- Part D: a short log

    record InstallSnapshot(int term, int index, int lastTerm, Object snapshot)
            implements Rpc {}

    void onInstallSnapshot(NodeId from, InstallSnapshot m) {     // stage 3, rule 18
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}

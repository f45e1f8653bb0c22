//: stages of 46-raft-election: candidates votes heartbeats step-down
//: stages of 46-raft-log: send commit repair restriction figure-8
//: stages of 46-raft-persistence: votes log idle
//: stages of 46-raft-snapshots: compact restart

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
        var saved = disk().read("state", new State(0, null));  //: from persistence/votes before persistence/log
        var saved = disk().read("state", new State(0, null, List.of()));  //: from persistence/log before snapshots/compact
        var saved = disk().read("state", new State(0, null, List.of(), 0, 0, null));  //: from snapshots/compact
        //: from persistence/votes
        currentTerm = saved.term();
        votedFor = saved.votedFor();
        log.addAll(saved.log());                         //: from persistence/log
        //: from snapshots/restart
        snapshotIndex = saved.snapshotIndex();
        snapshotTerm = saved.snapshotTerm();
        snapshot = saved.snapshot();
        commitIndex = snapshotIndex;
        if (snapshotIndex > 0) install(snapshotIndex, snapshot);
        //: always
        resetElectionTimer();
    }

    void resetElectionTimer() {                          // stage 1, rule 2
        after(ms(150 + random().nextInt(150)), new ElectionTimeout());
    }

    void startElection() {                               // stage 1, rule 2
        role = Role.CANDIDATE;
        currentTerm++;
        votedFor = id();
        save();                                          //: from persistence/votes
        votes.clear();
        votes.add(id());
        resetElectionTimer();                            // in case nobody wins
        var request = new RequestVote(currentTerm, 0, 0);  //: before log/restriction
        var request = new RequestVote(currentTerm, lastIndex(), termAt(lastIndex()));  //: from log/restriction
        for (NodeId other : others()) send(other, request);
    }

    void adoptTerm(int later) {                          // stage 2, rule 1
        //: before election/votes
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from election/votes
        currentTerm = later;
        votedFor = null;
        save();                                          //: from persistence/votes
        if (role == Role.LEADER) resetElectionTimer();   // a leader's timer is off  //: from election/step-down
        role = Role.FOLLOWER;
        //: always
    }

    void onRequestVote(NodeId from, RequestVote m) {     // stage 2, rules 1 and 3
        //: before election/votes
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from election/votes
        boolean canVote = votedFor == null || votedFor.equals(from);
        boolean granted = m.term() == currentTerm && canVote;  //: from election/votes before log/restriction
        //: from log/restriction
        int lastTerm = termAt(lastIndex());
        boolean isUpToDate = m.lastLogTerm() > lastTerm
                || m.lastLogTerm() == lastTerm && m.lastLogIndex() >= lastIndex();
        boolean granted = m.term() == currentTerm && canVote && isUpToDate;
        //: from election/votes
        if (granted) {
            votedFor = from;
            save();                                      //: from persistence/votes
            resetElectionTimer();
        }
        send(from, new Vote(currentTerm, granted));
        //: always
    }

    // The winner must call leads(currentTerm): that is how the checks know who won.
    void onVote(NodeId from, Vote m) {                   // stage 2, rules 1 and 3
        //: before election/votes
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from election/votes
        if (role != Role.CANDIDATE || m.term() != currentTerm || !m.granted()) return;
        votes.add(from);                                 // a duplicate counts once
        if (votes.size() <= servers().size() / 2) return;
        role = Role.LEADER;
        leads(currentTerm);
        cancel(new ElectionTimeout());                   //: from election/heartbeats
        //: from log/send
        for (NodeId other : others()) {
            nextIndex.put(other, lastIndex() + 1);
            matchIndex.put(other, 0);
        }
        //: from election/heartbeats
        sendHeartbeats();
        //: always
    }

    void sendHeartbeats() {                              // stage 3, rule 4
        //: before election/heartbeats
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from election/heartbeats
        if (role != Role.LEADER) return;
        //: from election/heartbeats before log/send
        var heartbeat = new AppendEntries(currentTerm, 0, 0, List.of(), 0);
        for (NodeId other : others()) send(other, heartbeat);
        //: from log/send
        for (NodeId other : others()) replicate(other);
        //: from election/heartbeats
        after(ms(50), new Heartbeat());
        //: always
    }

    void onAppendEntries(NodeId from, AppendEntries m) { // stage 3, rules 1, 4 and 5
        //: before election/heartbeats
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from election/heartbeats before election/step-down
        if (m.term() < currentTerm) return;
        //: from election/step-down
        if (m.term() < currentTerm) {                    // tell the old leader
            send(from, new Appended(currentTerm, false, 0));
            return;
        }
        //: from election/heartbeats
        role = Role.FOLLOWER;
        resetElectionTimer();
        int index = m.prevLogIndex();                    //: from log/commit
        if (index > lastIndex() || termAt(index) != m.prevLogTerm()) {  //: from log/repair before snapshots/compact
        //: from snapshots/compact
        if (index > lastIndex()
                || index >= snapshotIndex && termAt(index) != m.prevLogTerm()) {
            //: from log/repair
            int mayMatch = Math.min(index - 1, lastIndex());
            send(from, new Appended(currentTerm, false, mayMatch));
            return;
        }
        //: from log/commit
        for (Entry entry : m.entries()) {
            index++;
            if (index <= lastIndex()) continue;          // entries can arrive twice  //: from log/commit before log/repair
            if (index <= snapshotIndex) continue;        // committed, so it matches  //: from snapshots/compact
            //: from log/repair
            if (index <= lastIndex() && termAt(index) == entry.term()) continue;
            while (lastIndex() >= index) log.removeLast();       // only on a conflict
            //: from log/commit
            log.add(entry);
        }
        save();                                          //: from persistence/log before persistence/idle
        if (!m.entries().isEmpty()) save();              //: from persistence/idle
        commitUpTo(Math.min(m.leaderCommit(), index));
        send(from, new Appended(currentTerm, true, index));
        //: always
    }

    void onAppended(NodeId from, Appended m) {           // stage 4: empty until part B
        //: before election/step-down
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from election/step-down before log/commit
        // hear has already compared the terms.
        //: from log/commit
        if (role != Role.LEADER || m.term() != currentTerm) return;
        if (m.success()) {                               // a late reply lowers nothing
            matchIndex.merge(from, m.index(), Math::max);
            nextIndex.merge(from, m.index() + 1, Math::max);
            advanceCommitIndex();
        //: from log/repair
        } else {
            int lowered = Math.min(nextIndex.get(from), m.index() + 1);
            nextIndex.put(from, Math.max(matchIndex.get(from) + 1, lowered));
            replicate(from);
        //: from log/commit
        }
        //: always
    }

    // ---- Part B: a log. Nothing below this line is needed for part A.

    final List<Entry> log = new ArrayList<>();
    int commitIndex;
    final Map<NodeId, Integer> nextIndex = new TreeMap<>();
    final Map<NodeId, Integer> matchIndex = new TreeMap<>();

    int lastIndex() {                                    // stage 1: 0 at first
        //: before log/send
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from log/send before snapshots/compact
        return log.size();
        //: from snapshots/compact
        return snapshotIndex + log.size();
        //: always
    }

    Entry entry(int index) {                             // stage 1: the first is 1
        //: before log/send
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from log/send before snapshots/compact
        return log.get(index - 1);
        //: from snapshots/compact
        return log.get(index - snapshotIndex - 1);
        //: always
    }

    int termAt(int index) {                              // stage 1: 0 for index 0
        //: before log/send
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from log/send before snapshots/compact
        return index == 0 ? 0 : entry(index).term();
        //: from snapshots/compact
        return index == snapshotIndex ? snapshotTerm : entry(index).term();
        //: always
    }

    @Override protected int propose(Object command) {    // stage 1, rule 6
        //: before log/send
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from log/send
        if (role != Role.LEADER) return 0;
        log.add(new Entry(currentTerm, command));
        save();                                          //: from persistence/log
        for (NodeId other : others()) replicate(other);
        return lastIndex();
        //: always
    }

    void replicate(NodeId to) {                          // stage 1, rule 6
        //: before log/send
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from log/send
        int prev = nextIndex.get(to) - 1;
        var entries = List.copyOf(log.subList(prev, log.size()));  //: from log/send before snapshots/compact
        if (prev < snapshotIndex) return;                // those entries are gone  //: from snapshots/compact before reference
        var entries = List.copyOf(log.subList(prev - snapshotIndex, log.size()));  //: from snapshots/compact
        send(to, new AppendEntries(currentTerm, prev, termAt(prev), entries,
                commitIndex));
        //: always
    }

    void advanceCommitIndex() {                          // stage 2, rule 11
        //: before log/commit
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from log/commit before log/figure-8
        // Not safe yet when leaders change: stage 5 shows why.
        //: from log/commit
        for (int index = lastIndex(); index > commitIndex; index--) {
            if (termAt(index) != currentTerm) return;    // figure 8  //: from log/figure-8
            int copies = 1;                              // the leader's own
            for (int match : matchIndex.values()) if (match >= index) copies++;
            if (copies > servers().size() / 2) commitUpTo(index);
        }
        //: always
    }

    void commitUpTo(int index) {                         // stage 2, rule 12
        //: before log/commit
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from log/commit
        while (commitIndex < index) {
            commitIndex++;
            commit(commitIndex, entry(commitIndex).command());
        }
        //: always
    }

    // ---- Part C: a memory

    void save() {                                        // stage 1, rules 13 and 14
        //: before persistence/votes
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
        //: from persistence/votes before persistence/log
        disk().write("state", new State(currentTerm, votedFor));
        //: from persistence/log before snapshots/compact
        disk().write("state", new State(currentTerm, votedFor, List.copyOf(log)));
        //: from snapshots/compact
        disk().write("state", new State(currentTerm, votedFor, List.copyOf(log),
                snapshotIndex, snapshotTerm, snapshot));
        //: from persistence/votes
        disk().sync();
    }

    // One record, so that a crash cannot separate these values.
    record State(int term, NodeId votedFor) {            //: from persistence/votes before persistence/log
    record State(int term, NodeId votedFor, List<Entry> log) {  //: from persistence/log before snapshots/compact
    //: from snapshots/compact
    record State(int term, NodeId votedFor, List<Entry> log,
                 int snapshotIndex, int snapshotTerm, Object snapshot) {
        //: always
    }

    // ---- Part D: a short log

    record InstallSnapshot(int term, int index, int lastTerm, Object snapshot)
            implements Rpc {}

    void onInstallSnapshot(NodeId from, InstallSnapshot m) {     // stage 3, rule 18
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");  //: before reference
    }
    //: from snapshots/compact

    int snapshotIndex, snapshotTerm;                     // of the last entry covered
    Object snapshot;

    @Override protected void compact(int index, Object newer) {
        snapshotTerm = termAt(index);                    // while the entry is there
        log.subList(0, index - snapshotIndex).clear();
        snapshotIndex = index;
        snapshot = newer;
        save();
    }
    //: always
}

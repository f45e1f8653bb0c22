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
        var saved = disk().read("state", new State(0, null, List.of()));
        // What this server promised still binds it after a crash.
        currentTerm = saved.term();
        votedFor = saved.votedFor();
        log.addAll(saved.log());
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
        save();
        votes.clear();
        votes.add(id());
        resetElectionTimer();                            // in case nobody wins
        var request = new RequestVote(currentTerm, lastIndex(), termAt(lastIndex()));
        for (NodeId other : others()) send(other, request);
    }

    void adoptTerm(int later) {                          // stage 2, rule 1
        // A vote or a leadership holds for one term only, so both end here.
        currentTerm = later;
        votedFor = null;
        save();
        if (role == Role.LEADER) resetElectionTimer();   // a leader's timer is off
        role = Role.FOLLOWER;
    }

    void onRequestVote(NodeId from, RequestVote m) {     // stage 2, rules 1 and 3
        // One vote per term: two majorities share a voter, so only one can win.
        boolean canVote = votedFor == null || votedFor.equals(from);
        // Each committed entry is on a majority, which must refuse any log that
        // lacks it. Terms come first, since a long log may be outdated.
        int lastTerm = termAt(lastIndex());
        boolean isUpToDate = m.lastLogTerm() > lastTerm
                || m.lastLogTerm() == lastTerm && m.lastLogIndex() >= lastIndex();
        boolean granted = m.term() == currentTerm && canVote && isUpToDate;
        // A refusal leaves the timer alone, or a loser could delay every election.
        if (granted) {
            votedFor = from;
            save();
            resetElectionTimer();
        }
        send(from, new Vote(currentTerm, granted));
    }

    // The winner must call leads(currentTerm): that is how the checks know who won.
    void onVote(NodeId from, Vote m) {                   // stage 2, rules 1 and 3
        // Votes can arrive late: after the win, or in a later election.
        if (role != Role.CANDIDATE || m.term() != currentTerm || !m.granted()) return;
        votes.add(from);                                 // a duplicate counts once
        if (votes.size() <= servers().size() / 2) return;
        role = Role.LEADER;
        leads(currentTerm);
        cancel(new ElectionTimeout());
        for (NodeId other : others()) {
            // Start afresh: another leader may have overwritten what we knew.
            nextIndex.put(other, lastIndex() + 1);
            matchIndex.put(other, 0);
        }
        sendHeartbeats();
    }

    void sendHeartbeats() {                              // stage 3, rule 4
        // The timer may fire once more after this server has stepped down.
        if (role != Role.LEADER) return;
        for (NodeId other : others()) replicate(other);
        // Well below the election timeout, so one lost heartbeat does no harm.
        after(ms(50), new Heartbeat());
    }

    void onAppendEntries(NodeId from, AppendEntries m) { // stage 3, rules 1, 4 and 5
        if (m.term() < currentTerm) {                    // tell the old leader
            send(from, new Appended(currentTerm, false, 0));
            return;
        }
        // This term has a leader. Keep votedFor, or we could vote twice in it.
        role = Role.FOLLOWER;
        resetElectionTimer();
        int index = m.prevLogIndex();
        if (index > lastIndex() || termAt(index) != m.prevLogTerm()) {
            // The logs differ here, so tell the leader where to try next. Even a
            // heartbeat is refused: it could make us commit the wrong entries.
            int mayMatch = Math.min(index - 1, lastIndex());
            send(from, new Appended(currentTerm, false, mayMatch));
            return;
        }
        for (Entry entry : m.entries()) {
            index++;
            // A late message must not delete entries that we have acknowledged.
            if (index <= lastIndex() && termAt(index) == entry.term()) continue;
            while (lastIndex() >= index) log.removeLast();       // only on a conflict
            log.add(entry);
        }
        save();
        // This message says nothing about our entries beyond index.
        commitUpTo(Math.min(m.leaderCommit(), index));
        send(from, new Appended(currentTerm, true, index));
    }

    void onAppended(NodeId from, Appended m) {           // stage 4: empty until part B
        // A reply of an earlier term describes a log that may have changed since.
        if (role != Role.LEADER || m.term() != currentTerm) return;
        if (m.success()) {                               // a late reply lowers nothing
            matchIndex.merge(from, m.index(), Math::max);
            nextIndex.merge(from, m.index() + 1, Math::max);
            advanceCommitIndex();
        } else {
            // Refusals can be late too, so never go back over what is acknowledged.
            int lowered = Math.min(nextIndex.get(from), m.index() + 1);
            nextIndex.put(from, Math.max(matchIndex.get(from) + 1, lowered));
            replicate(from);
        }
    }

    // ---- Part B: a log. Nothing below this line is needed for part A.

    final List<Entry> log = new ArrayList<>();
    int commitIndex;
    final Map<NodeId, Integer> nextIndex = new TreeMap<>();
    final Map<NodeId, Integer> matchIndex = new TreeMap<>();

    int lastIndex() {                                    // stage 1: 0 at first
        return log.size();
    }

    Entry entry(int index) {                             // stage 1: the first is 1
        return log.get(index - 1);
    }

    int termAt(int index) {                              // stage 1: 0 for index 0
        return index == 0 ? 0 : entry(index).term();
    }

    @Override protected int propose(Object command) {    // stage 1, rule 6
        // Only the leader appends, so one server decides the order of commands.
        if (role != Role.LEADER) return 0;
        log.add(new Entry(currentTerm, command));
        save();
        for (NodeId other : others()) replicate(other);
        return lastIndex();
    }

    void replicate(NodeId to) {                          // stage 1, rule 6
        // Send all that is unacknowledged, so that a heartbeat repairs any loss.
        int prev = nextIndex.get(to) - 1;
        var entries = List.copyOf(log.subList(prev, log.size()));
        send(to, new AppendEntries(currentTerm, prev, termAt(prev), entries,
                commitIndex));
    }

    void advanceCommitIndex() {                          // stage 2, rule 11
        for (int index = lastIndex(); index > commitIndex; index--) {
            // An older entry can be overwritten even on a majority. It is safe
            // only once an entry of this term is committed after it.
            if (termAt(index) != currentTerm) return;    // figure 8
            int copies = 1;                              // the leader's own
            for (int match : matchIndex.values()) if (match >= index) copies++;
            if (copies > servers().size() / 2) commitUpTo(index);
        }
    }

    void commitUpTo(int index) {                         // stage 2, rule 12
        // One at a time: the service needs every command once, and in order.
        while (commitIndex < index) {
            commitIndex++;
            commit(commitIndex, entry(commitIndex).command());
        }
    }

    // ---- Part C: a memory

    void save() {                                        // stage 1, rules 13 and 14
        disk().write("state", new State(currentTerm, votedFor, List.copyOf(log)));
        // Until the sync, a crash may erase the write. So save first, then send.
        disk().sync();
    }

    // One record, so that a crash cannot separate these values.
    record State(int term, NodeId votedFor, List<Entry> log) {
    }

    // ---- Part D: a short log

    record InstallSnapshot(int term, int index, int lastTerm, Object snapshot)
            implements Rpc {}

    void onInstallSnapshot(NodeId from, InstallSnapshot m) {     // stage 3, rule 18
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}

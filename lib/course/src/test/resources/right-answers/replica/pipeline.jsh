// Advances nextIndex as soon as it has sent an entry, and begins each term with a no-op. Its heartbeats are messages of their own, without a
// consistency check: they carry no more of the commit index than the follower is known to have. The vote and the log have separate keys.
import distsys.algo.replica.*;

class PipelinedRaft extends Replica<PipelinedRaft.Msg> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }
    record Entry(int term, Object command) {}
    record NoOp() {}
    record Ballot(int term, NodeId vote) {}
    record Snapshot(int index, int term, Object state) {}
    record Log(Snapshot snapshot, TreeMap<Integer, Entry> entries) {}

    sealed interface Msg {}
    record Timeout() implements Msg {}
    record Beat() implements Msg {}
    sealed interface Rpc extends Msg { int term(); }
    record Ask(int term, int lastIndex, int lastTerm) implements Rpc {}
    record Granted(int term) implements Rpc {}
    record Ping(int term, int commit) implements Rpc {}
    record Pong(int term) implements Rpc {}
    record Append(int term, int prev, int prevTerm, List<Entry> entries, int commit) implements Rpc {}
    record Ack(int term, int index) implements Rpc {}
    record Reject(int term, int rejected, int hint) implements Rpc {}
    record Install(int term, Snapshot snapshot) implements Rpc {}

    Role role = Role.FOLLOWER;
    int term, committed;
    NodeId vote;
    Snapshot snapshot;
    TreeMap<Integer, Entry> entries;
    Set<NodeId> voters = new TreeSet<>();
    final Map<NodeId, Integer> next = new TreeMap<>(), match = new TreeMap<>();

    @Override protected void begin() {
        Ballot ballot = disk().read("ballot", new Ballot(0, null));
        term = ballot.term();
        vote = ballot.vote();
        Log log = disk().read("log", new Log(new Snapshot(0, 0, null), new TreeMap<>()));
        snapshot = log.snapshot();
        entries = log.entries();
        committed = snapshot.index();
        if (committed > 0) install(committed, snapshot.state());
        resetTimer();
    }

    void setBallot(int newTerm, NodeId newVote) {
        term = newTerm;
        vote = newVote;
        disk().write("ballot", new Ballot(term, vote));
        disk().sync();
    }

    void saveLog() {
        disk().write("log", new Log(snapshot, entries));
        disk().sync();
    }

    int last() { return entries.isEmpty() ? snapshot.index() : entries.lastKey(); }

    int termAt(int index) {
        if (index == snapshot.index()) return snapshot.term();
        return entries.containsKey(index) ? entries.get(index).term() : -1;
    }

    void resetTimer() { after(ms(160 + random().nextInt(140)), new Timeout()); }

    @Override protected void hear(NodeId from, Msg msg) {
        if (msg instanceof Rpc m) {
            if (m.term() < term) {
                if (m instanceof Ping || m instanceof Append || m instanceof Install) send(from, new Pong(term));
                return;
            }
            if (m.term() > term) {
                setBallot(m.term(), null);
                if (role == Role.LEADER) resetTimer();
                role = Role.FOLLOWER;
            }
            if (m instanceof Ping || m instanceof Append || m instanceof Install) {
                role = Role.FOLLOWER;
                resetTimer();
            }
        }
        switch (msg) {
            case Timeout _ -> campaign();
            case Beat _ -> beat();
            case Ask m -> onAsk(from, m);
            case Granted _ -> onGranted(from);
            case Ping m -> onPing(from, m);
            case Pong _ -> onPong(from);
            case Append m -> onAppend(from, m);
            case Ack m -> onAck(from, m);
            case Reject m -> onReject(from, m);
            case Install m -> onInstall(from, m.snapshot());
        }
    }

    void campaign() {
        setBallot(term + 1, id());
        role = Role.CANDIDATE;
        voters = new TreeSet<>(List.of(id()));
        resetTimer();
        for (NodeId peer : others()) send(peer, new Ask(term, last(), termAt(last())));
    }

    void onAsk(NodeId from, Ask m) {
        if (vote != null && !vote.equals(from)) return;
        int order = m.lastTerm() != termAt(last()) ? m.lastTerm() - termAt(last()) : m.lastIndex() - last();
        if (order < 0) return;
        setBallot(term, from);
        resetTimer();
        send(from, new Granted(term));
    }

    void onGranted(NodeId from) {
        if (role != Role.CANDIDATE) return;
        voters.add(from);
        if (voters.size() < servers().size() / 2 + 1) return;
        role = Role.LEADER;
        leads(term);
        cancel(new Timeout());
        match.clear();
        for (NodeId peer : others()) next.put(peer, last() + 1);
        propose(new NoOp());
        after(ms(50), new Beat());
    }

    void beat() {
        if (role != Role.LEADER) return;
        for (NodeId peer : others()) send(peer, new Ping(term, Math.min(committed, match.getOrDefault(peer, 0))));
        after(ms(50), new Beat());
    }

    void onPing(NodeId from, Ping m) {
        commitTo(m.commit());
        send(from, new Pong(term));
    }

    void onPong(NodeId from) {
        if (role == Role.LEADER && match.getOrDefault(from, 0) < last()) replicate(from);
    }

    @Override protected int propose(Object command) {
        if (role != Role.LEADER) return 0;
        entries.put(last() + 1, new Entry(term, command));
        saveLog();
        for (NodeId peer : others()) replicate(peer);
        return last();
    }

    void replicate(NodeId to) {
        int prev = next.get(to) - 1;
        if (prev < snapshot.index()) {
            send(to, new Install(term, snapshot));
            next.put(to, snapshot.index() + 1);
            return;
        }
        List<Entry> batch = entries.tailMap(prev, false).values().stream().limit(4).toList();
        send(to, new Append(term, prev, termAt(prev), batch, committed));
        next.put(to, prev + batch.size() + 1);
    }

    void onAppend(NodeId from, Append m) {
        if (m.prev() < committed) {
            send(from, new Ack(term, committed));
            return;
        }
        if (termAt(m.prev()) != m.prevTerm()) {
            int hint = Math.min(m.prev() - 1, last());
            while (hint > committed && termAt(hint) > m.prevTerm()) hint--;
            send(from, new Reject(term, m.prev(), hint));
            return;
        }
        int known = 0;
        while (known < m.entries().size() && termAt(m.prev() + known + 1) == m.entries().get(known).term()) known++;
        if (known < m.entries().size()) {
            entries.tailMap(m.prev() + known, false).clear();
            for (int i = known; i < m.entries().size(); i++) entries.put(m.prev() + i + 1, m.entries().get(i));
            saveLog();
        }
        int end = m.prev() + m.entries().size();
        commitTo(Math.min(m.commit(), end));
        send(from, new Ack(term, end));
    }

    void onAck(NodeId from, Ack m) {
        if (role != Role.LEADER || m.index() <= match.getOrDefault(from, 0)) return;
        match.put(from, m.index());
        next.merge(from, m.index() + 1, Math::max);
        int copies = 1;
        for (int index : match.values()) if (index >= m.index()) copies++;
        if (copies * 2 > servers().size() && termAt(m.index()) == term) commitTo(m.index());
        if (next.get(from) <= last()) replicate(from);
    }

    void onReject(NodeId from, Reject m) {
        if (role != Role.LEADER || m.rejected() <= match.getOrDefault(from, 0) || m.hint() + 1 >= next.get(from)) return;
        next.put(from, Math.max(m.hint(), match.getOrDefault(from, 0)) + 1);
        replicate(from);
    }

    void commitTo(int index) {
        while (committed < index) {
            committed++;
            commit(committed, entries.get(committed).command());
        }
    }

    @Override protected void compact(int index, Object state) {
        snapshot = new Snapshot(index, termAt(index), state);
        entries.headMap(index, true).clear();
        saveLog();
    }

    void onInstall(NodeId from, Snapshot sent) {
        if (termAt(sent.index()) == sent.term()) {
            commitTo(sent.index());
        } else if (sent.index() > committed) {
            entries.clear();
            snapshot = sent;
            committed = sent.index();
            saveLog();
            install(committed, sent.state());
        }
        send(from, new Ack(term, committed));
    }
}

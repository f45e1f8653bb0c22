// Sends at most two entries at a time, backs up a whole term per refusal, and commits the median of the match indexes.
// The first element of its log stands for the snapshot.
import distsys.algo.replica.*;

class BatchingRaft extends Replica<BatchingRaft.Msg> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }
    record Entry(int term, Object command) {}
    record Saved(int term, NodeId vote, int base, List<Entry> log, Object snapshot) {}

    sealed interface Msg {}
    record Timeout() implements Msg {}
    record Beat() implements Msg {}
    sealed interface Rpc extends Msg { int term(); }
    record Ask(int term, int lastIndex, int lastTerm) implements Rpc {}
    record Vote(int term, boolean granted) implements Rpc {}
    record Append(int term, int prev, int prevTerm, List<Entry> entries, int commit) implements Rpc {}
    record Accepted(int term, int prev, int count) implements Rpc {}
    record Refused(int term, int conflictTerm, int conflictIndex) implements Rpc {}
    record Install(int term, int index, int lastTerm, Object snapshot) implements Rpc {}

    Role role = Role.FOLLOWER;
    int term, base, commitIndex, lastApplied;
    NodeId vote;
    Object snapshot;
    List<Entry> log;
    final Set<NodeId> votes = new TreeSet<>();
    final Map<NodeId, Integer> next = new TreeMap<>(), match = new TreeMap<>();

    @Override protected void begin() {
        Saved saved = disk().read("raft", new Saved(0, null, 0, List.of(new Entry(0, null)), null));
        term = saved.term();
        vote = saved.vote();
        base = saved.base();
        log = new ArrayList<>(saved.log());
        snapshot = saved.snapshot();
        commitIndex = base;
        lastApplied = base;
        if (base > 0) install(base, snapshot);
        resetTimer();
    }

    void save() {
        disk().write("raft", new Saved(term, vote, base, log, snapshot));
        disk().sync();
    }

    int last() { return base + log.size() - 1; }

    int termAt(int index) { return log.get(index - base).term(); }

    void resetTimer() { after(ms(150 + random().nextInt(150)), new Timeout()); }

    @Override protected void hear(NodeId from, Msg msg) {
        if (msg instanceof Rpc m && m.term() > term) {
            if (role == Role.LEADER) resetTimer();
            role = Role.FOLLOWER;
            term = m.term();
            vote = null;
            save();
        }
        switch (msg) {
            case Timeout _ -> campaign();
            case Beat _ -> beat();
            case Ask m -> onAsk(from, m);
            case Vote m -> onVote(from, m);
            case Append m -> onAppend(from, m);
            case Accepted m -> onAccepted(from, m);
            case Refused m -> onRefused(from, m);
            case Install m -> onInstall(from, m);
        }
    }

    void campaign() {
        role = Role.CANDIDATE;
        term++;
        vote = id();
        save();
        votes.clear();
        for (NodeId peer : others()) send(peer, new Ask(term, last(), termAt(last())));
        resetTimer();
    }

    void onAsk(NodeId from, Ask m) {
        boolean isBehind = m.lastTerm() < termAt(last()) || m.lastTerm() == termAt(last()) && m.lastIndex() < last();
        if (m.term() < term || isBehind || vote != null && !vote.equals(from)) {
            send(from, new Vote(term, false));
            return;
        }
        vote = from;
        save();
        resetTimer();
        send(from, new Vote(term, true));
    }

    void onVote(NodeId from, Vote m) {
        if (role != Role.CANDIDATE || m.term() != term) return;
        if (m.granted()) votes.add(from);
        if (2 * (votes.size() + 1) <= servers().size()) return;
        role = Role.LEADER;
        leads(term);
        cancel(new Timeout());
        for (NodeId peer : others()) {
            next.put(peer, last() + 1);
            match.put(peer, 0);
        }
        beat();
    }

    void beat() {
        if (role != Role.LEADER) return;
        for (NodeId peer : others()) replicate(peer);
        after(ms(50), new Beat());
    }

    @Override protected int propose(Object command) {
        if (role != Role.LEADER) return 0;
        log.add(new Entry(term, command));
        save();
        for (NodeId peer : others()) if (next.get(peer) >= last() - 1) replicate(peer);
        return last();
    }

    void replicate(NodeId to) {
        int prev = next.get(to) - 1;
        if (prev < base) {
            send(to, new Install(term, base, termAt(base), snapshot));
            return;
        }
        int end = Math.min(last(), prev + 2);
        send(to, new Append(term, prev, termAt(prev), List.copyOf(log.subList(prev + 1 - base, end + 1 - base)), commitIndex));
    }

    boolean follows(NodeId from, Rpc m) {
        if (m.term() < term) {
            send(from, new Refused(term, 0, 0));
            return false;
        }
        role = Role.FOLLOWER;
        resetTimer();
        return true;
    }

    void onAppend(NodeId from, Append m) {
        if (!follows(from, m)) return;
        if (m.prev() < base) {
            send(from, new Accepted(term, base, 0));
            return;
        }
        if (m.prev() > last()) {
            send(from, new Refused(term, 0, last() + 1));
            return;
        }
        if (termAt(m.prev()) != m.prevTerm()) {
            int first = m.prev();
            while (first > base + 1 && termAt(first - 1) == termAt(m.prev())) first--;
            send(from, new Refused(term, termAt(m.prev()), first));
            return;
        }
        int at = m.prev();
        boolean changed = false;
        for (Entry entry : m.entries()) {
            at++;
            if (at <= last() && termAt(at) != entry.term()) log.subList(at - base, log.size()).clear();
            if (at > last()) {
                log.add(entry);
                changed = true;
            }
        }
        if (changed) save();
        if (m.commit() > commitIndex) commitIndex = Math.max(commitIndex, Math.min(m.commit(), at));
        apply();
        send(from, new Accepted(term, m.prev(), m.entries().size()));
    }

    void onAccepted(NodeId from, Accepted m) {
        if (role != Role.LEADER || m.term() != term) return;
        int index = m.prev() + m.count();
        if (index <= match.get(from)) return;
        match.put(from, index);
        next.put(from, index + 1);
        var have = new ArrayList<>(match.values());
        have.add(last());
        have.sort(Comparator.reverseOrder());
        int median = have.get(servers().size() / 2);
        if (median > commitIndex && termAt(median) == term) commitIndex = median;
        apply();
        if (index < last()) replicate(from);
    }

    void onRefused(NodeId from, Refused m) {
        if (role != Role.LEADER || m.term() != term) return;
        int guess = m.conflictIndex();
        for (int index = base + 1; index <= last(); index++) {
            if (termAt(index) == m.conflictTerm()) guess = index + 1;
        }
        if (guess >= next.get(from) || guess <= match.get(from)) return;
        next.put(from, guess);
        replicate(from);
    }

    void apply() {
        while (lastApplied < commitIndex) {
            lastApplied++;
            commit(lastApplied, log.get(lastApplied - base).command());
        }
    }

    @Override protected void compact(int index, Object state) {
        log.subList(0, index - base).clear();
        base = index;
        snapshot = state;
        save();
    }

    void onInstall(NodeId from, Install m) {
        if (!follows(from, m)) return;
        if (m.index() > commitIndex) {
            if (m.index() <= last() && termAt(m.index()) == m.lastTerm()) log.subList(0, m.index() - base).clear();
            else log = new ArrayList<>(List.of(new Entry(m.lastTerm(), null)));
            base = m.index();
            snapshot = m.snapshot();
            commitIndex = base;
            lastApplied = base;
            save();
            install(base, snapshot);
        }
        send(from, new Accepted(term, m.index(), 0));
    }
}

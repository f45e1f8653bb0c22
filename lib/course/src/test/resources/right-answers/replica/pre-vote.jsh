// Asks for pre-votes before it starts a term, and refuses them while it hears from a leader. It has one timer, a tick, keeps its
// followers' progress in arrays, and applies committed entries at the end of every handler.
import distsys.algo.replica.*;

class PreVotingRaft extends Replica<PreVotingRaft.Msg> {
    enum Role { FOLLOWER, POLLING, CANDIDATE, LEADER }
    record Entry(int term, Object command) {}

    static class State {
        int term, vote = -1, offset, offsetTerm;
        ArrayList<Entry> log = new ArrayList<>();
        Object snapshot;
    }

    sealed interface Msg {}
    record Tick() implements Msg {}
    record Poll(int nextTerm, int lastIndex, int lastTerm) implements Msg {}
    record WouldVote(int nextTerm) implements Msg {}
    sealed interface Rpc extends Msg { int term(); }
    record Ask(int term, int lastIndex, int lastTerm) implements Rpc {}
    record Vote(int term, boolean granted) implements Rpc {}
    record Append(int term, int prev, int prevTerm, List<Entry> entries, int commit) implements Rpc {}
    record Install(int term, int index, int lastTerm, Object snapshot) implements Rpc {}
    record Reply(int term, boolean ok, int index) implements Rpc {}

    State state;
    Role role = Role.FOLLOWER;
    int commitIndex, applied;
    Duration deadline, lastHeard, nextBeat;
    boolean[] votes;
    int[] next, match;

    @Override protected void begin() {
        state = disk().read("state", new State());
        next = new int[servers().size()];
        match = new int[servers().size()];
        commitIndex = state.offset;
        applied = state.offset;
        if (state.snapshot != null) install(state.offset, state.snapshot);
        postpone();
        after(ms(1 + random().nextInt(25)), new Tick());
    }

    void save() {
        disk().write("state", state);
        disk().sync();
    }

    int last() { return state.offset + state.log.size(); }

    int termAt(int index) { return index == state.offset ? state.offsetTerm : state.log.get(index - state.offset - 1).term(); }

    void postpone() { deadline = now().plusMillis(150 + random().nextInt(150)); }

    @Override protected void hear(NodeId from, Msg msg) {
        if (msg instanceof Rpc m && m.term() > state.term) stepDown(m.term());
        switch (msg) {
            case Tick _ -> tick();
            case Poll m -> onPoll(from, m);
            case WouldVote m -> {
                if (role == Role.POLLING && m.nextTerm() == state.term + 1 && isElectedWith(from)) campaign();
            }
            case Ask m -> onAsk(from, m);
            case Vote m -> {
                if (role == Role.CANDIDATE && m.term() == state.term && m.granted() && isElectedWith(from)) lead();
            }
            case Append m -> send(from, m.term() < state.term ? new Reply(state.term, false, 0) : onAppend(m));
            case Install m -> send(from, m.term() < state.term ? new Reply(state.term, false, 0) : onInstall(m));
            case Reply m -> onReply(from, m);
        }
        while (applied < commitIndex) {
            applied++;
            commit(applied, state.log.get(applied - state.offset - 1).command());
        }
    }

    void stepDown(int term) {
        if (role == Role.LEADER) postpone();
        role = Role.FOLLOWER;
        state.term = term;
        state.vote = -1;
        save();
    }

    void tick() {
        after(ms(25), new Tick());
        if (role == Role.LEADER) {
            if (now().compareTo(nextBeat) >= 0) broadcastEntries();
        } else if (now().compareTo(deadline) >= 0) {
            role = Role.POLLING;
            votes = new boolean[servers().size()];
            postpone();
            for (NodeId peer : others()) send(peer, new Poll(state.term + 1, last(), termAt(last())));
        }
    }

    boolean isUpToDate(int lastIndex, int lastTerm) {
        if (lastTerm != termAt(last())) return lastTerm > termAt(last());
        return lastIndex >= last();
    }

    void onPoll(NodeId from, Poll m) {
        boolean hasLeader = role == Role.LEADER || lastHeard != null && now().minus(lastHeard).toMillis() < 120;
        if (m.nextTerm() <= state.term) send(from, new Vote(state.term, false));
        else if (!hasLeader && isUpToDate(m.lastIndex(), m.lastTerm())) send(from, new WouldVote(m.nextTerm()));
    }

    boolean isElectedWith(NodeId voter) {
        votes[voter.index()] = true;
        int count = 1;
        for (boolean granted : votes) if (granted) count++;
        return count > servers().size() / 2;
    }

    void campaign() {
        role = Role.CANDIDATE;
        state.term++;
        state.vote = id().index();
        save();
        votes = new boolean[servers().size()];
        postpone();
        for (NodeId peer : others()) send(peer, new Ask(state.term, last(), termAt(last())));
    }

    void onAsk(NodeId from, Ask m) {
        boolean isFree = state.vote == -1 || state.vote == from.index();
        boolean granted = m.term() == state.term && isFree && isUpToDate(m.lastIndex(), m.lastTerm());
        if (granted) {
            state.vote = from.index();
            save();
            postpone();
        }
        send(from, new Vote(state.term, granted));
    }

    void lead() {
        role = Role.LEADER;
        leads(state.term);
        Arrays.fill(next, last() + 1);
        Arrays.fill(match, 0);
        broadcastEntries();
    }

    void broadcastEntries() {
        nextBeat = now().plusMillis(45);
        for (NodeId peer : others()) replicate(peer);
    }

    @Override protected int propose(Object command) {
        if (role != Role.LEADER) return 0;
        state.log.add(new Entry(state.term, command));
        save();
        broadcastEntries();
        return last();
    }

    void replicate(NodeId to) {
        int prev = next[to.index()] - 1;
        if (prev < state.offset) send(to, new Install(state.term, state.offset, state.offsetTerm, state.snapshot));
        else send(to, new Append(state.term, prev, termAt(prev), state.log.stream().skip(prev - state.offset).toList(), commitIndex));
    }

    void follow() {
        role = Role.FOLLOWER;
        lastHeard = now();
        postpone();
    }

    Reply onAppend(Append m) {
        follow();
        if (m.prev() > last() || m.prev() >= state.offset && termAt(m.prev()) != m.prevTerm()) {
            return new Reply(state.term, false, commitIndex);
        }
        int end = m.prev() + m.entries().size();
        for (int index = Math.max(m.prev(), state.offset) + 1; index <= end; index++) {
            if (index <= last() && termAt(index) == m.entries().get(index - m.prev() - 1).term()) continue;
            while (last() >= index) state.log.removeLast();
            state.log.addAll(m.entries().subList(index - m.prev() - 1, m.entries().size()));
            save();
            break;
        }
        commitIndex = Math.max(commitIndex, Math.min(m.commit(), end));
        return new Reply(state.term, true, end);
    }

    void onReply(NodeId from, Reply m) {
        if (role != Role.LEADER || m.term() != state.term) return;
        int peer = from.index();
        if (!m.ok()) {
            next[peer] = Math.min(next[peer], Math.max(match[peer], m.index()) + 1);
            return;
        }
        match[peer] = Math.max(match[peer], m.index());
        next[peer] = match[peer] + 1;
        for (int index = commitIndex + 1; index <= last(); index++) {
            int copies = 1;
            for (int has : match) if (has >= index) copies++;
            if (copies > servers().size() / 2 && termAt(index) == state.term) commitIndex = index;
        }
    }

    @Override protected void compact(int index, Object snapshot) {
        int term = termAt(index);
        state.log.subList(0, index - state.offset).clear();
        state.offset = index;
        state.offsetTerm = term;
        state.snapshot = snapshot;
        save();
    }

    Reply onInstall(Install m) {
        follow();
        if (m.index() <= applied) return new Reply(state.term, true, m.index());
        if (m.index() > last() || termAt(m.index()) != m.lastTerm()) state.log.clear();
        else state.log.subList(0, m.index() - state.offset).clear();
        state.offset = m.index();
        state.offsetTerm = m.lastTerm();
        state.snapshot = m.snapshot();
        save();
        install(m.index(), m.snapshot());
        commitIndex = m.index();
        applied = m.index();
        return new Reply(state.term, true, m.index());
    }
}

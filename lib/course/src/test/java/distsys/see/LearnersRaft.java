package distsys.see;

import static distsys.Lab.ms;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Raft as a learner may write it, in one class: elections, a replicated log, a store. What the pictures of protocols are tried with. */
public final class LearnersRaft extends Node<LearnersRaft.Msg> {
    sealed interface Msg {}
    // between servers
    record RequestVote(int term, int lastIndex, int lastTerm) implements Msg {}
    record Vote(int term, boolean granted) implements Msg {}
    record Append(int term, int prevIndex, int prevTerm, List<Entry> entries, int commit) implements Msg {}
    record Appended(int term, boolean ok, int match) implements Msg {}
    // timers
    record Election() implements Msg {}
    record Heartbeat() implements Msg {}
    // clients
    record Put(String key, int value) implements Msg {}
    record Get(String key) implements Msg {}
    record PutOk() implements Msg {}
    record GetOk(Integer value) implements Msg {}
    record NotLeader(NodeId leader) implements Msg {}

    record Entry(int term, Msg command, NodeId client) {}
    enum Role { FOLLOWER, CANDIDATE, LEADER }

    // persistent: on disk, too
    record Hard(int term, NodeId votedFor) {}
    int term = disk().read("hard", new Hard(0, null)).term();
    NodeId votedFor = disk().read("hard", new Hard(0, null)).votedFor();
    List<Entry> log = new ArrayList<>(disk().read("log", List.<Entry>of()));

    Role role = Role.FOLLOWER;
    NodeId leader = null;
    int commit = 0, applied = 0;
    final int n;
    Set<NodeId> votes = new TreeSet<>();
    Map<NodeId, Integer> next = new TreeMap<>(), match = new TreeMap<>();
    Map<String, Integer> store = new TreeMap<>();

    public LearnersRaft(int n) { this.n = n; }

    @Override protected void start() { resetElection(); }

    void resetElection() { after(ms(150 + random().nextInt(150)), new Election()); }

    void persist() {
        disk().write("hard", new Hard(term, votedFor));
        disk().write("log", log);
        disk().sync();
    }

    int lastIndex() { return log.size(); }
    int termAt(int index) { return index == 0 ? 0 : log.get(index - 1).term(); }

    List<NodeId> servers() { return members().subList(0, n); }
    int majority() { return servers().size() / 2 + 1; }
    void toAll(Msg msg) { for (NodeId s : servers()) if (!s.equals(id())) send(s, msg); }

    void newTerm(int newer) {
        term = newer;
        votedFor = null;
        role = Role.FOLLOWER;
        leader = null;
        cancel(new Heartbeat());
        persist();
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Election() -> {
                if (role == Role.LEADER) return;
                newTerm(term + 1);
                role = Role.CANDIDATE;
                votedFor = id();
                persist();
                votes.clear();
                votes.add(id());
                toAll(new RequestVote(term, lastIndex(), termAt(lastIndex())));
                resetElection();
            }
            case RequestVote(int t, int lastIndex, int lastTerm) -> {
                if (t > term) newTerm(t);
                boolean upToDate = lastTerm > termAt(lastIndex()) || lastTerm == termAt(lastIndex()) && lastIndex >= lastIndex();
                boolean grant = t == term && upToDate && (votedFor == null || votedFor.equals(from));
                if (grant) { votedFor = from; persist(); resetElection(); }
                send(from, new Vote(term, grant));
            }
            case Vote(int t, boolean granted) -> {
                if (t > term) newTerm(t);
                if (role != Role.CANDIDATE || t < term || !granted) return;
                votes.add(from);
                if (votes.size() >= majority()) lead();
            }
            case Heartbeat() -> { for (NodeId s : servers()) if (!s.equals(id())) replicate(s); after(ms(50), new Heartbeat()); }
            case Append(int t, int prevIndex, int prevTerm, var entries, int leaderCommit) -> {
                if (t > term) newTerm(t);
                if (t < term) { send(from, new Appended(term, false, 0)); return; }
                role = Role.FOLLOWER;
                leader = from;
                resetElection();
                if (prevIndex > lastIndex() || termAt(prevIndex) != prevTerm) { send(from, new Appended(term, false, 0)); return; }
                for (int i = 0; i < entries.size(); i++) {
                    int index = prevIndex + 1 + i;
                    if (index <= lastIndex() && termAt(index) != entries.get(i).term()) log.subList(index - 1, log.size()).clear();
                    if (index > lastIndex()) log.add(entries.get(i));
                }
                persist();
                commit = Math.max(commit, Math.min(leaderCommit, prevIndex + entries.size()));
                apply();
                send(from, new Appended(term, true, prevIndex + entries.size()));
            }
            case Appended(int t, boolean ok, int matched) -> {
                if (t > term) newTerm(t);
                if (role != Role.LEADER || t < term) return;
                if (!ok) { next.put(from, Math.max(1, next.get(from) - 1)); replicate(from); return; }
                match.put(from, Math.max(match.get(from), matched));
                next.put(from, match.get(from) + 1);
                advance();
            }
            case Put _, Get _ -> {
                if (role != Role.LEADER) { send(from, new NotLeader(leader)); return; }
                log.add(new Entry(term, msg, from));
                persist();
                for (NodeId s : servers()) if (!s.equals(id())) replicate(s);
            }
            case PutOk _, GetOk _, NotLeader _ -> {}
        }
    }

    void lead() {
        role = Role.LEADER;
        leader = id();
        log("leader of term " + term);
        cancel(new Election());
        for (NodeId s : servers()) { next.put(s, lastIndex() + 1); match.put(s, 0); }
        receive(id(), new Heartbeat());
    }

    void replicate(NodeId to) {
        int prev = next.get(to) - 1;
        send(to, new Append(term, prev, termAt(prev), List.copyOf(log.subList(prev, log.size())), commit));
    }

    void advance() {
        for (int n = lastIndex(); n > commit && termAt(n) == term; n--) {
            int index = n;
            long have = 1 + match.values().stream().filter(m -> m >= index).count();
            if (have >= majority()) { commit = n; apply(); return; }
        }
    }

    void apply() {
        while (applied < commit) {
            Entry e = log.get(applied++);
            Msg answer = switch (e.command()) {
                case Put(String key, int value) -> { store.put(key, value); yield new PutOk(); }
                case Get(String key) -> new GetOk(store.get(key));
                default -> throw new IllegalStateException("no command: " + e.command());
            };
            if (role == Role.LEADER) send(e.client(), answer);
        }
    }
}

// Keeps its replies by ballot, so that an old attempt can still finish. Every server learns, and a refusal names the higher ballot.
import distsys.algo.paxos.*;

class AllLearn extends Member {
    final Map<Ballot, Map<NodeId, Vote>> open = new TreeMap<>();
    final Map<Ballot, Set<NodeId>> acceptors = new TreeMap<>();
    final TreeMap<Ballot, String> values = new TreeMap<>();
    String own;
    int seen;

    @Override protected void propose(String value) {
        int used = saved("used", 0);
        int round = Math.max(used, seen) + 1;
        save("used", round);
        own = value;
        Ballot ballot = new Ballot(round, id());
        open.put(ballot, new TreeMap<>());
        tellAll(new Prepare(ballot));
    }

    @Override protected void prepare(NodeId from, Ballot ballot) {
        Ballot floor = saved("floor", ballot);
        if (floor.isBefore(ballot)) floor = ballot;
        save("floor", floor);
        seen = Math.max(seen, floor.round());
        send(from, new Promise(floor, saved("vote", null)));
    }

    @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
        seen = Math.max(seen, ballot.round());
        Map<NodeId, Vote> replies = open.get(ballot);
        if (replies == null) return;
        replies.put(from, last);
        if (2 * replies.size() <= size()) return;
        open.remove(ballot);
        var reported = new TreeMap<Ballot, String>();
        for (Vote vote : replies.values()) {
            if (vote != null) reported.put(vote.ballot(), vote.value());
        }
        tellAll(new Accept(ballot, reported.isEmpty() ? own : reported.lastEntry().getValue()));
    }

    @Override protected void accept(NodeId from, Ballot ballot, String value) {
        values.put(ballot, value);
        Ballot floor = saved("floor", ballot);
        if (ballot.isBefore(floor)) return;
        save("floor", ballot);
        save("vote", new Vote(ballot, value));
        tellAll(new Accepted(ballot));
    }

    @Override protected void accepted(NodeId from, Ballot ballot) {
        Set<NodeId> by = acceptors.computeIfAbsent(ballot, _ -> new TreeSet<>());
        by.add(from);
        if (2 * by.size() > size() && values.containsKey(ballot) && choice() == null) chosen(values.get(ballot));
    }
}

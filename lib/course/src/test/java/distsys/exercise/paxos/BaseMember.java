package distsys.exercise.paxos;

import distsys.algo.paxos.Ballot;
import distsys.algo.paxos.Member;
import distsys.algo.paxos.Vote;
import distsys.model.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Right, in steps of which each mutant takes one wrongly. */
abstract class BaseMember extends Member {
    Ballot mine;
    String wish, asked;
    final TreeMap<NodeId, Vote> promises = new TreeMap<>();
    final Set<NodeId> accepts = new TreeSet<>();

    @Override protected void propose(String value) {
        wish = value;
        mine = next();
        promise(mine);
        asked = null;
        promises.clear();
        accepts.clear();
        tellAll(new Prepare(mine));
    }

    Ballot next() {
        Ballot last = promised();
        return new Ballot(last == null ? 1 : last.round() + 1, id());
    }

    Ballot promised() {
        return saved("promised", null);
    }

    void promise(Ballot ballot) {
        save("promised", ballot);
    }

    Vote vote() {
        return saved("vote", null);
    }

    void vote(Vote vote) {
        save("vote", vote);
    }

    @Override protected void prepare(NodeId from, Ballot ballot) {
        if (ballot.isBefore(promised())) return;
        promise(ballot);
        send(from, new Promise(ballot, vote()));
    }

    @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
        if (!isCurrent(ballot) || asked != null) return;
        promises.put(from, last);
        if (promises.size() < majority()) return;
        asked = pick(promises.values().stream().filter(Objects::nonNull).toList());
        ask();
    }

    boolean isCurrent(Ballot ballot) {
        return ballot.equals(mine);
    }

    void ask() {
        tellAll(new Accept(mine, asked));
    }

    String pick(List<Vote> votes) {
        return votes.stream().max((a, b) -> a.ballot().compareTo(b.ballot())).map(Vote::value).orElse(wish);
    }

    @Override protected void accept(NodeId from, Ballot ballot, String value) {
        if (!heeds(ballot)) return;
        promise(ballot);
        vote(new Vote(ballot, value));
        send(from, new Accepted(ballot));
    }

    boolean heeds(Ballot ballot) {
        return !ballot.isBefore(promised());
    }

    @Override protected void accepted(NodeId from, Ballot ballot) {
        if (!ballot.equals(mine)) return;
        accepts.add(from);
        if (accepts.size() == enough()) chosen(asked);
    }

    int enough() {
        return majority();
    }
}

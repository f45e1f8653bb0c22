// A proposer sends itself no messages: it calls its own acceptor, and counts it. The acceptor's state is cached in fields.
import distsys.algo.paxos.*;

class CountsItself extends Member {
    Ballot promise = saved("promise", null);
    Vote vote = saved("vote", null);
    Ballot mine;
    Vote best;
    String own;
    boolean asking;
    final Set<NodeId> promisers = new TreeSet<>(), acceptors = new TreeSet<>();

    boolean raise(Ballot ballot) {
        if (ballot.isBefore(promise)) return false;
        promise = ballot;
        save("promise", promise);
        return true;
    }

    boolean cast(Ballot ballot, String value) {
        if (!raise(ballot)) return false;
        vote = new Vote(ballot, value);
        save("vote", vote);
        return true;
    }

    @Override protected void propose(String value) {
        mine = new Ballot(promise == null ? 1 : promise.round() + 1, id());
        raise(mine);
        own = value;
        best = vote;
        asking = false;
        promisers.clear();
        acceptors.clear();
        promisers.add(id());
        broadcast(new Prepare(mine));
    }

    @Override protected void prepare(NodeId from, Ballot ballot) {
        if (raise(ballot)) send(from, new Promise(ballot, vote));
    }

    @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
        if (asking || !ballot.equals(mine)) return;
        promisers.add(from);
        if (best == null || last != null && best.ballot().isBefore(last.ballot())) best = last;
        if (promisers.size() < majority()) return;
        asking = true;
        if (best != null) own = best.value();
        if (!cast(mine, own)) return;
        acceptors.add(id());
        broadcast(new Accept(mine, own));
    }

    @Override protected void accept(NodeId from, Ballot ballot, String value) {
        if (cast(ballot, value)) send(from, new Accepted(ballot));
    }

    @Override protected void accepted(NodeId from, Ballot ballot) {
        if (ballot.equals(mine) && acceptors.add(from) && acceptors.size() == majority()) chosen(own);
    }
}

class MyPaxos extends Member {
    Ballot mine;
    String wish, asked;
    final Map<NodeId, Vote> promises = new TreeMap<>();
    final Set<NodeId> accepts = new TreeSet<>();

    @Override protected void propose(String value) {
        Ballot last = saved("promised", null);
        mine = new Ballot(last == null ? 1 : last.round() + 1, id());
        save("promised", mine);                                             // or it would use this ballot again after a crash
        wish = value;
        asked = null;
        promises.clear();
        accepts.clear();
        tellAll(new Prepare(mine));
    }

    @Override protected void prepare(NodeId from, Ballot ballot) {
        if (ballot.isBefore(saved("promised", null))) return;
        save("promised", ballot);
        send(from, new Promise(ballot, saved("vote", null)));
    }

    @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
        if (!ballot.equals(mine) || asked != null) return;
        promises.put(from, last);
        if (promises.size() < majority()) return;
        Vote latest = null;
        for (Vote vote : promises.values()) if (vote != null && (latest == null || latest.ballot().isBefore(vote.ballot()))) latest = vote;
        asked = latest == null ? wish : latest.value();
        tellAll(new Accept(mine, asked));
    }

    @Override protected void accept(NodeId from, Ballot ballot, String value) {
        if (ballot.isBefore(saved("promised", null))) return;
        save("promised", ballot);
        save("vote", new Vote(ballot, value));
        send(from, new Accepted(ballot));
    }

    @Override protected void accepted(NodeId from, Ballot ballot) {
        if (!ballot.equals(mine)) return;
        accepts.add(from);
        if (accepts.size() == majority()) chosen(asked);
    }
}

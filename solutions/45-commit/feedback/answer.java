class MyCommit implements CommitRule {
    public int leader(Leader now) {
        var stored = new ArrayList<>(now.matchIndex());
        // matchIndex leaves out the leader, which has its whole log.
        stored.add(now.lastIndex());
        Collections.sort(stored);
        // This server and those after it are a majority, and all have this much.
        int onMajority = stored.get((stored.size() - 1) / 2);
        // An inherited entry can be overwritten even if a majority has it. It is
        // safe only once a later entry of this term is committed.
        return now.termAt(onMajority) == now.currentTerm() ? Math.max(now.commitIndex(), onMajority) : now.commitIndex();
    }

    public int follower(Follower now) {
        // Entries beyond lastNewEntry may be another leader's, and those beyond
        // leaderCommit may still be overwritten.
        // A late request must not undo a commit.
        return Math.max(now.commitIndex(), Math.min(now.leaderCommit(), now.lastNewEntry()));
    }
}

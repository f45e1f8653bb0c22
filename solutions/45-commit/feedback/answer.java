class MyCommit implements CommitRule {
    public int leader(Leader now) {
        var stored = new ArrayList<>(now.matchIndex());
        stored.add(now.lastIndex());
        Collections.sort(stored);
        int onMajority = stored.get((stored.size() - 1) / 2);
        return now.termAt(onMajority) == now.currentTerm() ? Math.max(now.commitIndex(), onMajority) : now.commitIndex();
    }

    public int follower(Follower now) {
        return Math.max(now.commitIndex(), Math.min(now.leaderCommit(), now.lastNewEntry()));
    }
}

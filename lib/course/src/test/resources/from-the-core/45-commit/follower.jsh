class MyCommit implements CommitRule {
    public int leader(Leader now) {
        int servers = now.matchIndex().size() + 1;
        for (int i = now.lastIndex(); i > now.commitIndex(); i--) {
            int copies = 1;
            for (int match : now.matchIndex()) {
                if (match >= i) copies++;
            }
            if (copies > servers / 2) return i;
        }
        return now.commitIndex();
    }

    public int follower(Follower now) {
        return Math.max(now.commitIndex(), Math.min(now.leaderCommit(), now.lastNewEntry()));
    }
}

class MyCommit implements CommitRule {
    public int leader(Leader now) {
        int servers = now.matchIndex().size() + 1;
        for (int index = now.lastIndex(); index > now.commitIndex(); index--) {
            int copies = 1;                            // the leader's own
            for (int match : now.matchIndex()) if (match >= index) copies++;
            if (copies > servers / 2) return index;
        }
        return now.commitIndex();
    }

    public int follower(Follower now) {
        throw new UnsupportedOperationException("not written yet");
    }
}

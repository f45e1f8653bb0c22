class MyCommit implements CommitRule {
    public int leader(Leader now) {
        // matchIndex leaves out the leader.
        int servers = now.matchIndex().size() + 1;
        // Search downward, so that the first hit is the highest.
        for (int index = now.lastIndex(); index > now.commitIndex(); index--) {
            int copies = 1;                            // the leader's own
            for (int match : now.matchIndex()) if (match >= index) copies++;
            // More than half, so that every later majority includes a copy.
            if (copies > servers / 2) return index;
        }
        // What is committed stays committed.
        return now.commitIndex();
    }

    public int follower(Follower now) {
        throw new UnsupportedOperationException("not written yet");
    }
}

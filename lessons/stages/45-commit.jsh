//: stages of 45-commit: count follower

class MyCommit implements CommitRule {
    public int leader(Leader now) {
        //: before reference
        int servers = now.matchIndex().size() + 1;
        for (int index = now.lastIndex(); index > now.commitIndex(); index--) {
            int copies = 1;                            // the leader's own
            for (int match : now.matchIndex()) if (match >= index) copies++;
            if (copies > servers / 2) return index;
        }
        return now.commitIndex();
        //: always
    }

    public int follower(Follower now) {
        throw new UnsupportedOperationException("not written yet");  //: before follower
        //: from follower before reference
        int confirmed = Math.min(now.leaderCommit(), now.lastNewEntry());
        return Math.max(now.commitIndex(), confirmed);
        //: always
    }
}

class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        // Terms never go back, or the server could vote in one of them twice.
        if (asked.term() < mine.term()) return mine;
        // A vote belongs to its term, so a later term begins without one.
        Ballot now = asked.term() > mine.term() ? new Ballot(asked.term(), null) : mine;
        // Any two majorities share a server, so one vote per term means at most
        // one leader. A refusal still adopts the later term.
        return now.votedFor() == null ? new Ballot(now.term(), asked.candidate()) : now;
    }
}

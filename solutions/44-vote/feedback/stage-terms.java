class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        // A vote belongs to its term, so a later term begins without one.
        // Terms never go back, or the server could vote in one of them twice.
        return asked.term() > mine.term() ? new Ballot(asked.term(), null) : mine;
    }
}

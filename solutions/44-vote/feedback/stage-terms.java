class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        return asked.term() > mine.term() ? new Ballot(asked.term(), null) : mine;
    }
}

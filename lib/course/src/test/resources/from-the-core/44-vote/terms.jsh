class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        if (asked.term() > mine.term()) mine = new Ballot(asked.term(), null);
        return mine;
    }
}

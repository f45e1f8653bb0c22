class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        if (asked.term() < mine.term()) return mine;
        Ballot now = asked.term() > mine.term() ? new Ballot(asked.term(), null) : mine;
        return now.votedFor() == null ? new Ballot(now.term(), asked.candidate()) : now;
    }
}

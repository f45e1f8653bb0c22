class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        if (asked.term() < mine.term()) return mine;
        Ballot now = asked.term() > mine.term() ? new Ballot(asked.term(), null) : mine;
        boolean isUpToDate = asked.last().term() > last.term()
                || asked.last().term() == last.term() && asked.last().index() >= last.index();
        return now.votedFor() == null && isUpToDate ? new Ballot(now.term(), asked.candidate()) : now;
    }
}

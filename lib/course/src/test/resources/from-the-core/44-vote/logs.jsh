class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        if (asked.term() > mine.term()) mine = new Ballot(asked.term(), null);
        if (asked.term() < mine.term() || mine.votedFor() != null) return mine;
        if (asked.last().term() < last.term()) return mine;
        if (asked.last().term() == last.term() && asked.last().index() < last.index()) return mine;
        return new Ballot(mine.term(), asked.candidate());
    }
}

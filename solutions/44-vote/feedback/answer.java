class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        // Terms never go back, or the server could vote in one of them twice.
        if (asked.term() < mine.term()) return mine;
        // A vote belongs to its term, so a later term begins without one.
        Ballot now = asked.term() > mine.term() ? new Ballot(asked.term(), null) : mine;
        // A leader needs every committed entry. Terms come first, because a long
        // log may be full of entries that a deposed leader never committed.
        boolean isUpToDate = asked.last().term() > last.term()
                || asked.last().term() == last.term() && asked.last().index() >= last.index();
        // Any two majorities share a server, so one vote per term means at most
        // one leader. A refusal still adopts the later term.
        return now.votedFor() == null && isUpToDate ? new Ballot(now.term(), asked.candidate()) : now;
    }
}

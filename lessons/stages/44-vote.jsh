//: stages of 44-vote: terms one-vote

class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        return asked.term() > mine.term() ? new Ballot(asked.term(), null) : mine;  //: before one-vote
        //: from one-vote
        if (asked.term() < mine.term()) return mine;
        Ballot now = asked.term() > mine.term() ? new Ballot(asked.term(), null) : mine;
        return now.votedFor() == null ? new Ballot(now.term(), asked.candidate()) : now;  //: from one-vote before reference
        //: always
    }
}

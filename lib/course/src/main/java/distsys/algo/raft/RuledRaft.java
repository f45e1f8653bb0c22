package distsys.algo.raft;

import distsys.model.NodeId;

/**
 * A server whose votes are up to somebody else's {@link VoteRule}; in all else it is {@link Raft}. The rule may be wrong, and then two
 * servers may lead one term: {@code cluster(5, () -> new RuledRaft(new MyVote()))}.
 */
public class RuledRaft extends Raft {

    private final transient VoteRule rule;

    public RuledRaft(VoteRule rule) {
        this(rule, Options.PAPER);
    }

    public RuledRaft(VoteRule rule, Options options) {
        super(options);
        this.rule = rule;
    }

    @Override protected void receive(NodeId from, Msg msg) {
        if (msg instanceof RequestVote asked) {
            vote(from, asked);
        } else if (!(msg instanceof AppendEntries other) || role != Role.LEADER || other.term() != currentTerm) {
            super.receive(from, msg);                                   // with two leaders in one term, neither follows the other
        }
    }

    private void vote(NodeId candidate, RequestVote m) {
        var asked = new VoteRule.Request(candidate, m.term(), new VoteRule.Last(m.lastLogTerm(), m.lastLogIndex()));
        VoteRule.Ballot next = vote(new VoteRule.Ballot(currentTerm, votedFor), new VoteRule.Last(log.lastTerm(), log.lastIndex()), asked);
        if (next.term() > currentTerm) become(Role.FOLLOWER, null);
        save(next.term(), next.votedFor());
        boolean granted = next.term() == m.term() && candidate.equals(next.votedFor());
        if (granted) resetElectionTimer();
        send(candidate, new RequestVoteReply(currentTerm, granted));
    }

    /** What the rule says. */
    protected VoteRule.Ballot vote(VoteRule.Ballot mine, VoteRule.Last last, VoteRule.Request asked) {
        return rule.vote(mine, last, asked);
    }
}

package distsys.algo.raft;

import distsys.model.NodeId;

/**
 * What a server does when somebody asks for its vote: the receiver's part of RequestVote in figure 2, with what is said of terms above it
 * (§5.1, §5.2, §5.4.1). It is a function: what a server has promised stands on its ballot, and nowhere else. {@link RuledRaft} is a server
 * that obeys one.
 */
@FunctionalInterface
public interface VoteRule {

    /**
     * What a server keeps on its disk, so that no crash lets it forget.
     *
     * @param term     the latest term it has heard of
     * @param votedFor whom it has voted for in that term; null: nobody
     */
    record Ballot(int term, NodeId votedFor) {}

    /** The last entry of a log: its term and its index; both are 0 if the log is empty. */
    record Last(int term, int index) {}

    /** Vote for me. @param term in which the candidate wants to lead; @param last where the candidate's log ends */
    record Request(NodeId candidate, int term, Last last) {}

    /**
     * The ballot as it is after the request. It is saved before the candidate gets an answer, and the answer is yes if the ballot then
     * is for this candidate, in the term of the request.
     *
     * @param mine the ballot before
     * @param last where the server's own log ends
     */
    Ballot vote(Ballot mine, Last last, Request asked);
}

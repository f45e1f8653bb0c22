package distsys.algo.raft;

/** What a server is (§5.1, figure 4). One that asks for pre-votes is still a follower (thesis, 9.6). */
public enum Role { FOLLOWER, CANDIDATE, LEADER }

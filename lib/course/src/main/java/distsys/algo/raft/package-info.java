/**
 * Chapter: several machines that act as one, though some of them fail.
 *
 * <p>A store on one machine is lost with it. Copies on several machines survive, if all of them do the same things in the same order; and
 * that order must be agreed upon while machines crash, come back, and messages are late or lost. Raft's idea is to let one of them, the
 * <em>leader</em>, decide the order alone. It writes every command into its <em>log</em> and has the others copy it. What a majority has
 * stored is <em>committed</em>: any two majorities have a server in common, so whoever is elected next, by a majority, is one who has it.
 * Time is cut into <em>terms</em>, numbered, with at most one leader each; a number that is too low gives away whoever missed an election.
 *
 * <p>Cast: {@link distsys.algo.raft.Raft}, a server: read it with figure 2 of the paper beside it; {@link distsys.algo.raft.ServerState},
 * what it knows; {@link distsys.algo.raft.Rules}, the rules on which safety rests, each a method to override; {@link
 * distsys.algo.raft.Messages}; {@link distsys.algo.raft.Log} with its {@linkplain distsys.algo.raft.Entry entries}, on disk, too; {@link
 * distsys.algo.raft.StateMachine}, a key-value store, and its {@link distsys.algo.raft.Snapshot}; {@link
 * distsys.algo.raft.Configuration}, who the servers are; {@link distsys.algo.raft.Options}, what is switched on beyond the first half of
 * the paper; {@link distsys.algo.raft.RaftClient}, who asks; {@link distsys.algo.raft.Safety}, the five properties that must hold at all
 * times; {@link distsys.algo.raft.Scenario}, which plays a story told in commands. For lessons there are {@link
 * distsys.algo.raft.VoteRule}, a learner's rule for the vote, which {@link distsys.algo.raft.RuledRaft} obeys.
 *
 * <pre>{@code
 * import distsys.algo.raft.*;
 * cluster(5, Raft::new).client("c", c -> new RaftClient(c, 5).put("x", 1)).crash(0, ms(400)).run(seconds(2)).spaceTime()
 * explore(3, Raft::new).timeouts(2).always("one leader a term", s -> Safety.electionSafety(s.nodes()))
 * }</pre>
 *
 * <p>Papers: D. Ongaro and J. Ousterhout, "In search of an understandable consensus algorithm (extended version)", 2014: all of it. D.
 * Ongaro, "Consensus: bridging theory and practice", PhD thesis, Stanford 2014: leadership transfer (3.10), changes by one server (4.1),
 * servers that disturb (4.2.3), leaders without a majority (6.2), reads (6.4), batching (10.2.2), pre-votes (9.6).
 *
 * <p>Simplified: a snapshot is sent in one message, not in parts. New servers count as caught up once they have all that is committed, not
 * after rounds (thesis, 4.2.1). Clients are known by their node, so they need not register (thesis, 6.3). A leader sends again all that a
 * follower has not answered yet, without a window (thesis, 10.2.1).
 */
package distsys.algo.raft;

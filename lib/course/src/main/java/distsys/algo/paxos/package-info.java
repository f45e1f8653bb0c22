/**
 * Chapter: agreement with a majority, whoever is slow.
 *
 * <p>Several servers must choose one value, though any of them may be silent at any time. Lamport's way: a server that wants a
 * value chosen first asks a majority for a promise to heed no older ballot, and learns what they have accepted so far; then it asks
 * a majority to accept. Any two majorities share a server, so if a value may have been chosen already, the newcomer learns of it,
 * and must propose that value in place of its own.
 *
 * <p>Cast: {@link distsys.algo.paxos.Paxos}, a server that plays all three roles of the paper (proposer, acceptor, learner) for
 * the clients of {@link distsys.algo.register}; {@link distsys.algo.paxos.Member}, one of several servers that choose a value, and {@link
 * distsys.algo.paxos.Decree}, how they do it; {@link distsys.algo.paxos.Lease}, what a master knows of its lease.
 *
 * <p>Papers: L. Lamport, "The part-time parliament", TOCS 16(2), 1998; "Paxos made simple", 2001, §2.2–2.3. The messages and guards
 * of {@code Paxos} are those of the model that is customary as a yardstick of model checkers, so its states can be counted against theirs.
 * Notebooks: {@code 40-consensus-and-flp}, {@code 42-paxos}, {@code 43-paxos-in-practice}.
 *
 * <p>Simplified: one value only. {@code Paxos} does not try again when its ballot is overtaken, and writes nothing to disk.
 */
package distsys.algo.paxos;

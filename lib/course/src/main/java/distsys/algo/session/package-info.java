/**
 * Chapter: how old may an answer be?
 *
 * <p>One server takes all writes and tells the others, so every other server knows a beginning of what was written. Ask the first, and the
 * answer is right, late, and missing when the cable is cut. Ask one nearby, and it is quick, there, and old. Between the two lie guarantees
 * that a client can ask for: not older than a minute, not older than what I have read, than what I have written. Each of them is a number:
 * up to which write must a server know everything before it may answer me?
 *
 * <p>Cast: {@link distsys.algo.session.Board}, a server; {@link distsys.algo.session.Game}, what is written; {@link
 * distsys.algo.session.Need}, those numbers; {@link distsys.algo.session.Session}, which keeps them for a client; {@link
 * distsys.algo.session.Guarantee}, the six names; {@link distsys.algo.session.Fan}, a client that reads, and {@link
 * distsys.algo.session.Score}, what it reads.
 *
 * <p>Papers: D. Terry, "Replicated data consistency explained through baseball", CACM 56(12), 2013; D. Terry and others, "Session
 * guarantees for weakly consistent replicated data", PDIS 1994.
 *
 * <p>Simplified: the first server never fails; clocks show the same time. Notebook: {@code 51-baseball}.
 */
package distsys.algo.session;

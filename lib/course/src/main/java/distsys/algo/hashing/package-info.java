/**
 * Chapter: who keeps which key, if servers come and go.
 *
 * <p>To find a key's server by {@code hash(key) mod n} is quick and fair, until n changes: then nearly every key moves. Consistent
 * hashing puts servers and keys onto one circle; a key belongs to the next server onwards. A new server takes over one arc and
 * nothing else moves. But arcs cut at random are far from equal, so each server gets v points instead of one, and the spread of the
 * load falls as 1/√v.
 *
 * <p>Cast: {@link distsys.algo.hashing.Ring}, servers that are equally strong; {@link distsys.algo.hashing.Directory}, what a learner's
 * ring can do: weights, and several servers for each key.
 *
 * <p>Papers: D. Karger et al., "Consistent hashing and random trees", STOC 1997, section 4; the several points of a server are
 * there, as are the proofs. G. DeCandia et al., "Dynamo", SOSP 2007, sections 4.2 and 4.3: virtual nodes in use, and where the copies
 * of a key lie. Notebook: {@code 18-consistent-hashing}.
 *
 * <p>Simplified: everybody knows the whole ring; the paper's clients know a part of the servers each. The paper takes the closest point
 * on a line, here it is the next one on a circle. Laws as tests: {@code distsys.laws.HashingLawsTest}.
 */
package distsys.algo.hashing;

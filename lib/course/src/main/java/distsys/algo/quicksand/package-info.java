/**
 * Chapter: answer now, and apologize later.
 *
 * <p>A machine that waits for another one before it answers is slow, and silent when the other one is gone. A machine that does not wait
 * guesses: that its copy is still right, that the other has not sold the same seat, that it will live long enough to tell what it promised.
 * Most guesses are right. For the others somebody has to say sorry, and the question is what that costs. It goes well where work can be
 * done in any order and more than once: associative, commutative, idempotent.
 *
 * <p>Cast: {@link distsys.algo.quicksand.Shop}, a primary that ships its log;
 * {@link distsys.algo.quicksand.Copies}, a value on several machines of which a read asks some; {@link
 * distsys.algo.quicksand.Cart} and its {@link distsys.algo.quicksand.Change}s.
 *
 * <p>Papers: P. Helland and D. Campbell, "Building on quicksand", CIDR 2009; W. Vogels, "Eventually consistent", CACM 52(1), 2009.
 *
 * <p>Notebook: {@code 55-eventual-consistency}.
 */
package distsys.algo.quicksand;

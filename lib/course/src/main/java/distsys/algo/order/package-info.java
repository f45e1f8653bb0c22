/**
 * Chapter: the same messages in the same order, everywhere.
 *
 * <p>If all copies of a program begin alike and get the same messages in the same order, they stay alike. Total order broadcast, also
 * called atomic broadcast, is what they need. It is exactly as hard as consensus: who has one can make the other.
 *
 * <p>Cast: {@link distsys.algo.order.Orderer}, a server that wants texts delivered, and that a subclass tells how; {@link
 * distsys.algo.order.Agreement}, which decides one text for each place; {@link distsys.algo.order.ByPlaces}, an orderer that asks it.
 *
 * <p>Paper: T. Chandra and S. Toueg, "Unreliable failure detectors for reliable distributed systems", JACM 43(2), 1996, section 7.
 * Notebook: {@code 48-atomic-broadcast}.
 *
 * <p>Simplified: consensus is a machine that never fails. Lessons 42 and 44 build it of machines that do.
 */
package distsys.algo.order;

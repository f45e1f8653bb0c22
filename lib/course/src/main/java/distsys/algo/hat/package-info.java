/**
 * Chapter: what can a server promise that asks nobody?
 *
 * <p>If every server answers at once, whatever has become of the network, no two of them can agree on anything before they answer. Much
 * can be promised all the same. A server can hold back what others do not have yet, and then all that it shows fits together. What it
 * cannot do is see what happens elsewhere at this moment.
 *
 * <p>Cast: {@link distsys.algo.hat.Replica}, a store with three rules for when something is shown; {@link distsys.algo.hat.Visitor}, its
 * client, who stays with a server or does not. Then a store whose writes travel one by one: {@link distsys.algo.hat.AtomicServer}, which
 * learners complete, {@link distsys.algo.hat.Write}, and {@link distsys.algo.hat.PageReader}, who looks whether they fit together.
 *
 * <p>Paper: P. Bailis, A. Davidson, A. Fekete, A. Ghodsi, J. Hellerstein, I. Stoica, "Highly available transactions: virtues and
 * limitations", PVLDB 7(3), 2013. Notebook: {@code 53-highly-available-transactions}.
 *
 * <p>Simplified: every server has all keys, where the paper divides them; no server crashes; a broken cable holds messages back and loses
 * none, as if they were sent again until they arrive.
 */
package distsys.algo.hat;

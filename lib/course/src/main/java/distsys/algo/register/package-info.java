/**
 * A register holds one value, which clients put and get.
 *
 * <p>Cast: {@link distsys.algo.register.Register}, what clients and servers say; {@link distsys.algo.register.RegisterClient}, who
 * puts once and gets once.
 *
 * <p>Simplified: nobody crashes for good, nothing is lost, so nobody sends twice.
 * Notebook: {@code 40-consensus-and-flp}.
 */
package distsys.algo.register;

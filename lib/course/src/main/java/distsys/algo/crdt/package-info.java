/**
 * Chapter: values that every node may change at once, without asking anybody, and that come out equal in the end.
 *
 * <p>A shared number with copies on several machines has a problem that no network can solve: two copies change at the same time, and
 * afterwards one number must say what both did. The idea is to keep not the number but enough of its past that two copies can always be
 * merged, and that it does not matter in which order, in what company or how often. Such a type is called a CRDT, a conflict-free
 * replicated data type.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.crdt.Crdt}</td>
 *     <td>what all have in common: {@code merge}, and for each update the new state or the news alone</td></tr>
 * <tr><td>{@link distsys.algo.crdt.GCounter}, {@link distsys.algo.crdt.PnCounter}</td><td>counters: one grows, one shrinks, too</td></tr>
 * <tr><td>{@link distsys.algo.crdt.GSet}</td><td>a set in which an element stays</td></tr>
 * <tr><td>{@link distsys.algo.crdt.CounterServer}, {@link distsys.algo.crdt.SetServer}</td>
 *     <td>nodes for the workloads {@code g-counter}, {@code pn-counter} and {@code g-set}</td></tr>
 * </table>
 *
 * <p>Papers: Shapiro, Preguiça, Baquero, Zawirski, "A comprehensive study of convergent and commutative replicated data types", INRIA
 * RR-7506, 2011 (the types, §3).
 * Almeida, Shoker, Baquero, "Delta state replicated data types", 2018 (news instead of whole states). Notebook: {@code
 * 33-lab-global-counter}.
 *
 * <p>Simplified: nodes are known from the start and none leaves for good, so no total is ever cleaned up. A node's
 * name stands for one past: who comes back without its disk must come back under another name.
 */
package distsys.algo.crdt;

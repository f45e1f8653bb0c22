/**
 * The exercise of lesson 03: ids that no two machines give out, across crashes and clocks that are set back.
 *
 * <p>{@link Issuing} asks for them and remembers them all. What is judged is made of {@link distsys.algo.ids}.
 */
package distsys.exercise.ids;

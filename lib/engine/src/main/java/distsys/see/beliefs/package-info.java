/**
 * Draws what members believe about each other, which {@code Beliefs} describes in a {@link distsys.see.beliefs.BeliefsContent}.
 *
 * <p>{@link distsys.see.beliefs.Opinions} reads the beliefs from the trace and follows each accusation back to the member that made it
 * first, {@link distsys.see.beliefs.Standing} counts them, and {@link distsys.see.beliefs.Rumour} puts them in words.
 *
 * <p>On a page, the container is {@code .ds-beliefs}, and each belief is a {@code g.go}.
 * {@code tools/browser/widgets/beliefs.spec.mjs} checks it.
 */
package distsys.see.beliefs;

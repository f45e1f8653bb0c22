/**
 * Problems in which someone changes a rule of a protocol: is it still safe? Each file has one
 * protocol as small nodes, and its {@link distsys.problems.variants.Variant}s. A search of those
 * nodes finds the run in the key. See docs/problems.md.
 *
 * <p>To add one, write a {@code Variant} whose nodes follow its text, and list it in
 * {@code Variants}. {@code RequestFilter} is a short example. {@code VariantsTest} replays the
 * key's run in the simulator, and requires the opposite verdict for a neighbouring protocol. A
 * search covers only a few steps, so the argument for a safe change must hold without bounds.
 */
package distsys.problems.variants;

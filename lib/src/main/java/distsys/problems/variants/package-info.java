/**
 * Problems in which someone changes a rule of a protocol: is it still safe? Each file has one
 * protocol as small nodes, and its {@link distsys.problems.variants.Variant}s. A search of those
 * nodes finds the run in the key. See docs/problems.md.
 */
package distsys.problems.variants;

/** Internal: reads logs from a trace, compares them, and draws them as the rows of {@link distsys.see.LogBlocks}. */
package distsys.see.blocks;

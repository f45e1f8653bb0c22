/**
 * Draws graphs: the {@link distsys.see.graph.Graph} of a {@code StateGraph},
 * and the {@link distsys.see.graph.Networks} of {@code Topologies}.
 */
package distsys.see.graph;

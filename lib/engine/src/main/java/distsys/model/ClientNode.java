package distsys.model;

/**
 * Marks a class of nodes that act for a user, so that pictures draw them as people:
 * {@code class Buyer extends Node<Object> implements ClientNode}. It changes nothing in a run. To
 * have random faults spare such nodes too, add them with {@code cluster(…).withClients(…)}.
 */
public interface ClientNode {}

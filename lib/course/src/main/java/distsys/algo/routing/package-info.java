/**
 * Chapter: which server gets the request?
 *
 * <p>A load balancer decides with figures that are out of date, and a server that fails quickly looks idle. The balancers are in the
 * lesson; this package holds only {@link distsys.algo.routing.Picker}, which its exercise asks for.
 *
 * <p>Paper: M. Mitzenmacher, "How useful is old information?", IEEE Transactions on Parallel and Distributed Systems 11(1), 2000.
 *
 * <p>Simplified: the set of servers is fixed, and no request is retried. Notebook: {@code 19c-load-balancing}.
 */
package distsys.algo.routing;

/**
 * The fault search, which finds the situations that nobody has thought of. It knows nothing of the
 * protocol: only a {@link distsys.run.FaultModel}, and the kinds of event that it has seen.
 *
 * <p>{@link distsys.run.search.Searcher} is its loop, which takes one
 * {@link distsys.run.search.Chain} per run from {@link distsys.run.search.Chains}. A chain watches
 * the run, injects a few faults as the {@link distsys.run.search.Policy} says, heals them all, and
 * gives the system time to recover. What it did is a {@link distsys.run.search.FaultScript}:
 * ordinary faults at fixed times, which give the same run again. So a failure is confirmed, shrunk
 * and shown without the chain.
 */
package distsys.run.search;

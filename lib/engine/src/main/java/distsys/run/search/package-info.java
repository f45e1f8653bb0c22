/**
 * The fault search, which finds the situations that nobody has thought of. It knows nothing of the
 * protocol: only a {@link distsys.run.FaultModel}, and the kinds of event that it has seen.
 *
 * <p>A {@link distsys.run.search.Searcher} hands out one {@link distsys.run.search.Chain} per run.
 * That watches the run, injects a few faults, heals them all, and gives the system time to recover.
 * What it did is a {@link distsys.run.search.FaultScript}: ordinary faults at fixed times, which
 * give the same run again. So a failure is confirmed, shrunk and shown without the search.
 */
package distsys.run.search;

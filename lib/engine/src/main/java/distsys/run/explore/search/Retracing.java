package distsys.run.explore.search;

import distsys.trace.Trace;

/** An exploration's listener that wants to repeat the runs that were found, without searching again. */
public interface Retracing {

    /** @param again calls the handlers of that run once more */
    void traced(Trace run, Runnable again);
}

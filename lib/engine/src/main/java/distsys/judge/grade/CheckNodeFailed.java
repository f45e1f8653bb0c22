package distsys.judge.grade;

import distsys.trace.Trace;

/** One of the check's own nodes threw. That counts as our mistake, unless the check finds in the trace that the answer caused it. */
public final class CheckNodeFailed extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    private final transient Trace trace;

    CheckNodeFailed(String sentence, Throwable cause, Trace trace) {
        super("a node of the check failed: " + sentence, cause);
        this.trace = trace;
    }

    /** The run, up to the failure. */
    public Trace trace() {
        return trace;
    }
}

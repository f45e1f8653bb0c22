package distsys.outage;

import distsys.model.ClientNode;
import distsys.model.NodeId;
import java.util.TreeMap;

/** A steady stream of user requests. Their outcomes fill the {@link Tally}, and a line of the dashboard's first panel. */
public abstract class Users extends Service implements ClientNode {

    /** One request in this many is traced. It is prime, so that the sample visits all servers of a round robin. */
    private static final int TRACED = 23;
    /** After a failure that was not traced, up to this many further requests are, until one of them fails. */
    private static final int EXTRA_TRACES = 20;
    /** In milliseconds: how long one traced failure stands for the others. */
    private static final long BETWEEN_FAILURES = 10_000;

    private enum Arrival { NEXT }

    private final transient long gap, timeout;
    /** When each open request began. */
    private final transient TreeMap<Integer, Long> open = new TreeMap<>();
    private transient int issued, extraTraces;
    private transient long lastFailure = -BETWEEN_FAILURES, lastTracedFailure = -BETWEEN_FAILURES;

    /** @param gap between two requests, in milliseconds; a request fails at the first arrival after its {@code timeout} */
    protected Users(Site<?> site, long gap, long timeout) {
        super(site);
        this.gap = gap;
        this.timeout = timeout;
    }

    /** Whether this request is traced even when nothing is failing. */
    protected boolean isAlwaysTraced(int request) {
        return request % TRACED == 0;
    }

    /** Sends the request with this number. They count from 0. */
    protected abstract void issue(int request);

    /** Gets all other messages, and calls {@link #finish} for responses. */
    protected abstract void hear(NodeId from, Object message);

    /** Returns the request's latency in milliseconds, or -1 if it had already finished or timed out. */
    protected final long finish(int request, boolean succeeded, String outcome) {
        Long began = open.remove(request);
        if (began == null) return -1;
        tally().count(time() / 1_000, succeeded);
        measure(Briefing.SUCCESS, name(), succeeded ? 100 : 0);
        String trace = traceOf(name(), request);
        if (trace != null) span(trace, began, outcome, !succeeded);
        if (!succeeded) sampleFailure(request, began, outcome, trace != null);
        return time() - began;
    }

    private void sampleFailure(int request, long began, String outcome, boolean isTraced) {
        if (isTraced) {
            extraTraces = 0;
            lastTracedFailure = time();
        } else if (time() - lastTracedFailure >= BETWEEN_FAILURES) {
            extraTraces = EXTRA_TRACES;
            // It may be the only failure, so keep what the client saw.
            if (time() - lastFailure >= BETWEEN_FAILURES) span(name() + " #" + request, began, outcome + " (servers not sampled)", true);
        }
        lastFailure = time();
    }

    @Override protected void begin() {
        after(ms(gap), Arrival.NEXT);
    }

    @Override protected final void handle(NodeId from, Object message) {
        if (message != Arrival.NEXT) {
            hear(from, message);
            return;
        }
        while (!open.isEmpty() && time() - open.firstEntry().getValue() >= timeout) finish(open.firstKey(), false, "timed out");
        open.put(issued, time());
        if (extraTraces > 0 || isAlwaysTraced(issued)) addToSample(issued);
        if (extraTraces > 0) extraTraces--;
        issue(issued++);
        after(ms(gap), Arrival.NEXT);
    }
}

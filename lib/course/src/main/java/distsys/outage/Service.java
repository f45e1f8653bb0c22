package distsys.outage;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.outage.Monitor.Line;
import distsys.outage.Monitor.Report;
import distsys.outage.Monitor.Sample;
import distsys.outage.Monitor.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A node that sends its metrics, logs and traces to the monitor once per slot, and obeys the operator. Times are in milliseconds. */
public abstract class Service extends Node<Object> {

    /** Per report. A real log shipper has such a limit too. */
    private static final int MOST_LINES = 5;

    private enum Chore { REPORT, BOOT }

    private final transient Site<?> site;
    private final transient List<Sample> samples = new ArrayList<>();
    private final transient List<Line> lines = new ArrayList<>();
    private final transient List<Span> spans = new ArrayList<>();
    private transient int suppressed;
    private transient Map<Counter, Integer> totals = Map.of();
    /** The time of the last report or restart. */
    private transient long periodStart;
    private boolean isUp = true;

    protected Service(Site<?> site) {
        this.site = site;
    }

    /** Called at the start and after each {@link #reboot}: set the timers, and clear whatever would not survive a restart. */
    protected void begin() {}

    /** A message or a timer. */
    protected abstract void handle(NodeId from, Object message);

    /** Every action reaches every service that is up and that the network lets it reach, whatever its target. */
    protected void obey(Action action) {}

    /** Called before each report: the place to {@link #measure} gauges, such as the length of a queue. */
    protected void gauges() {}

    @Override protected final void start() {
        awaitReport();
        begin();
    }

    @Override protected final void receive(NodeId from, Object message) {
        if (message == Chore.REPORT) {
            if (isUp) report();
            awaitReport();
        } else if (message == Chore.BOOT) {
            isUp = true;
            periodStart = time();
            note("INFO started");
            begin();
        } else if (isUp) {
            if (message instanceof Action action) obey(action);
            else handle(from, message);
        } else if (message instanceof Action action && action.target().equals(name())) {
            tally().actions().failed("no response from " + name());
        }
    }

    private void awaitReport() {
        long slot = 1_000L * Timetable.SLOT;
        after(ms(slot - time() % slot), Chore.REPORT);
    }

    private void report() {
        gauges();
        if (suppressed > 0) lines.add(new Line(time(), name(), "INFO (" + suppressed + " more not shipped)"));
        int slot = (int) (time() / 1_000 / Timetable.SLOT);
        // A report that is a second or more late means that the node was paused, and so logged nothing.
        boolean wasPaused = time() - periodStart >= 1_000L * (Timetable.SLOT + 1);
        var uptime = new Monitor.Uptime(name(), wasPaused ? time() : periodStart, time(), totals);
        periodStart = time();
        send(node(Monitor.NAME), new Report(slot, List.copyOf(samples), List.copyOf(lines), List.copyOf(spans), uptime));
        forgetReport();
    }

    private void forgetReport() {
        samples.clear();
        lines.clear();
        spans.clear();
        suppressed = 0;
    }

    /** Goes down for this long. Messages, timers and the next report are lost, but fields keep their values: see {@link #begin}. */
    protected final void reboot(long millis) {
        isUp = false;
        forgetReport();
        after(ms(millis), Chore.BOOT);
    }

    /** Adds a sample to a line of a {@linkplain Briefing#panel panel}. A slot without any sample is a gap, so report zeros too. */
    protected final void measure(String panel, String line, double value) {
        var sample = new Sample(panel, line, value, 1, value);
        for (int i = 0; i < samples.size(); i++) {
            if (!samples.get(i).panel().equals(panel) || !samples.get(i).line().equals(line)) continue;
            samples.set(i, samples.get(i).plus(sample));
            return;
        }
        samples.add(sample);
    }

    /** Writes a line to the operator's log. Only the first five of each slot are shipped. */
    protected final void note(String text) {
        if (lines.size() < MOST_LINES) lines.add(new Line(time(), name(), text));
        else suppressed++;
    }

    /** Logs a line, level first, on why this node does not carry out the latest action. The console marks that action as failed. */
    protected final void refuse(String line) {
        note(line);
        tally().actions().failed(name() + " reported “" + line.split(" ", 2)[1] + "”");
    }

    /** For an action that is meant for whichever node has a role: returns {@code hasRole}. If none has it, the action has failed. */
    protected final boolean answersAs(String role, boolean hasRole) {
        if (hasRole) tally().actions().carriedOut();
        else tally().actions().failed("no " + role + " responded");
        return hasRole;
    }

    /** Adds this node's part, which ends now, to the trace of a request. Trace only a sample of the requests. */
    protected final void span(String request, long began, String text) {
        span(request, began, text, false);
    }

    /** The same for the node that knows the request's outcome. */
    protected final void span(String request, long began, String text, boolean failed) {
        spans.add(new Span(request, name(), began, time(), text, failed));
    }

    /** The name under which to add {@linkplain #span spans} to a user request's trace; null if it is not in the sample. */
    protected final String traceOf(String users, int request) {
        return request >= 0 && site.sample(users).get(request) ? users + " #" + request : null;
    }

    final void addToSample(int request) {
        site.sample(name()).set(request);
    }

    /** Adds to a total in this node's {@link RoutineLog}. */
    protected final void increase(Counter counter, int amount) {
        var next = new HashMap<>(totals);
        next.merge(counter, amount, Integer::sum);
        totals = Map.copyOf(next);                          // reports share it
    }

    protected final long time() {
        return now().toMillis();
    }

    protected final String name() {
        return id().name();
    }

    protected final NodeId node(String name) {
        return site.node(name);
    }

    protected final Tally tally() {
        return site.tally();
    }
}

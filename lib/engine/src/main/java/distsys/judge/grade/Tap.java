package distsys.judge.grade;

import distsys.run.Fault;
import distsys.run.Settings;
import distsys.run.search.FaultScript;
import distsys.run.sim.Simulation;
import distsys.see.Shown;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Sees the simulations of one trial, and adds faults to one of them. */
final class Tap {

    /** The calls whose numbers are above {@code after}, up to {@code last}. */
    record Span(long after, long last) {

        boolean contains(long call) {
            return after < call && call <= last;
        }

        boolean isEmpty() {
            return last <= after;
        }

        Span lastOnly(int count) {
            return new Span(Math.max(after, last - count), last);
        }
    }

    private final int place;
    private final List<Fault> changes;
    final List<Trace> traces = new ArrayList<>();
    final LocalSubject<?> subject;
    /** By the digest of a simulation, the calls to the answer during it. */
    final Map<Long, Span> calls = new HashMap<>();
    /** How many calls there had been when the latest simulation began, and when it ended. */
    long callsBefore, callsAfter;
    /** Null until a run has been judged, whichever engine made it. */
    Trace shown;
    Supplier<Shown> illustration;
    Error fault;
    /** The run of the fault search that the report shows; null if it shows another. */
    FaultScript script;

    Tap(LocalSubject<?> subject, int place, List<Fault> changes) {
        this.subject = subject;
        this.place = place;
        this.changes = changes;
    }

    Settings before(Settings settings) {
        callsBefore = subject.calls();
        return traces.size() == place ? settings.withMore(changes) : settings;
    }

    void during(Simulation<?> simulation) {
        if (subject.log != null) subject.log.event = simulation::latestEvent;
    }

    void after(Trace trace) {
        traces.add(trace);
        callsAfter = subject.calls();
        calls.put(trace.digest(), new Span(callsBefore, callsAfter));
    }

    void illustrate(Supplier<Shown> picture) {
        illustration = picture;
    }

    void saw(Trace trace, boolean replacesEarlier) {
        if (shown == null || replacesEarlier) shown = trace;
    }

    /** @param found null if the property holds */
    void judged(Error found) {
        fault = found;
    }
}

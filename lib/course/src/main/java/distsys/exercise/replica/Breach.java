package distsys.exercise.replica;

import distsys.judge.grade.Violation;
import distsys.trace.Event;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A step that breaks one of the lab's numbered rules.
 *
 * @param background remarks on the earlier events that make it a breach
 */
record Breach(int rule, Event at, String fact, Map<Event, String> background) {

    /** A null event is ignored. */
    Breach after(Event earlier, String remark) {
        if (earlier == null) return this;
        var all = new LinkedHashMap<>(background);
        all.put(earlier, remark);
        return new Breach(rule, at, fact, all);
    }

    Violation addTo(Violation violation) {
        Violation told = violation.because(at, "This breaks rule " + rule + ": " + fact + ".");
        for (var earlier : background.entrySet()) told = told.because(earlier.getKey(), earlier.getValue());
        return told;
    }
}

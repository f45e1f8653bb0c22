package distsys.outage;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What became of each of the operator's actions in one run. Steps are counted from 0. */
public final class ActionResults {

    private final Map<Integer, String> failures = new HashMap<>();
    /** The damage just before each action other than waiting, and at the end of the run. */
    private final NavigableMap<Integer, Damage> before = new TreeMap<>();

    void beginning(int step, Damage soFar) {
        before.put(step, soFar);
    }

    void ended(Damage atEnd) {
        before.put(Timetable.STEPS, atEnd);
    }

    /** The latest action was not carried out. The first reason is kept. */
    void failed(String reason) {
        failures.putIfAbsent(before.lastKey(), reason);
    }

    /** The latest action has reached the one node that it was meant for. */
    void carriedOut() {
        failures.put(before.lastKey(), "");
    }

    /** Why this action was not carried out, as a clause; empty if it was. */
    public String failure(int step) {
        return failures.getOrDefault(step, "");
    }

    /** How the damage changed between this action, which is no wait, and the next or the end. */
    public Damage change(int step) {
        return before.higherEntry(step).getValue().minus(before.get(step));
    }
}

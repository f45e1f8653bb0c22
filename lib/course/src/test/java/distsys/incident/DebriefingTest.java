package distsys.incident;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.exercise.oncall.Marking;
import distsys.exercise.oncall.OnCall;
import distsys.judge.grade.Exercises;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An incident's debriefing")
class DebriefingTest {

    private static final String ORDERS = "80-missing-orders", PAGES = "83-slow-pages";
    private static final String COUNTERS = "86-wrong-answers", ENDPOINT = "84-cannot-connect";

    private static String debriefing(String id, String name, String actions) {
        OnCall<?> exercise = (OnCall<?>) Exercises.named(id);
        var truth = exercise.scenario().culprit(Marking.seed(exercise, name)).diagnosis();
        String record = name + " | " + actions + " | " + String.join(", ", truth);
        return Incidents.replay(id, record).debrief().text();
    }

    private static void says(String text, String... phrases) {
        for (String phrase : phrases) assertTrue(text.contains(phrase), phrase + " in:\n" + text);
    }

    @Test @DisplayName("charges the action that erases the last copy, and not doing nothing")
    void lastCopy() {
        String text = debriefing(ORDERS, "Sam", "rebuild log-3");
        says(text, "1. rebuild log-3: destroyed the last copy of 19 records, and prevented",
                "and 19 records lost or wrong.", "a safe copy of 19 stranded records");
        assertFalse(text.lines().anyMatch(line -> line.matches("Doing nothing.*lost.*")), text);
        says(debriefing(PAGES, "Sam", "rebuild east-1"), "destroyed the last copy of 3 records");
    }

    @Test @DisplayName("charges an action even if a later one would have done the same harm")
    void twice() {
        says(debriefing(ORDERS, "Sam", "rebuild log-3; rebuild log-3"),
                "1. rebuild log-3: destroyed the last copy of 19 records");
        says(debriefing(ORDERS, "Tom", "merge log-3; merge log-3"),
                "1. merge log-3: corrupted 11 records", "2. merge log-3: changed nothing");
        says(debriefing(COUNTERS, "Sam", "rebuild m1; rebuild m1"),
                "1. rebuild m1: corrupted 10 records");
    }

    @Test @DisplayName("credits the action that saves records")
    void saves() {
        says(debriefing(ORDERS, "Sam", "merge log-3; rebuild log-3"),
                "1. merge log-3: saved 19 records", "2. rebuild log-3: prevented");
        says(debriefing(ORDERS, "Sam", "merge log-3"), "brought back 19 records");
    }

    @Test @DisplayName("says which actions failed, as the dashboard does")
    void failures() {
        says(Incidents.replay(ORDERS, "Tom | rebuild log-3; wait |").text(),
                "rebuild log-3 (failed: log-3 reported “rebuild refused", "1:15: wait\n");
        says(debriefing(ENDPOINT, "Sam",
                        "revoke enactor-1; revoke enactor-2; restart balancers; restart balancers"),
                "2. revoke enactor-2: failed", "4. restart balancers: failed (no response");
        says(debriefing(COUNTERS, "Sam", "rebuild m4"), "1. rebuild m4: failed");
        String failovers = "Sam | " + "failover; ".repeat(5) + "failover |";
        says(Incidents.replay("85-failing-writes", failovers).text(),
                "failover\n", "failover (failed: no leader responded)");
    }
}

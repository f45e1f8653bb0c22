package distsys.outage;

import distsys.trace.Plural;
import java.util.List;

/**
 * The scale on which a shift is judged, on one seed.
 *
 * @param idle what happens if the operator does nothing
 * @param cure what happens with the scenario's own mitigation
 */
public record Mitigation(Scenario<?> scenario, long seed, Tally idle, Tally cure) {

    /** A shift may forfeit this share of what the cure saves, which leaves room for two or three harmless detours. */
    private static final double SLACK = 0.3;

    /** Takes two runs. */
    public static Mitigation of(Scenario<?> scenario, long seed) {
        List<Action> cure = scenario.culprit(seed).cure().stream().map(Action::of).toList();
        return new Mitigation(scenario, seed, run(scenario, seed, List.of()), run(scenario, seed, cure));
    }

    private static Tally run(Scenario<?> scenario, long seed, List<Action> actions) {
        return Site.of(scenario, seed, actions).run(Timetable.END);
    }

    /** The user requests that failed after the page. */
    public static int failures(Tally tally) {
        return tally.failures(Timetable.PAGED, Timetable.END);
    }

    /** What happens if the operator takes these actions and no others. */
    public Tally with(List<Action> actions) {
        return run(scenario, seed, actions);
    }

    /** Why this outcome does not count as a mitigation, in a sentence; empty if it does. */
    public String shortfall(Tally tally) {
        if (!tally.isHealthyAt(Timetable.END)) return unhealthy(tally);
        int mostFailures = allowed(failures(cure), failures(idle));
        if (tally.damage().total() > mostDamage()) {
            return "The service recovered, but with " + tally.damage().text() + "; the limit was " + mostDamage() + ".";
        }
        return failures(tally) <= mostFailures ? ""
                : "The service recovered, but " + Plural.of(failures(tally), "request") + " failed; the limit was " + mostFailures + ".";
    }

    /** An operator who left while the alert was clear needs to hear that it did not stay so. */
    private static String unhealthy(Tally tally) {
        String atEnd = "When the run ended at " + Timetable.clock(Timetable.END) + ", more than 5% of requests were ";
        for (int second = Timetable.END; second > Timetable.after(1); second -= Timetable.SLOT) {
            if (tally.isHealthyAt(second)) return "The service recovered for a while, but the errors returned. " + atEnd + "failing.";
        }
        return atEnd + "still failing.";
    }

    /** This outcome's failures and damage beside their limits, in words. */
    public String measured(Tally tally) {
        return "Failed requests: " + failures(tally) + "; the limit is " + allowed(failures(cure), failures(idle))
                + ". Records lost, wrong or stranded: " + tally.damage().total() + "; the limit is " + mostDamage() + ".";
    }

    private int mostDamage() {
        return allowed(cure.damage().total(), idle.damage().total());
    }

    private static int allowed(int cured, int idle) {
        return cured + (int) (SLACK * Math.max(0, idle - cured));
    }
}

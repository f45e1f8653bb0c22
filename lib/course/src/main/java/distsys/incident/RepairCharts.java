package distsys.incident;

import distsys.algo.oncall.Handover;
import distsys.exercise.oncall.RepairPictures;
import distsys.outage.Action;
import distsys.outage.Scenario;
import distsys.outage.Shift;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.Timetable;
import distsys.see.Shown;
import distsys.trace.Plural;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Compares a run of the learner's code with the same run of the code as it was. */
class RepairCharts implements RepairPictures {

    private static final int END = Timetable.EXAM_END;

    /** A service provider must be public. Nesting it keeps it out of the cells' reach. */
    public static final class Provider extends RepairCharts {}

    @Override public Shown failed(Scenario<?> scenario, Site<?> test) {
        Page page = compare(new Page().title("The dashboard of the run that failed")
                .say("This is another outage of the same system, so its cause may differ from the one in your shift."), scenario, test);
        var untilEnd = new Shift("", Collections.nCopies((END - Timetable.PAGED) / Timetable.STEP, Action.WAIT), List.of());
        var evidence = new Evidence(scenario.briefing(), untilEnd, test);
        List<Graph> graphs = evidence.graphs();
        // The first chart repeats the comparison, unless it has a line for each group of users.
        return Dashboard.still(page, evidence, graphs.getFirst().lines().size() > 1 ? graphs : graphs.subList(1, graphs.size()));
    }

    @Override public Shown passed(Scenario<?> scenario, Site<?> test, String description) {
        return compare(new Page().title("Before and after your fix").say(description), scenario, test);
    }

    @Override public Shown replayed(Scenario<?> scenario, Site<?> own, Site<?> test) {
        Page page = compare(new Page().title("Your outage again, with your fix"), scenario, own);
        if (own.tally().isHealthyAt(END) && own.tally().damage().total() == 0) return page;
        page.say("Your code meets the goal, but the goal doesn't cover everything that happened in your shift. That outage would still "
                + "need an operator.");
        return compare(page.heading("An outage that the goal covers"), scenario, test);
    }

    private static <S extends Handover> Page compare(Page page, Scenario<S> scenario, Site<?> repaired) {
        Tally before = new Site<>(scenario, repaired.seed(), repaired.mode(), scenario::shipped, List.of()).run(END);
        Tally after = repaired.tally();
        page.say("With no operator, " + Plural.of(before.failures(0, END), "request") + " failed by " + Timetable.clock(END)
                + " on the old code, and " + Plural.number(after.failures(0, END)) + " on yours.");
        if (before.damage().total() + after.damage().total() > 0) {
            page.say("The old code ended with " + before.damage().text() + ", and yours with " + after.damage().text() + ".");
        }
        var lines = new TreeMap<>(Map.of("before", successRate(before), "after", successRate(after)));
        var graph = new Graph("Successful requests (%)", lines, new Shift("", List.of(), List.of()));
        return page.add(graph.text(), "<div style=\"max-width:420px;margin:8px 0\">" + graph.html() + "</div>");
    }

    private static double[] successRate(Tally tally) {
        return IntStream.range(0, END / Timetable.SLOT)
                .mapToDouble(slot -> 100 * tally.success(slot * Timetable.SLOT, (slot + 1) * Timetable.SLOT)).toArray();
    }
}

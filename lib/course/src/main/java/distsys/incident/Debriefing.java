package distsys.incident;

import distsys.ClusterView;
import distsys.Lab;
import distsys.exercise.oncall.OnCall;
import distsys.outage.Action;
import distsys.outage.Mitigation;
import distsys.outage.Monitor;
import distsys.outage.Scenario;
import distsys.outage.Scenario.Culprit;
import distsys.outage.Scenario.Postmortem;
import distsys.outage.Shift;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.Timetable;
import distsys.run.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;

/** What really happened in a shift that has ended. */
record Debriefing(OnCall<?> exercise, long seed, Shift shift) {

    /** Takes three runs, and one more for each action. */
    Page page() {
        var page = new Page().title("Debriefing").say(exercise.scenario().culprit(seed).story());
        new Verdict(exercise, seed, shift).diagnosis(page);
        Mitigation scale = Mitigation.of(exercise.scenario(), seed);
        return details(page, scale, scale.with(shift.actions()));
    }

    /** Adds all that follows the diagnosis. {@code own} is the outcome of this shift. */
    Page details(Page page, Mitigation scale, Tally own) {
        Scenario<?> scenario = exercise.scenario();
        mitigation(page, scenario.culprit(seed), scale, own);
        if (!scenario.defences().isEmpty()) page.heading("What you need for the repair");
        scenario.defences().forEach(page::say);
        Postmortem real = scenario.postmortem();
        page.heading("Modelled on a real report").link(real.title(), real.address()).say(real.facts()).say("What we changed: "
                + real.changes()).heading("Where the course explains it");
        for (String lesson : real.lessons()) {
            String number = lesson.substring(lesson.indexOf('/') + 1).split("-", 2)[0];
            page.link("Lesson " + number + ": " + title(number), "../" + lesson + ".ipynb");
        }
        return page;
    }

    private static String title(String number) {
        try (InputStream table = Debriefing.class.getResourceAsStream("/distsys/room/lessons.txt")) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8).lines().filter(row -> row.startsWith(number + "\t"))
                    .findFirst().orElseThrow().split("\t")[1];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void mitigation(Page page, Culprit culprit, Mitigation scale, Tally own) {
        String shortfall = scale.shortfall(own);
        page.heading("Mitigation: " + (shortfall.isEmpty() ? 2 : 0) + " of 2 points");
        if (!shortfall.isEmpty()) page.say(shortfall);
        page.say("Your shift: " + Costs.of(own)).say("Doing nothing: " + Costs.of(scale.idle()))
                .say("One good mitigation (" + String.join("; ", culprit.cure()) + "): " + Costs.of(scale.cure()));
        var lines = new ArrayList<String>();
        for (int step = 0; step < shift.actions().size(); step++) {
            var others = new ArrayList<>(shift.actions());
            Action action = others.set(step, Action.WAIT);
            if (!action.equals(Action.WAIT)) lines.add((step + 1) + ". " + action + ": " + Costs.ofAction(step, own, scale.with(others)));
        }
        if (lines.isEmpty()) return;
        page.heading("What each action did").say("Each line compares your shift with one in which you waited instead of taking that "
                + "action, and did everything else the same. An action is always charged with the records that it destroyed or corrupted. "
                + "Actions depend on each other, so the figures don't add up.");
        lines.forEach(page::say);
    }

    /** Both times are in seconds of the shift. */
    ClusterView view(int from, int to) {
        Scenario<?> scenario = exercise.scenario();
        Site<?> site = Site.of(scenario, seed, shift.actions());
        site.configure(settings -> settings.withKeep(Settings.KEEP, true));
        Scenario.Layout layout = scenario.layout();
        var tiers = new ArrayList<>(layout.tiers());
        tiers.add(Monitor.NAME);
        return Lab.view(site.simulate(to).trace()).title("Your run from " + Timetable.clock(from) + " to " + Timetable.clock(to))
                .tiers(tiers.toArray(String[]::new)).rows(layout.fields().toArray(String[]::new)).timers()
                .routine(layout.routine().toArray(String[]::new)).routine("Report")
                .between(Duration.ofSeconds(from), Duration.ofSeconds(to));
    }
}

package distsys.exercise.oncall;

import distsys.algo.oncall.Handover;
import distsys.model.Draws;
import distsys.model.Keyed;
import distsys.outage.Action;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Part;
import distsys.outage.Mitigation;
import distsys.outage.Scenario;
import distsys.outage.Scenario.Culprit;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.Timetable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Plays an incident on seeds 1 to n, and says whether it is a fair puzzle. */
final class Proof {

    private static final int RANDOM_PLAYS = 3;

    private final Scenario<?> scenario;
    private final Briefing briefing;
    private final List<Mitigation> scales;
    private final List<String> faults = new ArrayList<>();

    Proof(Scenario<?> scenario, int seeds) {
        this.scenario = scenario;
        briefing = scenario.briefing();
        scales = LongStream.rangeClosed(1, seeds).mapToObj(seed -> Mitigation.of(scenario, seed)).toList();
    }

    /** What the methods called so far have found wrong. */
    List<String> faults() {
        return faults;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) faults.add(otherwise);
    }

    private static <S extends Handover> Site<S> untriggered(Scenario<S> scenario, long seed) {
        return new Site<>(scenario, seed, Site.Mode.HEALTHY, scenario::shipped, List.of());
    }

    /** Healthy without the trigger, broken with it, and cured by the cure. */
    Proof basics() {
        for (Mitigation scale : scales) {
            Culprit culprit = scenario.culprit(scale.seed());
            String seed = "seed " + scale.seed() + " " + culprit.diagnosis() + ": ";
            Tally calm = untriggered(scenario, scale.seed()).run(Timetable.END);
            require(calm.success(0, Timetable.END) >= 0.99 && calm.damage().total() == 0 && calm.breach().isEmpty(),
                    seed + "unwell untriggered");
            require(!scale.idle().isHealthyAt(Timetable.PAGED), seed + "healthy when the operator is paged");
            require(!scale.idle().isHealthyAt(Timetable.END), seed + "recovers without help");
            require(scale.shortfall(scale.cure()).isEmpty(), seed + "the cure fails");
            require(briefing.refusal(culprit.diagnosis()).isEmpty(), seed + "the diagnosis is not among the options");
            culprit.cure().forEach(step -> require(briefing.refusal(Action.of(step)).isEmpty(), seed + "no such action: " + step));
        }
        return this;
    }

    /** A table of each action alone and of recipes that ignore the evidence, and the score of random play. It needs 20 seeds or more. */
    String table() {
        var out = new StringBuilder("| actions | mitigated, of " + scales.size() + " | failed requests | damage |\n|---|--:|--:|--:|\n");
        row(out, "the seed's own cure", scales.stream().map(Mitigation::cure).toList());
        List<Culprit> culprits = scales.stream().map(scale -> scenario.culprit(scale.seed())).toList();
        var recipes = new LinkedHashSet<List<Action>>();
        briefing.actions().forEach(action -> recipes.add(List.of(action)));
        culprits.forEach(culprit -> recipes.add(culprit.cure().stream().map(Action::of).toList()));
        recipes.add(culprits.stream().map(Culprit::cure).distinct().flatMap(List::stream).map(Action::of).limit(Timetable.STEPS).toList());
        for (List<Action> recipe : recipes) {
            int cured = row(out, recipe.toString(), scales.stream().map(scale -> scale.with(recipe)).toList());
            require(cured <= scales.size() * (recipe.size() == 1 ? 0.1 : 0.65), recipe + " works blindly on " + cured + " seeds");
        }
        long stories = culprits.stream().map(Culprit::diagnosis).distinct().count();
        require(stories >= 3, "only " + stories + " different diagnoses");
        double random = randomPlay();
        require(random < 0.2, "random play earns too much");
        return out + String.format(Locale.ROOT, "%n%d different diagnoses. Random play earns %.1f%% of the points.%n", stories,
                100 * random);
    }

    private int row(StringBuilder out, String name, List<Tally> tallies) {
        int cured = 0;
        for (int i = 0; i < tallies.size(); i++) cured += scales.get(i).shortfall(tallies.get(i)).isEmpty() ? 1 : 0;
        out.append(String.format(Locale.ROOT, "| %s | %d | %.0f | %.1f |%n", name, cured,
                tallies.stream().mapToInt(Mitigation::failures).average().orElseThrow(),
                tallies.stream().mapToInt(tally -> tally.damage().total()).average().orElseThrow()));
        return cured;
    }

    /** The mean share of all ten points for random actions and a random diagnosis. The unchanged code earns none, as a mutant shows. */
    private double randomPlay() {
        double points = 0;
        for (Mitigation scale : scales) {
            Draws draws = Keyed.stream(scale.seed(), 0, 0);
            for (int play = 0; play < RANDOM_PLAYS; play++) {
                List<Action> plan = Stream.generate(() -> draws.pick(briefing.actions())).limit(1 + draws.nextInt(Timetable.STEPS))
                        .toList();
                List<String> guess = Arrays.stream(Part.values()).map(part -> draws.pick(List.copyOf(briefing.options(part).keySet())))
                        .toList();
                if (scale.shortfall(scale.with(plan)).isEmpty()) points += 2;
                points += Marking.diagnosisPoints(guess, scenario.culprit(scale.seed()).diagnosis());
            }
        }
        return points / (10 * RANDOM_PLAYS * scales.size());
    }
}

package distsys.exercise.incremental;

import static distsys.judge.grade.Violation.broken;

import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Draws;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Choose where to cut a busy range of file names. */
@Asks(id = "24-split", title = "24 · splitting a busy range", type = Function.class, answer = "MySplit",
        explanation = "A good boundary follows the requests, not the alphabet or the number of files. But no cut divides the requests "
                + "for a single name: a very popular file needs caching or replicas.",
        visible = @Runs(seeds = 40, length = 6, nodes = {2}), submission = @Runs(seeds = 400, length = 20, nodes = {2}))
public final class SplitExercise implements Exercise {

    /** Some share a first letter, as the files of a directory do. */
    private static final List<String> NAMES = List.of("a", "b", "c", "p/1", "p/10", "p/2", "z");

    @Order(1)
    @Property(kind = Kind.GOAL, points = 2, rules = {
            @Rule(value = "All requests for one name go to the same master", mutant = "MiddleRequest"),
            @Rule(value = "The load is the number of requests, not of names", mutant = "MiddleName"),
            @Rule(value = "The name at the cut moves", mutant = "CutStays"),
            @Rule(value = "Requests arrive in any order", mutant = "Unsorted")},
            hints = {
                "Write the requests in sorted order, and draw a line before the first one for your name. How many are on each side?",
                "Repeats count, and every request for the name at the cut moves. The larger side must be as small as possible.",
                "Try each name as the cut. Count the requests with name.compareTo(cut) < 0, take the larger of that and the rest, and "
                        + "keep the cut for which this is smallest."})
    @DisplayName("The cut leaves the busier master as few requests as possible")
    void balanced(Trials<Function<List<String>, ?>> trials) {
        trials.each(trial -> {
            List<String> requests = requests(trial);
            // A submission in another process gets a read-only list, so the visible check must give it one too.
            Object answer = trial.make().apply(List.copyOf(requests));
            String given = "In sorted order, the requests are " + requests.stream().sorted().toList() + ".";
            if (!(answer instanceof String cut) || !requests.contains(cut)) {
                throw broken("cut-not-one-names", "The cut is not one of the names.",
                        given).expected("one of these names", String.valueOf(answer));
            }
            String best = Collections.min(requests, Comparator.comparingLong(name -> busier(requests, name)));
            if (busier(requests, cut) == busier(requests, best)) return;
            throw broken("one-master-busier-than-need", "One master is busier than it need be.",
                    given + division(requests, cut) + division(requests, best))
                    .expected(busier(requests, best) + " at the busier master", busier(requests, cut));
        });
    }

    private static List<String> requests(Trial<?> trial) {
        Draws draws = trial.draws(1);
        String popular = draws.pick(NAMES);
        var requests = new ArrayList<>(List.of(popular));
        for (int i = draws.nextInt(trial.length() + 2); i > 0; i--) requests.add(draws.chance(0.3) ? popular : draws.pick(NAMES));
        String other = draws.pick(NAMES.stream().filter(name -> !name.equals(popular)).toList());
        requests.add(draws.nextInt(requests.size() + 1), other);
        return requests;
    }

    private static long staying(List<String> requests, String cut) {
        return requests.stream().filter(name -> name.compareTo(cut) < 0).count();
    }

    private static long busier(List<String> requests, String cut) {
        long stay = staying(requests, cut);
        return Math.max(stay, requests.size() - stay);
    }

    private static String division(List<String> requests, String cut) {
        long stay = staying(requests, cut);
        return " A cut at “" + cut + "” keeps " + stay + " and moves " + (requests.size() - stay) + ".";
    }
}

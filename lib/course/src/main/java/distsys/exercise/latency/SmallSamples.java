package distsys.exercise.latency;

import distsys.algo.latency.Timings;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.see.Chart;
import java.util.Arrays;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: so few requests that a learner can work out the percentiles by hand. */
final class SmallSamples {

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Which bucket does `answered` choose for the expected time? Does `percentile` stop there?",
            "Each bucket must be a few percent wider than the one before. The rank is percent / 100 of the total, rounded up.",
            "In `answered`, count in bucket floor(log(millis) / log(1.04)). In `percentile`, add up the counts in order until "
                    + "they reach the rank, and return 1.04 to the power of (bucket + 0.5)."})
    @DisplayName("The percentiles of a few requests are right")
    void fewAnswered(Trials<Timings> trials) {
        trials.each(trial -> {
            TimingsExercise.expect(server(trial, 100_000), 100, 100_000, "A server answered one request, in 100,000 ms.");
            TimingsExercise.expect(server(trial, 7, 90), 50.04, 90, "A server answered requests in 7 and 90 ms.");
            compare(trial, server(trial, 0.3, 7, 20, 90), "A server answered requests in 0.3, 7, 20 and 90 ms.", 0.3, 7, 20, 90);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "There are four requests, not three. Where does `givenUp` count the fourth?",
            "A request that was given up counts in the total, and is slower than any that was answered.",
            "In `givenUp`, count in bucket Integer.MAX_VALUE. Return Double.POSITIVE_INFINITY if the rank falls into it."})
    @DisplayName("Of four requests, the one that was given up is the slowest")
    void oneGivenUp(Trials<Timings> trials) {
        trials.each(trial -> {
            Timings timings = server(trial, 7, 20, 90);
            timings.givenUp();
            compare(trial, timings, "A server answered requests in 7, 20 and 90 ms, and a fourth was given up.",
                    7, 20, 90, Double.POSITIVE_INFINITY);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Both servers have a request of 7 ms. What does its bucket hold after `add`?",
            "The merged histogram must be the one that a single server with all four requests would have.",
            "In `add`, call counts.merge(bucket, count, Long::sum) for each of the other server's buckets."})
    @DisplayName("Two servers together give the percentiles of their four requests")
    void twoServers(Trials<Timings> trials) {
        trials.each(trial -> {
            Timings timings = server(trial, 7, 20);
            timings.add(TimingsExercise.told(server(trial, 7, 90), 2));
            compare(trial, timings, "A server with requests of 7 and 20 ms added the counts of one with 7 and 90 ms.",
                    7, 7, 20, 90);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the last result of `counts`. Which of the two requests is missing?",
            "A server reports every request that it knows of, including those given up and those added.",
            "Keep all requests in the one map that `counts` returns."})
    @DisplayName("A server passes on all that it has counted")
    void passedOn(Trials<Timings> trials) {
        trials.each(trial -> {
            Timings first = server(trial, 7), second = trial.make(), third = trial.make();
            second.givenUp();
            second.add(TimingsExercise.told(first, 1));
            third.add(TimingsExercise.told(second, 1));
            String story = "A server gave up one request, added another server's request of 7 ms, and passed its counts to a third.";
            TimingsExercise.expect(third, 45, 7, story);
            TimingsExercise.expect(third, 99, Double.POSITIVE_INFINITY, story);
        });
    }

    private static Timings server(Trial<Timings> trial, double... times) {
        Timings timings = trial.make();
        for (double time : times) timings.answered(time);
        return timings;
    }

    private static void compare(Trial<Timings> trial, Timings timings, String story, double... sorted) {
        // One for each of the four ranks, and none on the border between two.
        int[] percents = {20, 45, 70, 99};
        double[] got = new double[sorted.length];
        for (int i = 0; i < sorted.length; i++) got[i] = TimingsExercise.expect(timings, percents[i], sorted[i], story);
        double[] finite = Arrays.stream(sorted).filter(Double::isFinite).toArray();
        String[] names = Arrays.stream(percents).limit(finite.length).mapToObj(p -> "p" + p).toArray(String[]::new);
        trial.illustrate(() -> Chart.of("Your percentiles match" + (finite.length < sorted.length ? ", and p99 is infinite" : ""))
                .subtitle(story).y("response time (ms)").yFrom(0)
                .bars("exact", names, finite).bars("yours", names, Arrays.copyOf(got, finite.length)));
    }
}

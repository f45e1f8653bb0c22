package distsys.exercise.latency;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.latency.Timings;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Keyed;
import distsys.trace.Plural;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Percentiles of several servers. */
@Asks(id = "11-percentiles", title = "11 · percentiles that can be added up", type = Timings.class, answer = "MyTimings",
        explanation = "Counts can be added, percentiles cannot. If each bucket is a few percent wider than the last one, a few hundred of "
                + "them reach from a tenth of a millisecond to minutes.",
        visible = @Runs(seeds = 60, length = 10, nodes = 1), submission = @Runs(seeds = 450, length = 30, nodes = 1))
@Stage(id = "one-server", title = "One server", checks = {"fewAnswered", "exact"}, in = SmallSamples.class,
        task = "Write `answered` and `percentile`. Count times from 0.1 to 100,000 ms in buckets. Round a percentile's rank up, and "
                + "return its time to within 5%.",
        calls = "counts.merge(bucket, 1L, Long::sum): adds one to a bucket",
        shows = "Your percentiles beside the exact ones", rules = {
            @Rule(value = "Percentiles are accurate to within 5%", mutant = "Wide"),
            @Rule(value = "That holds for short times", mutant = "Even"),
            @Rule(value = "It holds for long times", mutant = "Capped"),
            @Rule(value = "The percentage itself is not rounded", mutant = "WholePercents"),
            @Rule(value = "The rank is rounded up", mutant = "RoundsDown")})
@Stage(id = "given-up", title = "Unfinished requests", checks = {"oneGivenUp", "givenUp"}, in = SmallSamples.class,
        task = "Write `givenUp`. Such a request counts as slower than all answered ones. A percentile that falls on it is "
                + "`Double.POSITIVE_INFINITY`.",
        shows = "The request that was given up counts as the slowest", rules = {
            @Rule(value = "A request that was given up counts", mutant = "LeavesOut"),
            @Rule(value = "Its time is infinite", mutant = "ASecond")})
@Stage(id = "merge", title = "Many servers", checks = {"twoServers", "passedOn", "together"}, in = SmallSamples.class,
        task = "Write `add`. Percentiles and `counts()` must then cover both servers' requests, including those given up, in at most "
                + "500 buckets. There may be billions of requests.",
        shows = "Two histograms, merged", rules = {
            @Rule(value = "Percentiles cover the requests of both servers", mutant = "Replaces"),
            @Rule(value = "So do the counts", mutant = "OnlyOwn"),
            @Rule(value = "They include the requests that were given up", mutant = "KeepsToItself"),
            @Rule(value = "There are at most 500 buckets", mutant = "TooFine"),
            @Rule(value = "There may be billions of requests", mutant = "IntRank")})
public final class TimingsExercise implements Exercise {

    private static final double[] ASKED = {2.5, 10, 50, 90, 99, 99.9, 100};
    static final double SHORTEST = 0.1, LONGEST = 100_000;
    /** With doubles, an answer that is off by exactly 5% can seem to be off by a little more. */
    private static final double TOLERANCE = 0.05 + 1e-9;
    private static final int MOST = 500;
    /** Twice as many requests, so many times: billions. */
    private static final int DOUBLED = 30;

    /** An answer may search its buckets one by one for each request of a busy server. */
    @Override public long steps(Scope scope) {
        return 3 * Exercise.super.steps(scope);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "Percentiles are accurate to within 5%", mutant = "Wide"),
            @Rule(value = "That holds for short times, from 0.1 ms", mutant = "Even"),
            @Rule(value = "It also holds for long times, up to 100,000 ms", mutant = "Capped"),
            @Rule(value = "The percentage can be any number, such as 99.9", mutant = "WholePercents"),
            @Rule(value = "It can have more than one decimal", mutant = "Tenths"),
            @Rule(value = "There can be any number of requests", mutant = "SixteenBits")},
            hints = {
                "Work out which bucket the expected time falls into. Does percentile(…) stop there, and which time does it return for "
                        + "it?",
                "For a bounded relative error, each bucket must be a few percent wider than the one before. A percentile is found by "
                        + "rank.",
                "Use the floor of the logarithm to base 1.04 as the bucket. Add up counts in order until they reach percent / 100 of the "
                        + "total, rounded up, and return that bucket's middle."})
    @DisplayName("Percentiles are accurate to within 5%")
    void exact(Trials<Timings> trials) {
        trials.andOnce(Extremes::oneServer).each(trial -> {
            var times = times(trial, 0, false);
            Timings timings = trial.make();
            for (double time : times) timings.answered(time);
            double error = compare(timings, times, 0, "One server has answered " + Plural.of(times.size(), "request") + ".");
            trials.note(String.format(Locale.ROOT, "Last run: your largest error was %.1f%%.", 100 * error));
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The counts of several servers give the percentiles of all their requests", mutant = "Averages"),
            @Rule(value = "The counts include the requests that were given up", mutant = "KeepsToItself"),
            @Rule(value = "The counts include those that were added", mutant = "OnlyOwn"),
            @Rule(value = "There are at most 500 pairs of numbers, whatever the times are", mutant = "TooFine"),
            @Rule(value = "A percentile covers all requests so far, whenever it is asked for", mutant = "CountsOnce"),
            @Rule(value = "So do the counts", mutant = "ReportsOnce"),
            @Rule(value = "A count can be greater than an int", mutant = "IntRank"),
            @Rule(value = "A single request among millions counts", mutant = "FloatRank")},
            hints = {
                "Look at counts() before and after add(…). How many pairs are there, and is every request counted once?",
                "Counts can be added if all servers use the same buckets. At most 500 must cover all times and the requests given up.",
                "Keep everything in one map, with buckets about 4% wide. In add(…), sum the counts bucket by bucket. Compute each "
                        + "percentile afresh, with long totals."})
    @DisplayName("Servers that are combined give the same percentiles as one server with all their requests")
    void together(Trials<Timings> trials) {
        trials.andOnce(TimingsExercise::fixedCases).each(trial -> {
            var all = new ArrayList<Double>();
            Timings sum = trial.make();
            int lost = 0;
            for (int server = 0; server < 3; server++) {
                var times = times(trial, server, true);
                Timings timings = server == 0 ? sum : trial.make();
                for (double time : times) timings.answered(time);
                all.addAll(times);
                int more = trial.draws(10 + server).nextInt(1 + times.size() / 4);
                for (int i = 0; i < more; i++) timings.givenUp();
                lost += more;
                if (server > 0) sum.add(told(timings, times.size()));
            }
            trial.saw("servers that differ");
            String requests = Plural.of(all.size(), "request") + " and gave up " + lost;
            compare(sum, all, lost, "Three servers together answered " + requests + ".");
            Timings next = trial.make();
            next.add(told(sum, all.size()));
            compare(next, all, lost, "Three servers together answered " + requests + ". A fourth one was told their combined counts.");
            for (int i = 0; i < DOUBLED; i++) {
                Timings twice = trial.make();
                Map<Integer, Long> counts = told(next, all.size());
                twice.add(counts);
                twice.add(counts);
                next = twice;
            }
            compare(next, all, lost, "Many servers, each with the same times, together had " + String.format(Locale.ROOT, "%,d",
                    (all.size() + (long) lost) << DOUBLED) + " requests.");
        });
    }

    private static void fixedCases(Trial<Timings> trial) {
        everyTime(trial);
        askedMeanwhile(trial);
        Extremes.manyServers(trial);
    }

    /** A server is asked after each kind of change. Each batch is big enough to move the percentiles, so an old answer shows. */
    private static void askedMeanwhile(Trial<Timings> trial) {
        Timings timings = trial.make();
        var times = new ArrayList<Double>();
        int lost = 0;
        String story = "A server was asked for its percentiles and counts after each of these steps:";
        for (int step = 0; step < 6; step++) {
            int batch = 7 << step;
            if (step % 3 == 0) {
                for (int i = 0; i < batch; i++) timings.givenUp();
                lost += batch;
                story += " it gave up " + batch + " requests";
            } else {
                Timings server = step % 3 == 1 ? timings : trial.make();
                for (int i = 0; i < batch; i++) server.answered(batch);
                times.addAll(Collections.nCopies(batch, (double) batch));
                if (server != timings) timings.add(told(server, batch));
                story += (server == timings ? " it answered " : " it added the counts of ") + batch + " requests of " + batch + " ms";
            }
            compare(timings, times, lost, story + ".");
            Timings other = trial.make();
            other.add(told(timings, times.size()));
            compare(other, times, lost, story + ". A new server was told its latest counts.");
            story += ";";
        }
    }

    /** A request of each time, a percent apart. */
    private static void everyTime(Trial<Timings> trial) {
        var times = new ArrayList<Double>();
        for (double time = SHORTEST; time < LONGEST; time *= 1.01) times.add(time);
        times.add(LONGEST);
        Timings timings = trial.make(), other = trial.make();
        for (double time : times) timings.answered(time);
        timings.givenUp();
        other.add(told(timings, times.size()));
        compare(other, times, 1, "A server answered " + times.size() + " requests, with times from 0.1 to 100,000 ms, and gave up one.");
    }

    /** What a server tells another one: a copy, as it would arrive there. */
    static Map<Integer, Long> told(Timings timings, int requests) {
        Map<Integer, Long> counts = timings.counts();
        if (counts != null && counts.size() <= MOST) return Collections.unmodifiableMap(new LinkedHashMap<>(counts));
        throw broken("too-much-send", "That is too much to send.", "A server has answered " + Plural.of(requests, "request") + ".")
                .expected("at most " + MOST + " pairs", counts == null ? null : counts.size() + " pairs");
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A request that was given up counts", mutant = "LeavesOut"),
            @Rule(value = "It was slower than every request that was answered", mutant = "ASecond")},
            hints = {
                "Work out this percentile's rank among all requests, including those given up. Which request has that rank?",
                "A request that was given up counts in the total, and is slower than any that was answered.",
                "Count them in a bucket above all others. Return Double.POSITIVE_INFINITY exactly when the rank falls into it."})
    @DisplayName("A request that was given up counts as slower than all others")
    void givenUp(Trials<Timings> trials) {
        trials.each(trial -> {
            var times = times(trial, 0, false);
            int lost = 1 + trial.draws(9).nextInt(times.size() / 4 + 1);
            Timings timings = trial.make();
            for (double time : times) timings.answered(time);
            for (int i = 0; i < lost; i++) timings.givenUp();
            compare(timings, times, lost, "One server has answered " + Plural.of(times.size(), "request") + " and given up " + lost + ".");
        });
    }

    /** Mostly quick, now and then a hundred times slower, and the second server of several slow altogether; or anything that is allowed. */
    private static List<Double> times(Trial<Timings> trial, int server, boolean several) {
        Keyed draws = trial.draws(server);
        boolean usual = trial.draws(20).chance(0.5);
        var times = new ArrayList<Double>();
        for (int i = 0; i < 20 * trial.length() / (several ? 1 + server : 1); i++) {
            double scale = draws.nextInt(20) == 0 ? 400 : server == 1 ? 30 : 4;
            double time = usual ? SHORTEST - scale * StrictMath.log(1 - draws.nextDouble())
                    : SHORTEST * StrictMath.pow(LONGEST / SHORTEST, draws.nextInt(17) / 16.0);
            times.add(Math.min(time, LONGEST));
        }
        return times;
    }

    private static double compare(Timings timings, List<Double> times, int lost, String told) {
        List<Double> sorted = times.stream().sorted().toList();
        double largestError = 0;
        for (double percent : ASKED) {
            int all = sorted.size() + lost, rank = (int) ((Math.round(percent * 10) * all + 999) / 1_000);
            double right = at(sorted, rank), got = timings.percentile(percent);
            // With doubles, 99.9 / 100 * 1,000 can be a little more than 999. Then the next one is right, too.
            boolean isMore = percent / 100 * all > rank || percent * all / 100 > rank;
            double accepted = isMore && !fits(got, right) ? at(sorted, rank + 1) : right;
            if (!fits(got, accepted)) throw wrong(percent, right, got, told);
            if (Double.isFinite(accepted)) largestError = Math.max(largestError, Math.abs(got - accepted) / accepted);
        }
        return largestError;
    }

    static double expect(Timings timings, double percent, double right, String told) {
        double got = timings.percentile(percent);
        if (!fits(got, right)) throw wrong(percent, right, got, told);
        return got;
    }

    private static Violation wrong(double percent, double right, double got, String told) {
        String which = BigDecimal.valueOf(percent).round(new MathContext(6)).stripTrailingZeros().toPlainString();
        return broken("wrong-percentile",
                "The " + which + "th percentile is " + (got < right ? "too low." : got > right ? "too high." : "wrong."), told)
                .expected(words(right) + (Double.isInfinite(right) ? ", since that request was given up" : ""), words(got));
    }

    private static double at(List<Double> sorted, int rank) {
        return rank > sorted.size() ? Double.POSITIVE_INFINITY : sorted.get(rank - 1);
    }

    private static boolean fits(double got, double right) {
        return Double.isInfinite(right) ? got == right : Math.abs(got - right) <= TOLERANCE * right;
    }

    private static String words(double millis) {
        return Double.isInfinite(millis) ? "infinity" : String.format(Locale.ROOT, "%.2f ms", millis);
    }
}

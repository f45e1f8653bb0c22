package distsys.exercise.latency;

import static distsys.exercise.latency.TimingsExercise.LONGEST;
import static distsys.exercise.latency.TimingsExercise.SHORTEST;
import static distsys.exercise.latency.TimingsExercise.expect;
import static distsys.exercise.latency.TimingsExercise.told;

import distsys.algo.latency.Timings;
import distsys.judge.grade.Trial;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The ends of the ranges, which random times and the usual percentages miss. */
final class Extremes {

    private static final double QUICK = 0.5, SLOW = 300;
    /** More requests than 16 bits can count, and more servers than a window of 1,024 holds. */
    private static final int REQUESTS = 66_000, SERVERS = 1_100;

    private Extremes() {}

    static void oneServer(Trial<Timings> trial) {
        for (double time : List.of(SHORTEST, 1.0, LONGEST)) {
            Timings timings = trial.make();
            timings.answered(time);
            for (double percent : List.of(0.01, 50.0, 100.0)) expect(timings, percent, time, "A server has answered one request.");
        }
        everyRank(trial);
        Timings busy = trial.make();
        busy.answered(SLOW);
        for (int i = 0; i < REQUESTS; i++) busy.answered(QUICK);
        busy.answered(SHORTEST);
        String story = "A server answered one request in 300 ms, then " + Plural.number(REQUESTS) + " in 0.5 ms, and one in 0.1 ms.";
        expect(busy, 0.001, SHORTEST, story);
        for (double percent : List.of(0.01, 99.99, 99.998)) expect(busy, percent, QUICK, story);
        expect(busy, 99.9999, SLOW, story);
    }

    /** Times that are a percent apart, each asked for in turn: some of them are close to the edge of any bucket. */
    private static void everyRank(Trial<Timings> trial) {
        var times = new ArrayList<Double>();
        for (double time = SHORTEST; time < LONGEST; time *= 1.01) times.add(time);
        Timings timings = trial.make();
        times.reversed().forEach(timings::answered);
        String story = "A server answered " + Plural.of(times.size(), "request") + ", from 0.1 to 100,000 ms, each 1% slower than another.";
        for (int i = 0; i < times.size(); i++) expect(timings, 100 * (i + 0.75) / times.size(), times.get(i), story);
    }

    /** An idle server, many servers, and one request that stands out among more than a float can count. */
    static void manyServers(Trial<Timings> trial) {
        Timings sum = trial.make(), quick = trial.make(), slow = trial.make();
        quick.answered(QUICK);
        slow.answered(SLOW);
        sum.add(told(trial.make(), 0));
        sum.add(told(slow, 1));
        Map<Integer, Long> one = told(quick, 1);
        for (int i = 0; i < SERVERS; i++) sum.add(one);
        sum.add(told(trial.make(), 0));
        String story = "A server added the counts of two idle servers, of one with a request of 300 ms, and of " + Plural.number(SERVERS)
                + " with a request of 0.5 ms each.";
        expect(sum, 99.9, QUICK, story);
        expect(sum, 99.95, SLOW, story);
        int doubled = 25;
        for (int i = 0; i < doubled; i++) quick.add(told(quick, 1 << i));
        quick.add(told(slow, 1));
        story = "Many servers together answered " + Plural.number(1 << doubled) + " requests in 0.5 ms, and one in 300 ms.";
        expect(quick, 99.9999, QUICK, story);
        expect(quick, 100, SLOW, story);
    }
}

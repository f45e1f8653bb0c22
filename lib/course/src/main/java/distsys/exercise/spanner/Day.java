package distsys.exercise.spanner;

import distsys.algo.spanner.GroupLeader.Commit;
import distsys.algo.spanner.GroupLeader.ReadAt;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The conditions of one {@link Market}. Runs up to length {@link #ORDINARY} are ordinary; each greater length stands for an extreme. */
final class Day {

    /** What the clients ask for. The early stages leave out reads at a timestamp, and the first also transactions that span groups. */
    enum Traffic { LOCAL_WRITES, WRITES, WIDE_WRITES, ALL }

    static final int ORDINARY = 10, FAST = 11, SLOW = 12, CROWDED = 13;

    private static final List<Integer> APART = List.of(3, 8, 8, 15);
    /** Before that the earliest time that it can be is 0, the beginning of the run, however long the clock needs. */
    private static final Duration OPENS = Duration.ofMillis(17);
    static final Duration END = Duration.ofSeconds(2);
    /** More microseconds than an int can count. */
    private static final Duration AGES = Duration.ofHours(2);
    private static final Duration MICROSECOND = Duration.ofNanos(1_000);
    /** Several times what an extreme day needs. A leader that polls its clock uses them up, and is judged by the run until then. */
    private static final int EVENTS = 1_000, EVENTS_PER_QUESTION = 12;
    /** Each waiting client costs a reading of the clock in each look(), which is slow in another process: large crowds are rare. */
    private static final int FEW = 18, MANY = 105;
    private static final int WIDE = 12;
    /** Enough groups for a coordinator to get several promises in most runs. */
    private static final int SEVERAL = 5;

    final boolean isOrdinary;
    /** Whether each purchase touches only one group, and so gets its timestamp without waiting for a participant. */
    boolean isLocal;
    int groups;
    /** How many things each customer buys, and how many reads the reporter sends. */
    int purchases = 2, reads = 4;
    /** Microseconds: the reporter reads at times up to this far ahead, and about six times in this long. */
    int horizon = 12_000;
    /** No two clocks differ by more, and every leader knows it: 2ε. */
    Duration apart;
    /** When the clients begin. */
    Duration opens = OPENS;
    /** What one more client sends, whatever it hears. */
    final List<Question> script = new ArrayList<>();
    final List<Fault> faults = new ArrayList<>();
    private Distribution latency = Distribution.uniform(Duration.ofNanos(100_000), Duration.ofNanos(500_000));

    Day(Trial<?> trial, Traffic traffic) {
        isOrdinary = trial.length() <= ORDINARY;
        groups = traffic == Traffic.WIDE_WRITES ? SEVERAL : trial.size();
        apart = Duration.ofMillis(trial.draws(2).pick(APART));
        Draws draws = trial.draws(3);
        switch (trial.length()) {
            case FAST -> fast(trial, draws);
            case SLOW -> slow(trial.size() == 2 ? AGES : Duration.ofMillis(draws.chance(0.5) ? 40 : 300), draws);
            case CROWDED -> crowded(trial.size() == 2 && draws.nextInt(3) == 0 ? MANY : FEW);
            default -> {
                purchases = trial.length();
                reads = 6 * trial.length();
            }
        }
        if (traffic != Traffic.ALL) {
            isLocal = traffic == Traffic.LOCAL_WRITES;
            reads = 0;
            purchases++;                    // even the shortest run, which the learner watches, has one transaction after another
        }
    }

    /** A day for the fault search. The clients begin as early as the clocks allow, or the first faults would hit nothing. */
    Day(Draws draws) {
        isOrdinary = false;
        groups = 2 + draws.nextInt(3);
        apart = Duration.ofMillis(draws.pick(List.of(1, 3, 8, 30)));
        horizon = Math.max(horizon, 2_000 * (int) apart.toMillis());
        opens = apart.plus(MICROSECOND);
        purchases = 2 + draws.nextInt(5);
        reads = 4 * purchases;
        if (draws.chance(0.3)) latency = Distribution.constant(MICROSECOND);
    }

    /** Without the faults, to which the market adds those of the clocks. */
    Settings settings(Settings calm) {
        Settings settings = calm.withLatency(latency).withSkew(apart);
        if (isOrdinary) return settings.withUntil(END);
        return settings.withUntil(opens.plus(AGES.multipliedBy(10))).withEvents(EVENTS + EVENTS_PER_QUESTION * script.size());
    }

    /** Messages are too fast to hide a wait that is a little short. The clocks may have run for long, and ε and the cluster vary widely. */
    private void fast(Trial<?> trial, Draws draws) {
        latency = Distribution.constant(MICROSECOND);
        groups = draws.pick(List.of(1, groups, groups, groups, WIDE));
        isLocal = groups != WIDE && draws.nextInt(4) > 0;
        purchases = isLocal ? 6 : 2;
        apart = trial.ranges().between("apart", Duration.ZERO, Duration.ofSeconds(3)).plus(MICROSECOND.multipliedBy(draws.nextInt(1_000)));
        opens = OPENS.plus(apart).plus(draws.pick(List.of(Duration.ZERO, AGES, Duration.ofDays(400))));
        ask(opens, 0, new ReadAt(0));
        ask(opens, 0, new Commit("c1"));
        readAtStamps(opens.plus(MICROSECOND), opens.plus(MICROSECOND), 0);
        // When all is quiet, reads arrive just before a commit, in the same microsecond: it may still get their time as its timestamp.
        Duration quiet = opens.plus(apart.plusMillis(10).multipliedBy(50));
        readAtStamps(quiet, quiet.plus(MICROSECOND), 0);
        ask(quiet, 0, new Commit("c2"));
    }

    /** For a moment, all that one leader sends to the others is late by this much. Reads wait for it, or for a time after that. */
    private void slow(Duration by, Draws draws) {
        int late = draws.nextInt(groups), other = (late + 1) % groups;
        // The request to prepare has left by then, and the reply has not.
        Duration from = opens.plusMillis(1);
        ask(opens, late, new Commit("c1", other));
        faults.add(new Fault.Lag(from, from.plusMillis(40), List.of(late), IntStream.range(0, groups).boxed().toList(), by));
        ask(opens, late, new ReadAt(micros(opens.plus(by.multipliedBy(2)))));
        for (Duration after : List.of(Duration.ofMillis(30), by.dividedBy(2), by.minusMillis(1))) {
            ask(opens.plus(after), other, new ReadAt(micros(opens.plusMillis(25))));
        }
        Duration over = opens.plus(by).plusMillis(100);
        ask(over, other, new Commit("c2", late));
        ask(over, other, new ReadAt(micros(opens.plusMillis(25))));
    }

    /** So many reads wait at one leader, and later so many transactions. Some of them have the same time or timestamp. */
    private void crowded(int crowd) {
        latency = Distribution.constant(MICROSECOND.multipliedBy(100));
        purchases = 1;
        Duration first = opens.plusMillis(100), second = first.plusMillis(100);
        for (int i = 0; i < crowd; i++) ask(first, 0, new ReadAt(micros(first.plusMillis(1)) + i % 7));
        for (int i = 0; i < crowd; i++) ask(second.plus(MICROSECOND.multipliedBy(i / 2)), 0, new Commit("c" + (i + 1), 1));
        // The participant holds all its promises until the reads are due.
        faults.add(new Fault.Lag(second.plusMillis(1), second.plusMillis(40), List.of(0), List.of(1), Duration.ofMillis(30)));
        Duration prepared = second.plus(MICROSECOND.multipliedBy(200));
        readAtStamps(prepared, prepared, 1);
        ask(second.plusMillis(1), 1, new ReadAt(micros(second.plusMillis(20))));
    }

    /** Reads at exactly what latest() is at this moment, on the slowest and on the fastest clock. */
    private void readAtStamps(Duration sent, Duration moment, int group) {
        for (Duration ahead : List.of(Duration.ZERO, apart)) ask(sent, group, new ReadAt(micros(moment.plus(ahead)) + 1));
    }

    private void ask(Duration at, int group, Object request) {
        script.add(new Question(at, group, request));
    }

    private static long micros(Duration time) {
        return time.toNanos() / 1_000;
    }
}

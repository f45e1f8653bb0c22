package distsys.exercise.clock;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.clock.LogicalClock;
import distsys.judge.grade.Trial;
import distsys.trace.Plural;

/** One Lamport clock with far more events and far larger stamps than a simulated conversation reaches. */
final class LongLife {

    /** Events of one kind in a row: more than a window of 1,024 holds. */
    private static final int IN_A_ROW = 1_100;

    private final Trial<LogicalClock> trial;
    private final LogicalClock clock;
    private long time;
    private int events;

    private LongLife(Trial<LogicalClock> trial) {
        this.trial = trial;
        clock = trial.make();
    }

    /** Whether the clock moves too little even with small stamps. Other properties take points for that mistake. */
    static boolean lags(LogicalClock clock) {
        return clock.tick() < 1 || clock.tick() < 2 || clock.receive(5) < 6 || clock.receive(2) < 7 || clock.receive(7) < 8
                || clock.tick() < 9;
    }

    /** Each event must add exactly one. The clock crosses every power of two, since that is where a narrower type gives out. */
    static void countsOne(Trial<LogicalClock> trial) {
        var life = new LongLife(trial);
        for (int i = 0; i < IN_A_ROW; i++) life.tick();
        for (int i = 0; i < IN_A_ROW; i++) life.receive(1 + i / 2);
        for (int bit = 12; bit < Long.SIZE - 1; bit++) {
            life.receive((1L << bit) - 3);
            for (int i = 0; i < 3; i++) life.tick();
            for (int ahead = -1; ahead <= 1; ahead++) life.receive(life.time + ahead);
            life.receive(1);
            life.receive(life.time / 2);
            life.tick();
        }
    }

    private void tick() {
        judge("tick()", time + 1, clock.tick());
    }

    private void receive(long stamp) {
        judge("receive(" + stamp + ")", Math.max(time, stamp) + 1, clock.receive(stamp));
    }

    private void judge(String call, long right, long stamp) {
        if (stamp != right) {
            throw broken("event-not-add-exactly-one", "An event did not add exactly one.",
                    "After " + Plural.of(events, "event") + " the clock was at " + time
                    + ". Then " + call + " returned " + stamp + ".").expected(right, stamp)
                    .becauseOfCall(trial.lastCall(), "This stamp should be " + right + ".");
        }
        time = stamp;
        events++;
    }
}

package distsys.exercise.store;

import static distsys.exercise.store.Written.PATIENCE;
import static distsys.judge.grade.Violation.broken;

import distsys.exercise.Interview;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import java.time.Duration;

/** The one-value database at the ends of its ranges: one server or hundreds, many writes, the largest values, and long waits. */
final class Extremes {

    /** More than a byte can count, and more than Java keeps boxes for. */
    private static final int WRITES = 300;
    private static final int CROWD = 250;
    private static final Duration SHORT_CUT = Duration.ofSeconds(20), AFTER_CUT = Duration.ofMinutes(1);
    /** More than a thousand rounds of a second. A server that has called in vain for so long may call rarely, and gets time for that. */
    private static final Duration LONG_CUT = Duration.ofMinutes(18), AFTER_LONG_CUT = Duration.ofMinutes(6);
    private static final Integer MIN = Integer.MIN_VALUE, MAX = Integer.MAX_VALUE, NONE = null;
    /** Pairs that a comparison by subtraction, by magnitude or by a part of the bits cannot put in order. */
    private static final Integer[][] TIES = {{1, 2}, {2, 1}, {0, MIN}, {MAX, -1}, {MIN, MAX}, {5, -5}, {7, 7 + (1 << 16)}, {MAX, MAX - 1},
            {1_000, 1_000}, {NONE, -1}, {0, NONE}, {NONE, 1}, {MIN, NONE}, {NONE, MAX}};

    private Extremes() {}

    static void turns(Trial<Node<?>> trial) {
        String headline = "The last write is not everywhere.";
        for (int size = 2; size >= 1; size--) {
            String when = size == 1 ? "In a cluster of one server" : "In a cluster of two servers";
            var rounds = new Rounds(size);
            Integer[] values = {MAX, MIN, -1, 0, 0, 70_000};
            for (int i = 0; i < values.length; i++) rounds.turn(i % size, values[i], when);
            // In steps, because a counter that wraps around is wrong only for a while.
            for (int count = 0; count < WRITES; count += 20) {
                rounds.burst(0, 19).pause(PATIENCE).turn(size - 1, -count - 1, "After more than " + (count + 19) + " writes");
            }
            rounds.judge(trial, "last-write-missing", headline);
        }
        new Rounds(3).turn(0, 1, "At the start").pause(Duration.ofMinutes(6)).turn(1, 2, "After six minutes without a write")
                .judge(trial, "last-write-missing", headline);
    }

    static void together(Trial<Node<?>> trial) {
        var rounds = new Rounds(3).burst(2, WRITES).pause(PATIENCE);
        for (Integer[] tie : TIES) {
            rounds.write(0, tie[0]).write(1, tie[1]).expect(PATIENCE, "After more than " + WRITES + " writes, n0 was sent "
                    + Written.text(tie[0]) + " and n1 " + Written.text(tie[1]) + " at the same moment. 15 s later", tie);
        }
        rounds.turn(1, 3, "After two writes at the same moment").judge(trial, "servers-not-agree-one",
                "Servers do not agree on one of the two writes.");
    }

    /** Partitions one after another, with several servers on a side, removals, and writes on one side only. */
    static void cuts(Trial<Node<?>> trial) {
        var rounds = new Rounds(4).turn(0, -1, "At the start");
        partition(rounds, 2, -2, -3);
        partition(rounds, 1, NONE, -4);
        partition(rounds, 2, -5, NONE);
        rounds.cut(1, SHORT_CUT).burst(0, WRITES).write(3, -6).read().heal().expect(AFTER_CUT, "During a partition n0 was sent the values "
                + "from 1 to " + WRITES + ", and n3 was sent -6. A minute after it has healed", WRITES, -6);
        rounds.turn(3, -7, "After a partition");
        rounds.cut(1, SHORT_CUT).write(0, -8).heal()
                .expect(AFTER_CUT, "During a partition n0 was sent -8, and the other side nothing. A minute after it has healed", -8);
        rounds.judge(trial, "servers-not-agree-last", "Servers do not agree on the last value of one side.");
    }

    private static void partition(Rounds rounds, int side, Integer left, Integer right) {
        rounds.cut(side, SHORT_CUT).write(0, left).write(3, right).pause(Duration.ofSeconds(10)).read().heal().expect(AFTER_CUT,
                "During a partition n0 was sent " + Written.text(left) + " and n3, on the other side, " + Written.text(right)
                        + ". A minute after it has healed", left, right);
    }

    static void removed(Trial<Node<?>> trial, String id, String headline) {
        var rounds = new Rounds(2).turn(0, NONE, "Before any write").turn(1, 1, "After a removal").turn(0, NONE, "After a write")
                .turn(1, NONE, "After a removal").turn(0, 1, "After two removals");
        rounds.write(0, NONE).write(1, NONE).expect(PATIENCE, "Both servers were sent a removal at the same moment. 15 s later", NONE)
                .turn(1, 2, "After two removals at the same moment").judge(trial, "servers-wrong-about-removal",
                        "Servers are wrong about a removal.");
        new Rounds(2).turn(1, 5, "At the start").cut(1, LONG_CUT).write(0, NONE).heal()
                .expect(AFTER_LONG_CUT, "The value was removed at n0 during a partition of " + LONG_CUT.toMinutes() + " minutes. "
                        + AFTER_LONG_CUT.toMinutes() + " minutes after it has healed", NONE)
                .turn(1, 4, "Long after a removal").judge(trial, id, headline);
    }

    /** The average over the servers, because among so many, one may have to answer more than its share by chance. */
    static void quiet(Trial<Node<?>> trial, int budget) {
        quiet(trial, budget, new Rounds(CROWD).pause(Duration.ofSeconds(9)), 5, "Nothing has been written, and each of " + CROWD);
        quiet(trial, budget, new Rounds(3).burst(0, WRITES / 10).pause(PATIENCE), 60, "Long after many writes, each of 3");
        quiet(trial, budget, new Rounds(3).cut(1, Duration.ofMinutes(2)).write(0, 1).write(1, 2).heal().pause(Duration.ofMinutes(2)), 10,
                "Two minutes after a partition has healed, each of 3");
    }

    private static void quiet(Trial<Node<?>> trial, int budget, Rounds rounds, int seconds, String story) {
        Duration from = rounds.end();
        Interview run = rounds.pause(Duration.ofSeconds(seconds - 1)).run(trial);
        // Timers, too, can use up the events of a run. If it was ended early, what was sent until then must exceed the budget.
        long until = from.plusSeconds(seconds).toNanos();
        long rate = run.sent(from).stream().filter(sent -> sent.time() < until).count() / ((long) rounds.size() * seconds);
        if (rate <= budget) return;
        throw broken("too-much-sent", "Too much is sent.", story + " servers still sends " + rate + " messages a second on average.")
                .expected("at most " + budget, rate).in(run.trace());
    }
}

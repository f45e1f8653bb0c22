package distsys.exercise.crdt;

import distsys.judge.grade.Trial;
import distsys.model.Node;
import java.time.Duration;
import java.util.List;

/** The global counter at the ends of its ranges: one server or many, the largest amounts, many additions, and short and long outages. */
final class Extremes {

    /** A right server may write all its additions for each new one, so a thousand could exceed what a submission may write in a run. */
    private static final int ADDITIONS = 300;
    private static final int CROWD = 70;
    private static final Duration SOON = Duration.ofSeconds(10), EVENTUALLY = Duration.ofSeconds(120), GAP = Duration.ofMillis(100);

    private Extremes() {}

    static void sum(Trial<Node<?>> trial) {
        new Script(1).expect(GAP, "Nothing was added.").add(0, 3).pause(GAP).add(0, 3)
                .expect(SOON, "The only server of a cluster added 3 twice.").judge(trial);
        var busy = new Script(2).expect(GAP, "Nothing was added.");
        for (int i = 1; i <= ADDITIONS; i++) {
            busy.add(0, 1).pause(GAP);
            // In steps, because later additions may repair what has gone wrong.
            if (i % 50 == 0) busy.expect(SOON, "A client had n0 add 1, " + i + " times, and waited ten seconds.");
        }
        busy.add(1, 1).expect(SOON, "After many additions at n0, a client had n1 add 1, and waited ten seconds.").judge(trial);
        var crowd = new Script(CROWD);
        // Servers whose numbers end in the same digit, or differ by a power of two.
        for (int server : List.of(1, 11, 33, 65)) crowd.add(server, server);
        crowd.expect(SOON, "Four of " + CROWD + " servers each added their own number, and ten seconds passed.").judge(trial);
    }

    static void signed(Trial<Node<?>> trial) {
        var script = new Script(2);
        for (int delta : List.of(Integer.MIN_VALUE, Integer.MAX_VALUE, -1)) {
            script.add(0, delta).pause(GAP).add(0, delta).add(1, delta).pause(GAP).add(0, delta)
                    .expect(SOON, "A client added " + delta + " four times, and waited ten seconds.");
        }
        script.judge(trial);
    }

    /** What is missed in the second partition must be repaired, too. Before it, the two servers have had time to stop doubting. */
    static void cuts(Trial<Node<?>> trial) {
        var script = new Script(2).pause(Duration.ofSeconds(2));
        script.cut(0, Duration.ofSeconds(3)).pause(GAP).add(0, Integer.MAX_VALUE).add(1, -2).read().pause(Duration.ofSeconds(70));
        script.cut(0, Duration.ofSeconds(3)).pause(GAP).add(0, Integer.MAX_VALUE).add(1, -4).read()
                .expect(EVENTUALLY, "Both servers took additions during each of two partitions.").judge(trial);
    }

    static void crashes(Trial<Node<?>> trial) {
        for (int size = 2; size >= 1; size--) restarts(trial, size);
        var script = new Script(2).add(1, 1_000).crash(1, Duration.ofMinutes(11)).pause(SOON);
        for (int i = 0; i < ADDITIONS; i++) script.add(0, i % 3 == 0 ? -1 : 2).pause(GAP);
        script.restart(0).add(0, 7).pause(Duration.ofMinutes(11)).expect(EVENTUALLY, "While n1 was down for 11 minutes, n0 took "
                + ADDITIONS + " additions and restarted once.").judge(trial);
    }

    /** The amounts are different powers of two, so that no sum of some of them can pass for the sum of others. */
    private static void restarts(Trial<Node<?>> trial, int size) {
        var script = new Script(size);
        int amount = 1 << 30;
        for (int effects = 0; effects < 4; effects++) {
            for (int sign : List.of(1, -1)) {
                script.addAndCrash(0, sign * amount, effects).add(0, sign * (amount >> 1)).restart(0).add(0, sign * (amount >> 2));
                script.pause(Duration.ofSeconds(1));
                amount >>= 3;
            }
        }
        // Totals that are too large for an int must survive, too, and so must a restart without any addition before the next one.
        for (int i = 0; i < 2; i++) script.add(0, Integer.MAX_VALUE).add(0, Integer.MIN_VALUE).pause(GAP);
        script.restart(0).restart(0).add(0, 1).restart(0).add(size - 1, 2);
        for (int server = 0; server < size; server++) script.crash(server, Duration.ofSeconds(1));
        script.expect(EVENTUALLY, "n0 crashed many times, during or right after an addition, and restarted immediately. Finally all "
                + "servers were down together.").judge(trial);
    }

    /** All kinds of events that a server may go on talking about, followed by two minutes in which to settle. */
    static Script settled() {
        var script = new Script(2).add(0, 5).add(1, -5).add(0, 0).pause(Duration.ofSeconds(2));
        script.cut(0, Duration.ofSeconds(3)).pause(GAP).add(0, -1).add(1, 1_000).pause(Duration.ofSeconds(40)).add(1, 200).restart(1);
        return script.pause(EVENTUALLY);
    }
}

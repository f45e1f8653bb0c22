package distsys.problems.kinds;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.micros;
import static distsys.Lab.ms;

import distsys.algo.spanner.TrueTimeLeader;
import distsys.see.canvas.Tone;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.TimeFigure;
import distsys.see.problem.Typed;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * How long does a coordinator wait, and what do a later transaction and a reader get if it waits less?
 * Its timestamp and wait come from a simulated {@link TrueTimeLeader} (Corbett et al. 2012, §4.1.2), for
 * which s may equal {@code latest}. The changed rule is a model. Times are in ms.
 */
public final class SpannerCommit implements Generator<SpannerCommit.Instance> {

    /** What replaces commit wait. */
    enum Shortcut {
        MIDDLE("as soon as the middle of its interval reaches s"),
        LATEST("as soon as its latest is at least s"),
        HALF_WIDTH("after a fixed wait of half its interval’s width"),
        WIDTH("after a fixed wait of its interval’s width");

        private final String words;

        Shortcut(String words) {
            this.words = words;
        }
    }

    /** Commits one transaction, with the given votes, when its interval is the given one. */
    private static final class Coordinator extends TrueTimeLeader {
        private final Instance it;
        private long stamp, waited;

        Coordinator(Instance it) {
            this.it = it;
        }

        @Override protected void start() {
            // In the simulator, a clock shows the upper end of its interval.
            after(ms(it.latest()).minus(now()), new Commit("T"));
        }

        @Override protected void commit(String transaction, List<Long> noVotes) {
            super.commit(transaction, it.prepared.stream().map(vote -> vote * 1_000L).toList());
        }

        /** It is its own client, so this is the receipt. */
        @Override protected void committed(String transaction, long micros) {
            stamp = micros / 1_000;
            waited = clock() / 1_000 - it.latest();
        }
    }

    record Instance(int earliest, int epsilon, List<Integer> prepared, Shortcut shortcut, int readAt) {

        int latest() {
            return earliest + 2 * epsilon;
        }
    }

    @Override public Instance draw(Random random) {
        int earliest = random.nextInt(10, 60), epsilon = random.nextInt(2, 7);
        return new Instance(earliest, epsilon, random.ints(2, earliest + 1, earliest + 4 * epsilon).boxed().toList(),
                Lists.pick(List.of(Shortcut.values()), random), earliest + random.nextInt(4 * epsilon + 2));
    }

    @Override public Optional<Problem> pose(Instance it) {
        if (it.prepared.contains(it.latest())) return Optional.empty();         // half of the rule might do
        Coordinator leader = cluster(1, () -> new Coordinator(it)).skew(ms(2L * it.epsilon))
                .latency(constant(micros(1))).withoutFields().run().orThrow().node(0);
        if (shortWait(it, leader.stamp) >= leader.waited) return Optional.empty();
        // About half of the reads fall between the two timestamps, and the rest nearby.
        if (it.readAt < it.earliest + shortWait(it, leader.stamp) - 3 || it.readAt > leader.stamp + 2) return Optional.empty();
        return Optional.of(new Problem()
                .tell("Spanner group A coordinates the transaction T1, with the participants B and C. The picture shows A’s TrueTime "
                        + "interval, [earliest, latest], when the commit request arrives, and the two prepare timestamps, all in ms.")
                .show(figure(it))
                .tell("Both votes arrive at the same moment as the request: messages and logging take no time. "
                        + "A has used no timestamp above " + (it.earliest - 3) + ". It picks the smallest commit timestamp s that the "
                        + "rules allow; s may equal a lower limit. Its interval moves "
                        + "at the speed of true time, and keeps its width. Other groups’ intervals may have any width.")
                .ask(commitWait(it, leader.stamp, leader.waited)).ask(overtaking(it, leader.stamp)).ask(snapshot(it, leader.stamp)));
    }

    private static Typed commitWait(Instance it, long s, long waited) {
        int highest = Collections.max(it.prepared);
        return Typed.number("How long is A’s commit wait, to the nearest ms?", waited)
                .mistake(2L * it.epsilon, "That would do for s = " + it.latest() + ", but a participant has promised that T1 "
                        + "will not appear below " + highest + ".")
                .mistake(highest - it.earliest, "That would do for s = " + highest + ", but s must also be at least A’s latest.")
                .mistake(waited - it.epsilon,
                        "Then the middle of A’s interval is at s, but the true time may be " + it.epsilon + " ms less.")
                .mistake(s, "That is s. How long does it take until A is certain that s has passed?")
                .explained("First find s from A’s interval and the prepare timestamps. A must then be certain that s has passed.",
                        "s is at least A’s latest, " + it.latest() + ", and at least the highest prepare timestamp, " + highest
                                + ". So A’s earliest must climb from " + it.earliest + " past s = " + s
                                + ", which takes " + waited + " ms.");
    }

    private static long shortWait(Instance it, long s) {
        return switch (it.shortcut) {
            case MIDDLE -> s - it.earliest - it.epsilon;
            case LATEST -> s - it.latest();
            case HALF_WIDTH -> it.epsilon;
            case WIDTH -> 2L * it.epsilon;
        };
    }

    private static Typed overtaking(Instance it, long s) {
        long low = it.earliest + shortWait(it, s), high = low + 2L * it.epsilon;
        return Typed.number("Normally, A replies after its commit wait. Suppose instead that it replies " + it.shortcut.words
                        + ". At that very instant, T2 begins and asks to commit in an idle group D, whose TrueTime is correct. "
                        + "What is the lowest commit timestamp that T2 could get?", low)
                .mistake(high, "That is A’s latest when it replies. D has its own clock, and its latest may be lower.")
                .mistake(s + 1, "D has not heard of s. Only a full commit wait would force its timestamp above s.")
                .explained("Find A’s interval when it replies. How low can the true time be then, and how low D’s latest?",
                        "A replies when its interval is [" + low + ", " + high + "]. The true time may be " + low + ", and so may D’s "
                                + "latest. T2 then gets less than T1’s " + s + ", which violates external consistency.");
    }

    private static Typed snapshot(Instance it, long s) {
        long second = it.earliest + shortWait(it, s);
        List<String> seen = List.of(s <= it.readAt ? "new" : "old", second <= it.readAt ? "new" : "old");
        List<String> reasons = List.of(visibility(it, "T1", s), visibility(it, "T2", second));
        return Typed.sequence("T2 gets that timestamp. T1 wrote x in A, and T2 wrote y in D. Much later, a client reads both at timestamp "
                        + it.readAt + ". What does it see? Write “old” or “new” for x, and then for y.", seen)
                .words(List.of("old", "new")).labels(List.of("x", "y")).positions(reasons::get)
                .explained("Compare each commit timestamp with " + it.readAt + ". It does not matter when the read runs.",
                        String.join(" ", reasons) + " Any read at or above " + second + " but below " + s
                                + " sees T2 without T1, although T1 ended before T2 began.");
    }

    private static String visibility(Instance it, String transaction, long stamp) {
        return "%s has timestamp %d, so a read at %d %s its write."
                .formatted(transaction, stamp, it.readAt, stamp <= it.readAt ? "sees" : "misses");
    }

    private static Figure figure(Instance it) {
        String interval = "[" + it.earliest + ", " + it.latest() + "]";
        return new TimeFigure(List.of("A", "B", "C"), it.earliest - it.epsilon, it.earliest + 5 * it.epsilon).axis("timestamp")
                .bar(0, it.earliest, it.latest(), interval, Tone.WAIT)
                .event(1, it.prepared.getFirst(), "prepare " + it.prepared.getFirst())
                .event(2, it.prepared.getLast(), "prepare " + it.prepared.getLast())
                .figure("A’s interval is " + interval + ". B prepared at " + it.prepared.getFirst()
                        + " and C at " + it.prepared.getLast() + ".");
    }
}

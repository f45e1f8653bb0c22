package distsys.exercise.broadcast;

import static distsys.judge.grade.Violation.broken;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import distsys.algo.broadcast.Overlay;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/** The {@link Scenario}s of lessons 05 and 06. None depends on the seed, so a property needs each only once. */
final class Extremes {

    /** More values than a buffer of 1,024 holds, and more values or nodes than a byte can count. */
    private static final int MANY = 1_030, SOME = 130;
    /** More nodes than a {@code long} has bits, but few enough to draw. */
    private static final int CROWD = 66;
    /** These include every odd value. */
    private static final int FEW = 10;
    /** The drawn runs try each small size only by chance. */
    private static final int SMALL = 10;
    private static final Duration BEGIN = ofSeconds(1), MINUTE = ofMinutes(1);
    private static final String MISSING = "In a large or long run, a value is not everywhere.";

    private Extremes() {}

    // ------------------------------------------------------------------ on a network that loses nothing

    static void spreadsEverywhere(Trial<Node<?>> trial) {
        for (int n = 1; n <= SMALL; n++) {
            var each = new Scenario(Overlay.grid(n), "In a cluster of " + n + ", every node gets a value of its own at the same time.");
            for (int node = 0; node < n; node++) each.tell(BEGIN, node, node, node + 1);
            each.run(trial, Outage.SILENT).isComplete("large-or-long-run", MISSING);
        }
        new Scenario(Overlay.tree(SOME, 4), "The cluster has " + SOME + " nodes.").tell(BEGIN, SOME - 1, 0, 1).tell(BEGIN, 0, 1, 2)
                .run(trial, ofSeconds(20)).isComplete("large-or-long-run", MISSING);
        new Scenario(Overlay.line(3), "One of three nodes gets " + MANY + " values at the same time.").tell(BEGIN, 2, 0, MANY)
                .run(trial, MINUTE).isComplete("large-or-long-run", MISSING);
        afterAPause(trial).isComplete("large-or-long-run", MISSING);
    }

    static void fallsSilent(Trial<Node<?>> trial) {
        Scenario run = afterAPause(trial);
        run.none(run.sent(Outage.SILENT, ofMinutes(6)));
        run.none(run.sent(ofMinutes(6).plus(Outage.SILENT), ofMinutes(8)));
    }

    /** A short form of the two above, for a stage, which has to be quick. */
    static void floodsAndFallsSilent(Trial<Node<?>> trial) {
        new Scenario(Overlay.tree(CROWD, 4), "The cluster has " + CROWD + " nodes.").tell(BEGIN, 0, 0, 1)
                .run(trial, ofSeconds(20)).isComplete("large-or-long-run", MISSING);
        Duration end = ofMinutes(3);
        Scenario run = new Scenario(Overlay.complete(3), "Two of three nodes get the same " + FEW + " values at 1 s.")
                .tell(BEGIN, 1, 0, FEW).tell(BEGIN, 2, 0, FEW).run(trial, end);
        run.isComplete("large-or-long-run", MISSING);
        run.none(run.sent(Outage.SILENT, end));
    }

    private static Scenario afterAPause(Trial<Node<?>> trial) {
        return new Scenario(Overlay.complete(3), "Three nodes get values at 1 s, some of them twice, and a few more six minutes later.")
                .tell(BEGIN, 1, 0, SOME).tell(BEGIN, 2, 0, FEW).tell(ofMinutes(6), 2, SOME - 1, SOME + 2).tell(ofMinutes(6), 0, 0, 1)
                .run(trial, ofMinutes(7));
    }

    // ------------------------------------------------------------------ on a network that fails

    static void losesNothing(Trial<Node<?>> trial) {
        new Scenario(Overlay.line(1), "The cluster has a single node.").tell(BEGIN, 0, 0, FEW).run(trial, ofSeconds(2)).isComplete(
                "large-or-long-run", MISSING);
        // It outlasts a thousand retries, and the question comes so late that even a wait without a cap is over.
        Duration over = ofMinutes(70);
        new Scenario(Overlay.line(2), "Two nodes are cut apart for " + over.toMinutes() + " minutes.").with(cut(over, 0, 1, 2))
                .tell(BEGIN, 0, 0, FEW).tell(ofMinutes(30), 0, FEW, FEW + 1).run(trial, over.multipliedBy(2).plus(MINUTE))
                .isComplete("large-or-long-run", MISSING);
        // The neighbours come back in groups, so that one's acknowledgement cannot stand in for another's.
        var star = new Scenario(Overlay.star(SOME), "n0 is cut off from its " + (SOME - 1) + " neighbours, which come back in groups.");
        List<Integer> bounds = List.of(1, 10, 32, 64, 128, SOME);
        for (int i = 1; i < bounds.size(); i++) star.with(cut(ofSeconds(2L * i), 0, bounds.get(i - 1), bounds.get(i)));
        star.tell(BEGIN, 0, 0, 1).run(trial, ofSeconds(40)).isComplete("large-or-long-run", MISSING);
    }

    static void repairsABacklog(Trial<Node<?>> trial) {
        Duration over = BEGIN.plusSeconds(12);
        new Scenario(Overlay.line(2), "Two nodes are cut apart from 1 s to 13 s, and n0 gets " + MANY + " values meanwhile.")
                .with(cut(over, 0, 1, 2)).tell(BEGIN, 0, 0, MANY).run(trial, over.plusSeconds(5))
                .isComplete("with-many-values-repair", "With many values, the repair takes too long.");
    }

    static void sendsRepeatedValuesOnce(Trial<Node<?>> trial) {
        Scenario run = new Scenario(Overlay.complete(3), "Nothing is lost, a round trip takes almost 40 ms, and clients repeat values.")
                .tell(BEGIN, 0, 0, SOME).tell(ofSeconds(3), 0, 0, 2).tell(ofSeconds(5), 1, 0, 2).tell(ofSeconds(70), 2, 0, 2)
                .run(trial, ofSeconds(72));
        List<Event> sent = run.sent(Duration.ZERO, ofSeconds(72));
        // A digest can cross a value that is on its way, which is then sent again.
        if (sent.stream().anyMatch(e -> e.type().equals("Digest"))) return;
        var crossed = new HashSet<List<Object>>();
        for (Event e : gossip(sent)) {
            for (Object value : Outage.carried(e)) {
                if (crossed.add(List.of(e.from(), e.to(), value))) continue;
                var found = broken("long-run-too-much-sent", "In a long run, too much is sent.",
                        run.story() + " At " + Times.text(e.time()) + " " + e.from()
                        + " sends value " + value + " to " + e.to() + " for the second time.").expected("once", "twice");
                throw new TrafficStory(run.trace()).repeated(found, e, value.toString());
            }
        }
    }

    static void settlesEveryDebt(Trial<Node<?>> trial) {
        Duration over = ofMinutes(2), end = ofMinutes(4);
        Scenario run = new Scenario(Overlay.line(3), "n0 gets " + SOME + " values, and for two minutes what n1 sends it is lost.")
                .with(new Fault.Cut(BEGIN, over, List.of(1), List.of(0), true)).tell(BEGIN, 0, 0, SOME).run(trial, end);
        run.none(gossip(run.sent(over.plusSeconds(10), end)));
    }

    /** @param most messages to the neighbour that is gone, in the second half of a minute */
    static void sparesTheDead(Trial<Node<?>> trial, int most) {
        Scenario run = new Scenario(Overlay.line(2), "n1 has been gone since 1 s, and n0 gets " + 2 * SOME + " values at 2 s.")
                .with(new Fault.Crash(BEGIN, null, 1)).tell(ofSeconds(2), 0, 0, 2 * SOME).run(trial, MINUTE);
        List<Event> sent = run.sent(MINUTE.dividedBy(2), MINUTE).stream().filter(e -> e.to().index() == 1).toList();
        if (sent.size() <= most) return;
        var found = broken("with-many-values-dead", "With many values, a dead neighbour is flooded.",
                run.story() + " From 30 s to 60 s n0 sends n1 " + sent.size()
                + " messages.").expected("at most " + most, sent.size());
        throw new TrafficStory(run.trace()).overLimit(found, sent, most);
    }

    /** Cuts a node off from those with the indexes {@code from} up to {@code to}, exclusive. */
    private static Fault cut(Duration until, int node, int from, int to) {
        return new Fault.Cut(BEGIN, until, List.of(node), IntStream.range(from, to).boxed().toList(), false);
    }

    private static List<Event> gossip(List<Event> sent) {
        return sent.stream().filter(e -> e.type().equals("Gossip")).toList();
    }
}

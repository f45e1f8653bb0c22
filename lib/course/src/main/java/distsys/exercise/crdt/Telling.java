package distsys.exercise.crdt;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.crdt.GCounter;
import distsys.algo.crdt.Tally;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Nodes that each hold a copy of the counter under test, add to it and send the others its totals. Messages overtake each other, and some
 * arrive twice. Beside each copy there is one that is right.
 */
final class Telling {

    /** What is looked for. */
    enum Mistake { TOO_LITTLE, TOO_MUCH }

    sealed interface Msg {}
    record Act() implements Msg {}

    /** Totals as they are told, and beside them what they should say. */
    record Totals(Map<NodeId, Integer> told, GCounter right) implements Msg {}

    private static final double TWICE = 0.2;
    /** How often a copy adds something before it tells its totals, and how often that is much. */
    private static final double ADDS = 0.9, MUCH = 0.2;
    private static final int FEW = 9, MOST = 1_000_000;

    private Telling() {}

    /** Runs the nodes and ends where one of them makes this mistake. */
    static void judge(Trial<Tally> trial, Mistake mistake) {
        var settings = trial.settings().withDuplication(TWICE)
                .withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(40)));
        var made = new int[1];
        trial.run(settings, () -> copy(trial, trial.make(NodeId.of(made[0]++)), mistake));
    }

    private static Node<Msg> copy(Trial<Tally> trial, Tally tally, Mistake mistake) {
        // A local class, because what it captures is no part of a node's state, which the trace shows.
        class Copy extends Node<Msg> {
            private GCounter right = GCounter.ZERO;
            private int left = trial.length();
            private int value;

            @Override protected void start() {
                // What copies share outlives a run: whether anything is lost could not be told.
                if (tally.value() != 0) {
                    throw broken("new-copy-not-show-0", "A new copy does not show 0.", "The copy of " + id() + " shows " + tally.value()
                            + " before it has added or heard of anything.").expected(0, tally.value());
                }
                actLater();
            }

            @Override protected void receive(NodeId from, Msg msg) {
                switch (msg) {
                    case Act() -> act();
                    case Totals(var told, GCounter truth) -> {
                        if (right.includes(truth)) trial.saw("totals that are no news");
                        right = right.merge(truth);
                        tally.merge(new TreeMap<>(told));
                        look("It has just merged " + told + " from " + from + ".");
                    }
                }
            }

            private void act() {
                if (random().chance(ADDS)) {
                    int amount = 1 + random().nextInt(random().chance(MUCH) ? MOST : FEW);
                    right = right.add(id(), amount);
                    tally.add(amount);
                    look("It has just added " + amount + ".");
                }
                broadcast(new Totals(told(tally.totals()), right));
                left--;
                actLater();
            }

            private void actLater() {
                if (left > 0) after(micros(1_000 + random().nextInt(30_000)), new Act());
            }

            private void look(String what) {
                value = tally.value();
                if (value != 0) trial.acted();
                boolean isWrong = mistake == Mistake.TOO_LITTLE ? value < right.value() : value > right.value();
                if (isWrong) throw wrong(id(), what, value, right.value());
            }
        }
        return new Copy();
    }

    /** A copy of what the learner's object says: it may go on writing into its own. */
    static Map<NodeId, Integer> told(Map<NodeId, Integer> totals) {
        if (totals == null) throw broken("totals-cannot-sent", "The totals cannot be sent.", "totals() returned null.");
        var copy = new HashMap<>(totals);
        if (copy.containsKey(null) || copy.values().stream().anyMatch(Objects::isNull)) {
            throw broken("totals-cannot-sent", "The totals cannot be sent.",
                    "totals() returned " + copy + ", in which a node or a number is null.");
        }
        return Collections.unmodifiableMap(new TreeMap<>(copy));
    }

    static Violation wrong(NodeId who, String what, int shown, long right) {
        return broken(shown < right ? "something-not-counted" : "something-counted-twice",
                shown < right ? "Something is not counted." : "Something is counted twice.",
                "The copy of " + who + " shows " + shown
                + ". " + what + " Everything that it has added or heard of comes to " + right + ".").expected(right, shown);
    }
}

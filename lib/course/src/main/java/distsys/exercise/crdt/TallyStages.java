package distsys.exercise.crdt;

import distsys.algo.crdt.Tally;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.see.Matrix;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;

/** A few calls with small numbers, so that a learner can redo a failure by hand. */
final class TallyStages {

    private static final NodeId N0 = NodeId.of(0), N1 = NodeId.of(1), N2 = NodeId.of(2);

    /** The replica of n1, and a table of what it has shown. */
    private static final class Replica {
        private final Trial<Tally> trial;
        private final Tally tally;
        private final Matrix table = Matrix.of("Your replica at n1", "after it has");

        Replica(Trial<Tally> trial) {
            this.trial = trial;
            tally = trial.make(N1);
            shows("started", 0);
        }

        Replica add(int amount, int right) {
            tally.add(amount);
            return shows("added " + amount, right);
        }

        Replica merge(String what, Map<NodeId, Integer> theirs, int right) {
            tally.merge(new TreeMap<>(theirs));
            return shows("merged " + what + " " + new TreeMap<>(theirs), right);
        }

        private Replica shows(String step, int right) {
            int value = tally.value();
            table.cell(step, "value()", value == right, String.valueOf(value));
            trial.illustrate(() -> table);                          // no earlier, or a value() that throws would leave an empty table
            if (value != right) throw Telling.wrong(N1, "It has just " + step + ".", value, right);
            return this;
        }
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look at `totals` after each call of `add`. Does the entry for `me` include the earlier additions?",
            "A server's total is all that it has ever added. The map starts empty, and `value` is then 0.",
            "In `add`, put `totals.getOrDefault(me, 0) + amount` under `me`. In `value`, add up `totals.values()`."})
    @DisplayName("A replica shows the sum of its own additions")
    void counts(Trials<Tally> trials) {
        trials.each(trial -> new Replica(trial).add(4, 4).add(3, 7).add(1, 8));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare `totals` before and after each call. Which server's entry is the first to be wrong?",
            "Only `me` adds to its own total. Of two totals for one server, the greater already includes the smaller.",
            "In `merge`, go through `theirs`, and keep `Math.max` of their total and yours, or theirs if you have none. `add` changes "
                    + "only the entry for `me`, and `value` sums all entries."})
    @DisplayName("New totals count once, and repeated or old ones change nothing")
    void merges(Trials<Tally> trials) {
        trials.each(trial -> new Replica(trial).add(3, 3).merge("the news", Map.of(N0, 4), 7).merge("a duplicate of", Map.of(N0, 4), 7)
                .merge("the older", Map.of(N0, 1), 7).add(2, 9).merge("the news", Map.of(N0, 6, N1, 3, N2, 1), 12));
    }
}

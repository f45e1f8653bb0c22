package distsys.problems.kinds;

import static distsys.judge.check.Verdict.PASS;

import distsys.judge.check.txn.Isolation;
import distsys.judge.check.txn.MicroOp;
import distsys.judge.check.txn.Model;
import distsys.judge.check.txn.Transaction;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which results can two transactions have at each isolation level? Every way in which they can see
 * each other becomes a history, which the course's checker {@link Isolation} judges (Adya 1999).
 * Each writes only one key: with two, databases differ in what read committed lets the other see.
 */
public final class IsolationResults implements Generator<IsolationResults.Instance> {

    private static final List<String> KEYS = List.of("x", "y");
    /** All instances share a few dozen histories, so each is checked only once. */
    private static final Map<Check, Boolean> VERDICTS = new ConcurrentHashMap<>();

    private record Check(List<Transaction> history, Model level) {}

    record State(int x, int y) {

        int get(String key) {
            return key.equals("x") ? x : y;
        }

        State with(String key, int value) {
            return key.equals("x") ? new State(value, y) : new State(x, value);
        }
    }

    /** Writes to {@code target} the sum of what it has read, times {@code factor}, plus {@code added}. */
    record Program(String client, List<String> reads, String target, int factor, int added) {

        int result(State seen) {
            return factor * reads.stream().mapToInt(seen::get).sum() + added;
        }

        String write() {
            String sum = String.join(" + ", reads);
            return "write " + target + " = " + (factor == 1 ? sum : factor + sum) + (added == 0 ? "" : " + " + added);
        }
    }

    /** Each program reads the key that the other writes. */
    record Instance(State start, Program ann, Program bob, Model weaker) {

        boolean writesOneKey() {
            return ann.target.equals(bob.target);
        }
    }

    /** The programs in the order of their commits. If they overlap, the second does not see the first's write. */
    private record Outcome(State start, Program first, Program second, boolean overlaps) {

        State end() {
            State between = start.with(first.target, first.result(start));
            return between.with(second.target, second.result(overlaps ? start : between));
        }

        int total() {
            return end().x + end().y;
        }

        boolean isAllowedBy(Model level) {
            var history = List.of(transaction(0, first, false), transaction(1, second, !overlaps));
            return VERDICTS.computeIfAbsent(new Check(history, level), _ -> Isolation.of(history).verdict(level) == PASS);
        }

        /** The checker needs unique values, so each client writes its name, and null is the initial value. */
        private Transaction transaction(int index, Program program, boolean seesFirst) {
            var steps = new ArrayList<MicroOp>();
            for (String key : program.reads) {
                steps.add(new MicroOp.Read(key, seesFirst && key.equals(first.target) ? first.client : null));
            }
            steps.add(new MicroOp.Write(program.target, program.client));
            return Transaction.ok(index, program.client, index, 2 + index, steps.toArray(MicroOp[]::new));
        }

        @Override public String toString() {
            return "Suppose that %s: %s writes %s = %d, and then %s writes %s = %d. That gives %d + %d = %d.".formatted(
                    overlaps ? "both read before either commits" : first.client + " commits before " + second.client + " begins",
                    first.client, first.target, first.result(start), second.client, second.target, end().get(second.target),
                    end().x, end().y, total());
        }
    }

    @Override public Instance draw(Random random) {
        String annWrites = Lists.pick(KEYS, random), bobWrites = Lists.pick(KEYS, random);
        // If both write the same key, Ann reads the other too, so that both keys matter.
        boolean isOneKey = annWrites.equals(bobWrites);
        Program ann = isOneKey || random.nextBoolean() ? new Program("Ann", KEYS, annWrites, 1, 0)
                : new Program("Ann", List.of(bobWrites), annWrites, 1, random.nextInt(1, 6));
        var bob = new Program("Bob", List.of(annWrites), bobWrites, random.nextInt(2, 4), 0);
        return new Instance(new State(random.nextInt(1, 8), random.nextInt(1, 8)), ann, bob,
                Lists.pick(List.of(Model.SNAPSHOT_ISOLATION, Model.READ_COMMITTED), random));
    }

    @Override public Optional<Problem> pose(Instance it) {
        var outcomes = new ArrayList<>(List.of(new Outcome(it.start, it.ann, it.bob, false),
                new Outcome(it.start, it.bob, it.ann, false), new Outcome(it.start, it.ann, it.bob, true)));
        if (it.writesOneKey()) outcomes.add(new Outcome(it.start, it.bob, it.ann, true));
        // With distinct totals, anyone who wrongly allows or forbids an outcome gets a wrong answer.
        if (outcomes.stream().map(Outcome::total).distinct().count() < outcomes.size()) return Optional.empty();
        String weaker = it.weaker == Model.READ_COMMITTED ? "read committed" : "snapshot isolation";
        return Optional.of(new Problem()
                .tell("A database holds x = " + it.start.x + " and y = " + it.start.y
                        + ". Ann and Bob each run one transaction. The two may or may not overlap in time.")
                .show(Figure.table(List.of(List.of("Ann", "Bob"),
                        List.of("read " + Lists.inWords(it.ann.reads), "read " + Lists.inWords(it.bob.reads)),
                        List.of(it.ann.write(), it.bob.write()), List.of("commit", "commit"))))
                .tell("Each client computes its write from the values that it has read. If the database aborts a transaction, "
                        + "its client runs it again from the start, so each commits exactly once.")
                .ask(totals(it, outcomes, Model.SERIALIZABLE, "serializability")).ask(totals(it, outcomes, it.weaker, weaker)));
    }

    private static Typed totals(Instance it, List<Outcome> outcomes, Model level, String name) {
        List<Outcome> allowed = outcomes.stream().filter(outcome -> outcome.isAllowedBy(level)).toList();
        Typed part = Typed.set("Under " + name + ", what are all the possible final values of x + y?",
                allowed.stream().map(Outcome::total).sorted().toList());
        String rule = ruleOnOverlap(it, level);
        var key = new StringBuilder();
        for (Outcome outcome : outcomes) {
            part.member(outcome.total(), outcome + " " + (outcome.overlaps ? rule : "Every isolation level allows that."));
            if (allowed.contains(outcome)) key.append(outcome).append("\n");
        }
        return part.explained("Run them one at a time, in both orders. Then ask whether both may commit after reading the initial values.",
                key + rule);
    }

    private static String ruleOnOverlap(Instance it, Model level) {
        if (level == Model.SERIALIZABLE) return "Serializability does not let both use the initial values: one must see the other’s write.";
        if (level == Model.READ_COMMITTED) {
            return "Read committed lets a key change after it was read, so it allows "
                    + (it.writesOneKey() ? "either update to be lost." : "this write skew.");
        }
        return it.writesOneKey()
                ? "Both write " + it.ann.target + ", so if they overlap, the first committer wins. The other aborts and reads again."
                : "They write different keys, so snapshot isolation lets both commit. That is write skew.";
    }
}

package distsys.problems.kinds;

import distsys.problems.kinds.CounterStep.Add;
import distsys.problems.kinds.CounterStep.Merge;
import distsys.see.problem.Ordering.Verdict;
import distsys.see.problem.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Asks for a run in which a flawed counter has heard of every update, and still shows a
 * wrong value. The library has no broken counters, so this is a small model.
 */
public final class Miscount implements Generator<Miscount.Instance> {

    private static final List<String> SERVERS = List.of("X", "Y", "Z");
    private static final int UPDATES = 3, STEPS = 6, MOST_SOLUTIONS = 72;

    enum Rule {
        ONE_NUMBER("each server keeps just one number for all additions, and a merge keeps the greater number",
                "exactly %d is lost where a merge drops the smaller of two numbers"),
        SUM("a merge adds each received total to the stored one",
                "an extra %d is counted because a total reaches a server that already includes some of it"),
        OVERWRITE("in a merge, every received total except 0 overwrites the stored one, even the receiver’s own",
                "an old total arrives after a newer one, and wipes out the addition of %d"),
        SIGNED("there are no separate totals for subtractions, so a subtraction lowers the server’s total of additions, even below 0",
                "an old total beats the lowered one in a merge, and undoes the subtraction of %d");

        /** The damage has a place for the size of the error. */
        private final String flaw, damage;

        Rule(String flaw, String damage) {
            this.flaw = flaw;
            this.damage = damage;
        }

        private int merge(int mine, int theirs) {
            return switch (this) {
                case ONE_NUMBER, SIGNED -> Math.max(mine, theirs);
                case SUM -> mine + theirs;
                case OVERWRITE -> theirs == 0 ? mine : theirs;
            };
        }
    }

    /** @param shown the wrong value that server X is to show */
    record Instance(Rule rule, List<CounterStep> steps, int shown) {
        int sum() {
            return steps.stream().mapToInt(step -> step instanceof Add add ? add.amount() : 0).sum();
        }

        String damage() {
            return rule.damage.formatted(Math.abs(shown - sum()));
        }

        boolean isSolvedBy(List<CounterStep> run) {
            State state = play(this, run);
            return state.isComplete() && state.value(0) == shown;
        }
    }

    /** @param heard for each server, a bit for each offered step whose update has reached it */
    private record State(int[][] totals, int[] heard) {
        int value(int server) {
            return totals[server][0] + totals[server][1] + totals[server][2];
        }

        boolean hasReachedX(int step) {
            return (heard[0] & (1 << step)) != 0;
        }

        boolean isComplete() {
            return Integer.bitCount(heard[0]) == UPDATES;
        }
    }

    /** Takes the goal from a random run that miscounts. The rule is drawn only once, since some are rejected more often. */
    @Override public Instance draw(Random random) {
        Rule rule = Lists.pick(List.of(Rule.values()), random);
        while (true) {
            var trial = new Instance(rule, drawSteps(rule, random), 0);
            State end = play(trial, trial.steps());
            if (!end.isComplete() || end.value(0) == trial.sum()) continue;
            var instance = new Instance(rule, Lists.shuffled(trial.steps(), random), end.value(0));
            if (solutions(instance).size() <= MOST_SOLUTIONS) return instance;      // or guessing would do
        }
    }

    private static List<CounterStep> drawSteps(Rule rule, Random random) {
        int busy = random.nextInt(3), small = random.nextInt(1, 3);
        List<Add> updates = List.of(new Add(busy, random.nextInt(6, 10)),
                new Add(busy, rule == Rule.SIGNED ? -small : small),
                new Add((busy + random.nextInt(1, 3)) % 3, random.nextInt(3, 6)));
        return CounterStep.withMerges(updates, STEPS, random);
    }

    @Override public Optional<Problem> pose(Instance instance) {
        String question = "Build a run after which X shows %d, whereas a correct counter would show %d at X."
                .formatted(instance.shown(), instance.sum());
        return Optional.of(new Problem()
                .tell("Servers X, Y and Z share a flawed counter. A state that is sent is merged immediately.")
                .tell("Normally, a state has each server’s total of additions and its total of subtractions. A merge "
                        + "keeps the greater of each total. A server shows the additions minus the subtractions. All totals start at 0.")
                .tell("The flaw: " + instance.rule().flaw + ".")
                .ask(DeadEndJudge.ordering(question, instance.steps(), step -> step.label(SERVERS),
                        run -> instance.isSolvedBy(run) ? Verdict.SOLVED : Verdict.OPEN,
                        run -> whyDeadEnd(instance, run), explain(instance))));
    }

    private static String explain(Instance instance) {
        List<CounterStep> example = Collections.min(solutions(instance), Comparator.comparing(List::size));
        var lines = new ArrayList<String>();
        for (CounterStep step : example) {
            State state = play(instance, example.subList(0, lines.size() + 1));
            lines.add("%s: %d, %d, %d.".formatted(step.label(SERVERS), state.value(0), state.value(1), state.value(2)));
        }
        return "Any order works if a correct X would include all three updates, but " + instance.damage()
                + ". Here is what X, Y and Z show after each step of the example.\n" + String.join("\n", lines);
    }

    private static String whyDeadEnd(Instance instance, List<CounterStep> run) {
        List<State> futures = continuations(instance, run).stream().map(longer -> play(instance, longer)).toList();
        for (CounterStep step : instance.steps()) {
            int at = instance.steps().indexOf(step);
            if (step instanceof Add add && run.getLast() instanceof Merge sent
                    && futures.stream().noneMatch(state -> state.hasReachedX(at))) {
                return "%s sent its state before it included “%s”, and that update has no other way to reach X."
                        .formatted(SERVERS.get(sent.from()), add.label(SERVERS));
            }
        }
        String values = futures.stream().filter(State::isComplete).map(state -> state.value(0))
                .distinct().sorted().map(String::valueOf).collect(Collectors.joining(" or "));
        return "X shows %d only if %s. After this step, it would show %s once all three updates have reached it."
                .formatted(instance.shown(), instance.damage(), values);
    }

    private static List<List<CounterStep>> solutions(Instance instance) {
        return continuations(instance, List.of()).stream().filter(instance::isSolvedBy).toList();
    }

    /** This run, and all that begin with it. A run ends at the goal. */
    private static List<List<CounterStep>> continuations(Instance instance, List<CounterStep> run) {
        var all = new ArrayList<>(List.of(run));
        if (instance.isSolvedBy(run)) return all;
        for (CounterStep step : instance.steps()) {
            if (run.contains(step)) continue;
            var longer = new ArrayList<>(run);
            longer.add(step);
            all.addAll(continuations(instance, longer));
        }
        return all;
    }

    private static State play(Instance instance, List<CounterStep> run) {
        Rule rule = instance.rule();
        int[][] totals = {new int[3], new int[3], new int[3]};
        int[] heard = new int[3];
        for (CounterStep step : run) {
            switch (step) {
                case Add(int server, int amount) -> {
                    totals[server][rule == Rule.ONE_NUMBER ? 0 : server] += amount;
                    heard[server] |= 1 << instance.steps().indexOf(step);
                }
                case Merge(int from, int to) -> {
                    Arrays.setAll(totals[to], owner -> rule.merge(totals[to][owner], totals[from][owner]));
                    heard[to] |= heard[from];
                }
            }
        }
        return new State(totals, heard);
    }
}

package distsys.problems.kinds;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** What one of three servers that share a counter does. */
sealed interface CounterStep {

    record Add(int server, int amount) implements CounterStep {}

    record Merge(int from, int to) implements CounterStep {}

    /** The updates and enough different merges to make {@code count} steps, in a random order. */
    static List<CounterStep> withMerges(List<Add> updates, int count, Random random) {
        var steps = new ArrayList<CounterStep>(updates);
        while (steps.size() < count) {
            var merge = new Merge(random.nextInt(3), random.nextInt(3));
            if (merge.from() != merge.to() && !steps.contains(merge)) steps.add(merge);
        }
        return Lists.shuffled(steps, random);
    }

    default String label(List<String> names) {
        return switch (this) {
            case Add(int server, int amount) -> names.get(server) + (amount < 0 ? " subtracts " : " adds ") + Math.abs(amount);
            case Merge(int from, int to) -> names.get(from) + " sends its state to " + names.get(to);
        };
    }
}

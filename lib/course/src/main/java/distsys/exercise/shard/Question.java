package distsys.exercise.shard;

import distsys.algo.shard.Config;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A question to a learner's balance: which group has each shard, and which groups exist from now on. */
record Question(List<Integer> owner, Set<Integer> groups) {

    private static final int GROUPS = 6;
    /** How many shards there are, in most runs as many as in the store of part B. */
    private static final int[] SHARDS = {Config.SHARDS, Config.SHARDS, 5, 40, 2};
    /** Groups are numbered 1, 2, 3, …, or in larger steps: then numbers that are equal need not be the same object, and hashes collide. */
    private static final int[] STEPS = {1, 1, 16, 1_000, -1};
    /** Small numbers, multiples of 2^16 and the greatest ints, in one question. */
    private static final int[] MIXED = {1, 65_536, -1};
    /** Shards and groups: the least, more than 127 shards per group, more than 64 groups, and far more groups than shards. */
    private static final int[][] EXTREMES = {{0, 2}, {1, 2}, {25, 11}, {400, 3}, {75, 67}, {12, 140}};

    /** Groups come and go. Mostly a question begins with a right answer to the one before, and now and then with any assignment. */
    static List<Question> drawn(Trial<?> trial) {
        return drawn(trial, trial.length(), true);
    }

    /** The same questions and more, about groups that are numbered 1, 2, 3, … */
    static List<Question> withSmallNumbers(Trial<?> trial) {
        return drawn(trial, trial.length() + 30, false);
    }

    private static List<Question> drawn(Trial<?> trial, int length, boolean inSteps) {
        Keyed draws = trial.draws(1), uneven = trial.draws(2);
        int shards = SHARDS[draws.nextInt(SHARDS.length)], drawn = STEPS[draws.nextInt(STEPS.length)], step = inSteps ? drawn : 1;
        var questions = new ArrayList<Question>();
        List<Integer> owner = Collections.nCopies(shards, 0);
        var there = new TreeSet<Integer>();
        for (int i = 0; i < length; i++) {
            int group = number(step, 1 + draws.nextInt(GROUPS));
            if (!there.remove(group)) there.add(group);
            if (draws.nextInt(3) == 0) there.add(number(step, 1 + draws.nextInt(GROUPS)));
            var order = new ArrayList<>(there);
            if (draws.nextInt(2) == 0) Collections.rotate(order, 1);
            if (draws.nextInt(5) == 0) owner = owner.stream().map(_ -> number(step, draws.nextInt(GROUPS + 1))).toList();
            // No group has joined or left, and yet the shards may be divided unevenly.
            if (!order.isEmpty() && uneven.nextInt(6) == 0) owner = owner.stream().map(_ -> uneven.pick(order)).toList();
            var question = of(owner, order);
            questions.add(question);
            owner = question.right();
        }
        return questions;
    }

    /** The number of the nth group; 0 for none. A negative step counts down from the greatest int. */
    private static int number(int step, int nth) {
        return step > 0 || nth == 0 ? step * nth : Integer.MAX_VALUE + step * (nth - 1);
    }

    /** At each extreme size: no shard has a group, a group joins, another one leaves, one has everything, and all have some at random. */
    static List<Question> extreme(Trial<?> trial) {
        Keyed draws = trial.draws(3);
        var questions = new ArrayList<Question>();
        for (int[] size : EXTREMES) {
            List<Integer> all = IntStream.rangeClosed(1, size[1]).mapToObj(nth -> number(MIXED[nth % MIXED.length], nth)).toList();
            List<Integer> owner = Collections.nCopies(size[0], 0);
            for (List<Integer> groups : List.of(all.subList(1, all.size()), all, all.subList(0, all.size() - 1))) {
                questions.add(of(owner, draws.shuffled(groups)));
                owner = questions.getLast().right();
            }
            questions.add(of(Collections.nCopies(size[0], all.getLast()), all));
            questions.add(of(owner.stream().map(_ -> draws.pick(all)).toList(), all));
        }
        return questions;
    }

    private static Question of(List<Integer> owner, List<Integer> groups) {
        return new Question(owner, Collections.unmodifiableSet(new LinkedHashSet<>(groups)));
    }

    /** The same question, with the groups listed in reverse order. */
    Question reversed() {
        return of(owner, List.copyOf(groups).reversed());
    }

    /** Whether a group has a number beyond those for which equal Integers are the same object. */
    boolean hasLargeNumbers() {
        return groups.stream().anyMatch(group -> group > Byte.MAX_VALUE);
    }

    /** How many shards each group has in this assignment. */
    TreeMap<Integer, Integer> counts(List<Integer> assignment) {
        var counts = new TreeMap<Integer, Integer>();
        for (int group : groups) counts.put(group, 0);
        for (int group : assignment) counts.computeIfPresent(group, (g, count) -> count + 1);
        return counts;
    }

    /** How many must move: all but those that can stay, where the groups that have most get one more if it does not come out even. */
    int least() {
        if (groups.isEmpty()) return (int) owner.stream().filter(group -> group != 0).count();
        int shards = owner.size(), stay = 0, more = shards % groups.size();
        for (int count : counts(owner).values().stream().sorted(Collections.reverseOrder()).toList()) {
            stay += Math.min(count, shards / groups.size() + (more-- > 0 ? 1 : 0));
        }
        return shards - stay;
    }

    /** One right answer, to go on from. */
    private List<Integer> right() {
        var next = new ArrayList<>(owner);
        if (groups.isEmpty()) return Collections.nCopies(next.size(), 0);
        next.replaceAll(group -> groups.contains(group) ? group : 0);
        while (true) {
            var counts = counts(next);
            int poor = 0, rich = 0;
            for (int group : counts.keySet()) {
                if (poor == 0 || counts.get(group) < counts.get(poor)) poor = group;
                if (rich == 0 || counts.get(group) > counts.get(rich)) rich = group;
            }
            int from = next.contains(0) ? 0 : rich;
            if (from > 0 && counts.get(rich) - counts.get(poor) <= 1) return List.copyOf(next);
            next.set(next.indexOf(from), poor);
        }
    }
}

package distsys.exercise.shard;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.shard.Balance;
import distsys.algo.shard.Config;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Keyed;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Who has which shard. MIT 6.824, lab 4, part A: even, with few moves, and the same on every replica of the controller. */
@Asks(id = "61-balance", title = "61 · who has what", type = Balance.class, answer = "MyBalance",
        explanation = "A shard whose group is gone moves to the group that has fewest. Then one shard at a time moves from the group that "
                + "has most to the one that has fewest, until they differ by at most 1. Nothing else moves.",
        visible = @Runs(seeds = 100, length = 6, nodes = 1), submission = @Runs(seeds = 1_000, length = 12, nodes = 1))
public final class BalanceExercise implements Exercise {

    private static final int GROUPS = 6;
    /** How many shards there are, in most runs as many as in the store of part B. */
    private static final int[] SHARDS = {Config.SHARDS, Config.SHARDS, 5, 40, 2};
    /** Groups are numbered 1, 2, 3, …, or in larger steps: then numbers that are equal need not be the same object, and hashes collide. */
    private static final int[] STEPS = {1, 1, 16, 1_000, -1};

    /** A question to the learner's class: who has what, and who is there. */
    private record Question(List<Integer> owner, Set<Integer> groups) {}

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Each shard is assigned to an existing group", mutant = "KeepsGone"),
            @Rule(value = "If there is no group, every entry is 0", mutant = "KeepsLast"),
            @Rule(value = "The number of a group can be any positive int", mutant = "SmallNumbers")})
    @DisplayName("Each shard is assigned to an existing group")
    void covers(Trials<Balance> trials) {
        ask(trials, (question, answer) -> {
            for (int group : answer) {
                if (question.groups().isEmpty() ? group != 0 : !question.groups().contains(group)) {
                    throw wrong("A shard has a group that does not exist.", question, question.groups().isEmpty() ? "0 for every shard"
                            : "only groups that exist", answer);
                }
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "The numbers of shards differ by at most 1", mutant = "Content"),
            @Rule(value = "A group that has nothing yet counts, too", mutant = "ForgetsNew"),
            @Rule(value = "The shards are balanced even if no group has joined or left", mutant = "SameGroups"),
            @Rule(value = "Groups may have large numbers", mutant = "ComparesBoxes")})
    @DisplayName("The groups' numbers of shards differ by at most 1")
    void even(Trials<Balance> trials) {
        ask(trials, (question, answer) -> {
            var counts = counts(answer, question.groups());
            if (counts.isEmpty() || Collections.max(counts.values()) - Collections.min(counts.values()) <= 1) return;
            throw wrong("The groups are not balanced.", question, "numbers that differ by at most 1", answer + ", so by group " + counts);
        });
    }

    @Order(3)
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "A shard stays where it is if its group exists and does not have too many", mutant = "DealsAgain"),
            @Rule(value = "The shards of a group that is gone are given away first", mutant = "TakesFirst"),
            @Rule(value = "If the groups cannot have equal numbers, those that had most keep one more", mutant = "FirstGetMore")})
    @DisplayName("As few shards as possible change hands")
    void few(Trials<Balance> trials) {
        ask(trials, (question, answer) -> {
            int moved = 0;
            for (int shard = 0; shard < answer.size(); shard++) if (!answer.get(shard).equals(question.owner().get(shard))) moved++;
            int least = least(question);
            if (moved <= least) return;
            throw wrong("Too many shards move.", question, Plural.of(least, "shard") + " to move", moved + ": " + answer);
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The order in which the groups are listed does not matter", mutant = "AsTheyCome"),
            @Rule(value = "A HashMap has no order to rely on", mutant = "HashOrder"),
            @Rule(value = "What was asked before does not matter", mutant = "TakesTurns")})
    @DisplayName("The same arguments always give the same result")
    void same(Trials<Balance> trials) {
        trials.each(trial -> {
            Balance first = trial.make(), second = trial.make();
            for (Question question : questions(trial)) {
                var turned = new ArrayList<>(question.groups());
                Collections.reverse(turned);
                List<Integer> one = answer(first, question),
                        other = answer(second, new Question(question.owner(), new LinkedHashSet<>(turned)));
                if (turned.size() > 1) trial.saw("another order");
                if (one.equals(other)) continue;
                throw wrong("A second object, given the groups in reverse order, has a different result.", question, one, other);
            }
            // A new object, too: the controller's servers may have been started at different times.
            Question last = questions(trial).getLast();
            List<Integer> one = answer(first, last), other = answer(trial.make(), last);
            if (!one.equals(other)) throw wrong("A new object gives a different result.", last, one, other);
        });
    }

    private static void ask(Trials<Balance> trials, BiConsumer<Question, List<Integer>> judge) {
        trials.each(trial -> {
            Balance balance = trial.make();
            for (Question question : questions(trial)) {
                if (question.groups().size() < new TreeSet<>(question.owner()).size()) trial.saw("a group that left");
                judge.accept(question, answer(balance, question));
            }
        });
    }

    /** Groups come and go. Mostly a question begins with a right answer to the one before, and now and then with any assignment. */
    private static List<Question> questions(Trial<Balance> trial) {
        Keyed draws = trial.draws(1), uneven = trial.draws(2);
        int shards = SHARDS[draws.nextInt(SHARDS.length)], step = STEPS[draws.nextInt(STEPS.length)];
        var questions = new ArrayList<Question>();
        List<Integer> owner = Collections.nCopies(shards, 0);
        var there = new TreeSet<Integer>();
        for (int i = 0; i < trial.length(); i++) {
            int group = number(step, 1 + draws.nextInt(GROUPS));
            if (!there.remove(group)) there.add(group);
            if (draws.nextInt(3) == 0) there.add(number(step, 1 + draws.nextInt(GROUPS)));
            var order = new ArrayList<>(there);
            if (draws.nextInt(2) == 0) Collections.rotate(order, 1);
            if (draws.nextInt(5) == 0) owner = owner.stream().map(_ -> number(step, draws.nextInt(GROUPS + 1))).toList();
            // No group has joined or left, and yet the shards may be divided unevenly.
            if (!order.isEmpty() && uneven.nextInt(6) == 0) owner = owner.stream().map(_ -> uneven.pick(order)).toList();
            var question = new Question(owner, Collections.unmodifiableSet(new LinkedHashSet<>(order)));
            questions.add(question);
            owner = right(question);
        }
        return questions;
    }

    /** The number of the nth group; 0 for none. A negative step counts down from the greatest int. */
    private static int number(int step, int nth) {
        return step > 0 || nth == 0 ? step * nth : Integer.MAX_VALUE + step * (nth - 1);
    }

    private static List<Integer> answer(Balance balance, Question question) {
        List<Integer> answer = balance.assign(question.owner(), question.groups());
        if (answer == null || answer.size() != question.owner().size() || answer.stream().anyMatch(group -> group == null)) {
            throw wrong("The result is not an assignment.", question, "a list of " + question.owner().size() + " groups", answer);
        }
        return List.copyOf(answer);
    }

    private static TreeMap<Integer, Integer> counts(List<Integer> owner, Set<Integer> groups) {
        var counts = new TreeMap<Integer, Integer>();
        for (int group : groups) counts.put(group, 0);
        for (int group : owner) counts.computeIfPresent(group, (g, count) -> count + 1);
        return counts;
    }

    /** How many must move: all but those that can stay, where the groups that have most get one more if it does not come out even. */
    private static int least(Question question) {
        int groups = question.groups().size(), shards = question.owner().size();
        if (groups == 0) return (int) question.owner().stream().filter(group -> group != 0).count();
        int stay = 0, more = shards % groups;
        for (int count : counts(question.owner(), question.groups()).values().stream().sorted(Collections.reverseOrder()).toList()) {
            stay += Math.min(count, shards / groups + (more-- > 0 ? 1 : 0));
        }
        return shards - stay;
    }

    /** One right answer, to go on from. */
    private static List<Integer> right(Question question) {
        var owner = new ArrayList<>(question.owner());
        if (question.groups().isEmpty()) return Collections.nCopies(owner.size(), 0);
        owner.replaceAll(group -> question.groups().contains(group) ? group : 0);
        while (true) {
            var counts = counts(owner, question.groups());
            int poor = 0, rich = 0;
            for (int group : counts.keySet()) {
                if (poor == 0 || counts.get(group) < counts.get(poor)) poor = group;
                if (rich == 0 || counts.get(group) > counts.get(rich)) rich = group;
            }
            int from = owner.contains(0) ? 0 : rich;
            if (from > 0 && counts.get(rich) - counts.get(poor) <= 1) return List.copyOf(owner);
            owner.set(owner.indexOf(from), poor);
        }
    }

    private static Violation wrong(String headline, Question question, Object expected, Object got) {
        return broken(headline, "Until now, the groups of the shards were " + question.owner() + ". From now on there "
                + (question.groups().isEmpty() ? "is no group" : "are the groups " + question.groups()) + ".").expected(expected, got);
    }
}

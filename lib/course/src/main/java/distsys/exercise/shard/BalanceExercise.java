package distsys.exercise.shard;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.shard.Balance;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.trace.Plural;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Who has which shard. MIT 6.824, lab 4, part A: even, with few moves, and the same on every replica of the controller. */
@Asks(id = "61-balance", title = "61 · who has what", type = Balance.class, answer = "MyBalance",
        explanation = "A shard whose group is gone moves to the group that has fewest. Then one shard at a time moves from the group that "
                + "has most to the one that has fewest, until they differ by at most 1. Nothing else moves.",
        visible = @Runs(seeds = 100, length = 6, nodes = 1), submission = @Runs(seeds = 1_000, length = 12, nodes = 1))
public final class BalanceExercise implements Exercise {

    /** A report shortens lists that are longer than this. */
    private static final int MOST = 40;
    private static final String LARGE = "It goes wrong only if groups have large numbers.";
    private static final String BOXES = " With groups numbered 1, 2, 3, …, this does not happen. Does your code compare two Integer "
            + "objects with == or !=, or assume that the numbers are small?";

    /** Enough for an answer that counts every group's shards again after each move. */
    @Override public long steps(Scope scope) {
        return 60_000_000L + 100_000L * scope.runs();
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Each shard is assigned to an existing group", mutant = "KeepsGone"),
            @Rule(value = "If there is no group, every entry is 0", mutant = "KeepsLast"),
            @Rule(value = "The number of a group can be any positive int", mutant = "SmallNumbers")},
            hints = {
                "Compare your result with groups. Does it have one entry per shard, and is each entry one of the groups?",
                "A shard with no owner, or whose owner has left, needs an existing group. 0 is right only if there are no groups.",
                "Return all zeros if groups is empty. Otherwise copy owner, and replace each entry that groups does not contain. Use "
                        + "group numbers as map keys, not as indexes."})
    @DisplayName("Each shard is assigned to an existing group")
    void covers(Trials<Balance> trials) {
        ask(trials, (question, answer) -> {
            for (int group : answer) {
                if (question.groups().isEmpty() ? group != 0 : !question.groups().contains(group)) {
                    throw wrong("shard-group-not-exist", "A shard has a group that does not exist.",
                            question, question.groups().isEmpty() ? "0 for every shard"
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
            @Rule(value = "Groups may have large numbers", mutant = "ComparesBoxes"),
            @Rule(value = "There can be any number of groups", mutant = "SixtyFourGroups"),
            @Rule(value = "A group can have any number of shards", mutant = "HundredMoves")},
            hints = {
                "Count the shards of each group in your result, including the groups that have none.",
                "The largest and the smallest count may differ by at most 1, even if no group has joined or left.",
                "Keep a count for every group. Assign the ownerless shards, then move one at a time from the fullest group to the "
                        + "emptiest until they are within 1. Compare Integers with equals(…)."})
    @DisplayName("The groups' numbers of shards differ by at most 1")
    void even(Trials<Balance> trials) {
        ask(trials, (question, answer) -> {
            var counts = question.counts(answer);
            if (counts.isEmpty() || Collections.max(counts.values()) - Collections.min(counts.values()) <= 1) return;
            throw wrong("groups-not-balanced", "The groups are not balanced.", question, "numbers that differ by at most 1",
                    brief(answer) + ", so by group " + counts);
        });
    }

    @Order(3)
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "A shard stays where it is if its group exists and does not have too many", mutant = "DealsAgain"),
            @Rule(value = "The shards of a group that is gone are given away first", mutant = "TakesFirst"),
            @Rule(value = "If the groups cannot have equal numbers, those that had most keep one more", mutant = "FirstGetMore")},
            hints = {
                "Compare your result with owner, shard by shard. Which move could you have left out?",
                "A shard moves only if its group is gone or has too many. If the shares are unequal, the groups that had most keep the "
                        + "extra shards.",
                "Start from a copy of owner. First give each ownerless shard to the currently emptiest group. Only then move shards "
                        + "from the fullest to the emptiest, while they differ by more than 1."})
    @DisplayName("As few shards as possible change hands")
    void few(Trials<Balance> trials) {
        ask(trials, (question, answer) -> {
            int moved = 0;
            for (int shard = 0; shard < answer.size(); shard++) if (!answer.get(shard).equals(question.owner().get(shard))) moved++;
            int least = question.least();
            if (moved <= least) return;
            throw wrong("too-many-shards-move", "Too many shards move.",
                    question, Plural.of(least, "shard") + " to move", moved + ": " + brief(answer));
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The order in which the groups are listed does not matter", mutant = "AsTheyCome"),
            @Rule(value = "A HashMap has no order to rely on", mutant = "HashOrder"),
            @Rule(value = "What was asked before does not matter", mutant = "TakesTurns")},
            hints = {
                "When two groups have equally many shards, what decides which of them your code picks?",
                "Every replica of the controller must get the same result. Iteration order, randomness and earlier calls must not "
                        + "matter.",
                "Break ties by group number, for example with a TreeMap of the counts, and take shards in index order. Keep nothing in "
                        + "fields."})
    @DisplayName("The same arguments always give the same result")
    void same(Trials<Balance> trials) {
        trials.andOnce(trial -> compare(trial, Question.extreme(trial))).each(trial -> compare(trial, Question.drawn(trial)));
    }

    private static void compare(Trial<Balance> trial, List<Question> questions) {
        Balance first = trial.make(), second = trial.make();
        for (Question question : questions) {
            List<Integer> one = answer(first, question), other = answer(second, question.reversed());
            if (question.groups().size() > 1) trial.saw("another order");
            if (one.equals(other)) continue;
            throw wrong("second-object-given-groups", "A second object, given the groups in reverse order, has a different result.",
                    question, one, other);
        }
        // A new object, too: the controller's servers may have been started at different times.
        Question last = questions.getLast();
        List<Integer> one = answer(first, last), other = answer(trial.make(), last);
        if (!one.equals(other)) {
            throw wrong("new-object-gives-different-result", "A new object gives a different result.", last, one, other);
        }
    }

    private static void ask(Trials<Balance> trials, BiConsumer<Question, List<Integer>> judge) {
        trials.andOnce(trial -> ask(trial, Question.extreme(trial), judge)).each(trial -> {
            List<Question> questions = Question.drawn(trial);
            try {
                ask(trial, questions, judge);
            } catch (Violation wrong) {
                if (!needsLargeNumbers(trial, questions, judge)) throw wrong;
                throw broken("goes-wrong-only-if", LARGE, wrong.getMessage() + BOXES).expected(wrong.expected(), wrong.got());
            } catch (LearnersFault fault) {
                if (fault.reason() != LearnersFault.Reason.THROWN || !needsLargeNumbers(trial, questions, judge)) throw fault;
                throw broken("goes-wrong-only-if", LARGE, fault.getMessage() + BOXES);
            }
        });
    }

    private static void ask(Trial<Balance> trial, List<Question> questions, BiConsumer<Question, List<Integer>> judge) {
        Balance balance = trial.make();
        for (Question question : questions) {
            if (question.groups().size() < new TreeSet<>(question.owner()).size()) trial.saw("a group that left");
            judge.accept(question, answer(balance, question));
        }
    }

    /** Whether the mistake goes away with small group numbers. Its symptoms vary widely, and none of them points to the cause. */
    private static boolean needsLargeNumbers(Trial<Balance> trial, List<Question> failed, BiConsumer<Question, List<Integer>> judge) {
        if (failed.stream().noneMatch(Question::hasLargeNumbers)) return false;
        try {
            ask(trial, Question.withSmallNumbers(trial), judge);
            return true;
        } catch (Violation _) {
            return false;
        } catch (LearnersFault fault) {
            if (fault.reason() != LearnersFault.Reason.THROWN) throw fault;
            return false;
        }
    }

    private static List<Integer> answer(Balance balance, Question question) {
        List<Integer> answer = balance.assign(question.owner(), question.groups());
        if (answer == null || answer.size() != question.owner().size() || answer.stream().anyMatch(group -> group == null)) {
            throw wrong("result-not-assignment", "The result is not an assignment.",
                    question, "a list of " + question.owner().size() + " groups", answer);
        }
        return List.copyOf(answer);
    }

    private static Violation wrong(String id, String headline, Question question, Object expected, Object got) {
        return broken(id, headline, "Until now, the groups of the shards were " + brief(question.owner()) + ". From now on there "
                + (question.groups().isEmpty() ? "is no group" : "are the groups " + brief(question.groups())) + ".")
                .expected(brief(expected), brief(got));
    }

    private static String brief(Object value) {
        if (!(value instanceof Collection<?> all) || all.size() <= MOST) return String.valueOf(value);
        return all.stream().limit(MOST / 4).map(String::valueOf).collect(Collectors.joining(", ", "[", ", … " + all.size() + " in all]"));
    }
}

package distsys.exercise.shard;

import distsys.algo.shard.Balance;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Wrong answers to 61-balance. */
@Mutants(value = "61-balance", shows = {"another order", "a group that left"})
final class BalanceMutants {

    private static final String LARGE = "Look at the numbers of the groups in this run. How does your program find the shards of a group?";
    private static final String BOXES = "== between two Integer objects is reliable only up to 127. Compare int values, or use equals(…).";

    private BalanceMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Balance {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            var next = new ArrayList<>(owner);
            if (groups.isEmpty()) return Collections.nCopies(owner.size(), 0);
            next.replaceAll(group -> groups.contains(group) ? group : 0);
            for (int moves = 0; ; moves++) {
                var counts = counts(sorted(groups));
                for (int group : next) if (group > 0) counts.merge(group, 1, Integer::sum);
                int poor = extreme(counts, -1), rich = extreme(counts, 1);
                int from = next.contains(0) ? 0 : rich;
                if (from > 0 && (counts.get(rich) - counts.get(poor) <= most() || isDone(next, rich, moves))) return next;
                next.set(next.indexOf(from), poor);
            }
        }

        Collection<Integer> sorted(Set<Integer> groups) {
            return new TreeSet<>(groups);
        }

        Map<Integer, Integer> counts(Collection<Integer> groups) {
            var counts = new java.util.LinkedHashMap<Integer, Integer>();
            for (int group : groups) counts.put(group, 0);
            return counts;
        }

        int most() {
            return 1;
        }

        /** Whether to stop although the groups are not balanced yet. */
        boolean isDone(List<Integer> next, Integer rich, int moves) {
            return false;
        }

        static int extreme(Map<Integer, Integer> counts, int sign) {
            int best = 0;
            for (int group : counts.keySet()) if (best == 0 || sign * counts.get(group) > sign * counts.get(best)) best = group;
            return best;
        }
    }

    @Mutant(value = "leaves shards with a group that is gone", fails = "covers", hints = {
            "Which groups exist now, and which of them are in your result?",
            "Give every shard whose group is not in groups to one that is."})
    static final class KeepsGone extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            var all = new TreeSet<>(groups);
            for (int group : owner) if (group > 0) all.add(group);
            return super.assign(owner, all);
        }
    }

    @Mutant(value = "changes nothing if there is no group", fails = "covers", hints = {
            "There is no group any more. What does your result say?",
            "If groups is empty, return a list as long as owner in which every entry is 0."})
    static final class KeepsLast extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            return groups.isEmpty() ? owner : super.assign(owner, groups);
        }
    }

    @Mutant(value = "does not count groups that have nothing", fails = "even", hints = {
            "How many shards has each group in your result? Is one of them missing?",
            "Count all groups in groups, even those that have no shard yet: they have 0."})
    static final class ForgetsNew extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            var known = new TreeSet<>(owner);
            known.retainAll(groups);
            return super.assign(owner, known.isEmpty() ? groups : known);
        }
    }

    @Mutant(value = "is content with a difference of two", fails = "even", hints = {
            "How many shards does the group with most have, and how many the one with fewest?",
            "Go on as long as the difference is greater than 1."})
    static final class Content extends Base {
        @Override int most() {
            return 2;
        }
    }

    @Mutant(value = "compares the numbers of groups as objects", fails = "even", hints = {LARGE, BOXES})
    static final class ComparesBoxes extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            if (groups.isEmpty()) return super.assign(owner, groups);
            var next = new ArrayList<Integer>();
            for (Integer group : owner) next.add(groups.contains(group) ? group : 0);
            var sorted = new ArrayList<>(sorted(groups));
            for (int i = 0; i < next.size(); i++) {
                Integer poor = Collections.min(sorted, java.util.Comparator.comparing(group -> count(next, group)));
                Integer mine = next.get(i);
                if (mine == 0 || count(next, mine) > count(next, poor) + 1) next.set(i, poor);
            }
            return next;
        }

        @SuppressWarnings("NumberEquality")
        private static int count(List<Integer> owner, Integer group) {
            int count = 0;
            for (Integer one : owner) if (one == group) count++;
            return count;
        }
    }

    @Mutant(value = "deals all shards again", fails = "few", hints = {
            "Which shards could have stayed where they were?",
            "Begin with the old assignment, and change only as much as you must."})
    static final class DealsAgain extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            return super.assign(Collections.nCopies(owner.size(), 0), groups);
        }
    }

    @Mutant(value = "takes from the largest group first, and then gives away what has no group", fails = "few", hints = {
            "A shard had no group, and another one was taken from a group that exists. Which of the two had to move anyway?",
            "Give away the shards without a group first. Then move others only if the groups still differ by more than 1."})
    static final class TakesFirst extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            if (groups.isEmpty()) return super.assign(owner, groups);
            var next = new ArrayList<>(owner);
            int newest = new TreeSet<>(groups).last();
            if (!owner.contains(newest) && owner.stream().anyMatch(groups::contains)) {
                for (int i = 0, taken = 0; i < next.size() && taken < owner.size() / groups.size(); i++) {
                    if (groups.contains(next.get(i))) {
                        next.set(i, newest);
                        taken++;
                    }
                }
            }
            return super.assign(next, groups);
        }
    }

    @Mutant(value = "lets the first groups have one more, whatever they had", fails = "few", hints = {
            "Some groups get one shard more than the others. Which ones, and how many did they have before?",
            "If the groups cannot have equal numbers, let those keep one more that have most already."})
    static final class FirstGetMore extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            if (groups.isEmpty()) return super.assign(owner, groups);
            var next = new ArrayList<>(owner);
            var order = new ArrayList<>(new TreeSet<>(groups));
            var room = new java.util.TreeMap<Integer, Integer>();
            for (int i = 0; i < order.size(); i++) {
                room.put(order.get(i), owner.size() / order.size() + (i < owner.size() % order.size() ? 1 : 0));
            }
            next.replaceAll(group -> room.getOrDefault(group, 0) > 0 && room.merge(group, -1, Integer::sum) >= 0 ? group : 0);
            for (int group : order) {
                for (int left = room.get(group); left > 0; left--) next.set(next.indexOf(0), group);
            }
            return next;
        }
    }

    @Mutant(value = "relies on the order of a HashMap", fails = "same", hints = {
            "The same groups were listed in a different order. Does your program go through a HashMap or a HashSet?",
            "Their order can depend on the order in which something was added. Use a TreeMap or a TreeSet."})
    static final class HashOrder extends Base {
        @Override Collection<Integer> sorted(Set<Integer> groups) {
            return new java.util.HashSet<>(groups);
        }
    }

    @Mutant(value = "takes the groups in the order in which they are listed", fails = "same", hints = {
            "The same groups were listed in a different order. Which group does your program begin with?",
            "Sort the groups first, for example with new TreeSet<>(groups)."})
    static final class AsTheyCome extends Base {
        @Override Collection<Integer> sorted(Set<Integer> groups) {
            return groups;
        }
    }

    @Mutant(value = "lets groups take turns, and remembers whose turn it is", fails = "same", hints = {
            "Two objects were asked the same. Had they been asked the same before?",
            "Use only the arguments: no fields that change, and no random numbers."})
    static final class TakesTurns extends Base {
        private int turn;

        @Override Collection<Integer> sorted(Set<Integer> groups) {
            var order = new ArrayList<>(new TreeSet<>(groups));
            Collections.rotate(order, turn);
            return order;
        }

        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            turn++;
            return super.assign(owner, groups);
        }
    }

    @Mutant(value = "has room for groups with small numbers only", fails = "covers", hints = {
            "Look at the numbers of the groups in this run. What does your program assume about them?",
            "A group's number can be any positive int. Count the shards in a TreeMap, not in an array."})
    static final class SmallNumbers extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            var small = new TreeSet<>(groups).headSet(100_000);
            return super.assign(owner, small);
        }
    }

    @Mutant(value = "changes nothing if no group has joined or left", fails = "even", hints = {
            "Count the shards of each group in your result. Which group has most, and which has fewest?",
            "The groups may be unbalanced even if none has joined or left. Compare their numbers of shards in every call."})
    static final class SameGroups extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            return new TreeSet<>(owner).equals(groups) ? owner : super.assign(owner, groups);
        }
    }

    @Mutant(value = "looks for a shard's group with ==, and so takes it for gone", fails = "few", hints = {LARGE, BOXES})
    static final class MissesItsGroup extends Base {
        @SuppressWarnings("NumberEquality")
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            return super.assign(owner.stream().map(one -> groups.stream().anyMatch(group -> group == one) ? one : 0).toList(), groups);
        }
    }

    @Mutant(value = "looks for the shards of a group that is gone with ==", fails = "covers", hints = {LARGE, BOXES})
    static final class MissesTheGone extends Base {
        @SuppressWarnings("NumberEquality")
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            var next = new ArrayList<>(super.assign(owner, groups));
            for (int shard = 0; shard < next.size(); shard++) {
                Integer gone = owner.get(shard).intValue();
                if (!groups.isEmpty() && !groups.contains(gone) && gone != owner.get(shard)) next.set(shard, gone);
            }
            return next;
        }
    }

    @Mutant(value = "looks for a shard of the largest group with ==, and finds none", fails = "even", hints = {LARGE, BOXES})
    static final class MissesTheLargest extends Base {
        @SuppressWarnings("NumberEquality")
        @Override boolean isDone(List<Integer> next, Integer rich, int moves) {
            return next.stream().noneMatch(group -> group == rich);
        }
    }

    @Mutant(value = "has room for 64 groups", fails = "even", hints = {
            "How many groups are there in this run? Which of them got no shard?",
            "There can be any number of groups. Count the shards of all of them, for example in a TreeMap."})
    static final class SixtyFourGroups extends Base {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            return super.assign(owner, new TreeSet<>(sorted(groups).stream().limit(64).toList()));
        }
    }

    @Mutant(value = "stops after a hundred moves", fails = "even", hints = {
            "How many shards had to move in this run, and how many did your code move?",
            "There can be any number of shards. Go on until the groups differ by at most 1, and compare the counts as int values."})
    static final class HundredMoves extends Base {
        @Override boolean isDone(List<Integer> next, Integer rich, int moves) {
            return moves >= 100;
        }
    }

    @Right("counts every group's shards again after each move, in loops of its own")
    static final class CountsAgain implements Balance {
        @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
            var next = new ArrayList<>(owner);
            next.replaceAll(group -> groups.contains(group) ? group : 0);
            var sorted = new TreeSet<>(groups).reversed();
            while (!groups.isEmpty()) {
                int poor = sorted.first(), rich = poor;
                for (int group : sorted) {
                    if (count(next, group) < count(next, poor)) poor = group;
                    if (count(next, group) > count(next, rich)) rich = group;
                }
                if (!next.contains(0) && count(next, rich) - count(next, poor) <= 1) break;
                next.set(next.lastIndexOf(next.contains(0) ? 0 : rich), poor);
            }
            return next;
        }

        private static int count(List<Integer> owner, int group) {
            int count = 0;
            for (int one : owner) if (one == group) count++;
            return count;
        }
    }
}

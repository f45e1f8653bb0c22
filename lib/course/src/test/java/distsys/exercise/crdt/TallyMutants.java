package distsys.exercise.crdt;

import distsys.algo.crdt.Tally;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** Wrong tallies. */
@Mutants(value = "33-tally", shows = "totals that are no news", mechanical = false)
final class TallyMutants {

    private TallyMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base implements Tally {
        final NodeId me;
        final Map<NodeId, Integer> totals = new TreeMap<>();

        Base(NodeId me) {
            this.me = me;
        }

        @Override public void add(int amount) {
            totals.merge(me, amount, Integer::sum);
        }

        @Override public int value() {
            return totals.values().stream().mapToInt(Integer::intValue).sum();
        }

        @Override public Map<NodeId, Integer> totals() {
            return totals;
        }

        @Override public void merge(Map<NodeId, Integer> theirs) {
            theirs.forEach((who, total) -> totals.merge(who, total, Math::max));
        }
    }

    /** Breaks the first stage's rule. */
    static final class KeepsLastAmount extends Base {
        KeepsLastAmount(NodeId me) {
            super(me);
        }

        @Override public void add(int amount) {
            totals.put(me, amount);
        }
    }

    @Mutant(value = "adds up what it hears, as if totals were amounts", fails = "nothingTwice", hints = {
            "The same totals arrive twice. What does your merge(…) do with them the second time?",
            "A total is not an amount: it contains everything that its server has added before. Of two totals of one server, keep the "
                    + "greater."})
    static final class MergesBySum extends Base {
        MergesBySum(NodeId me) {
            super(me);
        }

        @Override public void merge(Map<NodeId, Integer> theirs) {
            theirs.forEach((who, total) -> totals.merge(who, total, Integer::sum));
        }
    }

    @Mutant(value = "takes whatever it hears last, even an old total of its own", fails = "nothingLost", hints = {
            "A late message has made a total smaller. Which of two totals of the same server is the later one?",
            "Totals only grow: in merge(…), keep the greater one for each server, your own included."})
    static final class LastWriterWins extends Base {
        LastWriterWins(NodeId me) {
            super(me);
        }

        @Override public void merge(Map<NodeId, Integer> theirs) {
            totals.putAll(theirs);
        }
    }

    @Mutant(value = "numbers servers in the order in which they arrive: each is number 0, and 1 + 1 merges to 1",
            fails = "nothingLost", hints = {
            "Two servers add 1 at the same time. Under which name does each copy keep each total, and what does it show after a merge?",
            "One number is not enough. Keep a total for each server, your own under the name me, and let value() add them up."})
    static final class NumberedByArrival extends Base {
        NumberedByArrival(NodeId me) {
            super(NodeId.of(0));
        }
    }

    @Mutant(value = "has one number and keeps the greater", fails = "nothingLost", hints = {
            "Two servers add 1 at the same time. Under which name does each copy keep each total, and what does it show after a merge?",
            "One number is not enough. Keep a total for each server, your own under the name me, and let value() add them up."})
    static final class OneNumber extends Base {
        OneNumber(NodeId me) {
            super(me);
        }

        @Override public void merge(Map<NodeId, Integer> theirs) {
            int greater = Math.max(value(), theirs.values().stream().mapToInt(Integer::intValue).sum());
            totals.clear();
            totals.put(me, greater);
        }
    }

    @Mutant(value = "tells others its last amount, not its total", fails = "nothingLost", hints = {
            "Messages overtake each other. What does the other copy know if it gets only your latest message?",
            "totals() contains everything that this server has ever added, not only its last addition."})
    static final class TellsAmounts extends Base {
        private int last;

        TellsAmounts(NodeId me) {
            super(me);
        }

        @Override public void add(int amount) {
            last = amount;
            super.add(amount);
        }

        @Override public Map<NodeId, Integer> totals() {
            return Map.of(me, last);
        }
    }

    @Mutant(value = "adds to every server’s total", fails = "nothingTwice", hints = {
            "This server has added something. Whose total has grown in your map?",
            "add(…) raises the total of me, and no other."})
    static final class AddsToAll extends Base {
        AddsToAll(NodeId me) {
            super(me);
            totals.put(me, 0);
        }

        @Override public void add(int amount) {
            totals.replaceAll((_, total) -> total + amount);
        }
    }

    @Mutant(value = "tells others only its own total", fails = "nothingLost", hints = {
            "This copy has heard of additions that another server made. Does it pass them on?",
            "totals() contains a number for each server that this copy knows to have added something, not only for me."})
    static final class TellsOnlyItsOwn extends Base {
        TellsOnlyItsOwn(NodeId me) {
            super(me);
        }

        @Override public Map<NodeId, Integer> totals() {
            return Map.of(me, totals.getOrDefault(me, 0));
        }
    }

    @Mutant(value = "keeps its own total apart, and counts it again when others tell it", fails = "nothingTwice", hints = {
            "Another copy tells this server what this server has added itself. Where does your merge(…) put that?",
            "If you keep your own total apart from the others, leave out the entry of me in merge(…), or in value()."})
    static final class CountsItselfTwice extends Base {
        private int own;

        CountsItselfTwice(NodeId me) {
            super(me);
        }

        @Override public void add(int amount) {
            own += amount;
        }

        @Override public int value() {
            return own + super.value();
        }

        @Override public Map<NodeId, Integer> totals() {
            var all = new TreeMap<>(totals);
            all.put(me, own);
            return all;
        }
    }

    @Mutant(value = "tells only totals that have changed since it was last asked", fails = "nothingLost", hints = {
            "Messages overtake each other, and one may never arrive. What is missing in your latest message?",
            "totals() contains a number for each server that this copy knows to have added something, changed or not."})
    static final class TellsOnlyNews extends Base {
        private Map<NodeId, Integer> told = Map.of();

        TellsOnlyNews(NodeId me) {
            super(me);
        }

        @Override public Map<NodeId, Integer> totals() {
            var news = new TreeMap<>(totals);
            news.entrySet().removeAll(told.entrySet());
            told = Map.copyOf(totals);
            return news;
        }
    }

    @Mutant(value = "has room for 64 servers", fails = "nothingLost", hints = {
            "There are many servers in this run. Does each of them have a total of its own in your copy?",
            "Do not assume how many servers there are. Keep the totals in a map, with the whole NodeId as the key."})
    static final class SixtyFourServers extends Base {
        SixtyFourServers(NodeId me) {
            super(NodeId.of(me.index() % 64));
        }
    }

    @Mutant(value = "rounds very large sums down, as a float does", fails = "nothingLost", hints = {
            "The sum is very large here, and yours is close to it. Which type does your code calculate in?",
            "Keep the totals and their sum in ints: a float has only seven digits."})
    static final class SumsInFloat extends Base {
        SumsInFloat(NodeId me) {
            super(me);
        }

        @Override public int value() {
            return super.value() < 1 << 30 ? super.value() : super.value() / 128 * 128;
        }
    }
}

package distsys.exercise.clock;

import distsys.algo.clock.CausalClock;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Wrong vector clocks. */
@Mutants(value = "15-vector-clock", shows = {"a cause", "concurrent events"})
final class VectorClockMutants {

    private VectorClockMutants() {}

    /** The reference, with the seams at which the mutants differ. */
    abstract static class Base implements CausalClock {
        final int me;
        List<Integer> known;

        Base(int size, int me) {
            this.me = me;
            known = new ArrayList<>(Collections.nCopies(size, 0));
        }

        int merged(int ours, int theirs) {
            return Math.max(ours, theirs);
        }

        List<Integer> out() {
            return List.copyOf(known);
        }

        @Override public List<Integer> tick() {
            known.set(me, known.get(me) + 1);
            return out();
        }

        @Override public List<Integer> receive(List<Integer> stamp) {
            for (int i = 0; i < known.size(); i++) known.set(i, merged(known.get(i), stamp.get(i)));
            return tick();
        }

        @Override public boolean before(List<Integer> a, List<Integer> b) {
            for (int i = 0; i < a.size(); i++) if (a.get(i) > b.get(i)) return false;
            return !a.equals(b);
        }
    }

    @Mutant(value = "an arrival is not counted", fails = "causesAreLess", hints = {
            "Something happened after the arrival's cause, and has the same stamp. Which event was not counted?",
            "An arrival is an event: after merging the two stamps, add one to your own component."})
    static final class NoPlusOne extends Base {
        NoPlusOne(int size, int me) {
            super(size, me);
        }

        @Override public List<Integer> receive(List<Integer> stamp) {
            for (int i = 0; i < known.size(); i++) known.set(i, merged(known.get(i), stamp.get(i)));
            return out();
        }
    }

    @Mutant(value = "the message's stamp is passed over", fails = "causesAreLess", hints = {
            "A message arrived. Which of the sender's events does its receiver know of now, and does the stamp say so?",
            "For each process, take the larger of the two counts: what you knew, and what the message knows. Then count the "
                    + "arrival itself."})
    static final class PassesOver extends Base {
        PassesOver(int size, int me) {
            super(size, me);
        }

        @Override int merged(int ours, int theirs) {
            return ours;
        }
    }

    @Mutant(value = "the message's stamp replaces ours", fails = "causesAreLess", hints = {
            "After the arrival the process knows less than before. What did receive(stamp) do with its own counts?",
            "For each process, take the larger of the two counts: what you knew, and what the message knows. Then count the "
                    + "arrival itself."})
    static final class Replaces extends Base {
        Replaces(int size, int me) {
            super(size, me);
        }

        @Override int merged(int ours, int theirs) {
            return theirs;
        }
    }

    @Mutant(value = "counts are added instead of compared", fails = "lessIsCaused", hints = {
            "Look at the numbers after the arrival: has any process had that many events?",
            "For each process, take the larger of the two counts: what you knew, and what the message knows. Then count the "
                    + "arrival itself."})
    static final class Adds extends Base {
        Adds(int size, int me) {
            super(size, me);
        }

        @Override int merged(int ours, int theirs) {
            return ours + theirs;
        }
    }

    @Mutant(value = "an arrival counts in every component", fails = "lessIsCaused", hints = {
            "Look at the stamp of a first event. What does it claim to know about the other processes?",
            "Each component counts the events of one process. A process increments only its own, number me, and learns the others "
                    + "from messages."})
    static final class CountsAll extends Base {
        CountsAll(int size, int me) {
            super(size, me);
        }

        @Override public List<Integer> tick() {
            known.replaceAll(count -> count + 1);
            return out();
        }
    }

    @Mutant(value = "one number in all components: a Lamport clock in disguise", fails = "lessIsCaused", hints = {
            "Look at the stamp of a first event. What does it claim to know about the other processes?",
            "Each component counts the events of one process. A process increments only its own, number me, and learns the others "
                    + "from messages."})
    static final class Disguised extends Base {
        Disguised(int size, int me) {
            super(size, me);
        }

        @Override List<Integer> out() {
            return Collections.nCopies(known.size(), Collections.max(known));
        }

        @Override public List<Integer> tick() {
            known.set(me, Collections.max(known) + 1);
            return out();
        }
    }

    @Mutant(value = "before allows equal stamps", fails = "lessIsCaused", hints = {
            "Compare an event with itself. What should before(…) say?",
            "No component of a may be larger than that of b, *and* at least one must be smaller."})
    static final class AllowsEqual extends Base {
        AllowsEqual(int size, int me) {
            super(size, me);
        }

        @Override public boolean before(List<Integer> a, List<Integer> b) {
            return a.equals(b) || super.before(a, b);
        }
    }

    @Mutant(value = "before compares counts by identity, which Java keeps for small numbers only", fails = "lessIsCaused", hints = {
            "The two stamps are equal, and the numbers are above 127. How do you compare them?",
            "Two Integer objects can be equal and still not be the same object. Compare with equals, or as ints; never with == or !=."})
    static final class ByIdentity extends Base {
        ByIdentity(int size, int me) {
            super(size, me);
        }

        @Override public boolean before(List<Integer> a, List<Integer> b) {
            boolean grown = false;
            for (int i = 0; i < a.size(); i++) {
                Integer ours = a.get(i), theirs = b.get(i);
                if (ours > theirs) return false;
                grown |= ours != theirs;
            }
            return grown;
        }
    }

    @Mutant(value = "keeps its counts in bytes", fails = "causesAreLess", hints = {
            "Look at the size of the numbers. What has become of the counts above 127?",
            "Keep the counts as they are, in ints."})
    static final class Bytes extends Base {
        Bytes(int size, int me) {
            super(size, me);
        }

        @Override List<Integer> out() {
            return known.stream().map(count -> (int) count.byteValue()).toList();
        }
    }

    @Mutant(value = "before asks for growth in every component", fails = "causesAreLess", hints = {
            "Look at the two stamps: which components grew, and which did not? Did the first event still lead to the second?",
            "If a led to b, no component is smaller in b, and at least one is larger. The others can be equal."})
    static final class AllGrow extends Base {
        AllGrow(int size, int me) {
            super(size, me);
        }

        @Override public boolean before(List<Integer> a, List<Integer> b) {
            for (int i = 0; i < a.size(); i++) if (a.get(i) >= b.get(i)) return false;
            return true;
        }
    }

    @Mutant(value = "before is content with growth in one component", fails = "lessIsCaused", hints = {
            "Look at the two stamps: each is larger in one component. What does that say about the two events?",
            "before(a, b) holds only if no component is larger in a. One that is smaller is not enough."})
    static final class AnyGrows extends Base {
        AnyGrows(int size, int me) {
            super(size, me);
        }

        @Override public boolean before(List<Integer> a, List<Integer> b) {
            for (int i = 0; i < a.size(); i++) if (a.get(i) < b.get(i)) return true;
            return false;
        }
    }

    @Mutant(value = "before compares the sums", fails = "lessIsCaused", hints = {
            "Neither event led to the other, but one of the two processes had done more. What does the sum of a stamp say about "
                    + "order?",
            "Compare component by component: before(a, b) holds if none is larger in a, and at least one is smaller."})
    static final class Sums extends Base {
        Sums(int size, int me) {
            super(size, me);
        }

        @Override public boolean before(List<Integer> a, List<Integer> b) {
            return a.stream().mapToInt(i -> i).sum() < b.stream().mapToInt(i -> i).sum();
        }
    }

    @Mutant(value = "the list that is given out is changed later", fails = "stampsStay", hints = {
            "Someone still holds the list that you returned; it may be in a message. Which line changes it afterwards?",
            "Return a copy, List.copyOf(…), or make a new list for each event."})
    static final class GivesItself extends Base {
        GivesItself(int size, int me) {
            super(size, me);
        }

        @Override List<Integer> out() {
            return known;
        }
    }

    @Mutant(value = "before looks at three components only", fails = "lessIsCaused", hints = {
            "How many processes are there in this run? In which components do the two stamps differ?",
            "Compare all components: a stamp has size of them, however many the lesson's pictures had."})
    static final class ThreeProcesses extends Base {
        ThreeProcesses(int size, int me) {
            super(size, me);
        }

        @Override public boolean before(List<Integer> a, List<Integer> b) {
            for (int i = 0; i < Math.min(3, a.size()); i++) if (a.get(i) > b.get(i)) return false;
            return !a.equals(b);
        }
    }

    @Mutant(value = "keeps its counts in shorts", fails = "causesAreLess", hints = {
            "Look at the size of the numbers. What has become of the counts above 32,767?",
            "Keep the counts as they are, in ints."})
    static final class Shorts extends Base {
        Shorts(int size, int me) {
            super(size, me);
        }

        @Override int merged(int ours, int theirs) {
            return (short) Math.max(ours, theirs);
        }
    }

    @Mutant(value = "before keeps the larger components in the bits of a long, which has only 64", fails = "lessIsCaused", hints = {
            "How many processes are there? In which components do the two stamps differ?",
            "Compare all components, one by one: there can be more of them than a long has bits."})
    static final class BitMask extends Base {
        BitMask(int size, int me) {
            super(size, me);
        }

        @Override public boolean before(List<Integer> a, List<Integer> b) {
            long larger = 0;
            for (int i = 0; i < Math.min(Long.SIZE, a.size()); i++) if (a.get(i) > b.get(i)) larger |= 1L << i;
            return larger == 0 && !a.equals(b);
        }
    }

    @Mutant(value = "uses each list again after a thousand events", fails = "stampsStay", hints = {
            "The stamp changed only after many more events. Does your code use an old list again?",
            "A message can be in flight for any length of time. Make a new list for each event."})
    static final class Recycles extends Base {
        private final List<List<Integer>> pool = new ArrayList<>();

        Recycles(int size, int me) {
            super(size, me);
        }

        @Override List<Integer> out() {
            List<Integer> stamp = pool.size() < 1_000 ? new ArrayList<>(known) : pool.removeFirst();
            Collections.copy(stamp, known);
            pool.add(stamp);
            return stamp;
        }
    }

    // These break one rule of a stage each.

    static final class ForgetsReceipts extends Base {
        ForgetsReceipts(int size, int me) {
            super(size, me);
        }

        @Override public List<Integer> receive(List<Integer> stamp) {
            var old = new ArrayList<>(known);
            List<Integer> result = super.receive(stamp);
            known = old;
            return result;
        }
    }

    static final class MergesInPlace extends Base {
        MergesInPlace(int size, int me) {
            super(size, me);
        }

        @Override public List<Integer> tick() {
            known = new ArrayList<>(known);
            super.tick();
            return known;
        }
    }
}

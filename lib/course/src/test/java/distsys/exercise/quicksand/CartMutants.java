package distsys.exercise.quicksand;

import distsys.algo.quicksand.Cart;
import distsys.algo.quicksand.Change;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Wrong answers to 55-cart. */
@Mutants(value = "55-cart", shows = {"a change that comes twice", "another order", "replicas that meet"})
final class CartMutants {

    private CartMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Cart {
        final Map<String, Change> changes = new TreeMap<>();

        @Override public void hear(Change change) {
            changes.put(key(change), change);
        }

        String key(Change change) {
            return change.id();
        }

        @Override public List<Change> known() {
            return List.copyOf(changes.values());
        }

        @Override public Map<String, Integer> contents() {
            var contents = new TreeMap<String, Integer>();
            for (Change change : changes.values()) contents.merge(change.item(), change.count(), this::sum);
            contents.values().removeIf(count -> count < 1);
            return contents;
        }

        int sum(int a, int b) {
            return a + b;
        }
    }

    @Mutant(value = "shows items of which nothing is left", fails = "sums", hints = {
            "Is an item in the cart if nothing is left of it?",
            "Leave out every item whose counts add up to less than 1."})
    static final class ShowsNothing extends Base {
        @Override public Map<String, Integer> contents() {
            var contents = new TreeMap<String, Integer>();
            for (Change change : changes.values()) contents.merge(change.item(), change.count(), Integer::sum);
            return contents;
        }
    }

    @Mutant(value = "adds everything up again each time it is asked", fails = "sums", hints = {
            "contents() was called more than once. What did the first call leave behind?",
            "Begin with an empty map in each call of contents()."})
    static final class AddsWhenAsked extends Base {
        private final Map<String, Integer> counts = new TreeMap<>();

        @Override public Map<String, Integer> contents() {
            for (Change change : changes.values()) counts.merge(change.item(), change.count(), Integer::sum);
            var contents = new TreeMap<>(counts);
            contents.values().removeIf(count -> count < 1);
            return contents;
        }
    }

    @Mutant(value = "adds up each time it hears something", fails = "once", hints = {
            "The same change arrived twice. How can you tell that it is the same?",
            "Keep the changes by id. A change whose id you know already adds nothing."})
    static final class AddsAgain extends Base {
        private final List<Change> heard = new ArrayList<>();

        @Override public void hear(Change change) {
            super.hear(change);
            heard.add(change);
        }

        @Override public Map<String, Integer> contents() {
            var contents = new TreeMap<String, Integer>();
            for (Change change : heard) contents.merge(change.item(), change.count(), Integer::sum);
            contents.values().removeIf(count -> count < 1);
            return contents;
        }
    }

    @Mutant(value = "takes changes that look alike for the same one", fails = "sums", hints = {
            "Two changes have the same item and the same count. Are they the same change?",
            "Only the id tells changes apart: the customer may take one lamp, and later another one."})
    static final class LookAlike extends Base {
        @Override String key(Change change) {
            return change.item() + change.count();
        }
    }

    @Mutant(value = "never goes below 0 while it counts", fails = "anyOrder", hints = {
            "At some moment more had been taken out than put in. What did your cart make of that?",
            "Do not stop at 0 while you count. Add up everything, and leave out what is below 1 at the very end."})
    static final class CutsOff extends Base {
        private final Map<String, Integer> counts = new TreeMap<>();

        @Override public void hear(Change change) {
            if (changes.containsKey(change.id())) return;
            super.hear(change);
            counts.merge(change.item(), Math.max(0, change.count()), (now, more) -> Math.max(0, now + change.count()));
        }

        @Override public Map<String, Integer> contents() {
            var contents = new TreeMap<>(counts);
            contents.values().removeIf(count -> count < 1);
            return contents;
        }
    }

    @Mutant(value = "passes over what is taken out and not there", fails = "anyOrder", hints = {
            "A piece was taken out before it was put in. Did your cart remember that?",
            "Keep every change, even if it makes no sense yet: what it belongs to may still be on its way."})
    static final class PassesOver extends Base {
        @Override public void hear(Change change) {
            if (change.count() > 0 || contents().getOrDefault(change.item(), 0) >= -change.count()) super.hear(change);
        }
    }

    @Mutant(value = "tells others what is in the cart, not what was done", fails = "meet", hints = {
            "One replica told another one what is in its cart. What does the other one do with that if it has heard the same changes?",
            "known() has to return the changes themselves, with their ids."})
    static final class TellsContents extends Base {
        @Override public List<Change> known() {
            return contents().entrySet().stream().map(e -> new Change(e.getKey(), e.getKey(), e.getValue())).toList();
        }
    }

    @Mutant(value = "tells each change once, to whoever asks first", fails = "meet", hints = {
            "known() was called more than once. Did each call return everything that the replica had heard by then?",
            "known() may be called at any time, for any other replica. Each time, return every change that has arrived so far."})
    static final class TellsOnce extends Base {
        private final List<Change> news = new ArrayList<>();

        @Override public void hear(Change change) {
            if (!changes.containsKey(change.id())) news.add(change);
            super.hear(change);
        }

        @Override public List<Change> known() {
            var told = List.copyOf(news);
            news.clear();
            return told;
        }
    }

    @Mutant(value = "tells others only what was put in", fails = "meet", hints = {
            "A piece was taken out at one replica. How does another one learn that?",
            "known() must include what was taken out, or the other replica still has it."})
    static final class OnlyAdded extends Base {
        @Override public List<Change> known() {
            return changes.values().stream().filter(change -> change.count() > 0).toList();
        }
    }

    @Mutant(value = "compares ids with ==", fails = "once", hints = {
            "A change arrived twice. How does your cart recognise it the second time?",
            "A string that has travelled is another object. Compare ids with equals(…), or use them as the keys of a map."})
    static final class SameObject extends Base {
        @Override String key(Change change) {
            boolean known = changes.values().stream().anyMatch(other -> other.id() == change.id());
            return known || !changes.containsKey(change.id()) ? change.id() : change.id() + "/" + changes.size();
        }
    }

    @Mutant(value = "forgets negative sums when it is asked for the contents", fails = "anyOrder", hints = {
            "For a while, more had been taken out than put in. Does your cart still know that when the next change arrives?",
            "contents() must change nothing. Remove the items whose sum is less than 1 from a copy of your sums."})
    static final class PrunesWhenAsked extends Base {
        private final Map<String, Integer> sums = new TreeMap<>();

        @Override public void hear(Change change) {
            if (!changes.containsKey(change.id())) sums.merge(change.item(), change.count(), Integer::sum);
            super.hear(change);
        }

        @Override public Map<String, Integer> contents() {
            sums.values().removeIf(count -> count < 1);
            return new TreeMap<>(sums);
        }
    }

    @Mutant(value = "drops the changes of an item that has left the cart when it is asked for the contents", fails = "once", hints = {
            "A change arrived twice. How does your cart recognise it the second time?",
            "contents() must change nothing. Keep every change, even if the counts of its item add up to 0."})
    static final class TidiesWhenAsked extends Base {
        @Override public Map<String, Integer> contents() {
            var sums = new TreeMap<String, Integer>();
            for (Change change : changes.values()) sums.merge(change.item(), change.count(), Integer::sum);
            changes.values().removeIf(change -> sums.get(change.item()) == 0);
            return super.contents();
        }
    }

    @Mutant(value = "makes its list of changes only once", fails = "meet", hints = {
            "known() was called more than once. Did each call return everything that the replica had heard by then?",
            "known() may be called at any time, for any other replica. Each time, return every change that has arrived so far."})
    static final class TellsOldNews extends Base {
        private List<Change> list;

        @Override public List<Change> known() {
            if (list == null) list = super.known();
            return list;
        }
    }

    @Mutant(value = "knows a change by the hash code of its id", fails = "sums", hints = {
            "These two changes have different ids. Does your cart tell them apart?",
            "Different strings may have the same hash code. Use the whole id as the key, exactly as it is."})
    static final class KeepsHashes extends Base {
        @Override String key(Change change) {
            return String.valueOf(change.id().hashCode());
        }
    }

    @Mutant(value = "adds up in a short", fails = "sums", hints = {
            "The counts are large here. Which type does your code add them up in?",
            "A quantity may be as large as an int. Add up in an int or a long, and do not cap the sum."})
    static final class SumsInShort extends Base {
        @Override int sum(int a, int b) {
            return (short) (a + b);
        }
    }

    @Mutant(value = "recognises only the last thousand changes", fails = "once", hints = {
            "A change arrived again after many others. Did your cart still know its id?",
            "A duplicate may arrive at any time, so never forget an id."})
    static final class RecentIds extends Base {
        private int heard;
        private final Map<String, Integer> when = new TreeMap<>();

        @Override String key(Change change) {
            heard++;
            if (heard - when.computeIfAbsent(change.id(), _ -> heard) > 1_000) when.put(change.id(), heard);
            return change.id() + "/" + when.get(change.id());
        }
    }

    @Mutant(value = "tells others at most a thousand changes", fails = "meet", hints = {
            "Replica 1 had heard very many changes. How many of them did known() return?",
            "The other replica may have missed any of them. Return every change, however old it is."})
    static final class TellsRecent extends Base {
        @Override public List<Change> known() {
            return super.known().reversed().stream().limit(1_000).toList();
        }
    }

    @Right("keeps a list, searches it for each change, and adds everything up again each time")
    static final class Slow implements Cart {
        private final List<Change> changes = new ArrayList<>();
        private final Map<String, Integer> sums = new HashMap<>();

        @Override public void hear(Change change) {
            if (changes.stream().noneMatch(other -> other.id().equals(change.id()))) changes.add(change);
            sums.clear();
            for (Change each : changes) sums.merge(each.item(), each.count(), Integer::sum);
            sums.values().removeIf(count -> count < 1);
        }

        @Override public List<Change> known() {
            return changes;
        }

        @Override public Map<String, Integer> contents() {
            return sums;
        }
    }
}

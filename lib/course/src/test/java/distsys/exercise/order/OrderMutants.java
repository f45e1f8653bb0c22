package distsys.exercise.order;

import distsys.algo.order.Orderer;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 48-total-order. */
@Mutants(value = "48-total-order", shows = "a server that crashes")
final class OrderMutants {

    private OrderMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Orderer {
        final Set<String> open = new TreeSet<>(), done = new TreeSet<>();
        final TreeMap<Integer, String> places = new TreeMap<>();
        int next = 1;

        @Override protected void wanted(String text) {
            tellOthers(text);
            know(text);
        }

        @Override protected void told(String text) {
            know(text);
        }

        void know(String text) {
            if (done.contains(text)) return;
            open.add(text);
            if (open.size() == 1) propose(next, text);
        }

        @Override protected void decided(int place, String text) {
            places.put(place, text);
            while (places.containsKey(next)) advance();
            again();
        }

        void advance() {
            String now = places.get(next++);
            open.remove(now);
            if (done.add(now)) deliver(now);
        }

        void again() {
            if (!open.isEmpty()) propose(next, open.iterator().next());
        }
    }

    @Mutant(value = "delivers what it is told, immediately", fails = "same", hints = {
            "Your server delivered a text before any place was decided for it. What do the other servers deliver first?",
            "Deliver only in decided(…): the places give all servers the same order."})
    static final class AtOnce extends Base {
        @Override void know(String text) {
            if (done.add(text)) deliver(text);
            super.know(text);
        }
    }

    @Mutant(value = "delivers decisions as they come, not by place", fails = "same", hints = {
            "In which order did the decisions arrive on the two servers? Compare the places.",
            "Keep the text of a place until all places before it are delivered."})
    static final class AsTheyCome extends Base {
        @Override protected void decided(int place, String text) {
            if (done.add(text)) deliver(text);
            open.remove(text);
            next = Math.max(next, place + 1);
            again();
        }
    }

    @Mutant(value = "does not notice that a text has two places", fails = "once", hints = {
            "Two servers have proposed the same text, for two places. Which of them was decided?",
            "Both may be. Remember what you have delivered, and skip a place whose text is already delivered."})
    static final class Twice extends Base {
        @Override protected void decided(int place, String text) {
            done.clear();
            super.decided(place, text);
        }
    }

    @Mutant(value = "delivers what only fills a place", fails = "once", hints = {
            "Your server delivered a text that no server has wanted. Where does it come from?",
            "If you propose a text only to fill a place, do not hand it to deliver(…)."})
    static final class DeliversFillers extends Base {
        @Override protected void wanted(String text) {
            if (next == 1) propose(next, "nothing");
            super.wanted(text);
        }
    }

    @Mutant(value = "does not try again when another text has won the place", fails = "all", hints = {
            "A different text was decided for the place. What becomes of yours?",
            "In decided(…), propose a text that is still open for the next place."})
    static final class GivesUp extends Base {
        @Override void again() {}
    }

    @Mutant(value = "proposes only what it wants itself", fails = "all", hints = {
            "A server crashed before its text had a place. Which other servers know the text?",
            "In told(…), do the same as for a text of your own: propose it until it has a place."})
    static final class OnlyOwn extends Base {
        @Override protected void told(String text) {}
    }

    @Mutant(value = "tells no other server what it wants", fails = "all", hints = {
            "A server crashed before its text had a place. Which other servers know the text?",
            "Call tellOthers(text) in wanted(…), so that the others can propose the text, too."})
    static final class TellsNoServer extends Base {
        @Override protected void wanted(String text) {
            know(text);
        }
    }

    @Mutant(value = "takes a new place for each text, and leaves holes", fails = "all", hints = {
            "Which place is your server waiting for? Has any server proposed a text for it?",
            "Always propose for the first place that is not decided yet."})
    static final class Holes extends Base {
        private int place;

        @Override void know(String text) {
            open.add(text);
            place += 2;
            propose(place, text);
        }

        @Override void again() {}
    }

    @Mutant(value = "notes what it is told, and proposes it only after the next decision", fails = "all", hints = {
            "A server crashed before its text had a place. Which other servers know the text, and when do they propose it?",
            "There may be no further decision. In told(…), propose the text if you are not waiting for one."})
    static final class WaitsForADecision extends Base {
        @Override protected void wanted(String text) {
            super.wanted(text);
            again();
        }

        @Override protected void told(String text) {
            if (!done.contains(text)) open.add(text);
        }
    }

    @Mutant(value = "delivers at most one text per decision: if in place of while", fails = "all", hints = {
            "The decisions arrived out of order. How many texts became ready for delivery when the missing one arrived?",
            "Keep every decision, and deliver in a loop: while (places.containsKey(next)). An if delivers only one text."})
    static final class OneAtATime extends Base {
        @Override protected void decided(int place, String text) {
            places.put(place, text);
            if (places.containsKey(next)) advance();
            again();
        }
    }

    @Mutant(value = "keeps only the decisions for the next hundred places", fails = "all", hints = {
            "How far ahead of the next place to deliver was this decision when it arrived?",
            "Each decision arrives only once. Keep it until its place is delivered, however many are waiting."})
    static final class KeepsAHundredPlaces extends Base {
        @Override protected void decided(int place, String text) {
            if (place < next + 100) super.decided(place, text);
        }
    }

    @Mutant(value = "skips a place whose decision is more than a minute late", fails = "same", hints = {
            "Which decision was your server waiting for, and what did it do with the later ones?",
            "A decision can take any length of time. Never deliver a place before all earlier ones."})
    static final class SkipsALatePlace extends Base {
        private Duration heard = Duration.ZERO;

        @Override protected void decided(int place, String text) {
            if (now().minus(heard).compareTo(seconds(60)) > 0 && places.higherKey(next) != null) next = places.higherKey(next);
            heard = now();
            super.decided(place, text);
        }
    }

    @Mutant(value = "remembers only the last hundred texts that it has delivered", fails = "once", hints = {
            "The server was told of this text long after it had delivered it. Did it still remember the text?",
            "A message can be late by any length of time. Remember every text that you have delivered."})
    static final class RemembersAHundred extends Base {
        @Override void advance() {
            super.advance();
            List<String> all = delivered();
            done.retainAll(Set.copyOf(all.subList(Math.max(0, all.size() - 100), all.size())));
        }
    }

    @Mutant(value = "leaves it to the other servers to propose its texts", fails = "all", hints = {
            "No other server was up. Which server could have proposed the text?",
            "tellOthers(…) does not tell your own server. In wanted(…), propose the text yourself, too."})
    static final class LeavesItToOthers extends Base {
        @Override protected void wanted(String text) {
            tellOthers(text);
        }
    }

    @Right("passes every new text on, and proposes all open texts for consecutive places")
    static final class Eager extends Base {
        private final Set<String> known = new TreeSet<>();

        @Override void know(String text) {
            if (done.contains(text) || !known.add(text)) return;
            tellOthers(text);
            open.add(text);
            again();
        }

        @Override void again() {
            int place = next;
            for (String text : open) propose(place++, text);
        }
    }
}

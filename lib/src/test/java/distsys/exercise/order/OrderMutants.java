package distsys.exercise.order;

import distsys.algo.order.Orderer;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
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
            while (places.containsKey(next)) {
                String now = places.get(next++);
                open.remove(now);
                if (done.add(now)) deliver(now);
            }
            again();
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
}

package distsys.exercise.editing;

import distsys.algo.editing.SharedText;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Wrong answers to 55b-shared-text. */
@Mutants(value = "55b-shared-text", shows = {"an edit that must wait", "a duplicate"})
final class SharedTextMutants {

    private SharedTextMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements SharedText {
        final String me;
        final Map<String, Integer> applied = new TreeMap<>();
        final List<Edit> heldBack = new ArrayList<>();
        final List<Insert> all = new ArrayList<>();
        final Set<Id> deleted = new TreeSet<>();
        int time;

        Base(String me) {
            this.me = me;
        }

        List<Insert> visible() {
            return all.stream().filter(insert -> !deleted.contains(insert.id())).toList();
        }

        @Override public String text() {
            return visible().stream().map(Insert::character).collect(Collectors.joining());
        }

        @Override public Edit insert(int position, char character) {
            Id parent = position == 0 ? Id.START : idAt(position - 1);
            return made(new Insert(me, seen(), new Id(nextTime(), me), parent, String.valueOf(character)));
        }

        @Override public Edit delete(int position) {
            return made(new Delete(me, seen(), idAt(position)));
        }

        Id idAt(int position) {
            return visible().get(position).id();
        }

        int nextTime() {
            return time + 1;
        }

        Map<String, Integer> seen() {
            return applied;
        }

        Edit made(Edit edit) {
            deliver(edit);
            return edit;
        }

        @Override public void receive(Edit edit) {
            heldBack.add(edit);
            boolean more = true;
            while (more) more = pass();
        }

        /** Goes through the edits that are held back once, and says whether it delivered any. */
        boolean pass() {
            boolean any = false;
            for (Edit edit : List.copyOf(heldBack)) {
                if (!isReady(edit)) continue;
                heldBack.remove(edit);
                if (!isDuplicate(edit)) deliver(edit);
                any = true;
            }
            return any;
        }

        static int number(Edit edit) {
            return edit.seen().getOrDefault(edit.author(), 0);
        }

        int count(String author) {
            return applied.getOrDefault(author, 0);
        }

        boolean isReady(Edit edit) {
            return edit.seen().entrySet().stream().allMatch(entry -> entry.getValue() <= count(entry.getKey()));
        }

        boolean isDuplicate(Edit edit) {
            return number(edit) < count(edit.author());
        }

        void deliver(Edit edit) {
            applied.merge(edit.author(), 1, Integer::sum);
            switch (edit) {
                case Insert insert -> add(insert);
                case Delete delete -> remove(delete.target());
            }
        }

        void add(Insert insert) {
            time = Math.max(time, insert.id().time());
            int at = indexOf(insert.parent()) + 1;
            while (at < all.size() && skips(insert, all.get(at))) at++;
            all.add(at, insert);
        }

        int indexOf(Id id) {
            return all.stream().map(Insert::id).toList().indexOf(id);
        }

        boolean skips(Insert insert, Insert next) {
            return next.id().compareTo(insert.id()) > 0;
        }

        void remove(Id target) {
            deleted.add(target);
        }
    }

    @Mutant(value = "counts deleted characters in positions", fails = "alone", hints = {
            "The text had a deleted character. Does a position count it?",
            "Look positions up in visible(), not in the list that has the tombstones."})
    static final class CountsTombstones extends Base {
        CountsTombstones(String me) {
            super(me);
        }

        @Override Id idAt(int position) {
            return all.get(position).id();
        }
    }

    @Mutant(value = "deletes the first character that looks the same", fails = "alone", hints = {
            "The text had the same character twice. Which of the two was deleted?",
            "Find a character by its id, never by its value."})
    static final class DeletesByCharacter extends Base {
        DeletesByCharacter(String me) {
            super(me);
        }

        @Override void remove(Id target) {
            String character = all.get(indexOf(target)).character();
            visible().stream().filter(insert -> insert.character().equals(character)).limit(1).forEach(first -> deleted.add(first.id()));
        }
    }

    @Mutant(value = "takes the position for the time of the parent", fails = "alone", hints = {
            "How does the receiver find the left neighbour of the new character?",
            "A position changes with every edit before it. Send the id of the left neighbour."})
    static final class ParentByPosition extends Base {
        ParentByPosition(String me) {
            super(me);
        }

        @Override public Edit insert(int position, char character) {
            var insert = (Insert) super.insert(position, character);
            return new Insert(me, insert.seen(), insert.id(), new Id(position, me), insert.character());
        }
    }

    @Mutant(value = "sends positions instead of ids", fails = "converges", hints = {
            "Two people edited concurrently. Did a position still mean the same when its message arrived?",
            "Name the left neighbour, and the character to delete, by their ids."})
    static final class SendsPositions extends Base {
        SendsPositions(String me) {
            super(me);
        }

        @Override Id idAt(int position) {
            return new Id(position + 1, "");
        }

        @Override void add(Insert insert) {
            time = Math.max(time, insert.id().time());
            all.add(Math.min(insert.parent().time(), all.size()), insert);
        }

        @Override void remove(Id target) {
            if (target.time() <= all.size()) all.remove(target.time() - 1);
        }
    }

    @Mutant(value = "puts a character directly after its parent", fails = "converges", hints = {
            "Two characters have the same parent. What decides which comes first?",
            "The order of arrival differs between copies. Start after the parent, and skip characters with greater ids."})
    static final class TiesByArrival extends Base {
        TiesByArrival(String me) {
            super(me);
        }

        @Override boolean skips(Insert insert, Insert next) {
            return false;
        }
    }

    @Mutant(value = "compares only the times of ids", fails = "converges", hints = {
            "Can two concurrent insertions have the same time?",
            "Compare whole ids with compareTo, which breaks ties by author."})
    static final class ComparesTimesOnly extends Base {
        ComparesTimesOnly(String me) {
            super(me);
        }

        @Override boolean skips(Insert insert, Insert next) {
            return next.id().time() > insert.id().time();
        }
    }

    @Mutant(value = "forgets a deleted character", fails = "converges", hints = {
            "One person deleted a character while another typed next to it. Where does the new character go?",
            "Keep a deleted character in the list as a tombstone, and only hide it."})
    static final class NoTombstones extends Base {
        NoTombstones(String me) {
            super(me);
        }

        @Override void remove(Id target) {
            all.removeIf(insert -> insert.id().equals(target));
        }
    }

    @Mutant(value = "takes the number of its own edits for the time", fails = "converges", hints = {
            "Is the new id greater than the ids of the characters that others have typed?",
            "A new time must be greater than that of every insertion applied so far, whoever made it."})
    static final class CountsOwnEdits extends Base {
        CountsOwnEdits(String me) {
            super(me);
        }

        @Override int nextTime() {
            return count(me) + 1;
        }
    }

    @Mutant(value = "lets a second deletion undo the first", fails = "converges", hints = {
            "Two people deleted the same character. What did the second deletion do?",
            "Deleting a tombstone must change nothing."})
    static final class Toggles extends Base {
        Toggles(String me) {
            super(me);
        }

        @Override void remove(Id target) {
            if (!deleted.add(target)) deleted.remove(target);
        }
    }

    @Mutant(value = "skips a sibling, but not its descendants", fails = "words", hints = {
            "The new character belongs after a sibling. What about the characters typed after that sibling?",
            "Skip every character with a greater id, whatever its parent is. Descendants have even greater ids."})
    static final class SkipsSiblings extends Base {
        SkipsSiblings(String me) {
            super(me);
        }

        @Override boolean skips(Insert insert, Insert next) {
            return next.parent().equals(insert.parent()) && super.skips(insert, next);
        }
    }

    @Mutant(value = "waits only for earlier edits of the same author", fails = "causal", hints = {
            "The author of this edit had applied another person's edit. Had the receiver?",
            "Compare every entry of seen() with your counts, not only the author's."})
    static final class FifoOnly extends Base {
        FifoOnly(String me) {
            super(me);
        }

        @Override boolean isReady(Edit edit) {
            return number(edit) <= count(edit.author());
        }
    }

    @Mutant(value = "waits only for the author's earlier edits and the character that is named", fails = "causal", hints = {
            "An edit also depends on edits elsewhere in the text, if its author had applied them.",
            "Hold an edit back until your counts have reached every entry of seen()."})
    static final class WaitsForItsCharacter extends Base {
        WaitsForItsCharacter(String me) {
            super(me);
        }

        @Override boolean isReady(Edit edit) {
            Id named = edit instanceof Insert insert ? insert.parent() : ((Delete) edit).target();
            return number(edit) <= count(edit.author()) && (named.equals(Id.START) || indexOf(named) >= 0);
        }
    }

    @Mutant(value = "applies a deletion as soon as it arrives", fails = "causal", hints = {
            "A deletion overtook an edit that its author had applied. Did it wait?",
            "Hold deletions back by the same rule as insertions."})
    static final class DeletesImmediately extends Base {
        DeletesImmediately(String me) {
            super(me);
        }

        @Override public void receive(Edit edit) {
            if (edit instanceof Delete delete && indexOf(delete.target()) >= 0) remove(delete.target());
            super.receive(edit);
        }
    }

    @Mutant(value = "never looks at the edits that it has held back", fails = "causal", hints = {
            "An edit arrived too early, and later its predecessors came. When do you look at it again?",
            "After each delivery, go through the edits that are held back."})
    static final class NeverLooksAgain extends Base {
        NeverLooksAgain(String me) {
            super(me);
        }

        @Override public void receive(Edit edit) {
            if (isReady(edit) && !isDuplicate(edit)) deliver(edit);
        }
    }

    @Mutant(value = "goes through the edits that are held back only once", fails = "causal", hints = {
            "An edit that was held back may itself release another one. Had your loop already passed that one?",
            "Repeat the search until it finds no edit that is ready."})
    static final class OnePass extends Base {
        OnePass(String me) {
            super(me);
        }

        @Override public void receive(Edit edit) {
            heldBack.addFirst(edit);
            pass();
        }
    }

    @Mutant(value = "counts edits as seen that it is still holding back", fails = "causal", hints = {
            "The author was holding an edit back when it made its own. Must others wait for that one?",
            "seen() counts the edits that have been applied, not those that have arrived."})
    static final class SeenIncludesHeldBack extends Base {
        SeenIncludesHeldBack(String me) {
            super(me);
        }

        @Override Map<String, Integer> seen() {
            var seen = new TreeMap<>(applied);
            for (Edit edit : heldBack) seen.merge(edit.author(), number(edit) + 1, Math::max);
            return seen;
        }
    }

    @Mutant(value = "holds back at most a hundred edits", fails = "causal", hints = {
            "Many edits had to wait. Did you keep them all?",
            "Keep every edit until it can be applied: it may never be sent again."})
    static final class RoomForAHundred extends Base {
        RoomForAHundred(String me) {
            super(me);
        }

        @Override public void receive(Edit edit) {
            if (heldBack.size() < 100 || isReady(edit)) super.receive(edit);
        }
    }

    @Mutant(value = "applies a duplicate", fails = "duplicates", hints = {
            "A message arrived twice. How can you tell that you have applied it?",
            "If your count for the author is greater than the author's own entry in seen(), the edit is a duplicate."})
    static final class AppliesDuplicates extends Base {
        AppliesDuplicates(String me) {
            super(me);
        }

        @Override boolean isDuplicate(Edit edit) {
            return false;
        }
    }

    @Mutant(value = "looks for duplicates only on arrival", fails = "duplicates", hints = {
            "The duplicate arrived while the original was held back. What happened when both became ready?",
            "Test for a duplicate just before you apply an edit."})
    static final class HoldsBackTwice extends Base {
        HoldsBackTwice(String me) {
            super(me);
        }

        @Override public void receive(Edit edit) {
            if (!super.isDuplicate(edit)) super.receive(edit);
        }

        @Override boolean isDuplicate(Edit edit) {
            return false;
        }
    }

    @Mutant(value = "recognizes only the last hundred edits", fails = "duplicates", hints = {
            "The duplicate came long after the original. What did you still remember?",
            "One count per author recognizes every duplicate, however old."})
    static final class RemembersAHundred extends Base {
        RemembersAHundred(String me) {
            super(me);
        }

        @Override boolean isDuplicate(Edit edit) {
            return super.isDuplicate(edit) && count(edit.author()) - number(edit) <= 100;
        }
    }

    @Right("walks a tree for every text, counts deletions in the time, and breaks ties the other way round")
    static final class WalksATree extends Base {
        WalksATree(String me) {
            super(me);
        }

        @Override int nextTime() {
            return 1 + applied.values().stream().mapToInt(Integer::intValue).sum();
        }

        @Override void add(Insert insert) {
            all.add(insert);
        }

        @Override List<Insert> visible() {
            return below(Id.START).stream().filter(insert -> !deleted.contains(insert.id())).toList();
        }

        private List<Insert> below(Id parent) {
            Comparator<Insert> order = Comparator.comparing((Insert insert) -> -insert.id().time()).thenComparing(Insert::author);
            var walk = new ArrayList<Insert>();
            for (Insert child : all.stream().filter(insert -> insert.parent().equals(parent)).sorted(order).toList()) {
                walk.add(child);
                walk.addAll(below(child.id()));
            }
            return walk;
        }
    }

    @Right("sends no vector clock, but the names of the latest edits, as Git names the parents of a commit")
    static final class NamesItsPredecessors extends Base {
        private final Set<String> known = new TreeSet<>(), latest = new TreeSet<>();

        NamesItsPredecessors(String me) {
            super(me);
        }

        private static String name(Edit edit) {
            return edit.author() + "#" + number(edit);
        }

        @Override Map<String, Integer> seen() {
            var seen = new TreeMap<>(Map.of(me, count(me)));
            latest.forEach(name -> seen.put(name, 1));
            return seen;
        }

        @Override boolean isReady(Edit edit) {
            return edit.seen().keySet().stream().allMatch(name -> name.equals(edit.author()) || known.contains(name));
        }

        @Override void deliver(Edit edit) {
            super.deliver(edit);
            latest.removeAll(edit.seen().keySet());
            latest.add(name(edit));
            known.add(name(edit));
        }
    }
}

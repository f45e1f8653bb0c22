package distsys.exercise.coordination;

import distsys.algo.coordination.Locker;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Wrong answers to 49-lock. */
@Mutants(value = "49-lock", shows = {"a client that crashes", "a client that is woken"})
final class LockRecipeMutants {

    private static final String LONG_WAIT = "Your client had been waiting for a long time. Was an older entry still there when it went in?";
    private static final String NO_LIMIT = "Go in only if no entry is older than yours, however long that takes.";

    private LockRecipeMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Locker {
        String mine;

        @Override protected void lock() {
            create();
        }

        @Override protected void unlock() {
            remove(mine);
            mine = null;
        }

        @Override protected void created(String name) {
            mine = name;
            list();
        }

        @Override protected void listed(List<String> names) {
            if (mine == null) return;
            List<String> before = before(names);
            if (before.isEmpty()) enter(); else watch(watched(before));
        }

        List<String> before(List<String> names) {
            return names.stream().filter(name -> name.compareTo(mine) < 0).sorted().toList();
        }

        String watched(List<String> before) {
            return before.getLast();
        }

        @Override protected void gone(String name) {
            list();
        }
    }

    @Mutant(value = "goes in when the one before it is gone, without a look", fails = "one", hints = {
            "A client crashed in this run. Was it inside, or was it waiting in line like you?",
            "When gone(…) is called, list all entries again, and go in only if none of them is older than yours."})
    static final class NoLook extends Base {
        @Override protected void gone(String name) {
            if (mine != null) enter();
        }
    }

    @Mutant(value = "takes the first of the names for the first in the line", fails = "one", hints = {
            "Look at the names in this run. Is the first one in the list the oldest?",
            "The names come in no order. Compare every name with yours: name.compareTo(mine) < 0 means that it is older."})
    static final class FirstName extends Base {
        @Override protected void listed(List<String> names) {
            if (mine == null) return;
            if (names.getFirst().equals(mine)) enter(); else watch(names.getFirst());
        }
    }

    @Mutant(value = "goes in as soon as its entry is created", fails = "one", hints = {
            "Your client has an entry. Which other entries are there?",
            "Ask for all names with list(), and go in only if none is older than yours."})
    static final class GoesIn extends Base {
        @Override protected void created(String name) {
            mine = name;
            enter();
        }
    }

    @Mutant(value = "removes its entry as soon as it is inside", fails = "one", hints = {
            "Your client is inside. Can the others see that from the entries?",
            "The entry stands for the lock: remove it in unlock(), not earlier."})
    static final class RemovesTooEarly extends Base {
        @Override protected void listed(List<String> names) {
            super.listed(names);
            if (mine != null && before(names).isEmpty()) remove(mine);
        }
    }

    @Mutant(value = "does not remove its entry", fails = "all", hints = {
            "The client inside has left. How do the others notice?",
            "Call remove(…) with the name of your entry in unlock()."})
    static final class Leaves extends Base {
        @Override protected void unlock() {
            mine = null;
        }
    }

    @Mutant(value = "watches its own entry", fails = "all", hints = {
            "Which entry does your client wait for, and who could remove it?",
            "Watch the entry just before yours: the youngest one that is older."})
    static final class WatchesItself extends Base {
        @Override String watched(List<String> before) {
            return mine;
        }
    }

    @Mutant(value = "creates an entry only the first time", fails = "all", hints = {
            "The client had the lock before, and wants it again. Does it have an entry?",
            "Create a new entry each time lock() is called: the old one is removed."})
    static final class OnlyOnce extends Base {
        private boolean created;

        @Override protected void lock() {
            if (!created) create();
            created = true;
        }
    }

    @Mutant(value = "all clients watch the one that is inside", fails = "few", hints = {
            "Which entry did both clients watch?",
            "Watch the entry just before yours, not the oldest one: then each entry is watched by one client."})
    static final class Herd extends Base {
        @Override String watched(List<String> before) {
            return before.getFirst();
        }
    }

    @Mutant(value = "asks again and again instead of waiting", fails = "few", hints = {
            "How often does your client ask while it waits? Does it have to?",
            "Watch the entry just before yours. gone(…) is called when there is something to do."})
    static final class Impatient extends Base {
        @Override protected void listed(List<String> names) {
            if (mine == null) return;
            if (before(names).isEmpty()) enter(); else watch("nobody");
        }
    }

    @Mutant(value = "remembers only the two before it", fails = "one", hints = {
            "Several clients crashed in this run. How did your client know that no older entry was left?",
            "Any number of those before you may crash. When gone(…) is called, list all entries again."})
    static final class TwoDeep extends Base {
        private List<String> ahead = List.of();

        @Override String watched(List<String> before) {
            ahead = before.subList(Math.max(0, before.size() - 2), before.size() - 1);
            return before.getLast();
        }

        @Override protected void gone(String name) {
            listed(ahead);
        }
    }

    @Mutant(value = "watches the oldest entry once it has been woken", fails = "few", hints = {
            "Which entry did both clients watch, and since when?",
            "If you are woken and it is not your turn, watch the entry that is now just before yours."})
    static final class HerdAfterCrash extends Base {
        private boolean woken;

        @Override String watched(List<String> before) {
            return woken ? before.getFirst() : before.getLast();
        }

        @Override protected void gone(String name) {
            woken = true;
            list();
        }

        @Override protected void lock() {
            woken = false;
            create();
        }
    }

    @Mutant(value = "watches the number before its own, even if that entry is gone", fails = "few", hints = {
            "Look at what your client does between two calls of list(). What does it wait for?",
            "Watch the youngest older entry that is in the list. For an entry that is already gone, gone(…) is called at once."})
    static final class NumberBefore extends Base {
        @Override String watched(List<String> before) {
            return String.format(Locale.ROOT, "lock-%06d", Integer.parseInt(mine.substring("lock-".length())) - 1);
        }
    }

    @Mutant(value = "goes in when it has been woken a hundred times", fails = "one", hints = {LONG_WAIT, NO_LIMIT})
    static final class LosesPatience extends Base {
        private int wakes;

        @Override protected void gone(String name) {
            wakes++;
            if (wakes == 100) enter(); else list();
        }
    }

    @Mutant(value = "goes in when it has waited for a minute", fails = "one", hints = {LONG_WAIT, NO_LIMIT})
    static final class WaitsAMinute extends Base {
        private Duration since = Duration.ZERO;

        @Override protected void lock() {
            since = now();
            create();
        }

        @Override List<String> before(List<String> names) {
            return now().minus(since).compareTo(seconds(60)) > 0 ? List.of() : super.before(names);
        }
    }

    @Mutant(value = "compares the numbers in the names as objects", fails = "all", hints = {
            "Look at the number in your client's name. Which entry does the client watch?",
            "== between two Integer objects is reliable only up to 127. Compare the names themselves, with compareTo(…)."})
    static final class ComparesBoxes extends Base {
        @SuppressWarnings("NumberEquality")
        @Override List<String> before(List<String> names) {
            return names.stream().filter(name -> name.compareTo(mine) <= 0 && number(name) != number(mine)).sorted().toList();
        }

        private static Integer number(String name) {
            return Integer.valueOf(name.substring("lock-".length()));
        }
    }

    @Mutant(value = "looks only at the hundred oldest entries", fails = "few", hints = {
            "Which entry did both clients watch, and how long was the line?",
            "The line can have any length. Look at all the names, and watch the entry just before yours."})
    static final class HerdInLongLine extends Base {
        @Override List<String> before(List<String> names) {
            return super.before(names).stream().limit(100).toList();
        }
    }

    @Mutant(value = "keeps watching an entry that does not exist while it waits", fails = "few", hints = {
            "Which entry does your client watch again and again? Does that entry exist?",
            "For an entry that is already gone, gone(…) is called immediately. Watch only the entry just before yours."})
    static final class PollsByWatching extends Base {
        private boolean waits;

        @Override protected void listed(List<String> names) {
            super.listed(names);
            boolean waited = waits;
            waits = mine != null && !before(names).isEmpty();
            if (waits && !waited) watch("none");
        }

        @Override protected void gone(String name) {
            if (!name.equals("none")) list();
            else if (waits) watch(name);
        }
    }

    @Right("watches its own entry, too, as it would to notice that its session has ended")
    static final class WatchesOwnToo extends Base {
        private final Set<String> own = new TreeSet<>();

        @Override protected void created(String name) {
            own.add(name);
            watch(name);
            super.created(name);
        }

        @Override protected void gone(String name) {
            if (!own.contains(name)) list();
        }

        @Override String watched(List<String> before) {
            own.remove(before.getLast());                   // its previous entry may still be there, and then it has to wait for that
            return before.getLast();
        }
    }

    @Right("lists the names once, and then watches each older entry in turn")
    static final class ListsOnce extends Base {
        private List<String> ahead = List.of();

        @Override String watched(List<String> before) {
            ahead = before.subList(0, before.size() - 1);
            return before.getLast();
        }

        @Override protected void gone(String name) {
            listed(ahead);
        }
    }
}

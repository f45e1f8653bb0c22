package distsys.exercise.quicksand;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.quicksand.Cart;
import distsys.algo.quicksand.Change;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Keyed;
import distsys.see.Grid;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A shopping cart of which several replicas are changed. Helland and Campbell, "Building on quicksand", 2009, §5 and §6. */
@Asks(id = "55-cart", title = "55 · a cart that bears any order", type = Cart.class, answer = "MyCart",
        explanation = "The cart keeps the operations, not their result. A set of operations does not depend on their order, or on how "
                + "often one of them arrives. The contents are worked out when someone looks.",
        visible = @Runs(seeds = 80, length = 6, nodes = 1), submission = @Runs(seeds = 800, length = 20, nodes = 1))
@Stage(id = "once", title = "Count once", checks = {"retries", "sums", "once"}, shows = "A duplicate changes nothing",
        task = "Write `hear` and `contents`. Count each change once, however often it arrives. Show the items whose counts add up to "
                + "at least 1.",
        calls = "change.id(), change.item(), change.count(): the parts of a change",
        rules = {
            @Rule(value = "Changes with different ids all count", mutant = "LookAlike"),
            @Rule(value = "Only items whose sum is at least 1 are shown", mutant = "ShowsNothing"),
            @Rule(value = "A duplicate counts once", mutant = "AddsAgain"),
            @Rule(value = "That is so even if its item has left the cart", mutant = "TidiesWhenAsked")})
@Stage(id = "meet", title = "Replicas meet", checks = {"staysRemoved", "anyOrder", "meet"}, shows = "The book does not come back",
        task = "Write `known`, which returns every change that another replica may lack. Changes now arrive in any order, so a removal "
                + "may overtake its addition.",
        rules = {
            @Rule(value = "A removal counts even if it arrives early", mutant = "PassesOver"),
            @Rule(value = "Replicas pass on changes, not contents", mutant = "TellsContents"),
            @Rule(value = "They pass on removals too", mutant = "OnlyAdded"),
            @Rule(value = "Every call of known() returns all changes", mutant = "TellsOnce")})
public final class CartExercise implements Exercise {

    private static final List<String> ITEMS = List.of("book", "lamp", "tea");
    private static final Change BOOK = new Change("ann-1", "book", 1), LAMP = new Change("ann-2", "lamp", 1),
            NO_BOOK = new Change("ann-3", "book", -1);
    /** More changes than a replica is likely to keep if it keeps only the recent ones, and more items than a real cart has. */
    private static final int MANY = 2_100, MANY_ITEMS = 300;
    /** Stories up to this length are passed on after every change; longer ones would take time, and show no more. */
    private static final int SHORT = 6;
    /** Pairs of different names that share their hash code, their letters, their number or their beginning. */
    private static final List<List<String>> ALIKE = List.of(List.of("Aa", "BB"), List.of("tea", "Tea"), List.of("ann-1", "bob-1"),
            List.of("ann-1", "ann-10"), List.of("ann-1", "ann-01"), List.of("ab", "ba"),
            List.of("a-name-that-is-longer-than-most-others-1", "a-name-that-is-longer-than-most-others-2"));

    /** Enough for a cart that goes through all its changes whenever it hears one. */
    @Override public long steps(Scope scope) {
        return Exercise.super.steps(scope) + 20L * MANY * MANY;
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Changes with different ids are different changes, even if they look alike", mutant = "LookAlike"),
            @Rule(value = "They are different even if their ids have the same hash code", mutant = "KeepsHashes"),
            @Rule(value = "A quantity may be as large as an int", mutant = "SumsInShort"),
            @Rule(value = "An item is in the cart if the sum of its counts is at least 1", mutant = "ShowsNothing"),
            @Rule(value = "contents() changes nothing", mutant = "AddsWhenAsked")},
            hints = {
                "Add up the changes in the report by hand, item by item. Where does contents() differ?",
                "Changes with different ids all count. An item is in the cart if its counts add up to at least 1.",
                "Store each change under its id. In contents(), sum the counts by item in a new map, and then drop the sums below 1."})
    @DisplayName("A single replica shows what was put in and not taken out")
    void sums(Trials<Cart> trials) {
        trials.andOnce(CartExercise::unusual).each(trial -> {
            List<Change> story = story(trial, true);
            Cart cart = trial.make();
            for (int i = 0; i < story.size(); i++) {
                cart.hear(story.get(i));
                List<Change> heard = story.subList(0, i + 1);
                compare("The replica heard " + text(heard) + ".", heard, cart.contents());
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A change may arrive more than once, and counts once", mutant = "AddsAgain"),
            @Rule(value = "That is so however many changes have arrived in between", mutant = "RecentIds"),
            @Rule(value = "That is so even if its item has left the cart in between", mutant = "TidiesWhenAsked")},
            hints = {
                "Add up the changes in the report, counting each id once. What does hear(…) do with an id that it already has?",
                "Hearing a change must be idempotent. A duplicate may come at any time, even after its item has left the cart.",
                "Keep every change for good, in a map by id. Let contents() compute the positive sums afresh from that map, without "
                        + "changing it."})
    @DisplayName("A change counts once, however often it arrives")
    void once(Trials<Cart> trials) {
        trials.andOnce(CartExercise::muchLater).each(trial -> {
            List<Change> story = story(trial, true);
            var heard = new ArrayList<Change>();
            Keyed draws = trial.draws(2);
            for (int i = 0; i < story.size(); i++) {
                heard.add(story.get(i));
                if (draws.nextInt(2) == 0) heard.add(again(story.get(draws.nextInt(i + 1))));
            }
            Cart cart = trial.make();
            if (heard.size() > story.size()) trial.saw("a change that comes twice");
            for (int i = 0; i < heard.size(); i++) {
                cart.hear(heard.get(i));
                // A cart that tidies up when it is asked may no longer recognise a duplicate.
                List<Change> soFar = heard.subList(0, i + 1);
                compare("The replica heard " + text(soFar) + ". contents() was called after each change.",
                        soFar.stream().distinct().toList(), cart.contents());
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Changes arrive in any order: a piece may be taken out before it was put in", mutant = "PassesOver"),
            @Rule(value = "More may be taken out than is there, and that counts, too", mutant = "CutsOff"),
            @Rule(value = "A negative sum still counts after a call of contents()", mutant = "PrunesWhenAsked")},
            hints = {
                "Follow the sum of the wrong item, change by change. Where does your cart first depart from it?",
                "A removal may arrive before its addition. A negative sum is hidden, but it still counts.",
                "Let hear(…) store every change unconditionally. In contents(), add them all up in a new map, and drop the sums below 1 "
                        + "only at the end."})
    @DisplayName("In whatever order the changes arrive, the contents are the same")
    void anyOrder(Trials<Cart> trials) {
        trials.each(trial -> {
            List<Change> story = story(trial, false);
            List<Change> shuffled = trial.draws(3).shuffled(story);
            if (!shuffled.equals(story)) trial.saw("another order");
            Cart cart = trial.make();
            for (int i = 0; i < shuffled.size(); i++) {
                cart.hear(shuffled.get(i));
                // A look in between must leave no trace, even while a sum is negative.
                List<Change> heard = shuffled.subList(0, i + 1);
                compare("The replica heard " + text(heard) + ". contents() was called after each change.", heard, cart.contents());
            }
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "known() has everything that another replica must hear, not only the contents", mutant = "TellsContents"),
            @Rule(value = "It has what was heard since the last call, too", mutant = "TellsOldNews"),
            @Rule(value = "It has what was taken out, too", mutant = "OnlyAdded"),
            @Rule(value = "It has the old changes, too, however many there are", mutant = "TellsRecent"),
            @Rule(value = "It has all of it each time: there are several other replicas", mutant = "TellsOnce")},
            hints = {
                "Compare what each replica heard with what its known() returns. What does the other replica make of that list?",
                "Replicas exchange changes, not totals. The original ids let the receiver count each change once.",
                "On every call, known() returns all changes ever heard, removals included. hear(…) stores them by id, and contents() "
                        + "shows their positive sums."})
    @DisplayName("Replicas that tell each other what they know have the same contents")
    void meet(Trials<Cart> trials) {
        trials.andOnce(CartExercise::tellsMany).each(trial -> {
            List<Change> story = story(trial, false);
            Keyed draws = trial.draws(4);
            var replicas = List.of(trial.make(), trial.make(), trial.make());
            var heard = List.of(new ArrayList<Change>(), new ArrayList<Change>());
            replicas.get(1).known();                                        // an early call must not fix what later calls return
            for (Change change : story) {
                int at = draws.nextInt(2);
                heard.get(at).add(change);
                replicas.get(at).hear(change);
            }
            for (int[] way : new int[][] {{0, 1}, {0, 2}, {1, 2}, {1, 0}}) tell(replicas.get(way[0]), replicas.get(way[1]));
            trial.saw("replicas that meet");
            String what = "Replica 1 heard " + text(heard.get(0)) + "; replica 2, after a first call of known(), heard "
                    + text(heard.get(1)) + ". Then replica 1 told both others what it knows, and so did replica 2. This is replica ";
            for (int i = 0; i < 3; i++) compare(what + (i + 1) + ".", story, replicas.get(i).contents());
            if (story.size() <= SHORT) passesOn(trial, story);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the last change. Had the cart heard its id before, and what should the sum of its item be now?",
            "Each id counts exactly once, even after its item has left the cart. Only sums of at least 1 are shown.",
            "In `hear`, store the change under its id. In `contents`, sum the counts by item in a new map, and drop the sums below 1."})
    @DisplayName("A second lamp counts, but a duplicate does not")
    void retries(Trials<Cart> trials) {
        trials.each(trial -> {
            Cart cart = trial.make();
            var heard = new ArrayList<Change>();
            Grid grid = Grid.of("What your cart showed", "after each change").heads("it hears", List.of("contents"));
            for (Change change : List.of(BOOK, LAMP, LAMP, NO_BOOK, BOOK, new Change("ann-4", "lamp", 1),
                    new Change("bob-1", "book", -1))) {
                String step = text(List.of(change)) + (heard.contains(change) ? " again" : "");
                heard.add(change);
                cart.hear(again(change));
                Map<String, Integer> contents = cart.contents();
                compare("The replica heard " + text(heard) + ".", heard.stream().distinct().toList(), contents);
                grid = grid.row(step, List.of(cell(contents)));
            }
            Grid picture = grid;
            trial.illustrate(() -> picture);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at what `known` returned. Can the other replica tell from it what was removed, and what it has already counted?",
            "Replicas exchange the changes themselves, with their original ids, removals included.",
            "Return a list of all stored changes from `known`, on every call."})
    @DisplayName("A book that one replica removed does not come back")
    void staysRemoved(Trials<Cart> trials) {
        trials.each(trial -> {
            Cart phone = trial.make(), laptop = trial.make();
            List.of(BOOK, NO_BOOK).forEach(phone::hear);
            List.of(BOOK, LAMP).forEach(laptop::hear);
            Grid apart = Grid.of("What your replicas showed", "both began with a book").heads("step", List.of("replica 1", "replica 2"))
                    .row("1 removes the book, and 2 adds a lamp", List.of(cell(phone.contents()), cell(laptop.contents())));
            String what = "Both replicas had a book. Replica 1 removed it, and replica 2 added a lamp. Then ";
            List<Change> all = List.of(BOOK, NO_BOOK, LAMP);
            what += "replica 1 passed on its known(): " + text(tell(phone, laptop)) + ". ";
            compare(what + "This is replica 2.", all, laptop.contents());
            what += "Replica 2 passed back " + text(tell(laptop, phone)) + ". ";
            compare(what + "This is replica 1.", all, phone.contents());
            Grid merged = apart.row("they exchange their changes", List.of(cell(phone.contents()), cell(laptop.contents())));
            trial.illustrate(() -> merged);
        });
    }

    private static Grid.Cell cell(Map<String, Integer> contents) {
        if (contents == null || contents.isEmpty()) return Grid.Cell.of("empty");
        return Grid.Cell.of(contents.entrySet().stream().map(e -> e.getValue() + " × " + e.getKey()).sorted()
                .collect(Collectors.joining(", ")));
    }

    /** Returns what was passed on. */
    private static List<Change> tell(Cart from, Cart to) {
        List<Change> known = from.known();
        if (known == null) {
            throw broken("nothing-known", "Nothing is known.", "known() returned null; an empty list says that there is nothing.");
        }
        var told = new ArrayList<>(known);
        for (Change change : told) to.hear(change);
        return told;
    }

    /** The new replica has some of the changes already, so it shows if the first one leaves out changes that cancel each other. */
    private static void passesOn(Trial<Cart> trial, List<Change> story) {
        Keyed draws = trial.draws(5);
        Cart first = trial.make();
        for (int i = 0; i < story.size(); i++) {
            first.hear(story.get(i));
            Change own = story.get(draws.nextInt(i + 1));
            Cart second = trial.make();
            second.hear(own);
            tell(first, second);
            List<Change> heard = story.subList(0, i + 1);
            compare("Replica 1 heard " + text(heard) + ", and known() was called after each change. Replica 2 heard " + text(List.of(own))
                    + ", and then what replica 1 knows. This is replica 2.", heard, second.contents());
        }
    }

    /** Names that are easy to confuse, and counts at the ends of their range. */
    private static void unusual(Trial<Cart> trial) {
        var stories = new ArrayList<List<Change>>();
        stories.add(List.of());
        for (List<String> names : ALIKE) {
            stories.add(List.of(new Change(names.get(0), "tea", 1), new Change(names.get(1), "tea", 1)));
            stories.add(List.of(new Change("ann-1", names.get(0), 1), new Change("ann-2", names.get(1), 2)));
        }
        stories.add(List.of(new Change("ann-1", "tea", 0), new Change("ann-2", "lamp", 1), new Change("ann-3", "lamp", 0)));
        stories.add(List.of(new Change("ann-1", "tea", 1 << 30), new Change("ann-2", "tea", (1 << 30) - 1)));
        stories.add(List.of(new Change("ann-1", "tea", Integer.MAX_VALUE), new Change("ann-2", "tea", 1 - Integer.MAX_VALUE)));
        for (List<Change> story : stories) {
            Cart cart = trial.make();
            story.forEach(cart::hear);
            compare("The replica heard " + text(story) + ".", story, cart.contents());
        }
    }

    private static void muchLater(Trial<Cart> trial) {
        List<Change> story = longStory(trial);
        Cart cart = trial.make();
        story.forEach(cart::hear);
        compareMany("The replica heard " + Plural.of(MANY, "change") + ".", story, cart.contents());
        for (Change change : story) cart.hear(again(change));
        compareMany("The replica heard " + Plural.of(MANY, "change") + ", and then each of them again.", story, cart.contents());
    }

    private static void tellsMany(Trial<Cart> trial) {
        List<Change> story = longStory(trial);
        Cart first = trial.make(), second = trial.make();
        story.forEach(first::hear);
        // Changes that were folded into one would be counted twice by a replica that has some of them already.
        for (int i = 0; i < MANY; i += 7) second.hear(story.get(i));
        tell(first, second);
        compareMany("Replica 1 heard " + Plural.of(MANY, "change") + ", and replica 2 some of them. Then replica 1 told replica 2 what "
                + "it knows. This is replica 2.", story, second.contents());
    }

    /** Half of the changes are to one item, for a cart that limits what it keeps per item. */
    private static List<Change> longStory(Trial<Cart> trial) {
        Keyed draws = trial.draws(13);
        var story = new ArrayList<Change>();
        for (int i = 0; i < MANY; i++) {
            String item = i % 2 == 0 ? "tea" : "book " + draws.nextInt(MANY_ITEMS);
            story.add(new Change("ann-" + i, item, draws.chance(0.3) ? -1 - draws.nextInt(3) : 1 + draws.nextInt(5)));
        }
        return draws.shuffled(story);
    }

    /** Changes in the order in which they were made. If {@code careful}, nothing is taken out that is not there. */
    private static List<Change> story(Trial<Cart> trial, boolean careful) {
        Keyed draws = trial.draws(careful ? 11 : 12);
        var story = new ArrayList<Change>();
        var in = new TreeMap<String, Integer>();
        int many = draws.pick(List.of(2, 2, 1_000));
        for (int i = 0; i < trial.length(); i++) {
            String item = draws.pick(ITEMS);
            int has = careful ? in.getOrDefault(item, 0) : many;
            int count = has > 0 && draws.nextInt(2) == 0 ? -1 - draws.nextInt(has) : 1 + draws.nextInt(many);
            in.merge(item, count, Integer::sum);
            story.add(new Change((draws.nextInt(2) == 0 ? "ann-" : "bob-") + (trial.length() - i), item, count));
        }
        return story;
    }

    /** An equal change that is another object, down to its strings, as it is when it has travelled. */
    private static Change again(Change change) {
        return new Change(new String(change.id()), new String(change.item()), change.count());
    }

    private static String text(List<Change> changes) {
        return changes.isEmpty() ? "nothing" : changes.stream().map(c -> c.id() + " (" + (c.count() > 0 ? "+" : "−") + Math.abs(c.count())
                + " " + c.item() + ")").collect(Collectors.joining(", "));
    }

    private static Map<String, Integer> sum(List<Change> all) {
        var sums = new TreeMap<String, Integer>();
        for (Change change : all) sums.merge(change.item(), change.count(), Integer::sum);
        sums.values().removeIf(count -> count < 1);
        return sums;
    }

    /** Names one wrong item, where the whole cart would fill a page. */
    private static void compareMany(String what, List<Change> all, Map<String, Integer> contents) {
        if (contents != null) {
            sum(all).forEach((item, count) -> {
                if (count.equals(contents.get(item))) return;
                throw broken("contents-wrong", "The contents are wrong.",
                        what).expected(count + " × " + item, contents.getOrDefault(item, 0) + " × " + item);
            });
        }
        compare(what, all, contents);
    }

    private static void compare(String what, List<Change> all, Map<String, Integer> contents) {
        Map<String, Integer> expected = sum(all);
        if (!expected.equals(contents)) throw broken("contents-wrong", "The contents are wrong.", what).expected(expected, contents);
    }
}

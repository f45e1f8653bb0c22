package distsys.exercise.editing;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.editing.SharedText;
import distsys.algo.editing.SharedText.Edit;
import distsys.exercise.editing.Team.Network;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Keyed;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A text CRDT on top of causal delivery. Only the texts are judged, so any algorithm that keeps the promises will do. */
@Asks(id = "55b-shared-text", title = "55b · a text that several people edit", type = SharedText.class, constructor = String.class,
        answer = "MyText",
        explanation = "The two layers share the work. Causal delivery applies each edit once, and after everything that its author had "
                + "seen. Permanent ids make the remaining edits, the concurrent ones, commute. So no copy ever has to ask another.",
        visible = @Runs(seeds = 42, length = 7, nodes = {2, 3, 4}), submission = @Runs(seeds = 180, length = 10, nodes = {2, 3, 4}))
@Stage(id = "one-author", title = "One author", seeds = 12, checks = {"alone"},
        task = "One person types, and edits arrive in order. `insert` and `delete` create an edit, apply it and return it; "
                + "`receive` just applies it. In `apply`, put a new character directly after its parent, or mark the target as "
                + "deleted.",
        calls = {"new Insert(me, applied, id, parent, \"\" + character): the parent is the visible character to the left, or "
                        + "Id.START",
                "new Id(time + 1, me): a new id, provided that apply keeps time up to date",
                "new Delete(me, applied, target): deletes the character with that id",
                "visible().get(position).id(): the id of the character at a position"})
@Stage(id = "concurrent", title = "Concurrent edits", seeds = 42, checks = {"samePlace", "converges", "words"},
        task = "Several people now type at the same place. Starting after its parent, a new character skips greater ids until it "
                + "meets a smaller one. Your own ids must be greater than all that you have applied.",
        calls = {"a.compareTo(b) > 0: whether id a is greater than id b"})
@Stage(id = "causal", title = "Causal delivery", seeds = 42, checks = {"causal"},
        task = "Edits now arrive in any order. Count each author's edits in `applied`, including your own. Hold an edit back "
                + "until your counts have reached all those in its `seen()`. Applying one edit can release others.",
        calls = {"edit.seen(): how many of each person's edits its author had applied; a missing name means 0",
                "applied.merge(edit.author(), 1, Integer::sum): counts an edit"})
@Stage(id = "duplicates", title = "Duplicates", seeds = 12, checks = {"duplicates"},
        task = "An edit may arrive twice, even while the original is held back. Apply it only if it is its author's next edit, "
                + "and drop it if you have already applied it.",
        calls = {"edit.seen().getOrDefault(edit.author(), 0): how many edits its author had made before it"})
public final class SharedTextExercise implements Exercise {

    /** The most edits that the exercise's text promises. */
    private static final int MANY = 300;

    /** Enough for a copy that builds its text from all messages at every call. */
    @Override public long steps(Scope scope) {
        return Exercise.super.steps(scope) + 10L * MANY * MANY * MANY;
    }

    /** Ann makes edits at random places, with few different characters. */
    private static List<Edit> write(Copy ann, int count, Keyed draws) {
        var edits = new ArrayList<Edit>();
        for (int i = 0; i < count; i++) {
            int length = ann.text().length();
            if (length > 0 && draws.chance(0.25)) edits.add(ann.delete(draws.nextInt(length), ""));
            else edits.add(ann.insert(draws.nextInt(length + 1), "aab é".charAt(draws.nextInt(5)), ""));
        }
        return edits;
    }

    private static void expect(String text, Copy copy, String story) {
        if (text.equals(copy.text())) return;
        throw broken("copy-shows-wrong-text", "A copy shows the wrong text.",
                story + " " + copy.name + "'s copy shows \"" + copy.text() + "\".")
                .expected(text, copy.text());
    }

    private static Team play(Trial<SharedText> trial, Network network) {
        Team team = Team.after(trial, network, 2 * trial.length() + 1);
        team.join();
        team.settle(network, trial.draws(4));
        trial.illustrate(team.screens::picture);
        return team;
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Positions count only the characters that are shown", mutant = "CountsTombstones"),
            @Rule(value = "Equal characters are different characters", mutant = "DeletesByCharacter"),
            @Rule(value = "A message means the same at another copy", mutant = "ParentByPosition")},
            hints = {
                "Compare the two texts. Is the author's own copy wrong, or the one that received the edits?",
                "Positions count only visible characters. An edit names characters by id, and both its author and its receivers apply "
                        + "it.",
                "Look positions up in visible(): the parent is the character before, or Id.START. Give an insertion a time above all "
                        + "that you know. In apply(…), put it after its parent, or add a deletion's target to deleted."})
    @DisplayName("One person's edits work as on a string, and a copy that receives them in order shows the same")
    void alone(Trials<SharedText> trials) {
        trials.each(trial -> {
            Copy ann = new Copy(trial, "Ann"), bob = new Copy(trial, "Bob");
            List<Edit> edits = write(ann, 2 * trial.length() + trial.size(), trial.draws(5));
            var screens = new Screens();
            screens.add(ann, "makes " + edits.size() + " edits");
            trial.illustrate(screens::picture);
            for (int i = 0; i < edits.size(); i++) {
                bob.receive(edits.get(i));
                screens.add(bob, "receives edit " + (i + 1));
            }
            expect(ann.text(), bob, "Ann made " + edits.size() + " edits, and Bob received them in order.");
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "Concurrent insertions at one place have the same order everywhere", mutant = "TiesByArrival"),
            @Rule(value = "That is so even if their times are equal", mutant = "ComparesTimesOnly"),
            @Rule(value = "An insertion keeps its place even if its neighbour is deleted concurrently", mutant = "NoTombstones"),
            @Rule(value = "A person's own edit lands at its position, even among the characters of others", mutant = "CountsOwnEdits"),
            @Rule(value = "Two deletions of one character delete only that character", mutant = "Toggles")},
            hints = {
                "Find the first character that is out of place. What are its id and its parent, and which edits were concurrent?",
                "Insertions after one parent are ordered by id, greatest first, whenever they arrive. Deleted characters stay as "
                        + "tombstones.",
                "In apply(…), start just after the parent in all, and skip every greater id, using compareTo. Raise time to each "
                        + "inserted id's time, and use time + 1 for your own."})
    @DisplayName("When concurrent edits arrive in causal order, all copies show the same characters in the same order")
    void converges(Trials<SharedText> trials) {
        trials.andOnce(trial -> {
            Copy ann = new Copy(trial, "Ann"), bob = new Copy(trial, "Bob");
            Edit hers = ann.insert(0, 'a', ""), his = bob.insert(0, 'a', "");
            ann.receive(his);
            bob.receive(hers);
            for (Copy copy : List.of(ann, bob)) expect("aa", copy, "Ann and Bob each typed an a, and then received the other's.");
        }).each(trial -> {
            if (trial.length() == 1) nextToADeletion(trial);
            play(trial, Network.CAUSAL);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Both first characters have the same parent. Where does `apply` put the one that arrives second?",
            "Insertions after one parent are ordered by id, greatest first, whenever they arrive.",
            "Start just after the parent, and skip every greater id. Give your own insertions a time above all that you have applied."})
    @DisplayName("Two people who type at the same place end up with the same text")
    void samePlace(Trials<SharedText> trials) {
        trials.each(trial -> {
            var team = new Team(trial, 2);
            trial.illustrate(team.screens::picture);
            for (int who = 0; who < 2; who++) {
                team.insert(who, 0);
                team.insert(who, 1);
            }
            team.settle(Network.CAUSAL, trial.draws(12));
        });
    }

    /** Bob deletes a character, while Ann types after it and then deletes it too. Random runs get there only after many steps. */
    private static void nextToADeletion(Trial<SharedText> trial) {
        var team = new Team(trial, 2);
        team.insert(0, 0);
        team.insert(0, 1);
        team.settle(Network.CAUSAL, trial.draws(10));
        team.delete(0, 1);
        team.insert(1, 2);
        team.delete(1, 1);
        team.settle(Network.CAUSAL, trial.draws(11));
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1, rules = @Rule(value = "Words typed at one place stay in one piece", mutant = "SkipsSiblings"),
            hints = {
                "Write down the id and the parent of each letter of the words. Where did your code put each first letter?",
                "Each letter is a child of the one before, and has a greater id. To pass a sibling, an insertion must pass its "
                        + "descendants, too.",
                "From just after the parent, skip characters for as long as their id is greater than the new one, whatever their parent "
                        + "is."})
    @DisplayName("Words that are typed concurrently at the same place do not interleave")
    void words(Trials<SharedText> trials) {
        trials.each(trial -> {
            Keyed draws = trial.draws(6);
            Team team = Team.after(trial, Network.CAUSAL, trial.length() - 1);
            int position = draws.nextInt(team.text(0).length() + 1);
            var words = new ArrayList<String>();
            for (int who = 0; who < trial.size(); who++) {
                var word = new StringBuilder();
                for (int left = 2 + draws.nextInt(3); left > 0; left--) word.append(team.insert(who, position + word.length()));
                words.add(word.toString());
            }
            team.settle(Network.CAUSAL, draws);
            for (String word : words) {
                if (team.text(0).contains(word)) continue;
                throw team.failure("words-interleaved", "Words are interleaved.",
                        "\"" + word + "\" is not in one piece in \"" + team.text(0) + "\".");
            }
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "An edit waits for all that its author had applied", mutant = "FifoOnly"),
            @Rule(value = "That includes edits to other characters", mutant = "WaitsForItsCharacter"),
            @Rule(value = "A deletion waits, too", mutant = "DeletesImmediately"),
            @Rule(value = "An edit is applied as soon as it can be", mutant = "NeverLooksAgain"),
            @Rule(value = "One arrival may release a chain of edits", mutant = "OnePass"),
            @Rule(value = "An edit does not wait for what its author had only received", mutant = "SeenIncludesHeldBack"),
            @Rule(value = "Up to 300 edits may have to wait", mutant = "RoomForAHundred")},
            hints = {
                "At the failing step, compare the seen() of each received edit with this copy's applied. Which edits were ready?",
                "An edit of either kind is ready when this copy has applied all that its author had. Applying one can make others ready.",
                "Send applied with each edit, and count every edit in apply(…). Put arrivals in heldBack, and keep applying any whose "
                        + "seen() counts are all reached, until none is ready."})
    @DisplayName("In any order of arrival, an edit is applied as soon as all that its author had applied has been, and no sooner")
    void causal(Trials<SharedText> trials) {
        trials.andOnce(trial -> {
            everyOrder(trial, List.of());
            Copy ann = new Copy(trial, "Ann"), bob = new Copy(trial, "Bob");
            List<Edit> edits = write(ann, MANY, trial.draws(7));
            edits.subList(1, MANY).reversed().forEach(bob::receive);
            expect("", bob, "Bob received all of Ann's " + MANY + " edits except the first.");
            bob.receive(edits.getFirst());
            expect(ann.text(), bob, "Bob received Ann's " + MANY + " edits in reverse order.");
        }).each(trial -> play(trial, Network.ANY_ORDER));
    }

    /** Bob types a character, Ann deletes it, and Eve and Bob concurrently type after it. Amy receives the four edits in every order. */
    private static void everyOrder(Trial<SharedText> trial, List<Integer> order) {
        if (order.size() < 4) {
            for (int next = 0; next < 4; next++) {
                var longer = new ArrayList<>(order);
                longer.add(next);
                if (!order.contains(next)) everyOrder(trial, longer);
            }
            return;
        }
        var team = new Team(trial, 4);
        team.insert(0, 0);
        team.receive(1, 0);
        team.receive(2, 0);
        team.delete(1, 0);
        team.insert(2, 1);
        team.insert(0, 1);
        order.forEach(number -> team.receive(3, number));
        team.settle(Network.ANY_ORDER, trial.draws(8));
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "A duplicate has no effect", mutant = "AppliesDuplicates"),
            @Rule(value = "That is so even if it arrives while the original is held back", mutant = "HoldsBackTwice"),
            @Rule(value = "It may arrive any time later", mutant = "RemembersAHundred")},
            hints = {
                "Did an edit reach this copy twice? If so, had the first one been applied, or was it still held back?",
                "Each edit is applied exactly once. Its seen() count for its own author says how many of that author's edits came "
                        + "before.",
                "When you take a ready edit out of heldBack, apply it only if that count equals your applied count for its author. "
                        + "Otherwise drop it."})
    @DisplayName("A message that arrives again changes nothing")
    void duplicates(Trials<SharedText> trials) {
        trials.andOnce(trial -> {
            Copy ann = new Copy(trial, "Ann"), bob = new Copy(trial, "Bob");
            List<Edit> edits = write(ann, MANY, trial.draws(9));
            edits.forEach(bob::receive);
            edits.forEach(bob::receive);
            expect(ann.text(), bob, "Bob received Ann's " + MANY + " edits in order, and then all of them again.");
        }).each(trial -> play(trial, Network.DUPLICATING));
    }
}

package distsys.exercise.gossip;

import static distsys.exercise.gossip.Exchanges.endingAt;
import static distsys.exercise.gossip.Exchanges.received;
import static distsys.exercise.gossip.Exchanges.showing;
import static distsys.judge.grade.Violation.broken;
import static java.time.Duration.ofMillis;

import distsys.algo.gossip.Item;
import distsys.algo.gossip.Sync;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.trace.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link AntiEntropyExercise}: short runs with one key and no faults. */
final class AntiEntropyStages {

    static final String KEY = "drink";
    private static final int NODES = 3, ROUNDS = 12;

    /** A message for n0, what it means, and the value that a read must return after it. */
    private record Step(Sync message, String meaning, String value) {}

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Step to the last message that n0 received before the read. Which version did n0 hold before it, and which after it?",
            "`write` must create a newer version than the one that it replaces. `take` must keep whichever item is newer.",
            "In `write`, put an `Item` with the old number plus one (or 1) and `id()`. In `take`, put each item for which "
                    + "`item.isNewerThan(items.get(key))`."})
    @DisplayName("A write or a newer item replaces the value, and an older item does not")
    void keepsNewer(Trials<Node<?>> trials) {
        trials.each(trial -> {
            play(trial, offer("milk", 3, 1, "for a key that it lacked", "milk"), write("tea"),
                    offer("milk", 3, 1, "which the write of tea had replaced", "tea"));
            play(trial, write("tea"), write("coffee"));
            play(trial, offer("milk", 3, 1, "for a key that it lacked", "milk"),
                    offer("tea", 3, 2, "which beats number 3 by n1", "tea"), offer("milk", 3, 1, "which loses to number 3 by n2", "tea"),
                    offer("coffee", 4, 1, "which beats number 3 by n2", "coffee"));
            var item = new Item("tea", 1, NodeId.of(1));
            var several = new Sync.Items(new TreeMap<>(Map.of("crop", item, KEY, item, "meal", item)), List.of());
            play(trial, new Step(several, "n0 received three new items in one message.", "tea"));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the item that each write stores. What are its number and its writer?",
            "Every write counts, even a deletion or one that leaves the value as it is. A death certificate has a number, too.",
            "In `write`, always put an `Item` with the old number plus one (or 1) and `id()`, even if the value is null."})
    @DisplayName("Every write gets the next number, and this node as its writer")
    void numbersWrites(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Step old = offer("milk", 3, 2, "for a key that it lacked", "milk");
            play(trial, old, write("tea"), offer("coffee", 4, 1, "which beats a write with number 4 by n0", "coffee"));
            play(trial, old, write(null), offer("milk", 3, 2, "which had been deleted", null));
            for (String first : new String[] {"tea", null}) {
                play(trial, write(first), write("tea"), offer("milk", 1, 1, "which loses to a second write, with number 2", "tea"));
            }
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Follow a node that lacks the value. Does it send a `Digest`, and what does a node that has the value reply?",
            "`call` sends a digest even if it is empty. `compare` must also send the items whose keys the digest does not name.",
            "In `compare`, loop over your own `items`. Collect each whose key is not in `theirs`, or whose version is greater than "
                    + "the one there, and send them to `from` in `Items`."})
    @DisplayName("A value that is written at one node reaches the others")
    void spreads(Trials<Node<?>> trials) {
        trials.each(trial -> {
            var questions = new ArrayList<>(List.of(new Question(ofMillis(0), 0, new Sync.Write(KEY, "tea"))));
            for (int node = 0; node < NODES; node++) questions.add(new Question(ofMillis(ROUNDS * 1_000 + 500), node, new Sync.Read(KEY)));
            Interview run = run(trial, questions);
            for (Question read : questions.subList(1, questions.size())) {
                expect(run, read, "tea", "value-not-spread", "The value does not spread.",
                        "A client wrote tea at n0, and " + ROUNDS + " rounds passed.");
            }
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Did n0 keep all the items that it received? If so, compare them with the digest, and with what n0 sent.",
            "A death certificate is an item like any other, so a node keeps it even for a key that it has never seen. An item is sent "
                    + "only if it is newer, or if the digest lacks its key.",
            "In `take`, keep every newer item, even if its value is null and its key is new. In `call`, send only a `Digest` of all "
                    + "`items`. In `compare`, collect each item whose key is not in `theirs`, or whose version is strictly greater."})
    @DisplayName("A digest names every item, and the reply has exactly those that the caller needs")
    void replies(Trials<Node<?>> trials) {
        trials.each(Drill::replies);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow one node for a few rounds. Whom does it call?",
            "Each round needs one new random choice among all the other nodes.",
            "In `call`, send one `Digest` to `anyPeer()`."})
    @DisplayName("In each round, a node calls one random peer")
    void callsAtRandom(Trials<Node<?>> trials) {
        trials.each(Drill::callsAtRandom);
    }

    @Property(kind = Kind.BUDGET, points = 0, hints = {
            "What does `take` send if `wanted` is empty?",
            "An exchange ends when neither node needs anything more.",
            "In `take`, reply only if you have collected at least one wanted item."})
    @DisplayName("Items is never sent with both parts empty")
    void endsExchange(Trials<Node<?>> trials) {
        trials.each(Drill::endsExchange);
    }

    private static Step write(String value) {
        return new Step(new Sync.Write(KEY, value), "A client wrote " + value + " at n0.", value);
    }

    private static Step offer(String value, int number, int by, String remark, String kept) {
        var items = new TreeMap<>(Map.of(KEY, new Item(value, number, NodeId.of(by))));
        return new Step(new Sync.Items(items, List.of()), "n0 received " + value + ", number " + number + " by n" + by + ", " + remark
                + ".", kept);
    }

    /** Ends before the first round, because {@code call} is written only in the second stage. */
    private static void play(Trial<Node<?>> trial, Step... steps) {
        var questions = new ArrayList<Question>();
        for (int i = 0; i < steps.length; i++) {
            questions.add(new Question(ofMillis(100L * i), 0, steps[i].message()));
            questions.add(new Question(ofMillis(100L * i + 50), 0, new Sync.Read(KEY)));
        }
        Interview run = run(trial, questions);
        for (int i = 0; i < steps.length; i++) {
            expect(run, questions.get(2 * i + 1), steps[i].value(), "node-keeps-wrong-value", "Your node keeps the wrong value.",
                    steps[i].meaning());
        }
    }

    private static Interview run(Trial<Node<?>> trial, List<Question> questions) {
        var run = new Interview(trial, NODES, trial.settings().withLatency(Distribution.constant(ofMillis(10)))
                .withUntil(questions.getLast().at().plusMillis(50)), questions);
        if (run.isEndless()) throw Town.cutShort(run.trace());
        return run;
    }

    private static void expect(Interview run, Question read, String value, String id, String headline, String before) {
        String detail = before + " Then a read at n" + read.node();
        for (Answer answer : run.answers()) {
            if (answer.from().index() != read.node() || answer.heard() == null || answer.heard().time() < read.at().toNanos()) continue;
            if (!(answer.said() instanceof Sync.Answer(Object got))) continue;
            if (Objects.equals(value, got)) return;
            var wrong = broken(id, headline, detail + " returned " + got + ".").expected(value, got).upTo(run.trace(), answer.heard());
            throw explained(wrong, read.node(), before);
        }
        throw broken("read-not-answered", "A read is not answered.", detail + " got no Answer.").in(run.trace())
                .expected(value, "no Answer").overdue(read.at().toNanos(), run.trace().end(), "the read got no Answer");
    }

    private static Violation explained(Violation wrong, int reader, String before) {
        Predicate<Event> updates = received(0, "Write").or(received(reader, "Items"));
        Event read = Find.last(wrong.trace(), received(reader, "Read"));
        Violation told = showing(showing(wrong, updates, 4, ""), received(0, "Digest"), 2, "")
                .because(Find.last(wrong.trace(), updates), before);
        return endingAt(told, e -> e.equals(read), "This read should have returned " + wrong.expected() + ".");
    }
}

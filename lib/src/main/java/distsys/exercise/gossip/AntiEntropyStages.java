package distsys.exercise.gossip;

import static distsys.judge.grade.Violation.broken;
import static java.time.Duration.ofMillis;

import distsys.algo.gossip.Item;
import distsys.algo.gossip.Sync;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
                expect(run, read, "tea", "The value does not spread.", "A client wrote tea at n0, and " + ROUNDS + " rounds passed.");
            }
        });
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
            expect(run, questions.get(2 * i + 1), steps[i].value(), "Your node keeps the wrong value.", steps[i].meaning());
        }
    }

    private static Interview run(Trial<Node<?>> trial, List<Question> questions) {
        var run = new Interview(trial, NODES, trial.settings().withLatency(Distribution.constant(ofMillis(10)))
                .withUntil(questions.getLast().at().plusMillis(50)), questions);
        if (run.isEndless()) throw Town.cutShort(run.trace());
        return run;
    }

    private static void expect(Interview run, Question read, String value, String headline, String before) {
        String detail = before + " Then a read at n" + read.node();
        for (Answer answer : run.answers()) {
            if (answer.from().index() != read.node() || answer.heard() == null || answer.heard().time() < read.at().toNanos()) continue;
            if (!(answer.said() instanceof Sync.Answer(Object got))) continue;
            if (value.equals(got)) return;
            throw broken(headline, detail + " returned " + got + ".").expected(value, got).upTo(run.trace(), answer.heard());
        }
        throw broken("A read is not answered.", detail + " got no Answer.").in(run.trace());
    }
}

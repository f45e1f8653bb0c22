package distsys.exercise.consistency;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.consistency.Separations;
import distsys.algo.consistency.Story;
import distsys.judge.check.Verdict;
import distsys.judge.check.drawing.HistoryDrawing;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Model;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.trace.History;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write histories that tell eight pairs of models apart.
 *
 * <p>Each history is put on the map: it must keep the one model for certain, and break the other.
 */
@Asks(id = "50-separations", title = "50 · eight separations", type = Separations.class, answer = "MySeparations",
        explanation = "In none of these pairs does the first model include the second, and you have the proof: a history that keeps the "
                + "one and breaks the other. Two to six operations are enough for each of them.",
        visible = @Runs(seeds = 1, length = 1, nodes = 1), submission = @Runs(seeds = 1, length = 1, nodes = 1))
@Stage(id = "real-time", title = "Real time", checks = "serializable", seeds = 1,
        task = "When `keeps` is `serializable`, return a history that is serializable, but not strictly serializable.",
        calls = "modelMap(Story.of(text)): shows which models a history satisfies",
        rules = {
            @Rule(value = "The history is serializable", mutant = "HalfSeen"),
            @Rule(value = "It is not strictly serializable", mutant = "Concurrent")})
@Stage(id = "snapshots", title = "Snapshots", checks = "committed", seeds = 1,
        task = "When `keeps` is `read-committed`, return a history that read committed allows and snapshot isolation forbids.",
        rules = {
            @Rule(value = "Read committed allows the history", mutant = "Aborted"),
            @Rule(value = "Snapshot isolation forbids it", mutant = "AllSeen")})
@Stage(id = "write-skew", title = "Beyond snapshots", checks = "snapshot", seeds = 1,
        task = "When `keeps` is `snapshot-isolation`, return a history that snapshot isolation allows, but that is not serializable.",
        rules = {
            @Rule(value = "Snapshot isolation allows the history", mutant = "LostUpdate"),
            @Rule(value = "It is not serializable", mutant = "InTurn")})
@Stage(id = "orders", title = "Weaker orders", checks = {"pram", "causal", "sequential", "plainOrders"}, seeds = 1,
        task = "Add three histories of single reads and writes, without commas: `pram` but not causal; `causal` but not sequential; "
                + "`sequential` but not linearizable.",
        rules = {
            @Rule(value = "The histories have only single reads and writes", mutant = "CommasInOrders"),
            @Rule(value = "The first keeps PRAM", mutant = "OneWriter"),
            @Rule(value = "It is not causal", mutant = "NoQuestion"),
            @Rule(value = "The second is causal", mutant = "AnswerFirst"),
            @Rule(value = "It is not sequential", mutant = "SameOrder"),
            @Rule(value = "The third is sequential", mutant = "OwnStale"),
            @Rule(value = "It is not linearizable", mutant = "StaleMeanwhile")})
@Stage(id = "sessions", title = "Session guarantees", checks = {"monotonicReads", "readYourWrites", "plainSessions"}, seeds = 1,
        task = "Add two more histories of single reads and writes: one keeps `monotonic-reads` but breaks PRAM, and one keeps "
                + "`read-your-writes` but breaks monotonic reads.",
        rules = {
            @Rule(value = "The histories have only single reads and writes", mutant = "CommasInSessions"),
            @Rule(value = "The first keeps monotonic reads", mutant = "BackOnOneKey"),
            @Rule(value = "It breaks PRAM", mutant = "FirstOnly"),
            @Rule(value = "The second keeps read your writes", mutant = "OwnForgotten"),
            @Rule(value = "It breaks monotonic reads", mutant = "Forth")})
public final class SeparationsExercise implements Exercise {

    /** Operations in a history. */
    private static final int MOST = 40;
    private static final List<Model> OF_TRANSACTIONS = List.of(Model.SERIALIZABLE, Model.SNAPSHOT_ISOLATION, Model.READ_COMMITTED);
    private static final String LOOK = "Try your history for this pair in modelMap(Story.of(…)), with one operation per line, such as "
            + "a: write x 1. What does the map say about each of the two models?";
    private static final String SPLIT = "A comma joins operations into a transaction. In `history`, give each its own line instead.";
    /** A comma inside a list of values joins nothing. */
    private static final Pattern JOINED = Pattern.compile(",\\s*(read|write|append)\\b");

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The history keeps sequential", mutant = "OwnStale"),
            @Rule(value = "It breaks linearizable", mutant = "StaleMeanwhile"),
            @Rule(value = "A history has at most forty operations", mutant = "Long")},
            hints = {
                LOOK,
                "Both models need one order that respects each client's own order. Only linearizability also respects real time between "
                        + "clients.",
                "Let one client write. On the next line, let another client read that key and find nothing."})
    @DisplayName("sequential, not linearizable")
    void sequential(Trials<Separations> trials) {
        judge(trials, Model.SEQUENTIAL, Model.LINEARIZABLE);
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The history keeps causal", mutant = "AnswerFirst"),
            @Rule(value = "It breaks sequential", mutant = "SameOrder")},
            hints = {
                LOOK,
                "Sequential consistency needs one order of all writes. Causal consistency lets readers disagree about writes that don't "
                        + "depend on each other.",
                "Two clients write different values to one key, without reading. Two others each read both values, in opposite orders."})
    @DisplayName("causal, not sequential")
    void causal(Trials<Separations> trials) {
        judge(trials, Model.CAUSAL, Model.SEQUENTIAL);
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The history keeps pram", mutant = "OneWriter"),
            @Rule(value = "It breaks causal", mutant = "NoQuestion")},
            hints = {
                LOOK,
                "PRAM preserves the order of each single client's writes. Causal consistency also orders a write after whatever its "
                        + "client had read.",
                "a writes x. b reads it, then writes y. c sees y, and then finds nothing in x."})
    @DisplayName("PRAM, not causal")
    void pram(Trials<Separations> trials) {
        judge(trials, Model.PRAM, Model.CAUSAL);
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The history keeps monotonic-reads", mutant = "BackOnOneKey"),
            @Rule(value = "It breaks pram", mutant = "FirstOnly")},
            hints = {
                LOOK,
                "Monotonic reads concern one key at a time. PRAM also requires that one client's writes to different keys are seen in "
                        + "order.",
                "a writes x and then y. b sees y, and then finds nothing in x."})
    @DisplayName("monotonic reads, not PRAM")
    void monotonicReads(Trials<Separations> trials) {
        judge(trials, Model.MONOTONIC_READS, Model.PRAM);
    }

    @Order(5)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The history keeps read-your-writes", mutant = "OwnForgotten"),
            @Rule(value = "It breaks monotonic-reads", mutant = "Forth")},
            hints = {
                LOOK,
                "Read your writes promises nothing to a client that never writes. Monotonic reads forbid any reader to go back in time.",
                "One client writes. Another reads that value, and then finds nothing in the same key."})
    @DisplayName("read your writes, not monotonic reads")
    void readYourWrites(Trials<Separations> trials) {
        judge(trials, Model.READ_YOUR_WRITES, Model.MONOTONIC_READS);
    }

    @Order(6)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The history keeps serializable", mutant = "HalfSeen"),
            @Rule(value = "It breaks strict-serializable", mutant = "Concurrent")},
            hints = {
                LOOK,
                "Serializability allows any order of whole transactions. The strict model also requires that order to respect real "
                        + "time.",
                "One client writes a key. On the next line, another client finds nothing in that key."})
    @DisplayName("serializable, not strict serializable")
    void serializable(Trials<Separations> trials) {
        judge(trials, Model.SERIALIZABLE, Model.STRICT_SERIALIZABLE);
    }

    @Order(7)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The history keeps snapshot-isolation", mutant = "LostUpdate"),
            @Rule(value = "It breaks serializable", mutant = "InTurn")},
            hints = {
                LOOK,
                "Snapshot isolation lets two concurrent transactions read the same old snapshot and both commit, if they write "
                        + "different keys.",
                "Build a write skew: each of two concurrent transactions finds nothing in one key, and writes the key that the other "
                        + "has read."})
    @DisplayName("snapshot isolation, not serializable")
    void snapshot(Trials<Separations> trials) {
        judge(trials, Model.SNAPSHOT_ISOLATION, Model.SERIALIZABLE);
    }

    @Order(8)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "The history keeps read-committed", mutant = "Aborted"),
            @Rule(value = "It breaks snapshot-isolation", mutant = "AllSeen")},
            hints = {
                LOOK,
                "Read committed only forbids seeing uncommitted data. A snapshot also holds either all of a transaction's writes or "
                        + "none.",
                "One transaction writes x and y. A concurrent one finds nothing in x, but sees the write to y."})
    @DisplayName("read committed, not snapshot isolation")
    void committed(Trials<Separations> trials) {
        judge(trials, Model.READ_COMMITTED, Model.SNAPSHOT_ISOLATION);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = SPLIT)
    @DisplayName("The three histories have only single reads and writes")
    void plainOrders(Trials<Separations> trials) {
        trials.each(trial -> {
            plain(trial, Model.PRAM, Model.CAUSAL);
            plain(trial, Model.CAUSAL, Model.SEQUENTIAL);
            plain(trial, Model.SEQUENTIAL, Model.LINEARIZABLE);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = SPLIT)
    @DisplayName("The two histories have only single reads and writes")
    void plainSessions(Trials<Separations> trials) {
        trials.each(trial -> {
            plain(trial, Model.MONOTONIC_READS, Model.PRAM);
            plain(trial, Model.READ_YOUR_WRITES, Model.MONOTONIC_READS);
        });
    }

    private static void plain(Trial<Separations> trial, Model keeps, Model breaks) {
        String text = trial.make().history(keeps.word(), breaks.word());
        if (text == null || !JOINED.matcher(text).find()) return;
        throw broken("history-transaction", "The history has a transaction.",
                "The one for " + keeps.word() + " joins operations with a comma.")
                .expected("single reads and writes", "a transaction")
                .becauseOfCall(trial.lastCall(), "A comma joins operations into a transaction.");
    }

    private static void judge(Trials<Separations> trials, Model keeps, Model breaks) {
        trials.each(trial -> {
            String asked = "history(\"" + keeps.word() + "\", \"" + breaks.word() + "\")";
            String text = trial.make().history(keeps.word(), breaks.word());
            if (text == null || text.isBlank()) {
                throw broken("no-history", "There is no history.", asked + " returned " + (text == null ? "null." : "an empty text."));
            }
            ModelMap map = map(asked, text);
            trial.illustrate(() -> HistoryDrawing.of(Story.of(text), OF_TRANSACTIONS.contains(keeps), keeps, breaks));
            String told = asked + " returned “" + text.strip().replaceAll("\\s*\n\\s*", "; ") + "”. ";
            if (map.verdict(keeps) == Verdict.FAIL) {
                throw broken("breaks-model-should-keep", "It breaks the model that it should keep.", told + sentence(map.mark(keeps).why()))
                        .expected(keeps.word() + " kept", "broken")
                        .becauseOfCall(trial.lastCall(), sentence(map.mark(keeps).why()));
            }
            if (map.verdict(breaks) == Verdict.PASS) {
                throw broken("keeps-model-should-break", "It keeps the model that it should break.",
                        told + "Nothing in it breaks " + breaks.word() + ".")
                        .expected(breaks.word() + " broken", "kept")
                        .becauseOfCall(trial.lastCall(), "This history satisfies " + breaks.word() + ".");
            }
            for (Model m : List.of(keeps, breaks)) {
                if (map.verdict(m) != Verdict.UNKNOWN) continue;
                String why = sentence(map.mark(m).why());
                throw broken("proves-nothing", "It proves nothing.", told + why).becauseOfCall(trial.lastCall(), why);
            }
        });
    }

    private static String sentence(String why) {
        return why.endsWith(".") ? why : why + ".";
    }

    private static ModelMap map(String asked, String text) {
        try {
            History history = Story.of(text);
            if (history.size() > MOST) {
                throw broken("too-long", "That is too long.", "The history has " + history.size() + " operations. Six are enough.")
                        .expected("at most " + MOST, history.size());
            }
            return ModelMap.of(history);
        } catch (IllegalArgumentException unreadable) {
            throw broken("history-cannot-read", "The history cannot be read.",
                    "In the result of " + asked + ": " + sentence(unreadable.getMessage()));
        }
    }
}

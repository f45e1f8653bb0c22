package distsys.exercise.kv;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.trace.Event;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part C of lab 60: a store that fits into a snapshot. The Raft paper, §7 and §8. */
@Asks(id = "60-kv-snapshots", title = "60 C · a store in a snapshot", type = Replica.class, answer = "MyStore",
        explanation = "Whatever decides what a command does must be in the snapshot: not only the data, but also the last replies. One "
                + "reply per client is enough, because a client sends the next request only when it has the reply to the last. One "
                + "problem remains: clients that never come back keep their row forever.",
        visible = @Runs(seeds = 8, length = 4, nodes = {3, 5}), submission = @Runs(seeds = 24, length = 8, nodes = {3, 5}))
public final class KvSnapshotsExercise implements Exercise {

    /** By how many characters a disk may grow in 160 requests: longer numbers, and a few entries that are still open. */
    private static final int MORE = 300;

    @Override public Search<?, ?> search() {
        return Search.of(StoreSearch::apart).steps(StoreSearch.STEPS).checking("kept", Claims::onceThoughStale)
                .checking("kept", Claims::served);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 7, rules = {
            @Rule(value = "The snapshot holds the data", mutant = "ForgetsTheData"),
            @Rule(value = "The snapshot says which requests were executed", mutant = "ForgetsWhomItAnswered"),
            @Rule(value = "After restore(…), a repeated Get still gets a value", mutant = "ForgetsTheAnswers"),
            @Rule(value = "A value can be any text", mutant = "JoinsTexts"),
            @Rule(value = "That includes characters that need more than a byte", mutant = "OneBytePerCharacter"),
            @Rule(value = "The snapshot holds the last reply of every client, however many there are", mutant = "AHundredReplies"),
            @Rule(value = "A snapshot does not change any more", mutant = "GivesItsOwnMaps"),
            @Rule(value = "A server that has been away takes over the data of the snapshot", mutant = "RestoresOnce"),
            @Rule(value = "It takes over the last replies, too", mutant = "KeepsOlderAnswers")},
            hints = {
                "Did a server restore a snapshot before the failure? Compare its state with that of one that applied the log.",
                "A snapshot replaces the log, so it must hold all that applied(…) depends on, and must never change afterwards.",
                "In snapshot(), return a record with copies of the data and of every client's last reply. In restore(…), clear both maps "
                        + "and refill them from it."})
    @DisplayName("What was executed before a snapshot is neither lost nor executed again")
    void kept(Trials<Node<?>> trials) {
        trials.ifNever("did your store answer a client").andOnce(KvSnapshotsExercise::crowd).each(trial -> {
            Serving unheard = Snapshots.unheard(trial);
            Claims.once(trial, unheard);
            Claims.served(trial, unheard);
            Claims.once(trial, Snapshots.behind(trial));
            for (Weather weather : List.of(Weather.LATE, Weather.CUT, Weather.CRASH)) {
                Claims.once(trial, Serving.apart(trial, weather, Snapshots.MANY));
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "The store provides a snapshot", mutant = "HasNone"),
            @Rule(value = "The store keeps one reply per client", mutant = "KeepsAllAnswers"),
            @Rule(value = "Reads do not make the snapshot grow either", mutant = "KeepsAllReads"),
            @Rule(value = "The snapshot holds the state, not the commands", mutant = "KeepsAllCommands")},
            hints = {
                "What does your snapshot() return early in the run, and what at the end?",
                "The log can be cut only if there is a snapshot. Its size may depend on the keys and clients, but not on the number of "
                        + "requests.",
                "Return copies of just the current data and one reply per client. Each new reply, for a read as well, replaces the "
                        + "previous one."})
    @DisplayName("The disk does not fill up as the number of requests grows")
    void small(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Serving run = Snapshots.endless(trial);
            List<Event> sizes = run.trace().ofKind(distsys.trace.Kind.LOG).stream().filter(e -> Snapshots.onDisk(e) >= 0).toList();
            if (sizes.isEmpty()) {
                throw broken("no-snapshot", "There is no snapshot.",
                        "Four clients kept sending requests, but snapshot() was never called or returned null.")
                        .in(run.trace());
            }
            // Entries after a snapshot are on the disk, too, and how many there are is chance: the doubt goes to the learner.
            int some = Math.min(sizes.size(), 2 * trial.size());
            int first = sizes.subList(0, some).stream().mapToInt(Snapshots::onDisk).max().orElseThrow();
            Event last = Collections.min(sizes.subList(sizes.size() - some, sizes.size()), Comparator.comparing(Snapshots::onDisk));
            int size = Snapshots.onDisk(last);
            trials.note("Last run: a disk held " + size + " characters near the end; the limit is " + (first + MORE) + ".");
            if (size <= first + MORE) return;
            throw broken("disk-fills-up", "The disk fills up.",
                    "After the first two snapshots, a disk held at most " + first + " characters. Four clients "
                    + "went on writing and reading short values of the same four keys, and now " + last.node() + " has "
                    + size + ".")
                    .expected("at most " + (first + MORE), size).upTo(run.trace(), last);
        });
    }

    private static void crowd(Trial<Node<?>> trial) {
        Serving run = LongRuns.crowd(trial, true);
        Claims.once(trial, run);
        Claims.served(trial, run);
    }
}

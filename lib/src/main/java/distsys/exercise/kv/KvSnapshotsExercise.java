package distsys.exercise.kv;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.trace.Event;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part C of lab 60: a store that fits into a snapshot. The Raft paper, §7 and §8. */
@Asks(id = "60-kv-snapshots", title = "60 C · a store in a snapshot", type = Replica.class, answer = "MyStore",
        explanation = "Whatever decides what a command does must be in the snapshot: not only the data, but also who was answered "
                + "what. One answer for each client is enough, because a client asks for the next thing only when it has heard of "
                + "the last. What is left open here: clients that never come back keep their row for ever.",
        visible = @Runs(seeds = 10, length = 4, nodes = {3, 5}), submission = @Runs(seeds = 50, length = 8, nodes = {3, 5}))
public final class KvSnapshotsExercise implements Exercise {

    /** Characters that a disk may have more after 160 commands than after eight: some keys, some entries that are still open. */
    private static final int MORE = 600;

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 7, hints = {
            "A server goes on from a snapshot, and a client asks once more for something that is in it. How does the server know?",
            "Compare what snapshot() takes with what restore(…) brings back. Is anything missing that decides what the next command "
                    + "does?",
            "What you give away as a snapshot may not change when the next command is carried out."})
    @DisplayName("What was done before a snapshot stays done, and done once")
    void kept(Trials<Node<?>> trials) {
        trials.ifNever("did your store answer a client").each(trial -> {
            Claims.once(trial, Snapshots.unheard(trial));
            for (Weather weather : Weather.values()) Claims.once(trial, Serving.apart(trial, weather, Snapshots.MANY));
        });
    }

    @Order(2)
    @Property(kind = Kind.BUDGET, points = 3, hints = {
            "What grows, your snapshot or the log beside it? On a Raft of your own the log forgets nothing until you override compact(…): "
                    + "lab 46, part D.",
            "How many answers must you keep for a client that does one thing at a time?"})
    @DisplayName("However many requests there were, the disk holds no more than before")
    void small(Trials<Node<?>> trials) {
        trials.ifNever("was your store asked for a snapshot and gave one").each(trial -> {
            Serving run = Snapshots.endless(trial);
            List<Event> sizes = run.trace().events().stream().filter(e -> Snapshots.onDisk(e) >= 0).toList();
            if (sizes.isEmpty()) return;
            trial.acted();
            int first = Snapshots.onDisk(sizes.getFirst());
            for (Event e : sizes) {
                int size = Snapshots.onDisk(e);
                if (size <= first + MORE) continue;
                throw broken("The disk fills up.", "After the first snapshot there were " + first + " characters on it. Then four clients "
                        + "put new values to the same four keys, and now " + e.node() + " has " + size + ".")
                        .expected("at most " + (first + MORE), size).upTo(run.trace(), e);
            }
        });
    }
}

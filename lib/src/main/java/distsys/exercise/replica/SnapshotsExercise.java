package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.trace.Event;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part D of lab 46: a log that does not grow for ever. The Raft paper, §7. */
@Asks(id = "46-raft-snapshots", title = "46 D · a short log", type = Replica.class, answer = "MyRaft",
        explanation = "What a snapshot holds is committed, so nobody will ever ask for it to be changed: the log before it can go. Its "
                + "last index and term stay, for the next entry is compared with them. This is a whole Raft now, but for changes "
                + "of its servers (§6). Lab 60 puts a store on it.",
        visible = @Runs(seeds = 8, length = 2, nodes = {3, 5}), submission = @Runs(seeds = 40, length = 3, nodes = {3, 5}))
public final class SnapshotsExercise implements Exercise {

    /** Characters: a snapshot of forty notes, and more entries behind it than are ever open in these runs. */
    private static final int ROOM = 1_800;

    @Order(1)
    @Property(kind = Kind.BUDGET, points = 3, hints = {
            "compact(index, snapshot) says: everything up to index is in there. What can your log forget, and what must be on disk "
                    + "instead?"})
    @DisplayName("However much was noted, the disk holds a snapshot and little more")
    void bounded(Trials<Node<?>> trials) {
        trials.ifNever("did your servers commit as much as a snapshot takes").each(trial -> {
            Seen run = LogExercise.once(trial, "long", Snapshots::longRun);
            for (Event e : run.trace().events()) {
                int size = Seen.onDisk(e);
                if (size <= ROOM) continue;
                throw Claims.shown("The log grows and grows.", "At " + Claims.at(e) + ", right after " + e.node()
                        + " was given a snapshot, its disk holds "
                        + size + " characters.", run, e).expected("at most " + ROOM, size);
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, hints = {
            "A server is back. Its service has nothing, and its log begins behind the snapshot. Who calls install(…)?",
            "An old snapshot comes late, or twice. Does it bring anything new?",
            "Of the entries behind the snapshot some may stay. Which index has the first one in your list now?"})
    @DisplayName("No command is lost, doubled or out of place, with snapshots, crashes and old messages")
    void inOrder(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : all(trial)) Claims.snapshots(Claims.inOrder(Claims.agree(run)));
        });
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 4, hints = {
            "A follower needs entry 3, and the leader's log begins at 9. What can the leader send instead?",
            "The follower has the snapshot. Which entry does it need next, and how does the leader learn that?",
            "And the second time?"})
    @DisplayName("A server that lacks what all others have forgotten has everything again within 2 s, every time")
    void catchesUp(Trials<Node<?>> trials) {
        trials.each(Snapshots::behind);
    }

    private static List<Seen> all(Trial<Node<?>> trial) {
        return List.of(LogExercise.once(trial, "long", Snapshots::longRun), LogExercise.once(trial, "restart", Snapshots::restart),
                LogExercise.once(trial, "old", Snapshots::old), LogExercise.once(trial, "weather", Crashes::weather),
                LogExercise.once(trial, "nothing behind", Snapshots::nothingBehind));
    }
}

package distsys.exercise.replica;

import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The checks of {@link SnapshotsExercise}'s stages. Their runs need nothing that a later stage adds. */
final class SnapshotsStages {

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Step to the first commit that calls `compact`. Which index does the first entry of the list have after that?",
            "Indexes keep counting, but list positions start again. Of the dropped entries, only the last one's index and term remain, "
                    + "and messages may still refer to earlier ones (rules 16 and 17).",
            "An entry is at position `index - snapshotIndex - 1`, and the last index is `snapshotIndex + log.size()`. In `compact`, "
                    + "read the term first, drop the entries next, and set `snapshotIndex` last. Check every direct use of `log`, and "
                    + "never look up a term below `snapshotIndex`."})
    @DisplayName("Servers go on committing the same notes after a snapshot")
    void compacts(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Play play = Play.calm(trial);
            int leader = play.leader();
            if (leader < 0) return;
            Snapshots.notes(play, Progress.FAR);
            Claims.consistent(Claims.notEndless(play.pass(60).seen()));
            Progress.noted(play, leader, List.of(leader));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare a server's snapshot fields, `commitIndex` and notes before the crash with those after the restart.",
            "The saved log makes sense only with the snapshot's index and term. The service restarts empty, so it needs the snapshot "
                    + "before any later entry (rule 16).",
            "Save all three snapshot fields with the log, and read them back in `begin`. Set `commitIndex` to `snapshotIndex`, and if "
                    + "that is above 0, call `install` with it and the snapshot."})
    @DisplayName("After a restart, servers continue from their snapshots")
    void restores(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            Claims.snapshots(Claims.consistent(LogExercise.once(trial, "restored", Snapshots::restart)));
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "What does the leader send to the lagging server, what does that server reply, and how does `nextIndex` change?",
            "A follower that needs discarded entries gets the snapshot, with the index and term of its last entry. It saves and "
                    + "installs the snapshot, and then acknowledges that index (rules 16 to 18).",
            "Check that `replicate` sends `InstallSnapshot` if `nextIndex <= snapshotIndex`, and that `snapshotTerm` is the entry's "
                    + "term. The follower trims its log, sets all three snapshot fields and `commitIndex`, saves, calls `install`, and "
                    + "replies with a success, as it does for an old snapshot."})
    @DisplayName("A follower that has missed discarded entries catches up")
    void installs(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Play play = Play.calm(trial);
            int leader = play.leader();
            if (leader < 0) return;
            int behind = play.others(leader).getLast();
            Snapshots.notes(play.crash(behind), Progress.FAR);
            Progress.insist(play.pass(60).restart(behind), List.of(behind));
            Claims.snapshots(Claims.consistent(play.seen()));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Go to the last step of the story. Compare the message with the server's fields before and after it.",
            "Keep the index and term of the last entry that the snapshot covers, and all entries after it (rule 16).",
            "`compact` sets `snapshotTerm` to `termAt(index)`, before it drops the entries up to that index."})
    @DisplayName("A snapshot has the term of its last entry")
    void keepsTheTerm(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Rulebook.require(DiskDrills.lateSnapshot(trial).seen(), 16);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the server's log and snapshot fields before the crash with those after the restart.",
            "The snapshot, its index and its term are saved in one write with the shortened log, and all are read back "
                    + "(rules 14 and 16).",
            "`compact` calls `save` once, at its end. `begin` restores `snapshotTerm` as well as `snapshotIndex` and "
                    + "`snapshot`."})
    @DisplayName("A crash loses neither a snapshot's term nor its entries")
    void restoresAll(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Play play = DiskDrills.lateSnapshot(trial);
            play.others().forEach(play::reboot);
            Rulebook.require(play.pass(5).seen(), 16);
            Claims.agree(Snapshots.interrupted(trial));
        });
    }
}

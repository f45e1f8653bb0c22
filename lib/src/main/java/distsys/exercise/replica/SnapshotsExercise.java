package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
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
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "compact(…) removes from the disk what the snapshot contains", mutant = "KeepsBoth")})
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
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "It keeps the entries after the snapshot", mutant = "ForgetsTooMuch"),
            @Rule(value = "The term of the snapshot's last entry survives a crash", mutant = "KeepsNoTerm"),
            @Rule(value = "A crash inside compact(…) loses nothing", mutant = "ShortensFirst"),
            @Rule(value = "After a restart the service continues from the snapshot", mutant = "LeavesTheServiceEmpty"),
            @Rule(value = "An old snapshot changes nothing", mutant = "TakesOldSnapshots"),
            @Rule(value = "A follower keeps the entries after a snapshot that matches its log", mutant = "DropsWhatFollows"),
            @Rule(value = "That holds even if entries travel only with heartbeats", mutant = "DropsBatchesThatFollow"),
            @Rule(value = "Entries that conflict with a snapshot are not committed", mutant = "TrustsItsOwnEntries"),
            @Rule(value = "A follower that confirms a snapshot confirms nothing after it", mutant = "CountsMoreThanTheSnapshot")})
    @DisplayName("No command is lost, doubled or out of place, with snapshots, crashes and old messages")
    void inOrder(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : all(trial)) Claims.snapshots(Claims.notedOnce(Claims.inOrder(Claims.agree(run))));
        });
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 4, rules = {
            @Rule(value = "A follower that needs discarded entries is sent the snapshot", mutant = "SendsNoSnapshots"),
            @Rule(value = "It confirms the snapshot", mutant = "DoesNotSaySo"),
            @Rule(value = "It saves the snapshot", mutant = "InstallsWithoutSaving"),
            @Rule(value = "It does so before it confirms it", mutant = "ConfirmsSnapshotsFirst"),
            @Rule(value = "A snapshot has the term of its last entry, not the current one", mutant = "StampsCurrentTerm")})
    @DisplayName("A server that lacks what all others have forgotten has everything again within 2 s, every time")
    void catchesUp(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Snapshots.behind(trial);
            Snapshots.laterTerm(trial);
        });
    }

    /** Runs that always have three servers are shared out between the trials, so that the check stays quick. */
    private static List<Seen> all(Trial<Node<?>> trial) {
        boolean isSmall = trial.size() == 3;
        return List.of(LogExercise.once(trial, "long", Snapshots::longRun), LogExercise.once(trial, "old", Snapshots::old),
                LogExercise.once(trial, "nothing behind", Snapshots::nothingBehind),
                LogExercise.once(trial, "restart", isSmall ? Snapshots::restart : Snapshots::interrupted),
                LogExercise.once(trial, "weather", isSmall ? Crashes::weather : Snapshots::overtaken),
                LogExercise.once(trial, "sent", isSmall ? Snapshots::astray : Snapshots::snapshotOnly));
    }
}

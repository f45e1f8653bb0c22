package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.see.view.Description;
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
@Stage(id = "compact", title = "Compact the log", in = SnapshotsStages.class,
        checks = {"compacts", "bounded", "keepsTheTerm"}, seeds = 2,
        shows = "Your servers replace old entries by a snapshot",
        task = "Override `compact`, which replaces the entries up to an index by a snapshot. Your list then begins after "
                + "`snapshotIndex`, so adjust every place that turns an index into a list position.",
        calls = {
                "int snapshotIndex, snapshotTerm; Object snapshot: add these fields, and put them into State",
                "protected void compact(int index, Object newer): rule 16. Called inside some of your calls to commit(…). Note the "
                        + "term at index, drop the entries up to it, set the three fields, and save",
                "log.subList(0, n).clear(): drops the first n entries",
                "lastIndex(), entry(index), termAt(index): position 0 now holds index snapshotIndex + 1, and the term at snapshotIndex "
                        + "is snapshotTerm",
                "replicate(to): adjust the sublist. For now, send nothing if nextIndex is at most snapshotIndex",
                "onAppendEntries(from, m): rule 17. A prevLogIndex below snapshotIndex counts as matching; skip entries up to "
                        + "snapshotIndex"},
        rules = {
                @Rule(value = "A snapshot replaces the entries up to its index", mutant = "KeepsBoth"),
                @Rule(value = "Later entries stay", mutant = "ForgetsTooMuch"),
                @Rule(value = "It has the term of its last entry", mutant = "StampsCurrentTerm")})
@Stage(id = "restart", title = "Restore a snapshot", in = SnapshotsStages.class, checks = {"restores", "restoresAll"}, seeds = 1,
        shows = "Your servers restart from their snapshots",
        task = "A restarted server can no longer replay its log from index 1. In `begin`, read the snapshot back and hand it to the "
                + "service.",
        calls = {
                "begin(): rule 16. Restore the three snapshot fields, and start commitIndex at snapshotIndex",
                "save(): a server may crash inside compact, so one write must hold both the snapshot and the shortened log",
                "install(snapshotIndex, snapshot): makes the service continue from the snapshot. Call it only if there is one"},
        rules = {
                @Rule(value = "The service is given the snapshot", mutant = "LeavesTheServiceEmpty"),
                @Rule(value = "Commits go on after its index", mutant = "AppliesAgain"),
                @Rule(value = "Its term is restored too", mutant = "KeepsNoTerm"),
                @Rule(value = "A crash inside compact loses nothing", mutant = "ShortensFirst")})
@Stage(id = "install", title = "Send snapshots", in = SnapshotsStages.class, checks = {"installs"}, seeds = 1,
        shows = "A lagging server catches up from a snapshot",
        task = "A lagging follower may need entries that the leader has dropped. Send it the snapshot instead, and write "
                + "`onInstallSnapshot`. Then all of part D is checked.",
        calls = {
                "replicate(to): rule 17. If nextIndex is at most snapshotIndex, send InstallSnapshot with your term and the three "
                        + "snapshot fields",
                "onInstallSnapshot(from, m): rule 18. Treat the term, role and timer as for a heartbeat. Take the snapshot only if "
                        + "m.index() is beyond commitIndex; either way, end by replying with Appended(currentTerm, true, m.index())",
                "log.subList(0, n).clear(): if you have m.index() with m.lastTerm(), keep the entries after it; otherwise keep none",
                "install(index, snapshot): call it once you have set the snapshot fields and commitIndex, and saved"},
        rules = {
                @Rule(value = "A lagging follower is sent the snapshot", mutant = "SendsNoSnapshots"),
                @Rule(value = "It takes only one beyond its commitIndex", mutant = "TakesOldSnapshots"),
                @Rule(value = "It keeps later entries if the snapshot matches", mutant = "DropsWhatFollows"),
                @Rule(value = "Otherwise it keeps none", mutant = "TrustsItsOwnEntries"),
                @Rule(value = "It saves the snapshot", mutant = "InstallsWithoutSaving"),
                @Rule(value = "It acknowledges the snapshot", mutant = "DoesNotSaySo")})
public final class SnapshotsExercise implements LabPart {

    /** Characters: a snapshot of forty notes, and more entries behind it than are ever open in these runs. */
    private static final int ROOM = 1_800;

    @Override public Description view() {
        return RaftViews.SNAPSHOTS;
    }

    @Override public Search<?, ?> search() {
        return Search.of(RaftSearch::snapshots).steps(200_000).checking("catchesUp", RaftSearch::commitsAgain)
                .checking("inOrder", found -> Claims.snapshots(Claims.inOrder(found.agrees(true))));
    }

    @Order(1)
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "compact(…) removes from the disk what the snapshot contains", mutant = "KeepsBoth")}, hints = {
            "Look at the disk just after a snapshot is taken. What on it does the snapshot already cover?",
            "By the time `compact` returns, the disk should hold one snapshot and only the entries after it (rule 16).",
            "Override `compact(int index, Object newer)`. Drop the first `index - snapshotIndex` entries, set the snapshot fields, and "
                    + "save under the same key as before, so that the old log is replaced."})
    @DisplayName("However much was noted, the disk holds a snapshot and little more")
    void bounded(Trials<Node<?>> trials) {
        trials.ifNever("did your servers commit as much as a snapshot takes").each(trial -> {
            Seen run = LogExercise.once(trial, "long", Snapshots::longRun);
            for (Event e : run.trace().events()) {
                int size = Seen.onDisk(e);
                if (size <= ROOM) continue;
                throw Claims.shown("log-grows-and-grows", "The log grows and grows.", "At " + Claims.at(e) + ", right after " + e.node()
                        + " was given a snapshot, its disk holds "
                        + size + " characters.", run, e).expected("at most " + ROOM, size)
                        .because(e, "After compact(…) had returned, the disk still held " + size + " characters (see rule 16).");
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
            @Rule(value = "A follower that confirms a snapshot confirms nothing after it", mutant = "CountsMoreThanTheSnapshot")}, hints = {
            "Find the last snapshot that was taken, restored or received before the failure. Compare that server's log, `snapshotIndex` "
                    + "and `commitIndex` before and after. If a server won without a committed note, look at who voted for it.",
            "A snapshot replaces exactly the entries up to its index, and never moves a service backwards. It stands for its last entry: "
                    + "it has that entry's term, not the leader's, and a server whose list is empty votes by it (rules 10 and 16 to 18).",
            "Check that one write saves everything, that `begin` restores and installs it, and that elections use `termAt(lastIndex())` "
                    + "even if the list is empty. Take a leader's snapshot only beyond `commitIndex`, set `snapshotTerm` to "
                    + "`m.lastTerm()`, keep later entries if and only if its last entry matches yours, and acknowledge only its index."})
    @DisplayName("No command is lost, doubled or out of place, with snapshots, crashes and old messages")
    void inOrder(Trials<Node<?>> trials) {
        trials.andOnce(trial -> RuleNotes.find(trial, Storms.SNAPSHOTS).ifPresent(trials::note));
        trials.andThen(Storms.SNAPSHOTS.checkWithMajorities(run -> Claims.oneLeader(Claims.snapshots(Claims.inOrder(Claims.agree(run))))));
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : all(trial)) Claims.snapshots(Claims.consistent(run));
        });
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 4, rules = {
            @Rule(value = "A follower that needs discarded entries is sent the snapshot", mutant = "SendsNoSnapshots"),
            @Rule(value = "It confirms the snapshot", mutant = "DoesNotSaySo"),
            @Rule(value = "It saves the snapshot", mutant = "InstallsWithoutSaving"),
            @Rule(value = "It does so before it confirms it", mutant = "ConfirmsSnapshotsFirst"),
            @Rule(value = "A snapshot has the term of its last entry, not the current one", mutant = "StampsCurrentTerm")}, hints = {
            "What does the leader send to the lagging server, what does that server reply, and how does `nextIndex` change?",
            "A follower that needs discarded entries gets the snapshot, again and again until it replies. The snapshot has the term of its "
                    + "last entry, not the leader's. The follower saves and installs it, and then acknowledges its index (rules 16 to 18).",
            "Check that `replicate` sends `InstallSnapshot` if `nextIndex <= snapshotIndex`, and changes nothing until the reply comes. "
                    + "The follower trims its log, sets the snapshot fields from `m.index()` and `m.lastTerm()`, sets `commitIndex`, "
                    + "saves, calls `install`, and replies with a success, as it does for an old snapshot."})
    @DisplayName("A server that lacks what all others have forgotten has everything again within 2 s, every time")
    void catchesUp(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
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

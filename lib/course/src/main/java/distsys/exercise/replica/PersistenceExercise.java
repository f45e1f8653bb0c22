package distsys.exercise.replica;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.judge.interview.Interviewed;
import distsys.model.Node;
import distsys.see.view.Description;
import distsys.trace.Event;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part C of lab 46: servers that crash, and come back with their disk. "Persistent state" in figure 2 of the Raft paper. */
@Asks(id = "46-raft-persistence", title = "46 C · a memory", type = Replica.class, answer = "MyRaft",
        explanation = "A server that is back must be bound by what it said before: its term, its vote, its log. All else it can learn "
                + "again. So these are on disk before anybody hears of them, and nothing else needs to be. What is missing: the "
                + "log grows for ever, and is read from the beginning after each crash. That is part D.",
        visible = @Runs(seeds = 12, length = 3, nodes = {3, 5}), submission = @Runs(seeds = 60, length = 4, nodes = {3, 5}))
@Stage(id = "votes", title = "Remember votes", in = PersistenceStages.class, checks = {"remembersVotes", "savesInTime"}, seeds = 2,
        shows = "A voter restarts, and still no term has two leaders",
        task = "A restarted server has lost its fields, so it could vote twice. Write `save`, and call it whenever `currentTerm` or "
                + "`votedFor` changes, before you send anything. Read both back in `begin`.",
        calls = {
                "record State(int term, NodeId votedFor) {}: rule 14. Add this record, so that one write saves both",
                "disk().write(\"state\", value): stores a value, which a crash may still erase",
                "disk().sync(): makes the writes so far survive a crash",
                "disk().read(\"state\", otherwise): the stored value, or otherwise on the first start",
                "save(): rule 13. Call it in adoptTerm, startElection and onRequestVote"},
        rules = {
                @Rule(value = "The vote survives a crash", mutant = "ForgetsItsVote"),
                @Rule(value = "So does the term", mutant = "ForgetsItsTerm"),
                @Rule(value = "Every change of the term is saved", mutant = "SavesTermLater"),
                @Rule(value = "So is every vote", mutant = "SavesVotesWithTerms"),
                @Rule(value = "Writes are synced", mutant = "NeverSyncs"),
                @Rule(value = "Saving comes before sending", mutant = "VotesFirst"),
                @Rule(value = "One write saves both", mutant = "SavesInTwoWrites"),
                @Rule(value = "Both are read back at the start", mutant = "SavesBeforeItReads")})
@Stage(id = "log", title = "Remember the log", in = PersistenceStages.class,
        checks = {"survivesBlackout", "agree", "inOrder", "back"}, seeds = 2,
        shows = "All your servers crash, and the note survives",
        task = "Add the log to what you save and restore, so that notes survive even if every server crashes at once. Save entries "
                + "before you send, count or acknowledge them.",
        calls = {
                "List.copyOf(log): a copy for the State record",
                "save(): rule 13. Call it in propose, and in onAppendEntries before you commit or reply. Replacing an entry "
                        + "is a change too",
                "begin(): rule 15. Restore the entries with log.addAll(…), but leave commitIndex at 0; the leader will say what is "
                        + "committed. Start the election timer as before"},
        rules = {
                @Rule(value = "The log survives a crash", mutant = "ForgetsItsLog"),
                @Rule(value = "A leader saves its entries", mutant = "SavesOnlyAsFollower"),
                @Rule(value = "It does so before it counts them", mutant = "CommitsFirst"),
                @Rule(value = "A follower saves its entries", mutant = "SavesOnlyAsLeader"),
                @Rule(value = "It does so before it acknowledges them", mutant = "ConfirmsFirst"),
                @Rule(value = "Replacing an entry is a change too", mutant = "SavesWhenLengthChanges"),
                @Rule(value = "commitIndex starts at 0", mutant = "GoesOnFromCommitIndex"),
                @Rule(value = "The leader says what is committed", mutant = "CommitsWhatItReads"),
                @Rule(value = "A restarted server runs its election timer", mutant = "WaitsForOthers")})
@Stage(id = "idle", title = "Idle disks", in = PersistenceStages.class, checks = {"few"}, seeds = 2,
        shows = "After the last note, heartbeats go on and the disks rest",
        task = "Syncs are slow, so an ordinary heartbeat must not cause one. Save only when the term, the vote or the log may have "
                + "changed. Then all of part C is checked.",
        calls = {
                "m.entries().isEmpty(): rule 14. Such a message cannot change the log. Do not go by the log's length: replacing an "
                        + "entry is a change too"},
        rules = {
                @Rule(value = "An ordinary heartbeat causes no sync", mutant = "SavesAlways")})
public final class PersistenceExercise implements LabPart, Interviewed {

    /** Some write down how far they have committed, too; nobody needs to at each heartbeat. */
    private static final int SYNCS = 2;

    @Override public Description view() {
        return RaftViews.PERSISTENCE;
    }

    @Override public Plan<?> interviewPlan() {
        return RaftInterview.plan();
    }

    @Override public Search<?, ?> search() {
        return Search.of(RaftSearch::restarts).steps(264_000).checking("oneLeader", RaftSearch::electsOne)
                .checking("agree", found -> found.agrees(true)).checking("inOrder", found -> Claims.inOrder(found.run))
                .checking("back", RaftSearch::commitsAgain);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The vote survives a crash", mutant = "ForgetsItsVote"),
            @Rule(value = "So does the term", mutant = "ForgetsItsTerm"),
            @Rule(value = "Both are on disk before the reply is sent", mutant = "VotesFirst"),
            @Rule(value = "A vote is saved even if the server knew the term before", mutant = "SavesVotesWithTerms")}, hints = {
            "Find a server that restarts. Compare its term and vote before the crash with those after it.",
            "A server must not vote twice in a term, even across a crash. So its term and vote are synced before any message that "
                    + "depends on them, and read back at the start (rules 13 and 14).",
            "`save` writes both in one record and calls `disk().sync()`. Call it after the change and before any `send` in `adoptTerm`, "
                    + "`startElection` and `onRequestVote`. `begin` restores both from the same key."})
    @DisplayName("No term has two leaders, though servers crash and come back")
    void oneLeader(Trials<Node<?>> trials) {
        trials.andThen(Storms.CRASHES.check(Claims::oneLeader));
        trials.untestedIf(Play.NO_LEADER).ifNever("did one of your servers call leads(…)").each(trial -> {
            Claims.oneLeader(ElectionExercise.once(trial, "voter", Crashes::voter));
            Claims.oneLeader(ElectionExercise.once(trial, "voting", Crashes::voting));
            Claims.oneLeader(ElectionExercise.once(trial, "candidate", Crashes::candidate));
            if (trial.size() == 3) Claims.oneLeader(ElectionExercise.once(trial, "late vote", LateVote::run));
            Claims.oneLeader(LogExercise.once(trial, "weather", Crashes::weather));
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "The log survives a crash", mutant = "ForgetsItsLog"),
            @Rule(value = "All of it does, however long it is", mutant = "SavesOnlySoMany"),
            @Rule(value = "What is written is synced", mutant = "NeverSyncs"),
            @Rule(value = "A follower saves entries before it confirms them", mutant = "ConfirmsFirst"),
            @Rule(value = "That holds even if entries travel only with heartbeats", mutant = "ConfirmsBatchesFirst"),
            @Rule(value = "A term that a server learns from a leader survives a crash, too", mutant = "SavesTermsWithVotes"),
            @Rule(value = "A leader saves its own entries", mutant = "SavesOnlyAsFollower"),
            @Rule(value = "It does so before it commits them", mutant = "CommitsFirst"),
            @Rule(value = "An entry that replaces another one is saved, too", mutant = "SavesWhenLengthChanges"),
            @Rule(value = "Deleted entries stay deleted", mutant = "NeverDeletes"),
            @Rule(value = "An entry on disk need not be committed", mutant = "CommitsWhatItReads")}, hints = {
            "Follow the entry that the report names through each crash. What was on that server's disk, and what had it already told "
                    + "others?",
            "The term and the whole log are synced before a server acknowledges or counts an entry. Replacing or deleting entries is a "
                    + "change too, and an entry on disk need not be committed (rules 13 to 15).",
            "Check that `save` writes a copy of the log and syncs; that it runs in `adoptTerm`, in `propose` after appending, and in "
                    + "`onAppendEntries` before the reply; and that `begin` restores the log but commits nothing. If no server restarts "
                    + "in the run, recheck part B."})
    @DisplayName("What was acknowledged stays, though servers crash and come back")
    void agree(Trials<Node<?>> trials) {
        trials.andOnce(trial -> RuleNotes.find(trial, Storms.CRASHES).ifPresent(trials::note));
        trials.andThen(Storms.CRASHES.checkWithMajorities(Claims::agree));
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : Crashes.all(trial)) Claims.notedOnce(Claims.agree(run));
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "After a restart every command is committed again, from 1 on", mutant = "GoesOnFromCommitIndex")}, hints = {
            "Which indexes does the server pass to `commit` since it last started? Which does its service expect?",
            "A crash empties the service, so every committed entry is applied again, once and in order (rules 12 and 15).",
            "Do not restore `commitIndex`. Let it start at 0, or at the index of a snapshot that you install, and raise it only in "
                    + "`commitUpTo`."})
    @DisplayName("A server that is back commits everything again, from 1 on, in order")
    void inOrder(Trials<Node<?>> trials) {
        trials.andThen(Storms.CRASHES.check(Claims::inOrder));
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : Crashes.all(trial)) Claims.inOrder(run);
        });
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A restarted server sets its election timeout", mutant = "WaitsForOthers"),
            @Rule(value = "It knows every term in which it has answered, even if it only answered heartbeats", mutant = "SavesTermLater")},
            hints = {
            "Look at a server just after its restart. Which term, log and timers does it have?",
            "A server restarts as a follower with a running election timer, its whole log, and the latest term that it has answered in, "
                    + "even if it only answered heartbeats (rules 13 and 15).",
            "Check that `begin` restores term, vote and log and always calls `resetElectionTimer()`, that `adoptTerm` saves, and that "
                    + "an old leader's heartbeat gets a refusal with the current term."})
    @DisplayName("After restarts, notes are committed everywhere within 2 s, and no old leader keeps a client waiting")
    void back(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            if (trial.size() == 5 && trial.length() == 1) Crashes.remembersTerm(trial);
            else Crashes.back(trial);
        });
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 1, rules = {
            @Rule(value = "While nothing new is asked for, each server syncs at most twice per second", mutant = "SavesAlways")}, hints = {
            "Go to a sync in the last second of the run. What had changed since the one before?",
            "Only a change of the term, the vote or the log needs a sync. An empty heartbeat and its reply change none of them (rule "
                    + "14).",
            "In `onAppendEntries`, save only if the message has entries. Do not save for every message or timer, and make sure that "
                    + "acknowledged entries are not sent again."})
    @DisplayName("While nothing new is asked for, each server syncs at most twice per second")
    void few(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            Seen run = LogExercise.once(trial, "quiet", Logs::quiet);
            long since = run.trace().end() - Duration.ofSeconds(1).toNanos();
            List<Event> syncs = run.trace().ofKind(distsys.trace.Kind.SYNC).stream().filter(e -> e.time() >= since).toList();
            for (Event sync : syncs) {
                long times = syncs.stream().filter(e -> e.node().equals(sync.node())).count();
                if (times <= SYNCS) continue;
                String detail = "In the last second nobody asked for anything, and %s called disk().sync() %d times."
                        .formatted(sync.node(), times);
                throw Claims.shown("disk-never-rest", "The disk is never at rest.", detail, run, sync).expected("at most " + SYNCS, times)
                        .because(sync, "This was the first of " + times + " syncs in a second without any new note"
                                + Rulebook.see(14, run));
            }
        });
    }
}

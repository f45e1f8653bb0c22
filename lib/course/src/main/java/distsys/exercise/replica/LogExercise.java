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
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part B of lab 46: all servers carry out the same commands. The Raft paper, §5.3 and §5.4. */
@Asks(id = "46-raft-log", title = "46 B · a log", type = Replica.class, answer = "MyRaft",
        explanation = "A committed entry is in the log of the next winner, because nobody wins without the votes of a "
                + "majority, and each voter finds that log at least as up to date as its own. That is why a leader counts the copies "
                + "only of entries from its own term. What is missing: a server that crashes forgets what it has promised. "
                + "That is part C.",
        visible = @Runs(seeds = 12, length = 3, nodes = {3, 5}), submission = @Runs(seeds = 60, length = 4, nodes = {3, 5}))
@Stage(id = "send", title = "Send entries", in = LogStages.class, checks = {"sends", "resends"}, seeds = 2,
        shows = "Your leader sends a note to every follower",
        task = "Write `lastIndex`, `entry`, `termAt`, `propose` and `replicate`, so that a client's note travels from the leader to "
                + "every follower. The followers can ignore it for now.",
        calls = {
                "lastIndex(), entry(index), termAt(index): indexes count from 1, list positions from 0. Index 0 has term 0",
                "propose(command): returns 0 unless you lead. Otherwise append an Entry of your term, replicate to the others, and "
                        + "return its index",
                "replicate(to): rule 6. Send AppendEntries with the index and term of the entry before that follower's nextIndex, all "
                        + "entries after that one, and commitIndex",
                "onVote(from, m): before its first heartbeat, a winner sets each nextIndex to lastIndex() + 1, and each matchIndex to 0",
                "sendHeartbeats(): now calls replicate for each follower",
                "List.copyOf(log.subList(from, to)): copies part of the log; a message must not share your list"},
        rules = {
                @Rule(value = "A follower turns clients away", mutant = "TakesNotesAsFollower"),
                @Rule(value = "A leader does not", mutant = "TakesNoNotes"),
                @Rule(value = "It sends the note to every follower", mutant = "SendsNoEntries"),
                @Rule(value = "Heartbeats repeat it", mutant = "SendsOnce"),
                @Rule(value = "A message has a copy of the entries", mutant = "SharesItsList")})
@Stage(id = "commit", title = "Commit", in = LogStages.class,
        checks = {"commits", "needsMajority", "few", "tracksFollowers"}, seeds = 2,
        shows = "Your cluster commits a note and answers the client",
        task = "Followers append and acknowledge entries. The leader commits what a majority has, and its next message tells the "
                + "followers. Logs never conflict in this stage, even when the leader changes.",
        calls = {
                "onAppendEntries(from, m): rules 9 and 12. Append the entries that you lack; they can arrive twice. Let index be "
                        + "prevLogIndex plus the number of entries. Commit up to the smaller of index and leaderCommit, and reply with "
                        + "Appended(currentTerm, true, index)",
                "onAppended(from, m): rule 9. On a success in the term that you lead, raise matchIndex to m.index() and nextIndex to "
                        + "one more; never lower them. Then call advanceCommitIndex(). Every win must still reset matchIndex to 0",
                "advanceCommitIndex(): rule 11. Commit up to the highest index that a majority has, going by matchIndex and counting "
                        + "yourself",
                "commitUpTo(index): raises commitIndex one step at a time, and commits each entry",
                "commit(index, command): applies an entry's command and answers the client for which propose returned that "
                        + "index. Call it once per index, in order"},
        rules = {
                @Rule(value = "A follower appends only what it lacks", mutant = "AppendsAgain"),
                @Rule(value = "It acknowledges the message's last index", mutant = "ConfirmsItsWholeLog"),
                @Rule(value = "The leader goes by that index", mutant = "CountsWhatItHasNow"),
                @Rule(value = "A late reply lowers nothing", mutant = "LowersMatchIndex"),
                @Rule(value = "A reply of an earlier term does not count", mutant = "BelievesOldAnswers"),
                @Rule(value = "Each election resets matchIndex", mutant = "RemembersWhatOthersHad"),
                @Rule(value = "A success raises nextIndex", mutant = "SendsAllAgain"),
                @Rule(value = "A commit needs a majority", mutant = "CommitsWithHalf"),
                @Rule(value = "A majority is enough", mutant = "WaitsForAll"),
                @Rule(value = "The next message tells the followers", mutant = "TellsWithTheNext"),
                @Rule(value = "Each index is committed, in order", mutant = "AppliesTheLast"),
                @Rule(value = "The client is answered at the index that propose returns", mutant = "CountsFromTwo")})
@Stage(id = "repair", title = "Repair logs", in = LogStages.class, checks = {"repairs", "checksEveryMessage"}, seeds = 2,
        shows = "An old leader returns, and your cluster repairs its log",
        task = "A server returns with entries missing, or with entries that were never committed. Make it refuse what does not fit its "
                + "log. The leader steps back until the logs agree, and the follower replaces the rest.",
        calls = {
                "onAppendEntries(from, m): rule 7. After resetting the timer, refuse unless you have prevLogIndex with prevLogTerm, "
                        + "even in a heartbeat. The refusal's index is the smaller of prevLogIndex - 1 and lastIndex()",
                "log.removeLast(): rule 8. If your entry at a new entry's index has another term, delete it and all after it. Never "
                        + "delete otherwise",
                "onAppended(from, m): on a refusal, lower nextIndex to m.index() + 1, but never below matchIndex + 1, and replicate "
                        + "again"},
        rules = {
                @Rule(value = "A follower refuses unless it has prevLogIndex", mutant = "AcceptsGaps"),
                @Rule(value = "That entry must have prevLogTerm", mutant = "RefusesAndGoesOn"),
                @Rule(value = "Heartbeats are checked too", mutant = "SkipsHeartbeatCheck"),
                @Rule(value = "A conflicting entry is deleted", mutant = "NeverTruncates"),
                @Rule(value = "So are all after it", mutant = "OverwritesInPlace"),
                @Rule(value = "Nothing else is deleted", mutant = "TruncatesInBatches"),
                @Rule(value = "The leader steps back until the logs agree", mutant = "WrongHint"),
                @Rule(value = "It stays above matchIndex", mutant = "GoesBackTooFar")})
@Stage(id = "restriction", title = "Safe elections", in = LogStages.class,
        checks = {"keepsCommitted", "repair", "keepsItsTimer"}, seeds = 2,
        shows = "The server that missed a note does not get to erase it",
        task = "A leader can now overwrite its followers, so a server that lacks a committed note must never win. Vote only for a "
                + "candidate whose log is at least as up to date as yours.",
        calls = {
                "startElection(): puts the index and term of your last entry into RequestVote",
                "onRequestVote(from, m): rule 10. The candidate's last term must be later than yours, or equal with a last index at "
                        + "least as high",
                "resetElectionTimer(): rule 5. Refusing a vote must not reset a running timer, not even through adoptTerm"},
        rules = {
                @Rule(value = "A vote needs a log that is up to date", mutant = "VotesForStaleLogs"),
                @Rule(value = "Last terms are compared first", mutant = "ComparesLengths"),
                @Rule(value = "A later last term is enough", mutant = "RefusesShorterLogs"),
                @Rule(value = "With equal terms, the length decides", mutant = "ComparesTermsOnly"),
                @Rule(value = "Refusing a vote resets no timer", mutant = "PutOffByAnyRequest")})
@Stage(id = "figure-8", title = "Figure 8", in = LogStages.class, checks = {"figure8"}, seeds = 2,
        shows = "Figure 8: only an uncommitted entry can be overwritten",
        task = "An entry from an earlier term can be on a majority and still be overwritten. Run the check first to see whether your "
                + "cluster loses one, and then complete rule 11. All of part B is checked.",
        calls = {
                "advanceCommitIndex(): rule 11. Count copies only of entries from currentTerm. Earlier entries are committed along with "
                        + "them"},
        rules = {
                @Rule(value = "Only entries of the current term are committed by counting", mutant = "CountsOldTerms")})
public final class LogExercise implements LabPart {

    /** Characters of a message that says only that a leader is there. */
    private static final int SHORT = 250;

    @Override public Description view() {
        return RaftViews.LOG;
    }

    @Override public Search<?, ?> search() {
        return Search.of(RaftSearch::notes).steps(200_000).checking("agree", found -> found.agrees(false))
                .checking("inOrder", found -> Claims.inOrder(found.run)).checking("repair", RaftSearch::commitsAgain);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "An entry is committed when a majority has it", mutant = "CommitsAtOnce"),
            @Rule(value = "Half of the servers are no majority", mutant = "CommitsWithHalf"),
            @Rule(value = "The leader counts only for entries of its own term; those before come along", mutant = "CountsOldTerms"),
            @Rule(value = "A server votes only for logs that are at least as up to date as its own", mutant = "VotesForStaleLogs"),
            @Rule(value = "The log whose last entry has the later term is more up to date", mutant = "ComparesLengths"),
            @Rule(value = "If the last terms are equal, the longer log is", mutant = "ComparesTermsOnly"),
            @Rule(value = "A follower takes entries only if it has the one before them, with the same term", mutant = "AcceptsGaps"),
            @Rule(value = "That holds for heartbeats without entries, too", mutant = "BelievesHeartbeats"),
            @Rule(value = "A follower deletes what conflicts with the leader's entries", mutant = "NeverTruncates"),
            @Rule(value = "It deletes the entries after a conflict, too", mutant = "OverwritesInPlace"),
            @Rule(value = "It deletes nothing else", mutant = "AlwaysTruncates"),
            @Rule(value = "That holds even if entries travel only with heartbeats", mutant = "TruncatesInBatches"),
            @Rule(value = "It does not append again what it has already", mutant = "AppendsAgain"),
            @Rule(value = "It commits no further than the leader has compared", mutant = "CommitsWithoutMinimum"),
            @Rule(value = "It confirms no more than the leader has compared", mutant = "ConfirmsItsWholeLog"),
            @Rule(value = "A leader goes by what a follower has said, not by what it has sent", mutant = "CountsWhatItHasNow"),
            @Rule(value = "An answer to an earlier term says nothing", mutant = "BelievesOldAnswers"),
            @Rule(value = "A leader that steps down keeps its log", mutant = "ForgetsWhenItStepsDown"),
            @Rule(value = "A new leader knows nothing of the others' logs", mutant = "RemembersWhatOthersHad"),
            @Rule(value = "A message does not change after it was sent", mutant = "SharesItsList")}, hints = {
            "Go to the first commit that the report names. Which servers really had that entry then, and what happened to their copies?",
            "If too few had it, look at acknowledging and counting (rules 9 and 11). If a server without it won, look at voting and the "
                    + "entry's term (10 and 11). If a follower lost it or committed another, look at appending (7, 8 and 12).",
            "A follower checks `prevLogTerm`, deletes only from a conflict on, and neither acknowledges nor commits beyond the "
                    + "message's last index. A leader resets `matchIndex` when elected, ignores replies of other terms, and needs a "
                    + "majority for an entry of its own term. A voter compares last terms, then lengths."})
    @DisplayName("All servers commit the same at each index, and what was acknowledged stays")
    void agree(Trials<Node<?>> trials) {
        trials.andOnce(trial -> RuleNotes.find(trial, Storms.NOTES).ifPresent(trials::note));
        trials.andThen(Storms.NOTES.checkWithMajorities(run -> Claims.oneLeader(Claims.agree(run))));
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : Logs.all(trial)) Claims.agree(run);
            Claims.uncommitted(once(trial, "half", Logs::half),
                    "This run has 4 servers, and the leader could reach only one of the others. Every message arrived twice.");
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "Each server commits each index once", mutant = "AppliesInTwoPlaces"),
            @Rule(value = "It leaves out none", mutant = "AppliesTheLast")}, hints = {
            "List the indexes that this server passes to `commit`. Where does the sequence stop being 1, 2, 3?",
            "Every index is applied once, in order, even if several are committed at once or an old message arrives. `commitIndex` "
                    + "never falls (rule 12).",
            "Change `commitIndex` in one loop only: while it is below the target, increment it and call `commit` with it and that "
                    + "entry's command."})
    @DisplayName("Every server commits each index once, in order")
    void inOrder(Trials<Node<?>> trials) {
        trials.andThen(Storms.NOTES.check(Claims::inOrder));
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : Logs.all(trial)) Claims.inOrder(run);
        });
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A majority is enough to commit an entry", mutant = "WaitsForAll"),
            @Rule(value = "propose(…) returns the index of the command, counted from 1", mutant = "CountsFromTwo"),
            @Rule(value = "It returns 0 if this server does not lead", mutant = "TakesNotesAsFollower"),
            @Rule(value = "What was lost is sent again", mutant = "SendsOnce"),
            @Rule(value = "Followers hear what is committed, even if nothing new comes", mutant = "TellsWithTheNext"),
            @Rule(value = "Indexes are compared as numbers, however long the log is", mutant = "ComparesObjects"),
            @Rule(value = "A new entry commits those of earlier terms before it", mutant = "StopsAtOldTerms")}, hints = {
            "Follow the note from `propose` to the followers, back to the leader, and on to each `commit`. Where does it first go "
                    + "wrong?",
            "Only a leader takes notes. Each heartbeat carries the unacknowledged entries and `commitIndex`. A majority for one entry "
                    + "of the leader's term commits all earlier entries too (rules 6, 11 and 12).",
            "Check that `propose` returns the index from 1, or 0 on a follower; that heartbeats call `replicate`; that the leader "
                    + "counts itself and every `matchIndex >= index`, even if older entries come first; and that followers also commit "
                    + "on empty heartbeats."})
    @DisplayName("While a majority can be reached, a note is committed everywhere within 2 s, even if messages are lost")
    void soon(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Progress.asked(trial);
            Progress.lost(trial);
            Progress.inherited(trial);
        });
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "After a refusal the leader goes back, until the logs agree", mutant = "WrongHint"),
            @Rule(value = "It does so however far that is", mutant = "GoesBackOnlySoFar"),
            @Rule(value = "It goes back no further than the first entry, even if a refusal arrives twice", mutant = "GoesBackTooFar"),
            @Rule(value = "A log with a later last term wins, even if it is shorter", mutant = "RefusesShorterLogs"),
            @Rule(value = "A request that a server refuses does not put off its own election", mutant = "PutOffByAnyRequest"),
            @Rule(value = "A leader that steps down sets its election timeout again", mutant = "StepsDownForGood"),
            @Rule(value = "A leader that hears of a later term steps down, even if it hears of it in an answer",
                    mutant = "IgnoresTermsInAnswers")}, hints = {
            "Is there exactly one leader at the end of the run? If so, watch its `nextIndex` for the lagging server. If not, watch the "
                    + "terms, votes and timers.",
            "Refusals move `nextIndex` back until the logs agree (rule 7). A later last term beats a longer log (10). A refused vote "
                    + "resets no timer (5), and a leader that sees a later term steps down and restarts its own (1 and 4).",
            "Check that a refusal names an index below `prevLogIndex`, that `nextIndex` drops to just past it but stays above "
                    + "`matchIndex`, that lengths matter only for equal last terms, that old leaders get a refusal, and that "
                    + "`adoptTerm` resets the timer of a leader and of nobody else."})
    @DisplayName("When links work again, every server has all that was committed within 2 s, and no old leader keeps a client waiting")
    void repair(Trials<Node<?>> trials) {
        trials.untestedIf(Play.NO_LEADER).each(trial -> {
            Progress.farBehind(trial);
            if (Progress.isLarge(trial) && trial.seed() % 2 == 0) Progress.veryFarBehind(trial);
            Progress.astray(trial);
            Progress.hasty(trial);
            Progress.shorter(trial);
            Progress.deposed(trial);
            if (trial.size() == 3) Progress.indispensable(trial);
        });
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 1, rules =
            @Rule(value = "While nothing new is asked for, heartbeats carry no old entries", mutant = "SendsAllAgain"), hints = {
            "Look at the messages after the last note is committed. What do they carry, and what triggers them?",
            "Once a follower has acknowledged everything, it gets only an empty heartbeat every 50 ms, and replies once (rules 6 and "
                    + "9).",
            "Check that a success raises `nextIndex` to the acknowledged index plus 1, that `replicate` sends only the entries from "
                    + "there on, and that a success triggers no further message. If a follower keeps refusing, check that an old "
                    + "message cannot shorten its log."})
    @DisplayName("While nothing new is asked for, messages are few, and have at most " + SHORT + " characters on average")
    void few(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            Seen run = once(trial, "quiet", Logs::quiet);
            Duration since = Duration.ofNanos(run.trace().end()).minusSeconds(1);
            List<Event> sent = run.sent(since);
            if (run.commits().isEmpty() || sent.isEmpty()) return;
            long length = sent.stream().mapToLong(e -> e.payload().length()).sum() / sent.size();
            if (length > SHORT) {
                String detail = "For a second the client has asked for nothing, and a message has %d characters on average, such as %s."
                        .formatted(length, Lines.shortened(sent.getFirst()));
                throw Claims.shown("old-news-told-again", "Old news is told again.",
                        detail, run, sent.getFirst()).expected("at most " + SHORT, length)
                        .because(run.commits().getLast().at(), "This was the last commit.")
                        .because(sent.getFirst(), "Nothing new was asked for, yet messages averaged " + length + " characters from here.");
            }
            ElectionExercise.few(trial, run);
        });
    }

    /** The same run for several properties. */
    static Seen once(Trial<Node<?>> trial, String name, Function<Trial<Node<?>>, Seen> play) {
        Seen run = trial.once(name, () -> Claims.notEndless(play.apply(trial)));
        if (!run.commits().isEmpty()) trial.acted();
        return run;
    }
}

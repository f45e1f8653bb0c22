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
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Part B of lab 46: all servers carry out the same commands. The Raft paper, §5.3 and §5.4. */
@Asks(id = "46-raft-log", title = "46 B · a log", type = Replica.class, answer = "MyRaft",
        explanation = "An entry that a majority holds is in the log of the next winner, because nobody wins without the votes of a "
                + "majority, and each voter finds that log at least as up to date as its own. That is certain only for entries of the "
                + "leader's own term, so it counts only those. What is missing: a server that crashes forgets what it has promised. "
                + "That is part C.",
        visible = @Runs(seeds = 12, length = 3, nodes = {3, 5}), submission = @Runs(seeds = 60, length = 4, nodes = {3, 5}))
public final class LogExercise implements Exercise {

    /** Characters of a message that says only that a leader is there. */
    private static final int SHORT = 250;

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
            @Rule(value = "A message does not change after it was sent", mutant = "SharesItsList")})
    @DisplayName("All servers commit the same at each index, and what was acknowledged stays")
    void agree(Trials<Node<?>> trials) {
        trials.ifNever("did one of your servers commit anything").each(trial -> {
            for (Seen run : Logs.all(trial)) Claims.agree(run);
            Claims.uncommitted(once(trial, "half", Logs::half),
                    "This run has 4 servers, and the leader could reach only one of the others. Every message arrived twice.");
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "Each server commits each index once", mutant = "AppliesInTwoPlaces"),
            @Rule(value = "It leaves out none", mutant = "AppliesTheLast")})
    @DisplayName("Every server commits each index once, in order")
    void inOrder(Trials<Node<?>> trials) {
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
            @Rule(value = "A new entry commits those of earlier terms before it", mutant = "StopsAtOldTerms")})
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
                    mutant = "IgnoresTermsInAnswers")})
    @DisplayName("When links work again, every server has all that was committed within 2 s, and no old leader keeps a client waiting")
    void repair(Trials<Node<?>> trials) {
        trials.each(trial -> {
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
            @Rule(value = "While nothing new is asked for, heartbeats carry no old entries", mutant = "SendsAllAgain"))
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
                throw Claims.shown("Old news is told again.", detail, run, sent.getFirst()).expected("at most " + SHORT, length);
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

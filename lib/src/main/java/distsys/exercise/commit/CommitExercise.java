package distsys.exercise.commit;

import static distsys.judge.grade.Hardship.CRASH_IN_HANDLER;
import static distsys.judge.grade.Hardship.LATE_MESSAGE;
import static distsys.judge.grade.Hardship.LONG_OUTAGE;
import static distsys.judge.grade.Hardship.QUICK_RESTART;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.commit.Party;
import distsys.exercise.commit.Transaction.Finish;
import distsys.exercise.commit.Transaction.Weather;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Two-phase commit with recovery, in which participants help each other when the coordinator is silent.
 *
 * <p>Gray, "Notes on data base operating systems", 1978, §5.8.3.3; cooperative termination: Bernstein, Hadzilacos and Goodman,
 * "Concurrency control and recovery in database systems", 1987, §7.4.
 */
@Asks(id = "41-two-phase-commit", title = "41 · two-phase commit that survives crashes", type = Party.class, answer = "MyCommit",
        explanation = "Two records make it safe: that a participant is prepared, before it votes, and what was decided, before any node "
                + "hears it. One question makes it fast: ask the others, too. It does not help if all have voted yes and only the "
                + "coordinator knew more; then waiting is the only right answer.",
        visible = @Runs(seeds = 40, length = 10, nodes = {2, 3}), submission = @Runs(seeds = 300, length = 10, nodes = {2, 3, 4}))
public final class CommitExercise implements Exercise {

    private static final String VOTED = "did a participant vote yes";

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "While nothing fails, all nodes commit if every part is possible, the coordinator, too", mutant = "VotesItself"),
            @Rule(value = "Otherwise all abort", mutant = "IgnoresNo"),
            @Rule(value = "There may be only one participant", mutant = "NeedsTwo"),
            @Rule(value = "A message may arrive twice", mutant = "CountsVotes")})
    @DisplayName("While nothing fails, all nodes commit if every part is possible, and otherwise all abort")
    void works(Trials<Party> trials) {
        trials.andOnce(trial -> {
            for (int participants : List.of(1, Transaction.CROWD)) works(trial, Transaction.of(trial, Weather.WILLING, participants));
        }).each(trial -> works(trial, Transaction.of(trial, Weather.CALM)));
    }

    private static void works(Trial<Party> trial, Transaction all) {
        boolean commit = all.impossible.isEmpty();
        trial.saw(commit ? "a transaction that can commit" : "a part that is impossible");
        for (NodeId node : all.machines()) {
            Finish finish = all.of(node);
            String expected = commit ? "commit" : "abort";
            if (finish == null) {
                throw broken("A node never finishes.", "Nothing failed. All " + all.machines + " nodes should " + expected + ", and "
                        + node + " has neither committed nor aborted.")
                        .expected(expected, "nothing").in(all.trace);
            }
            if (finish.commit() == commit) continue;
            throw broken("The wrong outcome.", commit ? "Every part was possible, and " + node + " aborted."
                    : "The part of " + all.trace.nodes().get(all.impossible.first()) + " was impossible, and " + node + " committed.")
                    .expected(expected, finish.commit() ? "commit" : "abort").upTo(all.trace, finish.event());
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, despite = {LATE_MESSAGE, QUICK_RESTART, CRASH_IN_HANDLER, LONG_OUTAGE}, rules = {
            @Rule(value = "A node may crash in the middle of a method: what it decides is on its disk before it tells",
                    mutant = "TellsThenWrites"),
            @Rule(value = "A participant that has voted yes does not abort on its own", mutant = "Impatient"),
            @Rule(value = "That is so however long it has waited", mutant = "GivesUpInTheEnd"),
            @Rule(value = "And it is so if it is asked after a restart", mutant = "AnswersFromAField"),
            @Rule(value = "A copy of Prepare may arrive after the commit", mutant = "AbortsOnACopy"),
            @Rule(value = "A participant that has said abort does not vote yes afterwards", mutant = "BreaksItsWord"),
            @Rule(value = "Not even if it crashes just after it has said so", mutant = "SaysAbortThenWrites"),
            @Rule(value = "Nor does one that has aborted, even if the coordinator is the first to time out", mutant = "YesAfterRestart"),
            @Rule(value = "The coordinator does not say abort while it may still commit", mutant = "GuessesAbort"),
            @Rule(value = "The coordinator decides once, even if votes are late", mutant = "ChangesItsMind"),
            @Rule(value = "It announces only what it has decided", mutant = "AnnouncesLateCommit")})
    @DisplayName("It is all or nothing, whichever nodes crash and whatever is lost or late")
    void agree(Trials<Party> trials) {
        trials.ifNever(VOTED).andOnce(trial -> agree(trial, Transaction.of(trial, Weather.EXILE))).each(trial -> {
            for (Weather weather : List.of(Weather.ROUGH, Weather.ALONE, Weather.LATE, Weather.DEAF, Weather.extra(trial), Weather.CALM,
                    Weather.RELAPSE)) {
                agree(trial, Transaction.of(trial, weather));
            }
        });
    }

    private static void agree(Trial<Party> trial, Transaction all) {
        if (!all.yes.isEmpty()) trial.acted();
        if (all.finishes.isEmpty()) return;
        Finish first = all.finishes.getFirst();
        for (Finish other : all.finishes) {
            if (other.commit() == first.commit()) continue;
            Transaction.Cause cause = all.cause();
            throw broken(cause.headline(), cause.evidence() + first.node() + (first.commit() ? " committed" : " aborted")
                    + ", and after that " + other.node() + (other.commit() ? " committed." : " aborted."))
                    .upTo(all.trace, first.event(), other.event());
        }
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "No node commits before all participants have voted yes", mutant = "PresumesCommit"),
            @Rule(value = "That is so however many participants there are", mutant = "VotesInBits")})
    @DisplayName("No node commits before all participants have voted yes")
    void veto(Trials<Party> trials) {
        trials.ifNever(VOTED).andOnce(trial -> veto(trial, Transaction.of(trial, Weather.STRAGGLER, Transaction.CROWD)))
                .each(trial -> veto(trial, Transaction.of(trial, Weather.ROUGH)));
    }

    private static void veto(Trial<Party> trial, Transaction all) {
        if (!all.yes.isEmpty()) trial.acted();
        for (Finish finish : all.finishes) {
            if (!finish.commit()) continue;
            for (NodeId node : all.machines().subList(1, all.machines)) {
                Event vote = all.yes.get(node);
                if (vote != null && vote.seq() < finish.event().seq()) continue;
                throw broken("A commit without all votes.", finish.node() + " committed at " + Times.text(finish.event().time())
                        + ", and " + node + " had not voted yes.").upTo(all.trace, finish.event());
            }
        }
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "When all nodes are up again, every participant that has voted yes finishes, even if messages were lost",
                    mutant = "AsksOnce"),
            @Rule(value = "A node that comes back remembers that it has voted yes", mutant = "Sleeps"),
            @Rule(value = "Its questions may be lost after a restart, too", mutant = "AsksOnceAfterRestart"),
            @Rule(value = "A node that comes back still tells the outcome to those that ask", mutant = "OutcomeInAField"),
            @Rule(value = "Messages may be lost for a long time", mutant = "StopsAsking"),
            @Rule(value = "Even for minutes", mutant = "AsksForAMinute"),
            @Rule(value = "A node may crash more than once", mutant = "RecoversOnce"),
            @Rule(value = "A node that can finish does so within three seconds", mutant = "AsksTooSeldom"),
            @Rule(value = "The coordinator finishes, too", mutant = "CoordinatorForgets")})
    @DisplayName("When all nodes are up again, the coordinator finishes, and so does every participant that has voted yes")
    void ends(Trials<Party> trials) {
        trials.ifNever(VOTED).andOnce(trial -> {
            for (Weather weather : List.of(Weather.ROUGH, Weather.DEAF)) ends(trial, Transaction.of(trial, weather, 1));
            var exile = Transaction.of(trial, Weather.EXILE);
            if (!exile.cutShort) ends(trial, exile);                        // to ask very often breaks no rule
        }).each(trial -> {
            trial.saw("crashes and losses");
            for (Weather weather : List.of(Weather.ROUGH, Weather.LATE, Weather.DEAF, Weather.extra(trial))) {
                if (weather == Weather.RELAY) continue;                     // its coordinator never comes back
                ends(trial, Transaction.of(trial, weather));
            }
        });
    }

    private static void ends(Trial<Party> trial, Transaction all) {
        String up = " From " + all.whole() + " on all nodes were up, and no message was lost.";
        waits(all, trial::acted, up);
        Finish finish = all.of(all.machines().getFirst());
        if (finish == null) {
            Event[] lastStep = all.trace.events().reversed().stream()
                    .filter(e -> e.kind().runsHandler() && e.node().equals(all.machines().getFirst())).limit(1).toArray(Event[]::new);
            throw broken("The coordinator never finishes.", "At " + Times.text(all.end)
                    + " the coordinator's own part was still open." + up).in(all.trace, lastStep);
        }
        inTime(all, finish, up);
    }

    @Order(5)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "If the coordinator never comes back, the participants finish if one of them knows the outcome",
                    mutant = "AsksTheTop"),
            @Rule(value = "Their questions to each other may be lost, too", mutant = "AsksTheOthersOnce"),
            @Rule(value = "The one that knows may have restarted", mutant = "ParticipantForgetsOutcome"),
            @Rule(value = "They finish if one of them has not voted yet", mutant = "Shy")})
    @DisplayName("If the coordinator never comes back, the participants finish if one of them knows the outcome or has not voted yet")
    void together(Trials<Party> trials) {
        trials.ifNever(VOTED).each(trial -> {
            var all = Transaction.of(trial, Weather.ALONE);
            if (all.yes.size() < all.machines - 1) trial.saw("a participant that has not voted yes");
            else if (all.canEnd()) trial.saw("a decision that one participant did not hear");
            String why = " The coordinator was gone, but another participant had finished or had not voted yes.";
            if (all.canEnd()) waits(all, trial::acted, why);
            if (Weather.extra(trial) != Weather.RELAY) return;
            var relay = Transaction.of(trial, Weather.RELAY);
            if (relay.canEnd()) waits(relay, trial::acted, why + " From " + relay.whole() + " on no message between them was lost.");
        });
    }

    private static void waits(Transaction all, Runnable acted, String why) {
        for (var vote : all.yes.entrySet()) {
            acted.run();
            if (all.of(vote.getKey()) != null) continue;
            throw broken("A participant waits forever.", vote.getKey() + " voted yes at " + Times.text(vote.getValue().time())
                    + ", and at " + Times.text(all.end) + " its part was still open." + all.crashOf(vote.getKey()) + all.restarted() + why)
                    .in(all.trace, vote.getValue());
        }
        for (NodeId voter : all.yes.keySet()) inTime(all, all.of(voter), why);
    }

    private static void inTime(Transaction all, Finish finish, String why) {
        if (!all.isOverdue(finish)) return;
        throw broken("A node takes more than three seconds.", finish.node() + " finished only at " + Times.text(finish.event().time()) + "."
                + why).upTo(all.trace, finish.event());
    }
}

package distsys.exercise.commit;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.commit.Party;
import distsys.exercise.commit.Transaction.Finish;
import distsys.exercise.commit.Transaction.Weather;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.trace.Event;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: the requirements of {@link CommitExercise}, on one {@link Scene} at a time. */
final class CommitStages {

    private static void on(Trials<Party> trials, BiConsumer<Trial<Party>, Transaction> requirement, Scene... scenes) {
        trials.each(trial -> {
            for (Scene scene : scenes) requirement.accept(trial, Transaction.of(trial, scene));
        });
    }

    private static void safe(Trial<Party> trial, Transaction all) {
        CommitExercise.agree(trial, all);
        CommitExercise.veto(trial, all);
    }

    private static void calm(Trial<Party> trial, Transaction all) {
        CommitExercise.works(trial, all);
        safe(trial, all);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the three rounds in the run: Prepare, Vote, Decision. Which step is missing, wrong or too early?",
            "The coordinator commits once every participant has voted yes; it does not vote itself. Every node must call `finish`, "
                    + "including the coordinator, which `tell` does not reach.",
            "In `begin`, `tell(new Prepare())`. In `prepare`, send `new Vote(possible())` to `coordinator()`. In `vote`, collect the yes "
                    + "voters; once you have all `participants()`, `finish(true)` and tell the `Decision`. In `decision`, finish."})
    @DisplayName("If every part is possible, all participants vote yes, and then all nodes commit")
    void allCommit(Trials<Party> trials) {
        trials.each(trial -> {
            calm(trial, Transaction.of(trial, Scene.SMOOTH));
            calm(trial, Transaction.of(trial, Weather.WILLING, 1));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The client has made one participant's part impossible. How does it vote, and does the coordinator wait for that vote?",
            "A participant votes no if `possible()` is false. A single no decides the transaction: all nodes abort. So the "
                    + "coordinator needs a yes from every participant to commit; a majority is not enough.",
            "Check that `prepare` votes no unless `possible()`, and that `vote` commits only if `yes.size() == participants().size()`. "
                    + "On the first no, it calls `finish(false)` and `tell(new Decision(false))`. `decision` calls `finish(commit)`."})
    @DisplayName("If one part is impossible, all nodes abort")
    void allAbort(Trials<Party> trials) {
        on(trials, CommitStages::calm, Scene.IMPOSSIBLE_PART);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the votes that reach the coordinator. How many arrive, and from how many different participants?",
            "A second copy of a vote changes nothing. The coordinator commits only when each participant has voted yes.",
            "In `vote`, return if `finished() != null`. Add a yes voter to the set `yes`, and commit only when "
                    + "`yes.size() == participants().size()`."})
    @DisplayName("A vote that arrives twice counts only once")
    void repeatedVotes(Trials<Party> trials) {
        on(trials, CommitStages::safe, Scene.REPEATED_VOTES);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "The client plays a network that delivers Prepare a second time. Had n1 already finished by then?",
            "An outcome is final, whatever arrives afterwards. A participant that has committed never votes no.",
            "In `prepare`, `vote` and `decision`, call `finish` only if `finished() == null`. If `finished()` is true, `prepare` votes "
                    + "yes."})
    @DisplayName("A copy that arrives after the decision changes nothing")
    void lateCopies(Trials<Party> trials) {
        on(trials, CommitStages::safe, Scene.LATE_COPIES);
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "One participant misses the Decision. What does it do next, and does an answer reach it?",
            "A participant that has voted yes keeps asking until it learns the outcome, and a node that knows the outcome answers. "
                    + "Answers can be lost too, and each `patience` triggers `late()` only once.",
            "`prepare` must call `patience`. In a participant's `late`, send `new Question()` to `coordinator()` and call `patience` "
                    + "again. In `question`, if `finished() != null`, send `new Decision(finished())` to `from`."})
    @DisplayName("A participant that misses the decision still finishes")
    void lostDecision(Trials<Party> trials) {
        on(trials, CommitExercise::ends, Scene.LOST_DECISION, Scene.LOST_ANSWERS);
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "One vote is lost. What ends the coordinator's wait, and how do the participants find out?",
            "Until it has decided, the coordinator is free to abort. It should do so if the votes take too long.",
            "Call `patience(ms(100))` in `begin`. In `late`, if `coordinates()`, call `finish(false)` and `tell(new Decision(false))`."})
    @DisplayName("The transaction ends even if a vote is lost")
    void lostVote(Trials<Party> trials) {
        on(trials, CommitExercise::ends, Scene.LOST_VOTE);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the node in the marked step. What did it know then, and what had it already promised or decided?",
            "A decision is final, even if a vote arrives after it. A timeout lets the coordinator abort, but never commit; it lets a "
                    + "participant that has voted yes do neither.",
            "Start `vote` with `if (finished() != null) return;`. In `late`, only the coordinator calls `finish(false)`. In `question`, "
                    + "send a `Decision` only if `finished() != null`, and send exactly that outcome."})
    @DisplayName("It is still all or nothing when messages are lost or late")
    void safeTimeouts(Trials<Party> trials) {
        on(trials, CommitStages::safe, Scene.LATE_VOTE, Scene.LOST_VOTE, Scene.LOST_DECISION, Scene.LOST_ANSWERS, Scene.SLOW_VOTE);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "The last vote arrives after the coordinator has aborted. What does `vote` send?",
            "A participant that missed the abort would obey this decision.",
            "Start `vote` with `if (finished() != null) return;`."})
    @DisplayName("A coordinator that has aborted ignores later votes")
    void lateVotes(Trials<Party> trials) {
        on(trials, (_, all) -> {
            Finish decided = all.of(all.machines().getFirst());
            if (decided == null || decided.commit()) return;
            for (Event sent : all.trace.keptOfKind(distsys.trace.Kind.SEND)) {
                if (!sent.node().equals(decided.node()) || !sent.payload().equals("Decision(commit=true)")) continue;
                var wrong = broken("coordinator-contradicts-decision", "The coordinator contradicts its decision.",
                        "It " + all.describe(decided)
                        + ", but sent Decision(true)" + all.where(sent) + ".").expected("only Decision(false)", "Decision(true)");
                throw CommitStory.outcome(wrong.upTo(all.trace, decided.event(), sent), decided).because(sent, "It announced a commit.");
            }
        }, Scene.LATE_VOTE);
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "One participant is cut off for 11 seconds. What does it do during that time, and afterwards?",
            "No number of unanswered questions lets it decide alone, or stop asking.",
            "In a participant's `late`, always ask and call `patience(ms(50))` again."})
    @DisplayName("A participant in doubt keeps asking, however long it takes")
    void longOutage(Trials<Party> trials) {
        trials.each(trial -> {
            var all = Transaction.of(trial, Weather.OUTAGE);
            safe(trial, all);
            if (!all.cutShort) CommitExercise.ends(trial, all);             // asking very often breaks no rule
        });
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Step to the coordinator's restart. The votes are lost, and so is its timer. What happens next?",
            "If the coordinator restarts with its own part still open, it has announced no decision, so it can safely abort.",
            "In `recover`, if `coordinates() && finished() == null`, call `finish(false)` and `tell(new Decision(false))`."})
    @DisplayName("The transaction ends if the coordinator restarts before it has decided")
    void coordinatorRestarts(Trials<Party> trials) {
        on(trials, CommitExercise::ends, Scene.COORDINATOR_RESTARTS);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Step to the participant's restart. What does it still know about its vote, and what does it do about it?",
            "A yes vote is still binding after a crash, but fields and timers are gone. The participant must find its promise on the "
                    + "disk and start asking again; it may not decide alone.",
            "Before voting yes, call `disk().write(\"prepared\", true)` and `disk().sync()`. In a participant's `recover`, call `late()` "
                    + "if `finished() == null && disk().read(\"prepared\", false)`."})
    @DisplayName("A participant that restarts after voting yes learns the outcome")
    void participantRestarts(Trials<Party> trials) {
        on(trials, (trial, all) -> {
            safe(trial, all);
            CommitExercise.ends(trial, all);
        }, Scene.PARTICIPANT_RESTARTS, Scene.CRASH_WHILE_VOTING);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the node that went wrong. What had it already promised or decided, and was that on its disk?",
            "Votes and decisions are binding, so each must be on the disk before it is sent. A finished node never contradicts its "
                    + "outcome, and a participant that has voted yes never decides alone.",
            "Call `finish` only while `finished() == null`, and send a `Decision` only after `finish`. Sync \"prepared\" before a "
                    + "yes vote, and vote no after an abort. In `recover`, an undecided coordinator aborts."})
    @DisplayName("It is still all or nothing when nodes crash")
    void safeRestarts(Trials<Party> trials) {
        trials.each(trial -> CommitExercise.inAllWeathers(trial, all -> {
            boolean isTorn = all.finishes.stream().map(Finish::commit).distinct().count() > 1;
            // The next stage states the rules for such answers, so half of its task must not turn this stage red.
            if (!isTorn || !all.hasEarlyAnswer()) CommitExercise.agree(trial, all);
        }));
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "The coordinator is gone. Which node knows the outcome? Is it asked, and does it answer?",
            "A participant in doubt asks the other participants as well. Any node that has finished can answer.",
            "In a participant's `late`, also call `tell(new Question())`. In `question`, send `new Decision(finished())` to `from` "
                    + "whenever `finished() != null`, whatever this node's role."})
    @DisplayName("Without the coordinator, a participant learns the outcome from another")
    void othersKnow(Trials<Party> trials) {
        on(trials, CommitExercise::together, Scene.OTHERS_KNOW);
    }

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "One participant never received Prepare. Can any node have committed? Which node can be sure of that?",
            "A participant that has not voted yes may abort when another asks it, and say so. From then on it must vote no.",
            "Ask with `tell(new Question())`. In `question`, an unfinished participant with no \"prepared\" on its disk calls "
                    + "`finish(false)` and then answers. In `prepare`, vote no if this node has aborted."})
    @DisplayName("Without the coordinator, the participants abort if one of them has not voted")
    void oneHasNotVoted(Trials<Party> trials) {
        on(trials, CommitExercise::together, Scene.ONE_HAS_NOT_VOTED);
    }
}

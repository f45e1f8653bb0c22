package distsys.exercise.commit;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.commit.Party;
import distsys.exercise.commit.Transaction.Finish;
import distsys.exercise.commit.Transaction.Weather;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.judge.interview.Interviewed;
import distsys.model.NodeId;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.see.view.Description;
import distsys.see.view.Template;
import distsys.trace.Event;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
@Stage(id = "no-faults", title = "No faults", in = CommitStages.class, seeds = 4,
        finishes = "veto",
        checks = {"allCommit", "allAbort", "repeatedVotes", "works", "lateCopies"},
        task = "Write `begin`, `prepare`, `vote` and `decision`. The coordinator collects votes, and announces its decision. "
                + "All nodes, including it, commit if every participant votes yes, and otherwise abort. Messages may arrive "
                + "twice, but never vote no after committing.",
        calls = {"tell(new Prepare()), tell(new Decision(commit)): sends it to all participants except this node",
                "send(coordinator(), new Vote(true)): votes yes; false votes no",
                "possible(): whether this participant can vote yes",
                "participants(): all nodes except the coordinator, which does not vote",
                "finish(commit): commits or aborts this node's part, and saves the outcome on its disk",
                "finished(): true if committed, false if aborted, null while the part is open"},
        rules = {@Rule(value = "The coordinator asks for votes", mutant = "NeverPrepares"),
                @Rule(value = "It tells the participants its decision", mutant = "NeverTells"),
                @Rule(value = "It finishes, too", mutant = "OnlyTells"),
                @Rule(value = "Commit takes a yes from every participant", mutant = "VotesItself"),
                @Rule(value = "That is enough, even if there is only one", mutant = "NeedsTwo"),
                @Rule(value = "Otherwise all nodes abort", mutant = "IgnoresNo"),
                @Rule(value = "A vote may arrive twice", mutant = "CountsVotes"),
                @Rule(value = "So may Prepare", mutant = "AbortsOnACopy"),
                @Rule(value = "A participant that has committed never votes no", mutant = "VotesNoAfterCommit")})
@Stage(id = "timeouts", title = "Timeouts", in = CommitStages.class, seeds = 2,
        checks = {"lostDecision", "lostVote", "safeTimeouts", "lateVotes", "longOutage"},
        task = "Messages get lost or delayed. Set timers in `begin` and `prepare`; write `late` and `question`. A coordinator that "
                + "times out aborts, and ignores later votes. A participant that voted yes never decides alone: it keeps asking the "
                + "coordinator.",
        calls = {"patience(ms(50)): calls late() once after that time, unless this node has finished",
                "coordinates(): whether this node is the coordinator",
                "send(coordinator(), new Question()): asks for the outcome",
                "send(from, new Decision(finished())): answers a question, once finished() is not null"},
        rules = {@Rule(value = "A coordinator that times out aborts", mutant = "WaitsForVotes"),
                @Rule(value = "It ignores later votes", mutant = "ChangesItsMind"),
                @Rule(value = "It announces no commit after them", mutant = "AnnouncesLateCommit"),
                @Rule(value = "It answers a question only once it has decided", mutant = "GuessesAbort"),
                @Rule(value = "A participant that voted yes never decides alone", mutant = "Impatient"),
                @Rule(value = "That holds however long it has waited", mutant = "GivesUpInTheEnd"),
                @Rule(value = "It keeps asking the coordinator", mutant = "AsksOnce"),
                @Rule(value = "It does so without a limit", mutant = "StopsAsking")})
@Stage(id = "restarts", title = "Restarts", in = CommitStages.class, seeds = 4,
        checks = {"coordinatorRestarts", "participantRestarts", "safeRestarts", "veto", "ends"},
        task = "Nodes crash, even mid-method, and lose their fields and timers. Save a yes vote before sending it, and `finish` "
                + "before announcing a decision. Write `recover`: an undecided coordinator aborts, and a participant in doubt resumes "
                + "asking.",
        calls = {"disk().write(\"prepared\", true): writes a value, which a crash can still erase",
                "disk().sync(): makes all writes so far survive a crash",
                "disk().read(\"prepared\", false): the saved value, or false if there is none",
                "finished(): still has the outcome after a restart"},
        rules = {@Rule(value = "A yes vote is saved", mutant = "NeverSyncs"),
                @Rule(value = "It is saved before it is sent", mutant = "VotesThenWrites"),
                @Rule(value = "A node finishes before it announces a decision", mutant = "TellsThenWrites"),
                @Rule(value = "An undecided coordinator does not stay undecided after a restart", mutant = "CoordinatorForgets"),
                @Rule(value = "It does not presume commit", mutant = "PresumesCommit"),
                @Rule(value = "A participant in doubt resumes asking", mutant = "Sleeps"),
                @Rule(value = "It then keeps asking", mutant = "AsksOnceAfterRestart")})
@Stage(id = "ask-the-others", title = "Ask the others", in = CommitStages.class, seeds = 4,
        checks = {"othersKnow", "oneHasNotVoted", "together", "agree"},
        task = "The coordinator may never return. In `late`, ask the other participants too. In `question`, one that knows the "
                + "outcome answers. One that has not voted yes aborts first, then answers, and votes no if `Prepare` arrives later.",
        calls = {"tell(new Question()): asks all other participants"},
        rules = {@Rule(value = "A participant asks the other participants too", mutant = "AsksTheTop"),
                @Rule(value = "One that knows the outcome answers", mutant = "ParticipantForgetsOutcome"),
                @Rule(value = "One that has not voted yes aborts and answers", mutant = "Shy"),
                @Rule(value = "It aborts before it answers", mutant = "SaysAbortThenWrites"),
                @Rule(value = "It votes no if Prepare arrives later", mutant = "YesAfterAbort")})
public final class CommitExercise implements Interviewed {

    private static final String VOTED = "did a participant vote yes";

    @Override public Description view() {
        List<String> nodes = IntStream.rangeClosed(0, Transaction.CROWD).mapToObj(i -> NodeId.of(i).name()).toList();
        // A card shows its role only until the node has finished, so the lasting labels are regions.
        var regions = new TreeMap<>(Map.of("coordinator", nodes.subList(0, 1), "participants", nodes.subList(1, nodes.size())));
        Map<String, String> roles = nodes.stream().collect(Collectors.toMap(node -> node,
                node -> node.equals(nodes.getFirst()) ? "coordinator" : "participant"));
        return new Description(null, "n0 is the coordinator. A client appears in some runs, to force a no vote or to repeat a message.",
                new Description.Cards(Template.of("{finished?committed:aborted}"), null, null, null), Description.NONE.messages(),
                new Description.Places(List.of(), regions, List.of(), roles), Description.NONE.focus(), List.of());
    }

    @Override public Shown picture(Trace failing, List<Description.Mark> marks) {
        // An answer that throws has no marks; the line that threw says more than a picture.
        if (marks.isEmpty() || failing.changes().isEmpty()) return null;
        var rows = new ArrayList<>(failing.nodes().stream().map(NodeId::name).filter(name -> name.matches("n\\d+")).toList());
        // With the coordinator in the middle, the fewest arrows cross a lane.
        rows.add((rows.size() - 1) / 2, rows.removeFirst());
        return StateTimeline.of(failing, List.of()).rows(rows.toArray(String[]::new)).byStep().withDisk()
                .states("{finished?committed:aborted}").afterSending("Prepare", "collects votes")
                .afterSending("Vote", "voted {yes?yes:no}").messages(Event::type).message("Prepare", "prepare")
                .message("Vote", "{yes?yes:no}").message("Decision", "{commit?commit:abort}").message("Question", "decided?")
                .tone("good", "committed").tone("wait", "voted yes")
                .violation(marks.getLast().event(), marks.getLast().label());
    }

    @Override public Plan<?> interviewPlan() {
        return CommitInterview.plan();
    }

    @Override public Search<?, ?> search() {
        return Search.<Party, Transaction>of(Transaction::new).onlyIf(Transaction::knowsWhatIsImpossible).steps(200_000)
                .checking("agree", CommitExercise::agree).checking("veto", CommitExercise::veto).checking("ends", (trial, all) -> {
                    if (!all.cutShort && !all.isAbandoned) ends(trial, all);            // to ask very often breaks no rule
                }).checking("together", (trial, all) -> {
                    if (!all.cutShort && all.isAbandoned && all.isOutcomeKnown()) waits(trial, all);
                });
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "While nothing fails, all nodes commit if every part is possible, the coordinator, too", mutant = "VotesItself"),
            @Rule(value = "Otherwise all abort", mutant = "IgnoresNo"),
            @Rule(value = "There may be only one participant", mutant = "NeedsTwo"),
            @Rule(value = "A message may arrive twice", mutant = "CountsVotes")}, hints = {
            "Nothing is lost in this run, but messages may arrive twice. Follow Prepare, Vote and Decision to the first step "
                    + "that is wrong or missing.",
            "One no means abort. Commit takes a yes from each participant, however many there are, and a repeated vote counts "
                    + "once. Every node calls `finish`, the coordinator too, and no timeout should expire within 20 ms.",
            "Vote `possible()`. In `vote`, return if `finished() != null`, and add a yes voter to the set `yes`. On a no, or "
                    + "once `yes.size() == participants().size()`, call `finish(vote)` and `tell(new Decision(vote))`."})
    @DisplayName("While nothing fails, all nodes commit if every part is possible, and otherwise all abort")
    void works(Trials<Party> trials) {
        trials.andOnce(trial -> {
            for (int participants : List.of(1, Transaction.CROWD)) works(trial, Transaction.of(trial, Weather.WILLING, participants));
        }).each(trial -> works(trial, Transaction.of(trial, Weather.CALM)));
    }

    static void works(Trial<Party> trial, Transaction all) {
        boolean commit = all.impossible.isEmpty();
        trial.saw(commit ? "a transaction that can commit" : "a part that is impossible");
        for (NodeId node : all.machines()) {
            Finish finish = all.of(node);
            String expected = commit ? "commit" : "abort";
            if (finish == null) throw new Stall(all, "A node never finishes.", node).withoutFaults().expected(expected, "nothing");
            if (finish.commit() == commit) continue;
            String parts = commit ? "Every part was possible"
                    : "The client had made the part of " + all.trace.nodes().get(all.impossible.first()) + " impossible";
            var wrong = broken("wrong-outcome", "The wrong outcome.", parts + ", but " + Call.name(node) + " " + all.describe(finish) + ".")
                    .expected(expected, finish.commit() ? "commit" : "abort").upTo(all.trace, finish.event());
            throw CommitStory.outcome(wrong, finish).because(finish.event(), parts + ".");
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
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
            @Rule(value = "It announces only what it has decided", mutant = "AnnouncesLateCommit")}, hints = {
            "Look at the node in the marked step. What had it already promised or decided, and was that on its disk?",
            "Votes and decisions are binding, so each must be on the disk before it is sent. A node that has finished never "
                    + "changes or contradicts its outcome, and a participant that has voted yes never decides alone.",
            "Check four things. Call `finish` only while `finished() == null`. Send a `Decision` only after `finish`, with "
                    + "that outcome. Sync \"prepared\" before a yes vote, and vote no after an abort. With \"prepared\" on the disk, "
                    + "finish only in `decision`."})
    @DisplayName("It is all or nothing, whichever nodes crash and whatever is lost or late")
    void agree(Trials<Party> trials) {
        trials.ifNever(VOTED).andOnce(trial -> {
            for (Weather weather : List.of(Weather.EXILE, Weather.UNATTENDED)) agree(trial, Transaction.of(trial, weather));
        }).each(trial -> inAllWeathers(trial, all -> agree(trial, all)));
    }

    static void inAllWeathers(Trial<Party> trial, Consumer<Transaction> check) {
        for (Weather weather : List.of(Weather.ROUGH, Weather.ALONE, Weather.LATE, Weather.DEAF, Weather.extra(trial), Weather.CALM,
                Weather.RELAPSE)) {
            check.accept(Transaction.of(trial, weather));
        }
    }

    static void agree(Trial<Party> trial, Transaction all) {
        if (!all.yes.isEmpty()) trial.acted();
        if (all.finishes.isEmpty()) return;
        Finish first = all.finishes.getFirst();
        for (Finish other : all.finishes) {
            if (other.commit() == first.commit()) continue;
            Transaction.Cause cause = all.cause(first, other);
            Violation torn = broken("outcomes-differ", cause.headline(), cause.sentence()).upTo(all.trace, cause.step(), other.event())
                    .expected("one outcome", "both commit and abort");
            throw CommitStory.torn(torn.in(torn.trace(), cause.step()), all, cause.step(), first, other);
        }
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "No node commits before all participants have voted yes", mutant = "PresumesCommit"),
            @Rule(value = "That is so however many participants there are", mutant = "VotesInBits"),
            @Rule(value = "A participant votes yes only if its part is possible, even after a restart", mutant = "VotesUnasked"),
            @Rule(value = "A participant that has committed never votes no", mutant = "VotesNoAfterCommit")}, hints = {
            "Compare the marked commit with the votes. Who had voted yes by then, were their parts possible, and did a no follow?",
            "Only a yes from every participant justifies a commit. A timeout, a restart or a second copy of a vote is no "
                    + "substitute. A participant may vote yes only if `possible()` is true, and never votes no once it has committed.",
            "Keep the yes voters in a `Set<NodeId>`. Call `finish(true)` in two places only: in `vote`, once the set has all "
                    + "`participants()`, and in `decision`, if `commit` is true. Send `Vote(true)` only after checking `possible()`, "
                    + "and `Vote(false)` only if this node has not committed."})
    @DisplayName("No node commits before all participants have voted yes, and none votes no after it has committed")
    void veto(Trials<Party> trials) {
        trials.ifNever(VOTED).andOnce(trial -> veto(trial, Transaction.of(trial, Weather.STRAGGLER, Transaction.CROWD)))
                .each(trial -> {
                    veto(trial, Transaction.of(trial, Weather.ROUGH));
                    veto(trial, Transaction.of(trial, Weather.extra(trial)));
                });
    }

    static void veto(Trial<Party> trial, Transaction all) {
        if (!all.yes.isEmpty()) trial.acted();
        for (Finish finish : all.finishes) {
            if (!finish.commit()) continue;
            standsByItsCommit(all, finish);
            for (NodeId node : all.machines().subList(1, all.machines)) {
                Event vote = all.yes.get(node);
                if (vote == null || vote.seq() > finish.event().seq()) {
                    throw broken("commit-without-all-votes", "A commit without all votes.",
                            Call.name(finish.node()) + " " + all.describe(finish)
                            + ", although " + node + " had not voted yes.").upTo(all.trace, finish.event())
                            .expected("a yes from every participant", "none from " + node)
                            .because(finish.event(), node + " had not voted yes.");
                }
                if (!all.impossible.contains(node.index())) continue;
                throw broken("impossible-part-gets-yes-vote", "An impossible part gets a yes vote.",
                        "The client had made the part of " + node + " impossible, but " + node
                        + " voted yes" + all.where(vote) + ". Then " + Call.name(finish.node()) + " " + all.describe(finish) + ".")
                        .upTo(all.trace, vote, finish.event())
                        .expected("a no vote", "yes").because(vote, "The part of " + node + " was impossible.");
            }
        }
    }

    private static void standsByItsCommit(Transaction all, Finish commit) {
        Event vote = all.lastNo.get(commit.node());
        if (vote == null || vote.seq() < commit.event().seq()) return;
        throw broken("votes-no-after-commit", "A participant commits, and then votes no.",
                commit.node() + " " + all.describe(commit) + ", but voted no" + all.where(vote) + ".")
                .expected("a yes, or no vote", "a no").upTo(all.trace, commit.event(), vote)
                .because(commit.event(), commit.node() + " committed.")
                .because(vote, "This vote contradicts its outcome.");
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
            @Rule(value = "The coordinator finishes, too", mutant = "CoordinatorForgets")}, hints = {
            "Follow the node that is left waiting. After the last fault, what wakes it up, and does it get an answer?",
            "Any message may be lost, and every crash erases fields and timers. An undecided coordinator must reach a "
                    + "decision, a participant in doubt must keep asking, and a node that has finished must answer.",
            "Call `patience` in `begin` and `prepare`. In `late`, the coordinator aborts; a participant asks and calls "
                    + "`patience(ms(50))` again, with no limit. In `recover`, do the same if the node is unfinished and is the "
                    + "coordinator or has synced \"prepared\". Answer questions from `finished()`."})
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

    static void ends(Trial<Party> trial, Transaction all) {
        waits(trial, all);
        NodeId coordinator = all.machines().getFirst();
        if (all.of(coordinator) == null) throw new Stall(all, "The coordinator never finishes.", coordinator).afterFaults();
        inTime(all, all.of(coordinator));
    }

    @Order(5)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "If the coordinator never comes back, the participants finish if one of them knows the outcome",
                    mutant = "AsksTheTop"),
            @Rule(value = "Their questions to each other may be lost, too", mutant = "AsksTheOthersOnce"),
            @Rule(value = "The one that knows may have restarted", mutant = "ParticipantForgetsOutcome"),
            @Rule(value = "They finish if one of them has not voted yet", mutant = "Shy")}, hints = {
            "The coordinator is gone. Which participant could settle the outcome? Does a question reach it, and does it "
                    + "answer?",
            "A participant in doubt keeps asking all the others, even after a restart. One that has finished answers with its "
                    + "outcome. One that has not voted yes aborts, and then answers.",
            "In every `late` of a participant, call `tell(new Question())` and `patience(ms(50))`. In `question`, an "
                    + "unfinished participant with no \"prepared\" on its disk first calls `finish(false)`; then any finished node sends "
                    + "`new Decision(finished())` to `from`."})
    @DisplayName("If the coordinator never comes back, the participants finish if one of them knows the outcome or has not voted yet")
    void together(Trials<Party> trials) {
        trials.ifNever(VOTED).each(trial -> {
            var all = Transaction.of(trial, Weather.ALONE);
            if (all.yes.size() < all.machines - 1) trial.saw("a participant that has not voted yes");
            else if (all.canEnd()) trial.saw("a decision that one participant did not hear");
            together(trial, all);
            if (Weather.extra(trial) == Weather.RELAY) together(trial, Transaction.of(trial, Weather.RELAY));
        });
    }

    static void together(Trial<Party> trial, Transaction all) {
        if (all.canEnd()) waits(trial, all);
    }

    private static void waits(Trial<Party> trial, Transaction all) {
        for (NodeId voter : all.yes.keySet()) {
            trial.acted();
            if (all.of(voter) == null) throw new Stall(all, "A participant waits forever.", voter).afterFaults();
        }
        for (NodeId voter : all.yes.keySet()) inTime(all, all.of(voter));
    }

    private static void inTime(Transaction all, Finish finish) {
        if (!all.isOverdue(finish)) return;
        var wrong = broken("node-takes-more", "A node takes more than three seconds.", Call.name(finish.node()) + " " + all.describe(finish)
                + ", although nothing new had failed since " + all.whole() + ".").upTo(all.trace, finish.event())
                .expected("at most 3 s", Times.text(finish.event().time() - all.healedAt()))
                .overdue(all.healedAt(), finish.event().time(), "nothing new failed, but " + finish.node() + " was still waiting");
        throw CommitStory.past(wrong, all, finish.node(), finish.event().seq());
    }
}

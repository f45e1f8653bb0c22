package distsys.exercise.raft;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.raft.VoteRule;
import distsys.algo.raft.VoteRule.Ballot;
import distsys.algo.raft.VoteRule.Last;
import distsys.algo.raft.VoteRule.Request;
import distsys.exercise.raft.Elections.Vote;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.see.view.Description;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write what a Raft server does when a candidate asks for its vote.
 *
 * <p>The rule votes in a cluster with faults. Each property looks at one side of every vote; what is wrong on another side is put right, so
 * that one mistake is not counted twice.
 */
@Asks(id = "44-vote", title = "44 · the vote", type = VoteRule.class, answer = "MyVote",
        explanation = "There is one vote per term, and any two majorities share a server, so a term has at most one leader. That server "
                + "also rejects a candidate that lacks what it has stored, so a leader has everything that is committed.",
        visible = @Runs(seeds = 20, length = 4, nodes = {3, 5}), submission = @Runs(seeds = 200, length = 8, nodes = {3, 5, 4}))
@Stage(id = "terms", title = "Terms", in = VoteStages.class, seeds = 1, checks = {"terms"},
        task = "In `vote`, return the server's ballot after the request. A later term is adopted, and the old vote does not carry over. "
                + "An earlier term changes nothing. You need not grant votes yet.",
        calls = {"mine.term(), mine.votedFor(): the server's term, and its vote in that term or null",
                "asked.term(): the candidate's term", "new Ballot(term, votedFor): a ballot"},
        rules = {
            @Rule(value = "A later term is adopted", mutant = "DistrustsJumps"),
            @Rule(value = "That holds even if the candidate is refused", mutant = "StaysBehind"),
            @Rule(value = "The old vote does not carry over", mutant = "KeepsVote"),
            @Rule(value = "An earlier term does not change the server's term", mutant = "GoesBack"),
            @Rule(value = "A request from an earlier term gets no vote", mutant = "VotesLate")})
@Stage(id = "one-vote", title = "One vote per term", in = VoteStages.class, seeds = 1, checks = {"firstCandidate"},
        task = "Grant votes, by returning a ballot that names the candidate. The first candidate to ask in a term gets the vote, which "
                + "is final for that term. A request from an earlier term gets none.",
        calls = "asked.candidate(): the server that asks",
        rules = {
            @Rule(value = "The first candidate to ask in a term gets the vote", mutant = "WantsLaterTerm"),
            @Rule(value = "A second candidate does not", mutant = "VotesTwice"),
            @Rule(value = "The vote is final for that term", mutant = "ThinksAgain")})
@Stage(id = "logs", title = "Compare logs", in = VoteStages.class, seeds = 1, checks = {"logs"},
        task = "Refuse a candidate whose log is less up to date than the server's: compare the last entries' terms, and then the lengths. "
                + "A later term is adopted even if you refuse.",
        calls = {"last.term(), last.index(): the term and position of the server's last entry; both 0 for an empty log",
                "asked.last(): the same for the candidate"},
        rules = {
            @Rule(value = "A candidate whose log is less up to date is refused", mutant = "NoLogCheck"),
            @Rule(value = "The terms of the last entries are compared first", mutant = "LengthOnly"),
            @Rule(value = "If they are equal, the lengths decide", mutant = "TermOnly"),
            @Rule(value = "Otherwise the lengths do not matter", mutant = "WantsBoth")})
public final class VoteExercise implements Exercise {

    private static final String VOTED = "did your rule give a vote";

    @Override public Description view() {
        return Scene.showing("voted for", "votedFor");
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "There is one vote per term", mutant = "VotesTwice"),
            @Rule(value = "The vote is final: a refusal leaves it on the ballot", mutant = "TakesBack"),
            @Rule(value = "A new term begins without a vote", mutant = "KeepsVote"),
            @Rule(value = "A request with an earlier term gets no vote", mutant = "VotesLate"),
            @Rule(value = "What the server must not forget in a crash is on the ballot, and nowhere else", mutant = "InAField")},
            hints = {
                "Compare mine with the Ballot that you returned. Which term does each vote belong to, and in which term did the "
                        + "candidate ask?",
                "A vote is final within its term. A new term begins without a vote, and a request from an earlier term gets none.",
                "Return mine for an earlier term. For a later term, start from a Ballot with no vote. Give the vote only if votedFor() "
                        + "is then null, and keep nothing in fields."})
    @DisplayName("A server votes once per term, for a candidate that asks in that term")
    void oneVote(Trials<VoteRule> trials) {
        judge(trials, v -> {
            NodeId before = v.next().term() == v.mine().term() ? v.mine().votedFor() : null, after = v.next().votedFor();
            String got = after == null ? "no vote" : "a vote for " + after + " in term " + v.next().term();
            if (before != null) {
                return before.equals(after) ? null
                        : broken("vote-taken-back", "A vote was taken back.",
                                v.words()).expected("the vote for " + before + " stands", got);
            }
            String allowed = v.asked().term() < v.mine().term() ? "no vote"
                    : "a vote for " + v.asked().candidate() + " in term " + v.asked().term() + ", or none";
            return after == null || v.isGranted() ? null : broken("vote-candidate-not-ask-term",
                    "A vote for a candidate that does not ask in that term.", v.words())
                    .expected(allowed, got);
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A later term is adopted, even if the candidate does not get the vote", mutant = "StaysBehind"),
            @Rule(value = "It is adopted however far ahead it is", mutant = "DistrustsJumps"),
            @Rule(value = "A request with an earlier term changes nothing", mutant = "GoesBack")},
            hints = {
                "Compare three terms: that of mine, that of asked, and that of the Ballot that you returned.",
                "A server adopts a later term even if it refuses the vote, and never goes back to an earlier one.",
                "Settle the term before the vote: every Ballot that you return has the larger of mine.term() and asked.term()."})
    @DisplayName("Afterwards the server is in the later of the two terms")
    void laterTerm(Trials<VoteRule> trials) {
        judge(trials, v -> {
            int later = Math.max(v.mine().term(), v.asked().term());
            if (v.next().term() == later) return null;
            return broken(v.next().term() < later ? "server-not-later-term" : "term-wrong",
                    v.next().term() < later ? "The server is not in the later term." : "The term is wrong.",
                    v.words())
                    .expected("term " + later, "term " + v.next().term());
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "There is no vote for a candidate whose log is less up to date", mutant = "NoLogCheck"),
            @Rule(value = "The log whose last entry has the later term is more up to date, whatever the lengths", mutant = "LengthOnly"),
            @Rule(value = "If the last terms are equal, the longer log is more up to date", mutant = "TermOnly")},
            hints = {
                "Where does the vote in your Ballot come from: from comparing asked.last() with last, or from an earlier term?",
                "The log with the later last term is more up to date. Length matters only if the last terms are equal. "
                        + "A vote from an earlier term does not carry over.",
                "Give the vote only if asked.last() has a higher term than last, or the same term and at least the same index. A new "
                        + "term starts with votedFor null, and needs this test too."})
    @DisplayName("No candidate gets the vote of a server whose log is more up to date")
    void upToDate(Trials<VoteRule> trials) {
        judge(trials, v -> !v.isNew() || isUpToDate(v.asked().last(), v.last()) ? null
                : broken("vote-log-less-up-date", "A vote for a log that is less up to date.", v.words())
                        .expected("no vote", "a vote for " + v.asked().candidate()));
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "If both logs end alike, the candidate gets the vote", mutant = "WantsMore"),
            @Rule(value = "That holds for long logs, too", mutant = "ComparesBoxes"),
            @Rule(value = "A server that has not voted in its current term can still do so", mutant = "WantsLaterTerm"),
            @Rule(value = "If the candidate's last term is later, its log may be shorter", mutant = "WantsBoth")},
            hints = {
                "Follow the request in the report through vote(…). What keeps the candidate from getting the vote?",
                "There are only three reasons to refuse: an earlier term, a vote for another candidate in that term, or a log that is "
                        + "less up to date.",
                "Clear the vote in a later term, and allow a first vote in the current one. An equal log is good enough, and so is a "
                        + "shorter one with a later last term. Compare ints, not Integers."})
    @DisplayName("If no rule forbids it, the candidate gets the vote")
    void willing(Trials<VoteRule> trials) {
        judge(trials, v -> {
            var vote = new Ballot(v.asked().term(), v.asked().candidate());
            if (v.mine().equals(vote)) return null;                         // to take a vote back is another property's business
            return v.isGranted() || !right(v.mine(), v.last(), v.asked()).equals(vote) ? null
                    : broken("candidate-rejected-without-reason", "A candidate was rejected without a reason.",
                            v.words()).expected("a vote for " + vote.votedFor(), "none");
        });
    }

    private static void judge(Trials<VoteRule> trials, Function<Vote, Violation> breach) {
        trials.ifNever(VOTED).andOnce(trial -> Elections.everyRequest(trial, breach)).each(trial -> Elections.judge(trial, breach));
    }

    static boolean isUpToDate(Last candidate, Last voter) {
        return candidate.term() != voter.term() ? candidate.term() > voter.term() : candidate.index() >= voter.index();
    }

    /** What the rule should say. */
    static Ballot right(Ballot mine, Last last, Request asked) {
        if (asked.term() < mine.term()) return mine;
        NodeId votedFor = asked.term() == mine.term() ? mine.votedFor() : null;
        return new Ballot(asked.term(), votedFor == null && isUpToDate(asked.last(), last) ? asked.candidate() : votedFor);
    }
}

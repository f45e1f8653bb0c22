package distsys.exercise.raft;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.raft.VoteRule;
import distsys.algo.raft.VoteRule.Ballot;
import distsys.exercise.EarlierRule;
import distsys.exercise.raft.Elections.Vote;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link VoteExercise}: a short run, and then single requests. Each judges only what its stage covers. */
final class VoteStages {

    /** The stages' numbers. */
    private static final int TERMS = 1, ONE_VOTE = 2, LOGS = 3;

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare three terms: that of `mine`, that of `asked`, and that of the ballot that `vote` returned.",
            "A server's term never decreases, and a vote belongs to the term in which it was given.",
            "For an earlier term, return `mine`. For a later one, start from a `Ballot` with that term and a null vote. For the same "
                    + "term, start from `mine`."})
    @DisplayName("A server adopts a later term, and ignores an earlier one")
    void terms(Trials<VoteRule> trials) {
        check(trials, false, Scene::withoutFaults, v -> wrongTerm(v, TERMS));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "In the report, had the server already voted in the candidate's term?",
            "A server can be in a term without having voted in it. Once it has voted, its ballot stays the same until a later term.",
            "In `vote`, settle the term first. The candidate can get the vote only if it asks in that term and `votedFor()` is then "
                    + "null. Keep nothing in fields."})
    @DisplayName("Each term's vote goes to the first candidate, and a crashed leader is replaced")
    void firstCandidate(Trials<VoteRule> trials) {
        check(trials, false, scene -> {
            scene.voteSplits();
            scene.leaderCrashes();
        }, v -> dependsOnLogs(v) ? wrongTerm(v, ONE_VOTE) : wrongVote(v, ONE_VOTE));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Which of the two logs in the report is more up to date? Which term should the server be in afterwards?",
            "Length matters only if the last terms are equal, and an equal log is good enough. A refusal still adopts a later term.",
            "Grant a free vote only if `asked.last()` has a higher term than `last`, or the same term and at least the same index. "
                    + "The first request of a new term needs this test too."})
    @DisplayName("A server that has missed committed writes cannot win")
    void logs(Trials<VoteRule> trials) {
        check(trials, true, Scene::serverFallsBehind, v -> wrongVote(v, LOGS));
    }

    private static void check(Trials<VoteRule> trials, boolean hasWriter, Consumer<Scene> play, Function<Vote, Violation> breach) {
        trials.each(trial -> {
            play.accept(new Scene(trial, () -> new Elections.Voter(trial.make(), vote -> Elections.checked(vote, breach)), hasWriter));
            Elections.everyRequest(trial, breach);
        });
    }

    /** A vote that has been given is final whatever the logs are. Weighing one log against another is left to the last stage. */
    private static boolean dependsOnLogs(Vote v) {
        boolean hasVoted = v.asked().term() == v.mine().term() && v.mine().votedFor() != null;
        return !hasVoted && (v.asked().last().term() < v.last().term() || v.asked().last().index() < v.last().index());
    }

    private static Violation wrongTerm(Vote v, int stage) {
        int later = Math.max(v.mine().term(), v.asked().term());
        if (v.next().term() != later) {
            String note = EarlierRule.note(stage, TERMS, "A server adopts a later term, and ignores an earlier one");
            return broken("server-wrong-term", "The server is in the wrong term.",
                    v.words() + note).expected("term " + later, "term " + v.next().term());
        }
        if (v.asked().term() < later && !v.next().equals(v.mine())) {
            String note = EarlierRule.note(stage, TERMS, "An earlier term changes nothing");
            return broken("outdated-request-changed-vote", "An outdated request changed the vote.",
                    v.words() + note).expected(Vote.who(v.mine()), Vote.who(v.next()));
        }
        boolean carriesOver = v.mine().term() < later && v.next().votedFor() != null && !v.isGranted();
        if (!carriesOver) return null;
        String note = EarlierRule.note(stage, TERMS, "The old vote does not carry over");
        return broken("old-vote-carried-into", "An old vote was carried into a new term.", v.words() + note)
                .expected("no vote, or one for " + v.asked().candidate(), "a vote for " + v.next().votedFor());
    }

    private static Violation wrongVote(Vote v, int stage) {
        Violation term = wrongTerm(v, stage);
        Ballot right = VoteExercise.right(v.mine(), v.last(), v.asked());
        if (term != null || v.next().equals(right)) return term;
        String headline;
        if (right.votedFor() == null) headline = "A candidate with a less up-to-date log got the vote.";
        else if (right.equals(v.mine())) headline = "A vote was changed within its term.";
        else headline = "A candidate was refused without a reason.";
        String note = dependsOnLogs(v) ? "" : EarlierRule.note(stage, ONE_VOTE, "The first candidate gets the vote, which is final");
        return broken("wrong-vote", headline, v.words() + note).expected(Vote.who(right), Vote.who(v.next()));
    }
}

package distsys.exercise.raft;

import static distsys.exercise.raft.CommitExercise.words;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.raft.CommitRule;
import distsys.algo.raft.CommitRuledRaft;
import distsys.exercise.EarlierRule;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link CommitExercise}: a short run, and then all small cases that the stage covers. */
final class CommitStages {

    private enum Level { COUNT, FOLLOWER, INHERITED }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "How many servers have the entry that `leader` returned, and how many have the next one? How many servers are there?",
            "A majority is more than half of all servers. `matchIndex()` leaves out the leader, which has its whole log.",
            "Search down from `lastIndex()` for an index above `commitIndex()` that a majority has: count the leader, and each "
                    + "`matchIndex()` that reaches it. If there is none, keep `commitIndex()`."})
    @DisplayName("A leader commits its new entries as soon as a majority has them")
    void count(Trials<CommitRule> trials) {
        check(trials, Level.COUNT, Scene::withoutFaults);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare the result of `follower` with each of the three numbers that it was given.",
            "Entries beyond `lastNewEntry()` may be another leader's, and those beyond `leaderCommit()` may not be committed yet.",
            "Take the smaller of `leaderCommit()` and `lastNewEntry()`, and advance to it if it is above `commitIndex()`."})
    @DisplayName("A follower that has fallen behind commits entries as it catches up")
    void follow(Trials<CommitRule> trials) {
        check(trials, Level.FOLLOWER, Scene::serverFallsBehind);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look up the term of the highest entry that a majority has. Is it the leader's term?",
            "An inherited entry can be overwritten even if a majority has it. It is committed with a later entry of the leader's term.",
            "In `leader`, advance to the highest index on a majority only if `termAt` of that index is `currentTerm()`. Earlier "
                    + "entries need no test."})
    @DisplayName("A new leader commits inherited entries together with one of its own")
    void inherit(Trials<CommitRule> trials) {
        check(trials, Level.INHERITED, Scene::leaderCrashes);
    }

    private static void check(Trials<CommitRule> trials, Level level, Consumer<Scene> play) {
        trials.each(trial -> {
            play.accept(new Scene(trial, () -> new CommitRuledRaft(new Checked(trial.make(), level)), true));
            Commits.everyCase(trial, new Checked(trial.make(), level), new Commits.Breach() {});
        });
    }

    /** Asks the learner's rule only about the cases that the level covers, so that {@code follower} may still be unwritten. */
    private record Checked(CommitRule rule, Level level) implements CommitRule {

        @Override public int leader(Leader now) {
            int right = Commits.rightFor(now);
            boolean inherits = now.terms().stream().anyMatch(term -> term != now.currentTerm());
            if (level != Level.INHERITED && inherits) return right;
            int next = rule.leader(now), holders = Commits.holders(now, next), servers = now.matchIndex().size() + 1;
            // Like the graded check, allow the exception of §5.4.2: an entry that every server has.
            if (next == right || next > right && holders == servers) return next;
            String excess = 2 * holders > servers ? "An entry of an earlier term was committed by counting."
                    : "An entry was committed without a majority.";
            boolean isMiscounted = next < now.commitIndex() || next > right && 2 * holders <= servers || !inherits;
            String rule = next < now.commitIndex() ? "The commit index never decreases" : "Commit the highest index that a majority has";
            throw wrong(now.commitIndex(), right, next, excess, words(now, next) + (isMiscounted ? note(Level.COUNT, rule) : ""));
        }

        @Override public int follower(Follower now) {
            int right = Commits.rightFor(now);
            if (level == Level.COUNT) return right;
            int next = rule.follower(now);
            if (next == right) return next;
            throw wrong(now.commitIndex(), right, next, "A follower commits too much.", words(now, next)
                    + note(Level.FOLLOWER, "Commit every entry that the leader has committed and that is known to match"));
        }

        private String note(Level statedIn, String rule) {
            return EarlierRule.note(level.ordinal() + 1, statedIn.ordinal() + 1, rule);
        }

        private static Violation wrong(int before, int right, int next, String excess, String details) {
            String shortfall = next < before ? "The commit index went back." : "Too little is committed.";
            return broken("wrong-commit-index", next > right ? excess : shortfall, details).expected(right, next);
        }
    }
}

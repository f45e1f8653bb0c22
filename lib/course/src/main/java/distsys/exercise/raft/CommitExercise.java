package distsys.exercise.raft;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.raft.CommitRule;
import distsys.algo.raft.CommitRule.Follower;
import distsys.algo.raft.CommitRule.Leader;
import distsys.exercise.raft.Commits.Breach;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.see.view.Description;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write when a Raft server considers an entry committed.
 *
 * <p>The rule commits in a cluster with faults. Each property looks at one side of every answer; what is wrong on another side is put
 * right, so that one mistake is not counted twice.
 */
@Asks(id = "45-commit", title = "45 · the commit rule", type = CommitRule.class, answer = "MyCommit",
        explanation = "A majority that stores an entry of the leader's own term shares a server with every later majority, and that server "
                + "rejects candidates that lack it. An older entry has no such protection until one of the leader's term follows. "
                + "A follower knows that its log is right only as far as the message has shown.",
        visible = @Runs(seeds = 20, length = 4, nodes = {3, 4, 5}), submission = @Runs(seeds = 200, length = 8, nodes = {3, 5, 4}))
@Stage(id = "count", title = "Count copies", in = CommitStages.class, seeds = 1, checks = {"count"},
        finishes = "majority",
        task = "In `leader`, return the highest index that a majority of all servers has stored, counting the leader. The commit index "
                + "never decreases. For now, the leader created every entry in its log.",
        calls = {"now.lastIndex(): the length of the leader's log", "now.commitIndex(): the commit index so far",
                "now.matchIndex(): a read-only list of how far each other server has the leader's log"},
        rules = {
            @Rule(value = "The result is the highest index that a majority has", mutant = "OneByOne"),
            @Rule(value = "A majority is more than half of all servers", mutant = "Half"),
            @Rule(value = "A majority is enough", mutant = "Least"),
            @Rule(value = "The leader counts", mutant = "ForgetsItself"),
            @Rule(value = "The commit index never decreases", mutant = "CountsAfresh")})
@Stage(id = "follower", title = "The follower", in = CommitStages.class, seeds = 1, checks = {"follow"},
        task = "In `follower`, commit every entry that the leader has committed and that is known to match the leader's log. The "
                + "request may be an old one, but the commit index never decreases.",
        calls = {"now.leaderCommit(): the leader's commit index, from the request",
                "now.lastNewEntry(): the index up to which this request shows the logs to match"},
        rules = {
            @Rule(value = "Every entry that can be committed is committed", mutant = "AllOrNothing"),
            @Rule(value = "The leader must have committed it", mutant = "AllThatCame"),
            @Rule(value = "It must be known to match the leader's log", mutant = "NoMin"),
            @Rule(value = "The commit index never decreases", mutant = "FollowerGoesBack")})
@Stage(id = "inherited", title = "Inherited entries", in = CommitStages.class, seeds = 1, checks = {"inherit"},
        task = "The log may now hold entries of earlier leaders. In `leader`, count copies only for entries from the leader's own term. "
                + "Committing one of those commits everything before it.",
        calls = {"now.currentTerm(): the leader's term", "now.termAt(i): the term of entry i, counted from 1; 0 for index 0"},
        rules = {
            @Rule(value = "Copies are counted only for entries of the leader's term", mutant = "CountsOldTerms"),
            @Rule(value = "Committing one of those commits everything before it", mutant = "StopsAtOldTerms")})
public final class CommitExercise implements Exercise {

    /** The terms of longer logs are not listed. */
    private static final int LONG = 100;

    @Override public Description view() {
        return Scene.showing("commit index", "commitIndex");
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A majority must have stored the entry", mutant = "Greatest"),
            @Rule(value = "Half of the servers are no majority", mutant = "Half"),
            @Rule(value = "matchIndex is about the other servers, and the leader counts once", mutant = "CountsItselfTwice")},
            hints = {
                "Count the servers that store the entry that leader(…) returned. How many servers are there in all?",
                "A newly committed entry must be on more than half of all servers. matchIndex() lists only the others.",
                "For an index up to lastIndex(), count the leader and each matchIndex that reaches it. Advance only if twice that count "
                        + "exceeds matchIndex().size() + 1."})
    @DisplayName("What a leader considers committed is stored on a majority")
    void majority(Trials<CommitRule> trials) {
        judge(trials, new Breach() {
            @Override public Violation of(Leader now, int next) {
                int servers = now.matchIndex().size() + 1, holders = Commits.holders(now, next);
                if (next <= now.commitIndex() || 2 * holders > servers) return null;
                return broken("entry-considered-committed-without-majority", "An entry is considered committed without a majority.",
                        words(now, next))
                        .expected("an entry on at least " + (servers / 2 + 1) + " of " + servers + " servers", "one on " + holders);
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "An entry of an earlier term is not committed by counting", mutant = "CountsOldTerms"),
            @Rule(value = "What counts is the term of the entry itself, not that of the last one", mutant = "LooksAtLast")},
            hints = {
                "Look up the term of the entry that leader(…) returned, and compare it with the leader's term.",
                "An entry of an earlier term can be overwritten even if a majority has it. It is committed with a later entry of the "
                        + "leader's term.",
                "Find the highest index on a majority. Advance to it only if termAt(…) of that index is currentTerm(); otherwise keep "
                        + "commitIndex()."})
    @DisplayName("By counting, a leader commits only entries of its own term")
    void ownTerm(Trials<CommitRule> trials) {
        judge(trials, new Breach() {
            @Override public Violation of(Leader now, int next) {
                if (next <= now.commitIndex() || next > now.lastIndex() || now.termAt(next) == now.currentTerm()) return null;
                // §5.4.2 mentions this exception: if every server has the entry, so has every future leader.
                if (Commits.holders(now, next) > now.matchIndex().size()) return null;
                return broken("entry-earlier-term-committed", "An entry of an earlier term was committed by counting.", words(now, next))
                        .expected("an entry of term " + now.currentTerm(),
                                "one of term " + now.termAt(next));
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A follower commits only as far as the message has shown its log to be the leader's", mutant = "NoMin"),
            @Rule(value = "A follower commits only what the leader has committed", mutant = "AllThatCame")},
            hints = {
                "Compare the result of follower(…) with leaderCommit() and lastNewEntry(). Does it go beyond either?",
                "A follower may commit an entry only if the leader has committed it and the message shows that their logs match that "
                        + "far.",
                "Take the smaller of leaderCommit() and lastNewEntry(), and advance to it if it is above commitIndex()."})
    @DisplayName("A follower commits only what the leader has committed and the message has shown")
    void shown(Trials<CommitRule> trials) {
        judge(trials, new Breach() {
            @Override public Violation of(Follower now, int next) {
                int most = Math.max(now.commitIndex(), Math.min(now.leaderCommit(), now.lastNewEntry()));
                return next <= most ? null : broken("follower-commits-too-much", "A follower commits too much.",
                        words(now, next)).expected("at most " + most, next);
            }
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "A follower's commit index does not go back when an old message arrives", mutant = "FollowerGoesBack"),
            @Rule(value = "A leader's commit index does not go back", mutant = "LeaderGoesBack")},
            hints = {
                "Compare your result with commitIndex(). Is the report about a leader or a follower?",
                "Committed entries stay committed, even if a message is old or a new leader knows little about its followers.",
                "In both methods, return the larger of commitIndex() and the index that you found. If you found none, return "
                        + "commitIndex()."})
    @DisplayName("The commit index never goes back")
    void stays(Trials<CommitRule> trials) {
        judge(trials, new Breach() {
            @Override public Violation of(Leader now, int next) {
                return back(now.commitIndex(), next, words(now, next));
            }

            @Override public Violation of(Follower now, int next) {
                return back(now.commitIndex(), next, words(now, next));
            }

            private Violation back(int before, int next, String words) {
                return next >= before ? null : broken("commit-index-went-back", "The commit index went back.",
                        words).expected("at least " + before, next);
            }
        });
    }

    @Order(5)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "A majority is enough: the slowest server may lack the entry", mutant = "Least"),
            @Rule(value = "The leader stores its own log, too", mutant = "ForgetsItself"),
            @Rule(value = "All entries that a majority has stored are committed, not only the next one", mutant = "OneByOne"),
            @Rule(value = "That holds however many there are", mutant = "LooksOnlySoFar"),
            @Rule(value = "A follower, too, commits any number of entries in one step", mutant = "FollowsInSteps"),
            @Rule(value = "An entry of an earlier term is committed with a later one of the leader's term", mutant = "StopsAtOldTerms"),
            @Rule(value = "Terms may be large numbers", mutant = "ComparesBoxes")},
            hints = {
                "Work out by hand how far the server in the report could commit. Where does your code stop?",
                "The commit index may jump over many entries, including those of earlier terms. A majority is enough, and the leader is "
                        + "part of it.",
                "A leader searches down from lastIndex() for an entry of its term that a majority has; compare terms as ints. A "
                        + "follower advances straight to the smaller of leaderCommit() and lastNewEntry()."})
    @DisplayName("What can be committed is committed immediately")
    void atOnce(Trials<CommitRule> trials) {
        judge(trials, new Breach() {
            @Override public Violation of(Leader now, int next) {
                return late(now.commitIndex(), Commits.rightFor(now), next, words(now, next));
            }

            @Override public Violation of(Follower now, int next) {
                return late(now.commitIndex(), Commits.rightFor(now), next, words(now, next));
            }

            /** An index that goes back is another property's business. */
            private Violation late(int before, int right, int next, String words) {
                return next >= right || next < before ? null : broken("too-little-committed", "Too little is committed.",
                        words).expected(right, next);
            }
        });
    }

    private static void judge(Trials<CommitRule> trials, Breach breach) {
        trials.ifNever("did your rule commit an entry").andOnce(trial -> Commits.everyCase(trial, breach))
                .each(trial -> Commits.run(trial, breach));
    }

    static String words(Leader now, int next) {
        String log = now.terms().size() <= LONG ? now.terms().toString() : now.terms().size() + " entries, of the terms "
                + now.terms().stream().distinct().toList();
        return "The leader of term " + now.currentTerm() + " had committed up to entry " + now.commitIndex() + ". The terms of its log: "
                + log + "; matchIndex of the others: " + now.matchIndex() + ". Your rule returned " + next + ".";
    }

    static String words(Follower now, int next) {
        return "The follower had committed up to entry " + now.commitIndex() + ". A message said leaderCommit " + now.leaderCommit()
                + ", and showed its log to be the leader's up to entry " + now.lastNewEntry() + ". Your rule returned " + next + ".";
    }
}

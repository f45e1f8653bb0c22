package distsys.exercise.raft;

import distsys.algo.raft.CommitRule;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Wrong rules for what is committed. */
@Mutants(value = "45-commit", shows = {
        "an entry of an earlier term on a majority", "an entry on a minority", "a follower that lacks committed entries"})
final class CommitMutants {

    private CommitMutants() {}

    /** What all of them start from. */
    abstract static class Base implements CommitRule {

        @Override public int leader(Leader now) {
            List<Integer> stored = stored(now);
            Collections.sort(stored);
            int index = stored.get(place(stored.size()));
            return index > now.commitIndex() && isSafe(now, index) ? index : now.commitIndex();
        }

        List<Integer> stored(Leader now) {
            var stored = new ArrayList<>(now.matchIndex());
            stored.add(now.lastIndex());
            return stored;
        }

        int place(int size) {
            return (size - 1) / 2;
        }

        boolean isSafe(Leader now, int index) {
            return now.termAt(index) == now.currentTerm();
        }

        @Override public int follower(Follower now) {
            return Math.max(now.commitIndex(), Math.min(now.leaderCommit(), now.lastNewEntry()));
        }
    }

    @Mutant(value = "commits an entry of an earlier term by counting: figure 8", fails = "ownTerm", hints = {
            "A majority has stored the entry. In which term was it written, and which term does the leader lead?",
            "Commit by counting only if termAt(index) is currentTerm; figure 8 shows why. Older entries are committed together with it."})
    static final class CountsOldTerms extends Base {
        @Override boolean isSafe(Leader now, int index) {
            return true;
        }
    }

    @Mutant(value = "asks whether the last entry of the log is of its term, not the one it commits", fails = "ownTerm", hints = {
            "Which entry does your rule commit, and which entry's term did it look at?",
            "Ask for the term of the entry that a majority has stored, not for that of the last one in the log."})
    static final class LooksAtLast extends Base {
        @Override boolean isSafe(Leader now, int index) {
            return now.termAt(now.lastIndex()) == now.currentTerm();
        }
    }

    @Mutant(value = "counts itself twice", fails = "majority", hints = {
            "How many servers are there, and how many of them have stored the entry?",
            "Of four servers, two are no majority. Count the leader once and the others once: more than half must have the entry."})
    static final class CountsItselfTwice extends Base {
        @Override List<Integer> stored(Leader now) {
            List<Integer> stored = super.stored(now);
            stored.add(now.lastIndex());
            return stored;
        }
    }

    @Mutant(value = "takes the greatest index that any server has", fails = "majority", hints = {
            "How many servers have stored the entry that your rule commits?",
            "Sort what all servers have stored. The index that a majority has reached is in the middle."})
    static final class Greatest extends Base {
        @Override int place(int size) {
            return size - 1;
        }
    }

    @Mutant(value = "takes half of the servers for a majority", fails = "majority", hints = {
            "How many servers are there, and how many of them have stored the entry?",
            "Of four servers, two are no majority. Count the leader once and the others once: more than half must have the entry."})
    static final class Half extends Base {
        @Override int place(int size) {
            return size / 2;
        }
    }

    @Mutant(value = "waits for all servers", fails = "atOnce", hints = {
            "Count the servers that have stored the entry, the leader included. How many does your rule wait for?",
            "A majority is enough. Sort matchIndex and lastIndex(): of n numbers, a majority has reached the one at index (n - 1) / 2."})
    static final class Least extends Base {
        @Override int place(int size) {
            return 0;
        }
    }

    @Mutant(value = "forgets that the leader stores its log, too", fails = "atOnce", hints = {
            "Count the servers that have stored the entry. Who has it besides those in matchIndex?",
            "The leader stores its whole log: add lastIndex() to the numbers in matchIndex."})
    static final class ForgetsItself extends Base {
        @Override List<Integer> stored(Leader now) {
            return new ArrayList<>(now.matchIndex());
        }
    }

    @Mutant(value = "commits one entry at a time", fails = "atOnce", hints = {
            "Up to which entry does a majority have the log, and how far did your rule go?",
            "Return the highest index that a majority has reached, not only the next one."})
    static final class OneByOne extends Base {
        @Override public int leader(Leader now) {
            int next = now.commitIndex();
            if (super.leader(now) == next) return next;
            do next++; while (now.termAt(next) != now.currentTerm());
            return next;
        }
    }

    @Mutant(value = "stops counting at an entry of an earlier term", fails = "atOnce", hints = {
            "An entry of an earlier term stopped your rule. What is behind that entry?",
            "Look further: an entry of the leader's own term that a majority has stored commits all entries before it, too."})
    static final class StopsAtOldTerms extends Base {
        @Override public int leader(Leader now) {
            int next = super.leader(now);
            for (int index = now.commitIndex() + 1; index <= next; index++) {
                if (now.termAt(index) != now.currentTerm()) return index - 1;
            }
            return next;
        }
    }

    @Mutant(value = "counts only the servers whose log ends exactly at the entry", fails = "atOnce", hints = {
            "Count the servers that have stored the entry that was expected. Which of them does your rule leave out?",
            "A server whose matchIndex is greater than an index has that entry, too."})
    static final class CountsExactly extends Base {
        @Override public int leader(Leader now) {
            for (int index = now.lastIndex(); index > now.commitIndex(); index--) {
                int holders = 1 + Collections.frequency(now.matchIndex(), index);
                if (2 * holders > now.matchIndex().size() + 1 && isSafe(now, index)) return index;
            }
            return now.commitIndex();
        }
    }

    @Mutant(value = "a follower commits nothing until it has all that the leader has committed", fails = "atOnce", hints = {
            "The follower lacks some of the committed entries. What about those that it has?",
            "A follower commits up to the smaller of leaderCommit() and lastNewEntry()."})
    static final class AllOrNothing extends Base {
        @Override public int follower(Follower now) {
            return now.leaderCommit() <= now.lastNewEntry() ? super.follower(now) : now.commitIndex();
        }
    }

    @Mutant(value = "compares terms as objects", fails = "atOnce", hints = {
            "Your rule works in early terms, and not in late ones. How does it compare two terms?",
            "== between two Integer objects is reliable only up to 127. Compare int values, or use equals(…)."})
    static final class ComparesBoxes extends Base {
        @Override boolean isSafe(Leader now, int index) {
            return index > 0 && now.terms().get(index - 1) == (Integer) now.currentTerm();
        }
    }

    @Mutant(value = "a follower believes leaderCommit, whatever the message has shown", fails = "shown", hints = {
            "The leader has committed more than the message has shown. Whose entries are behind lastNewEntry?",
            "Return no more than lastNewEntry(): what is behind it may come from a different leader."})
    static final class NoMin extends Base {
        @Override public int follower(Follower now) {
            return Math.max(now.commitIndex(), now.leaderCommit());
        }
    }

    @Mutant(value = "a follower commits all that it is sent", fails = "shown", hints = {
            "The follower has stored these entries. Has the leader already committed them?",
            "Return no more than leaderCommit()."})
    static final class AllThatCame extends Base {
        @Override public int follower(Follower now) {
            return Math.max(now.commitIndex(), now.lastNewEntry());
        }
    }

    @Mutant(value = "a follower goes back when an old message comes", fails = "stays", hints = {
            "The message is an old one. What had the follower already committed?",
            "Never return less than now.commitIndex()."})
    static final class FollowerGoesBack extends Base {
        @Override public int follower(Follower now) {
            return Math.min(now.leaderCommit(), now.lastNewEntry());
        }
    }

    @Mutant(value = "a follower does as figure 2 says, to the letter", fails = "stays", hints = {
            "The message is an old one. What had the follower already committed?",
            "Never return less than now.commitIndex()."})
    static final class AsInFigure2 extends Base {
        @Override public int follower(Follower now) {
            return now.leaderCommit() > now.commitIndex() ? super.follower(new Follower(0, now.leaderCommit(), now.lastNewEntry()))
                    : now.commitIndex();
        }
    }

    @Mutant(value = "a leader goes back to 0 where the last entry on a majority is an old one", fails = "stays", hints = {
            "The leader can commit nothing new at the moment. What had it already committed?",
            "Never return less than now.commitIndex()."})
    static final class LeaderGoesBack extends Base {
        @Override public int leader(Leader now) {
            int next = super.leader(now);
            return next == now.commitIndex() && now.termAt(next) != now.currentTerm() ? 0 : next;
        }
    }

    @Mutant(value = "a leader looks at no more than 1,024 entries after its commit index", fails = "atOnce", hints = {
            "Up to which entry does a majority have the log, and how far did your rule go?",
            "Return the highest index that a majority has reached, however far it is from commitIndex()."})
    static final class LooksOnlySoFar extends Base {
        @Override public int leader(Leader now) {
            int next = Math.min(super.leader(now), now.commitIndex() + 1_024);
            return isSafe(now, next) ? next : now.commitIndex();
        }
    }

    @Mutant(value = "a follower commits at most 1,000 entries per message", fails = "atOnce", hints = {
            "The follower was far behind. What kept your rule from going further?",
            "A follower commits up to the smaller of leaderCommit() and lastNewEntry(), however far that is."})
    static final class FollowsInSteps extends Base {
        @Override public int follower(Follower now) {
            return now.commitIndex() + Math.min(super.follower(now) - now.commitIndex(), 1_000);
        }
    }

    /** For the first stage: ignores what the leader has already committed. */
    static final class CountsAfresh extends Base {
        @Override public int leader(Leader now) {
            return super.leader(new Leader(now.currentTerm(), 0, now.terms(), now.matchIndex()));
        }
    }
}

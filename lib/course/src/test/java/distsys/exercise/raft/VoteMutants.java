package distsys.exercise.raft;

import distsys.algo.raft.VoteRule;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;

/**
 * Wrong rules for the vote. What no rule can get wrong, such as that the ballot is saved, is in the tests of the server.
 */
@Mutants(value = "44-vote", shows = {
        "a request of an earlier term", "a second candidate in a term", "a candidate whose log lacks something"})
final class VoteMutants {

    private static final String REJECTED = "Go through the rules for this request. Which condition in your code rejects it, and why?";

    private VoteMutants() {}

    /** What all of them start from. */
    abstract static class Base implements VoteRule {

        @Override public Ballot vote(Ballot mine, Last last, Request asked) {
            Ballot now = asked.term() > mine.term() ? inTerm(asked.term(), mine) : mine;
            boolean granted = isOfThisTerm(asked.term(), now.term()) && isFree(now) && isUpToDate(asked.last(), last);
            return granted ? new Ballot(now.term(), asked.candidate()) : now;
        }

        Ballot inTerm(int term, Ballot mine) {
            return new Ballot(term, null);
        }

        boolean isOfThisTerm(int asked, int term) {
            return asked == term;
        }

        boolean isFree(Ballot now) {
            return now.votedFor() == null;
        }

        boolean isUpToDate(Last candidate, Last voter) {
            return candidate.term() > voter.term() || candidate.term() == voter.term() && candidate.index() >= voter.index();
        }
    }

    @Mutant(value = "votes for every candidate that asks in its term", fails = "oneVote", hints = {
            "Two candidates asked in one term. Which of them has the server's vote afterwards?",
            "Vote only if votedFor() is null in the term of the request."})
    static final class VotesTwice extends Base {
        @Override boolean isFree(Ballot now) {
            return true;
        }
    }

    @Mutant(value = "takes its vote back when it rejects a second candidate", fails = "oneVote", hints = {
            "The second candidate was rejected, and rightly so. What became of the vote for the first one?",
            "If the term stays the same, a rejection returns mine as it is, with the vote that it contains."})
    static final class TakesBack extends Base {
        @Override public Ballot vote(Ballot mine, Last last, Request asked) {
            Ballot next = super.vote(mine, last, asked);
            return next.equals(mine) && !asked.candidate().equals(mine.votedFor()) ? new Ballot(mine.term(), null) : next;
        }
    }

    @Mutant(value = "thinks again when the same candidate asks again", fails = "oneVote", hints = {
            "This candidate already has the server's vote in this term. What did your rule decide the second time?",
            "A vote is final: if votedFor() is not null in the term of the request, return mine as it is."})
    static final class ThinksAgain extends Base {
        @Override boolean isFree(Ballot now) {
            return true;
        }

        @Override public Ballot vote(Ballot mine, Last last, Request asked) {
            boolean again = asked.term() == mine.term() && asked.candidate().equals(mine.votedFor());
            if (again) return isUpToDate(asked.last(), last) ? mine : new Ballot(mine.term(), null);
            return asked.term() == mine.term() && mine.votedFor() != null ? mine : super.vote(mine, last, asked);
        }
    }

    @Mutant(value = "takes its vote along into the next term", fails = "oneVote", hints = {
            "The request has a later term. For which term was the vote on the ballot?",
            "A later term begins with votedFor null: new Ballot(asked.term(), null)."})
    static final class KeepsVote extends Base {
        @Override Ballot inTerm(int term, Ballot mine) {
            return new Ballot(term, mine.votedFor());
        }
    }

    @Mutant(value = "votes now for a candidate that asked in an earlier term", fails = "oneVote", hints = {
            "Compare the term of the request with that of the ballot. Can this candidate still become leader?",
            "Return mine as it is if asked.term() is earlier than mine.term()."})
    static final class VotesLate extends Base {
        @Override boolean isOfThisTerm(int asked, int term) {
            return true;
        }
    }

    @Mutant(value = "remembers its vote in a field, and a crash forgets it", fails = "oneVote", hints = {
            "The server crashed and came back. What do the fields of your class contain then?",
            "Use only mine, last and asked: everything that must survive a crash is on the ballot."})
    static final class InAField implements VoteRule {
        private Ballot mine = new Ballot(0, null);

        @Override public Ballot vote(Ballot saved, Last last, Request asked) {
            mine = VoteExercise.right(mine, last, asked);
            return mine;
        }
    }

    @Mutant(value = "adopts a later term only together with a vote", fails = "laterTerm", hints = {
            "The candidate did not get the vote. In which term should the server be now?",
            "If asked.term() is later, return a ballot with that term in any case."})
    static final class StaysBehind extends Base {
        @Override public Ballot vote(Ballot mine, Last last, Request asked) {
            return isUpToDate(asked.last(), last) ? super.vote(mine, last, asked) : mine;
        }
    }

    @Mutant(value = "goes back to the candidate's term", fails = "laterTerm", hints = {
            "The request has an earlier term than the ballot. Which of the two should the server believe?",
            "Return mine as it is if asked.term() is earlier than mine.term()."})
    static final class GoesBack extends Base {
        @Override public Ballot vote(Ballot mine, Last last, Request asked) {
            return super.vote(asked.term() < mine.term() ? new Ballot(asked.term(), null) : mine, last, asked);
        }
    }

    @Mutant(value = "does not look at the logs", fails = "upToDate", hints = {
            "Compare where the two logs end. What would a leader do with entries that it lacks and the voter has?",
            "No vote if last.term() is later than the candidate's, or if they are equal and last.index() is greater."})
    static final class NoLogCheck extends Base {
        @Override boolean isUpToDate(Last candidate, Last voter) {
            return true;
        }
    }

    @Mutant(value = "takes the longer log for the more up-to-date one", fails = "upToDate", hints = {
            "Compare where the two logs end. In which terms were the two last entries written?",
            "Compare the terms of the last entries first. The length counts only if they are equal."})
    static final class LengthOnly extends Base {
        @Override boolean isUpToDate(Last candidate, Last voter) {
            return candidate.index() >= voter.index();
        }
    }

    @Mutant(value = "makes one number of term and length, in which a long log outweighs a later term", fails = "upToDate", hints = {
            "Compare where the two logs end. In which terms were the two last entries written?",
            "Compare the terms of the last entries first. The length counts only if they are equal."})
    static final class OneNumber extends Base {
        @Override boolean isUpToDate(Last candidate, Last voter) {
            return 1_000L * candidate.term() + candidate.index() >= 1_000L * voter.term() + voter.index();
        }
    }

    @Mutant(value = "looks at the last terms only", fails = "upToDate", hints = {
            "Compare the last entries of the two logs, first by term and then by index. Which log is more up to date?",
            "The later last term wins. If the terms are equal, and only then, compare index()."})
    static final class TermOnly extends Base {
        @Override boolean isUpToDate(Last candidate, Last voter) {
            return candidate.term() >= voter.term();
        }
    }

    @Mutant(value = "asks for a log that is better than its own", fails = "willing", hints = {
            "Both logs end with the same entry. Is one of them less up to date?",
            "The candidate's log may be as good as the voter's: compare the lengths with >=, not with >."})
    static final class WantsMore extends Base {
        @Override boolean isUpToDate(Last candidate, Last voter) {
            return candidate.term() > voter.term() || candidate.term() == voter.term() && candidate.index() > voter.index();
        }
    }

    @Mutant(value = "votes only when a request brings a later term", fails = "willing", hints = {
            REJECTED,
            "A server can be in a term without having voted in it. Reject a request for its term only if that term is earlier."})
    static final class WantsLaterTerm extends Base {
        @Override public Ballot vote(Ballot mine, Last last, Request asked) {
            return asked.term() > mine.term() ? super.vote(mine, last, asked) : mine;
        }
    }

    @Mutant(value = "asks for a later term and for a greater length", fails = "willing", hints = {
            REJECTED,
            "A later last term is enough. The length counts only if the terms are equal."})
    static final class WantsBoth extends Base {
        @Override boolean isUpToDate(Last candidate, Last voter) {
            return candidate.term() >= voter.term() && candidate.index() >= voter.index();
        }
    }

    @Mutant(value = "ignores a request whose term is far ahead", fails = "laterTerm", hints = {
            "How far apart are the two terms? A server may have been cut off for a long time.",
            "If asked.term() is later, by however much, return a ballot with that term."})
    static final class DistrustsJumps extends Base {
        @Override public Ballot vote(Ballot mine, Last last, Request asked) {
            return asked.term() - mine.term() > 1_000 ? mine : super.vote(mine, last, asked);
        }
    }

    @Mutant(value = "compares the lengths of logs as objects", fails = "willing", hints = {
            "Your rule works for short logs, but not for long ones. How does it compare two indexes?",
            "== between two Integer objects is reliable only up to 127. Compare int values, or use equals(…)."})
    static final class ComparesBoxes extends Base {
        @Override boolean isUpToDate(Last candidate, Last voter) {
            Integer theirs = candidate.index(), ours = voter.index();
            return candidate.term() > voter.term() || candidate.term() == voter.term() && (theirs > ours || theirs == ours);
        }
    }
}

package distsys.exercise.replica;

import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.util.List;

/** Wrong logs. Most are mistakes that somebody made in a Raft of their own and wrote down. */
@Mutants(value = "46-raft-log", mechanical = false, seeds = 100)
final class LogMutants {

    private static final String
            OVERTAKEN = "An older message arrived after a newer one. What became of the entries that came with the newer one?",
            ONLY_CONFLICTS = "Keep an entry that has the same index and term. Delete from the first one that conflicts, and only then.";

    private LogMutants() {}

    /** Right as far as part B goes: it keeps its whole log. */
    static class Whole extends Right {
        @Override protected void compact(int index, Object snapshot) { }

        @Override void replicate(NodeId to) {
            int prev = nextIndex.get(to) - 1;
            send(to, new AppendEntries(currentTerm, prev, prev == 0 ? 0 : termAt(prev), entriesAfter(prev), commitIndex));
        }
    }

    // ------------------------------------------------------------------ servers that disagree

    @Mutant(value = "commits an entry of an earlier term when a majority holds it: figure 8", fails = "agree", hints = {
            "A majority had the entry, and it was overwritten all the same. In which term was it created, and in which was it committed?",
            "Figure 8 of the paper: count only for entries of your current term. They commit everything before them."})
    static class CountsOldTerms extends Whole {
        @Override boolean mayCommit(int index) {
            return isMajority(holders(index));
        }
    }

    @Mutant(value = "commits what it is asked for before anybody else has it", fails = "agree", hints = {
            "The note was confirmed, and then its leader was gone. Which other server had it?",
            "In propose, only append the entry and send it. Commit when a majority has confirmed it."})
    static class CommitsAtOnce extends Whole {
        @Override protected int propose(Object command) {
            int index = super.propose(command);
            if (index > 0) commitUpTo(index);
            return index;
        }
    }

    @Mutant(value = "commits what half of the servers have", fails = "agree", hints = {
            "How many servers are there in this run, and how many of them have the note?",
            "Count each server once, the leader included. A majority is more than half: count > servers().size() / 2."})
    static class CommitsWithHalf extends Whole {
        @Override boolean mayCommit(int index) {
            return termAt(index) == currentTerm && holders(index) >= (servers().size() + 1) / 2;
        }
    }

    @Mutant(value = "votes for anybody, whatever is in the logs", fails = "agree", hints = {
            "The last leader did not have the note that was lost. Which servers voted for it?",
            "Refuse your vote to a candidate whose log is less up to date than yours: compare the term of the last entry, then its index."})
    static class VotesForStaleLogs extends Whole {
        @Override boolean isUpToDate(RequestVote m) {
            return true;
        }
    }

    @Mutant(value = "takes the longer log for the better one", fails = "agree", hints = {
            "The last leader had more entries than its voters. Of which terms?",
            "The later last term wins, however short the log is. Only if the terms are equal does the length count."})
    static class ComparesLengths extends Whole {
        @Override boolean isUpToDate(RequestVote m) {
            return m.lastLogIndex() >= lastIndex();
        }
    }

    @Mutant(value = "votes for those whose log is no better than its own", fails = "agree", hints = {
            "Compare the last entry of the last leader with those of its voters. Whose log is better?",
            "A server grants its vote if the *candidate's* log is at least as up to date as its own. You have it the other way round."})
    static class ComparesTheWrongWay extends Whole {
        @Override boolean isUpToDate(RequestVote m) {
            int lastTerm = termAt(lastIndex());
            return m.lastLogTerm() < lastTerm || m.lastLogTerm() == lastTerm && m.lastLogIndex() <= lastIndex();
        }
    }

    @Mutant(value = "compares the last terms only: a shorter log may win", fails = "agree", hints = {
            "The last leader lacked the newest entry. What do the last entries of its log and of its voters' logs have in common?",
            "If both logs end with the same term, the longer one is more up to date."})
    static class ComparesTermsOnly extends Whole {
        @Override boolean isUpToDate(RequestVote m) {
            return m.lastLogTerm() >= termAt(lastIndex());
        }
    }

    @Mutant(value = "does not look at the entry before the new ones if there are none: a heartbeat", fails = "agree", hints = {
            "Look at the two commits in the report. What did each server know about the other logs, and from which messages?",
            "Check the index and term of the previous entry for every message of the leader, even if it carries no new entries."})
    static class BelievesHeartbeats extends Whole {
        @Override List<Entry> entriesAfter(int index) {
            return isBeating ? List.of() : super.entriesAfter(index);
        }

        boolean isBeating;

        @Override void heartbeat() {
            isBeating = true;
            super.heartbeat();
            isBeating = false;
        }

        @Override int followersCommit(AppendEntries m, int last) {
            return Math.min(m.leaderCommit(), lastIndex());
        }

        @Override boolean hasPrevious(AppendEntries m) {
            return m.entries().isEmpty() || super.hasPrevious(m);
        }
    }

    @Mutant(value = "commits up to leaderCommit, also what the leader has not spoken of: no min(leaderCommit, last new entry)",
            fails = "agree", hints = {
            "The heartbeat said how far the leader has committed. Did the server have the leader's entries up to there?",
            "Commit up to min(leaderCommit, index of the last entry in the message). What lies behind that has not been compared yet."})
    static class CommitsWithoutMinimum extends Whole {
        boolean isBeating;

        @Override List<Entry> entriesAfter(int index) {
            return isBeating ? List.of() : super.entriesAfter(index);
        }

        @Override void heartbeat() {
            isBeating = true;
            super.heartbeat();
            isBeating = false;
        }

        @Override int followersCommit(AppendEntries m, int last) {
            return Math.min(m.leaderCommit(), lastIndex());
        }
    }

    @Mutant(value = "cuts its log after the entry before the new ones, whether or not anything conflicts", fails = "agree",
            hints = {OVERTAKEN, ONLY_CONFLICTS})
    static class AlwaysTruncates extends Whole {
        @Override int store(AppendEntries m) {
            cutFrom(m.prevLogIndex() + 1);
            log.addAll(m.entries());
            return lastIndex();
        }
    }

    @Mutant(value = "sends entries only with heartbeats, and cuts its log for every message that has some", fails = "agree",
            hints = {OVERTAKEN, ONLY_CONFLICTS})
    static class TruncatesInBatches extends AlwaysTruncates {
        @Override boolean sendsAtOnce() {
            return false;
        }

        @Override int store(AppendEntries m) {
            return m.entries().isEmpty() ? m.prevLogIndex() : super.store(m);
        }
    }

    @Mutant(value = "appends whatever comes, even if it has that already", fails = "agree", hints = {
            "The same message arrived twice. How often are its entries in the log?",
            "Each entry has an index. If your log has an entry of the same term there, leave it and go on to the next one."})
    static class AppendsAgain extends Whole {
        @Override int store(AppendEntries m) {
            log.addAll(m.entries());
            if (!m.entries().isEmpty()) save();
            return m.prevLogIndex() + m.entries().size();
        }
    }

    @Mutant(value = "never cuts its log: what conflicts stays", fails = "agree", hints = {
            "The server kept an entry of an old leader, where the new leader has another one. What should it have done with it?",
            "If an entry has the same index and another term, delete it and all that follow it. Then append the leader's."})
    static class NeverTruncates extends Whole {
        @Override int store(AppendEntries m) {
            int index = m.prevLogIndex();
            for (Entry entry : m.entries()) if (++index > lastIndex()) log.add(entry);
            return index;
        }
    }

    @Mutant(value = "replaces an entry that conflicts, and keeps those after it", fails = "agree", hints = {
            "The last leader did not have the note that was lost. With which entry did the logs of its voters end?",
            "If an entry has the same index and another term, delete it and all that follow it. Then append the leader's."})
    static class OverwritesInPlace extends Whole {
        @Override int store(AppendEntries m) {
            int index = m.prevLogIndex();
            for (Entry entry : m.entries()) {
                index++;
                if (index > lastIndex()) log.add(entry);
                else log.set(index - 1, entry);
            }
            return index;
        }
    }

    @Mutant(value = "says yes where its log ends before the entry that should be there", fails = "agree", hints = {
            "What was the last entry of the server's log, and after which entry did the leader's new ones belong?",
            "If your log ends before the previous entry that the message names, refuse: the leader will send more."})
    static class AcceptsGaps extends Whole {
        @Override boolean hasPrevious(AppendEntries m) {
            return m.prevLogIndex() > lastIndex() || super.hasPrevious(m);
        }

        @Override int store(AppendEntries m) {
            if (m.prevLogIndex() <= lastIndex()) return super.store(m);
            log.addAll(m.entries());
            return m.prevLogIndex() + m.entries().size();
        }

        @Override int followersCommit(AppendEntries m, int last) {
            return Math.min(m.leaderCommit(), lastIndex());
        }
    }

    @Mutant(value = "refuses, and goes on with the next steps all the same", fails = "agree", hints = {
            "The server refused the message. What did it do with the entries in it?",
            "After a refusal, return: nothing of that message may be appended or committed."})
    static class RefusesAndGoesOn extends Whole {
        @Override void append(NodeId leader, AppendEntries m) {
            if (!hasPrevious(m)) send(leader, new Appended(currentTerm, false, mightAgree(m)));
            super.append(leader, m);
        }

        @Override boolean hasPrevious(AppendEntries m) {
            return m.prevLogIndex() <= lastIndex();
        }
    }

    @Mutant(value = "takes an answer for one to all that the log holds by now", fails = "agree", hints = {
            "The leader counted a follower that did not have the entry. What had that follower confirmed, and when had it been asked?",
            "The leader's log may have grown since it sent the message. Let the answer say up to which index the follower has everything."})
    static class CountsWhatItHasNow extends Whole {
        @Override void appended(NodeId from, Appended m) {
            super.appended(from, m.success() ? new Appended(m.term(), true, lastIndex()) : m);
        }
    }

    @Mutant(value = "confirms its whole log, also what the leader has not compared", fails = "agree", hints = {
            "A follower confirmed an entry that it does not have. What else was in its log at that index?",
            "Confirm the index of the last entry in the message, not the length of your log: what follows may be of an old leader."})
    static class ConfirmsItsWholeLog extends Whole {
        @Override int store(AppendEntries m) {
            super.store(m);
            return lastIndex();
        }

        @Override int followersCommit(AppendEntries m, int last) {
            return Math.min(m.leaderCommit(), m.prevLogIndex() + m.entries().size());
        }

        @Override void appended(NodeId from, Appended m) {
            super.appended(from, new Appended(m.term(), m.success(), Math.min(m.index(), lastIndex())));
        }
    }

    @Mutant(value = "goes by what a follower had in an earlier term, when it hears of it late", fails = "agree", hints = {
            "The last answer had been on its way for a long time. What had become of the entries that it was about?",
            "Put the term into each answer, and ignore answers to an earlier term."})
    static class BelievesOldAnswers extends Whole {
        @Override void appended(NodeId from, Appended m) {
            super.appended(from, new Appended(currentTerm, m.success(), Math.min(m.index(), lastIndex())));
        }
    }

    @Mutant(value = "deletes what it has not committed when it leads no more", fails = "agree", hints = {
            "The note was on this server when it began to lead. What did it do with its log when it heard of a later term?",
            "Only a message from the new leader shows which entries conflict. Until then, keep them all: they may be committed."})
    static class ForgetsWhenItStepsDown extends Whole {
        @Override void adopt(int term) {
            if (role == Role.LEADER) cutFrom(commitIndex + 1);
            super.adopt(term);
        }
    }

    @Mutant(value = "leads again, and goes by what the others had when it led before", fails = "agree", hints = {
            "This server led before, and another one in between. Does the follower still have what it had confirmed then?",
            "A new leader sets matchIndex of every other server to 0."})
    static class RemembersWhatOthersHad extends Whole {
        @Override void lead() {
            var before = new java.util.TreeMap<>(matchIndex);
            super.lead();
            matchIndex.putAll(before);
        }

        @Override int nextAfterRefusal(NodeId from, Appended m) {
            return Math.max(1, Math.min(m.index() + 1, nextIndex.get(from)));
        }
    }

    @Mutant(value = "sends its own list, which changes while the message is on its way", fails = "agree", hints = {
            "The message arrived with entries that the leader did not have when it sent it. How is that possible?",
            "subList is a view of your log, not a copy. Send List.copyOf(…)."})
    static class SharesItsList extends Whole {
        @Override List<Entry> entriesAfter(int index) {
            return log.subList(index - snapshotIndex, log.size());
        }
    }

    // ------------------------------------------------------------------ twice, or not at all

    @Mutant(value = "applies its log in two places: once more when it begins to lead", fails = "inOrder", hints = {
            "The same index was committed twice. Which two places in your code call commit(…)?",
            "Call commit(…) in one method only, for the indexes after commitIndex, and raise commitIndex there."})
    static class AppliesInTwoPlaces extends Whole {
        @Override void lead() {
            for (int index = 1; index <= commitIndex; index++) commit(index, entry(index).command());
            super.lead();
        }
    }

    @Mutant(value = "applies only the last of the entries that were committed together", fails = "inOrder", hints = {
            "Several entries were committed together. How often did you call commit(…)?",
            "Call commit(…) for each index, from the old commitIndex + 1 to the new one."})
    static class AppliesTheLast extends Whole {
        @Override void commitUpTo(int index) {
            if (index <= commitIndex) return;
            commitIndex = index;
            commit(index, entry(index).command());
        }
    }

    // ------------------------------------------------------------------ no progress

    @Mutant(value = "waits for all servers, not for a majority", fails = "soon", hints = {
            "One server is down, and all others have the note. What is the leader waiting for?",
            "An entry is committed when a majority has it, the leader included."})
    static class WaitsForAll extends Whole {
        @Override boolean mayCommit(int index) {
            return holders(index) == servers().size();
        }
    }

    @Mutant(value = "returns the index after that of the command", fails = "soon", hints = {
            "The leader has committed the note. For which index does its client wait?",
            "propose(…) returns the index of the new entry, counted from 1: the length of the log after you have appended it."})
    static class CountsFromTwo extends Whole {
        @Override protected int propose(Object command) {
            int index = super.propose(command);
            return index == 0 ? 0 : index + 1;
        }
    }

    @Mutant(value = "takes notes though it does not lead", fails = "soon", hints = {
            "The client asked a server that does not lead. What did propose(…) do and return there?",
            "Unless this server leads, return 0 and change nothing."})
    static class TakesNotesAsFollower extends Whole {
        @Override protected int propose(Object command) {
            if (role == Role.LEADER) return super.propose(command);
            log.add(new Entry(currentTerm, command));
            save();
            return lastIndex();
        }
    }

    @Mutant(value = "tells how far it has committed only with new entries", fails = "soon", hints = {
            "The leader has committed the note, and a follower has it, too. How does the follower hear that it is committed?",
            "Put leaderCommit into every message to a follower, heartbeats without entries included."})
    static class TellsWithTheNext extends Whole {
        @Override void replicate(NodeId to) {
            int before = commitIndex;
            if (entriesAfter(nextIndex.get(to) - 1).isEmpty()) commitIndex = 0;
            super.replicate(to);
            commitIndex = before;
        }
    }

    @Mutant(value = "looks for the next entry to commit, and stops at one of an earlier term", fails = "soon", hints = {
            "The first entry that is not committed is of an earlier term. Can the leader ever commit the ones after it?",
            "Look for the *last* index that a majority has and that is of your term. Commit everything up to there."})
    static class StopsAtOldTerms extends Whole {
        @Override void advance() {
            while (commitIndex < lastIndex() && mayCommit(commitIndex + 1)) commitUpTo(commitIndex + 1);
        }
    }

    @Mutant(value = "compares indexes as objects: from 128 on none equals another", fails = "soon", hints = {
            "Up to 127 entries all goes well. What is different from there on?",
            "== compares two Integer objects by identity. Store indexes as int, or compare them with equals."})
    static class ComparesObjects extends Whole {
        @Override boolean hasPrevious(AppendEntries m) {
            Integer previous = m.prevLogIndex(), last = lastIndex();
            return (previous == last || previous < last) && super.hasPrevious(m);
        }
    }

    @Mutant(value = "sends each entry once: what was lost is never sent again", fails = "soon", hints = {
            "The message with the note was lost. Which later message contains the note again?",
            "Raise nextIndex only when the follower has confirmed, and send everything from nextIndex on with each heartbeat."})
    static class SendsOnce extends Whole {
        @Override void replicate(NodeId to) {
            super.replicate(to);
            nextIndex.put(to, lastIndex() + 1);
        }

        @Override int nextAfterRefusal(NodeId from, Appended m) {
            return lastIndex() + 1;
        }
    }

    @Mutant(value = "is put off by every request for its vote, also one that it refuses", fails = "repair", hints = {
            "One server asks for votes again and again, and is refused. Why does the other one not stand for election itself?",
            "Three things restart the election timeout: a message from the leader of this term, a vote that you grant, and your own "
                    + "campaign. A refused request does not."})
    static class PutOffByAnyRequest extends Whole {
        @Override void vote(NodeId candidate, RequestVote m) {
            waitForLeader();
            super.vote(candidate, m);
        }
    }

    @Mutant(value = "sets no election timeout when it steps down", fails = "repair", hints = {
            "Only the former leader has a log that can win. When does it ask for votes?",
            "A leader that steps down is a follower again: set its election timeout, even if it refuses its vote."})
    static class StepsDownForGood extends Whole {
        @Override void adopt(int term) {
            role = Role.FOLLOWER;
            super.adopt(term);
        }
    }

    @Mutant(value = "votes only for logs that are at least as long, and end with a term at least as late", fails = "repair", hints = {
            "Two servers ask each other for votes, and both refuse. What are the last term and the length of each log?",
            "If the candidate's last term is later, grant the vote, however short its log is."})
    static class RefusesShorterLogs extends Whole {
        @Override boolean isUpToDate(RequestVote m) {
            return m.lastLogTerm() >= termAt(lastIndex()) && m.lastLogIndex() >= lastIndex();
        }
    }

    @Mutant(value = "goes back one entry for each refusal, also for those that come late: below the first", fails = "repair", hints = {
            "The same refusal arrived twice. What is nextIndex after that?",
            "nextIndex is never lower than 1, nor lower than matchIndex + 1."})
    static class GoesBackTooFar extends Whole {
        @Override int nextAfterRefusal(NodeId from, Appended m) {
            return nextIndex.get(from) - 1;
        }
    }

    @Mutant(value = "goes back by the follower's hint, and one too little: refused for ever", fails = "repair", hints = {
            "The follower refuses, again and again. With which previous entry does the leader try each time?",
            "After a refusal, the next attempt must begin at an earlier entry than the last. Check for an index that is off by one."})
    static class WrongHint extends Whole {
        @Override int nextAfterRefusal(NodeId from, Appended m) {
            return Math.max(matchIndex.get(from) + 1, m.index() + 2);
        }
    }

    @Mutant(value = "looks for a later term in requests only, not in answers", fails = "repair", hints = {
            "The old leader is told of a later term again and again. In which messages?",
            "Every message between servers carries a term, answers included. Compare it before you look at the kind of message."})
    static class IgnoresTermsInAnswers extends Whole {
        @Override protected void hear(NodeId from, Msg msg) {
            boolean isAnswer = msg instanceof Vote || msg instanceof Appended;
            if (!isAnswer && msg.term() > currentTerm) adopt(msg.term());
            handle(from, msg);
        }
    }

    @Mutant(value = "sends the whole log with each heartbeat", fails = "few", hints = {
            "Nobody asks for anything, and the messages are long. What does the follower already have of that?",
            "When a follower has confirmed an index, raise its nextIndex: heartbeats then carry only what it lacks."})
    static class SendsAllAgain extends Whole {
        @Override void replicate(NodeId to) {
            nextIndex.put(to, 1);
            super.replicate(to);
        }
    }

    @Mutant(value = "goes back by at most a hundred entries for a follower", fails = "repair", hints = {
            "This follower has missed more than a hundred entries. How far back does the leader go for it, and how quickly?",
            "After a refusal, go back and send again immediately, as far as the first entry. A refusal can say where the log ends."})
    static class GoesBackOnlySoFar extends Whole {
        @Override int nextAfterRefusal(NodeId from, Appended m) {
            return Math.max(super.nextAfterRefusal(from, m), lastIndex() - 100);
        }

        @Override void appended(NodeId from, Appended m) {
            if (m.success() || role != Role.LEADER || nextIndex.get(from) > lastIndex() - 100) super.appended(from, m);
        }
    }

    @distsys.exercise.Right("goes back by one entry per refusal, as figure 2 says")
    static class OneByOne extends Whole {
        @Override int nextAfterRefusal(NodeId from, Appended m) {
            return Math.max(matchIndex.get(from) + 1, nextIndex.get(from) - 1);
        }
    }
}

package distsys.exercise.replica;

import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.util.List;
import java.util.Objects;

/** Wrong memories. Most are mistakes that somebody made in a Raft of their own and wrote down. */
@Mutants(value = "46-raft-persistence", mechanical = false, seeds = 100)
final class PersistenceMutants {

    // Many of these mistakes look alike from outside, so they share their hints.
    private static final String PROMISED = "Look at the servers that crashed. What had they promised, and what do they find on disk?",
            VOTE = "Save the term and the vote whenever they change, a candidate's own vote included. In begin(), read before you write.",
            LOG = "Look at the servers that crashed. What was in their logs before the crash, and what is in them afterwards?",
            EVERY_CHANGE = "Every change to the log must reach the disk: in propose(…), and when a follower appends, replaces or deletes.",
            IN_TIME = "A server may crash between any two lines. Call disk().write(…), then disk().sync(), and only then send(…).";

    private PersistenceMutants() {}

    @Mutant(value = "keeps nothing on disk", fails = "agree",
            hints = {PROMISED, VOTE, IN_TIME})
    static class KeepsNothing extends LogMutants.Whole {
        @Override void save() { }
    }

    @Mutant(value = "does not keep its vote", fails = "oneLeader",
            hints = {PROMISED, VOTE, IN_TIME})
    static class ForgetsItsVote extends LogMutants.Whole {
        @Override void save() {
            disk().write("saved", new Saved(currentTerm, null, List.copyOf(log), 0, 0, null));
            disk().sync();
        }
    }

    @Mutant(value = "does not keep its term", fails = "oneLeader",
            hints = {PROMISED, VOTE, IN_TIME})
    static class ForgetsItsTerm extends LogMutants.Whole {
        @Override void save() {
            disk().write("saved", new Saved(0, null, List.copyOf(log), 0, 0, null));
            disk().sync();
        }
    }

    @Mutant(value = "does not keep its log", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class ForgetsItsLog extends LogMutants.Whole {
        @Override void save() {
            disk().write("saved", new Saved(currentTerm, votedFor, List.of(), 0, 0, null));
            disk().sync();
        }
    }

    @Mutant(value = "writes, and never calls sync()", fails = "agree",
            hints = {PROMISED, VOTE, IN_TIME})
    static class NeverSyncs extends LogMutants.Whole {
        @Override void save() {
            disk().write("saved", new Saved(currentTerm, votedFor, List.copyOf(log), 0, 0, null));
        }
    }

    @Mutant(value = "tells its vote at once and saves it with the next heartbeat", fails = "oneLeader",
            hints = {PROMISED, VOTE, IN_TIME})
    static class SavesLater extends LogMutants.Whole {
        @Override void save() { }

        @Override void append(NodeId leader, AppendEntries m) {
            super.append(leader, m);
            super.save();
        }

        @Override void heartbeat() {
            super.save();
            super.heartbeat();
        }
    }

    /** Saves at the end of some handlers, when all is said. */
    abstract static class SaysFirst extends LogMutants.Whole {
        private boolean isLate, isNew;

        abstract boolean isLate(Msg msg);

        @Override void save() {
            if (isLate) isNew = true;
            else super.save();
        }

        @Override void handle(NodeId from, Msg msg) {
            isLate = isLate(msg);
            super.handle(from, msg);
            isLate = false;
            if (isNew) save();
            isNew = false;
        }
    }

    @Mutant(value = "sends its vote first, and saves it then", fails = "oneLeader",
            hints = {PROMISED, VOTE, IN_TIME})
    static class VotesFirst extends SaysFirst {
        @Override boolean isLate(Msg msg) {
            return msg instanceof RequestVote;
        }
    }

    @Mutant(value = "says first that it has an entry, and saves it then", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class ConfirmsFirst extends SaysFirst {
        @Override boolean isLate(Msg msg) {
            return msg instanceof AppendEntries;
        }
    }

    @Mutant(value = "sends entries only with heartbeats, and confirms them before it saves them", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class ConfirmsBatchesFirst extends ConfirmsFirst {
        @Override boolean sendsAtOnce() {
            return false;
        }
    }

    @Mutant(value = "saves a term only together with a vote, not when it learns it from a leader", fails = "agree",
            hints = {PROMISED, VOTE, IN_TIME})
    static class SavesTermsWithVotes extends LogMutants.Whole {
        @Override void save() {
            Saved ballot = votedFor == null ? disk().read("saved", new Saved(0, null, List.of(), 0, 0, null))
                    : new Saved(currentTerm, votedFor, List.of(), 0, 0, null);
            disk().write("saved", new Saved(ballot.term(), ballot.votedFor(), List.copyOf(log), 0, 0, null));
            disk().sync();
        }
    }

    @Mutant(value = "saves a later term only with the next vote or entry", fails = "back",
            hints = {PROMISED, VOTE, IN_TIME})
    static class SavesTermLater extends LogMutants.Whole {
        private boolean isAdopting;

        @Override void adopt(int term) {
            isAdopting = true;
            super.adopt(term);
            isAdopting = false;
        }

        @Override void save() {
            if (!isAdopting) super.save();
        }
    }

    @Mutant(value = "saves only what it proposes itself, not what a leader tells it", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class SavesOnlyAsLeader extends LogMutants.Whole {
        @Override int store(AppendEntries m) {
            int index = m.prevLogIndex();
            for (Entry entry : m.entries()) {
                index++;
                if (index <= lastIndex() && termAt(index) == entry.term()) continue;
                cutFrom(index);
                log.add(entry);
            }
            return index;
        }
    }

    @Mutant(value = "puts its own list into the saved record, and saves only when the term or the vote changes", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class SavesTheLiveList extends LogMutants.Whole {
        @Override void save() {
            Saved before = disk().read("saved", null);
            if (before != null && before.term() == currentTerm && Objects.equals(before.votedFor(), votedFor)) return;
            disk().write("saved", new Saved(currentTerm, votedFor, log, 0, 0, null));
            disk().sync();
        }
    }

    @Mutant(value = "saves what a leader tells it, not what it proposes itself", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class SavesOnlyAsFollower extends LogMutants.Whole {
        @Override void save() {
            if (role != Role.LEADER || votedFor == null) super.save();
        }
    }

    @Mutant(value = "saves a leader's entries only if they change the length of its log", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class SavesWhenLengthChanges extends LogMutants.Whole {
        private int before = -1;

        @Override int store(AppendEntries m) {
            before = log.size();
            int last = super.store(m);
            before = -1;
            return last;
        }

        @Override void save() {
            if (log.size() != before) super.save();
        }
    }

    @Mutant(value = "commits its whole log when it is back", fails = "agree", hints = {
            "A server committed a note as soon as it had restarted. Had a majority ever stored that note?",
            "An entry on disk may still be overwritten. After a restart commitIndex is 0, until a leader says more."})
    static class CommitsWhatItReads extends LogMutants.Whole {
        @Override void startFrom() {
            commitUpTo(lastIndex());
        }
    }

    @Mutant(value = "keeps each entry by itself, and never deletes one: what was cut off is back after a restart", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class NeverDeletes extends LogMutants.Whole {
        @Override protected void begin() {
            super.begin();
            for (int index = 1; disk().keys().contains("entry " + index); index++) log.add(disk().read("entry " + index, null));
        }

        @Override void save() {
            for (int index = 1; index <= lastIndex(); index++) disk().write("entry " + index, entry(index));
            disk().write("saved", new Saved(currentTerm, votedFor, List.of(), 0, 0, null));
            disk().sync();
        }
    }

    @Mutant(value = "saves its fields as they are at first, and then reads", fails = "agree",
            hints = {PROMISED, VOTE, IN_TIME})
    static class SavesBeforeItReads extends LogMutants.Whole {
        @Override protected void begin() {
            save();
            super.begin();
        }
    }

    @Mutant(value = "keeps how far it has committed, and goes on from there: the service lacks the rest", fails = "inOrder", hints = {
            "After a restart the service has nothing. Which commands must it be given again?",
            "Do not restore commitIndex from the disk: begin at 0, and commit everything again."})
    static class GoesOnFromCommitIndex extends LogMutants.Whole {
        @Override void startFrom() {
            commitIndex = Math.min(disk().read("commitIndex", 0), lastIndex());
        }

        @Override void commitUpTo(int index) {
            super.commitUpTo(index);
            disk().write("commitIndex", commitIndex);
            disk().sync();
        }

        @Override int followersCommit(AppendEntries m, int last) {
            return Math.max(commitIndex, super.followersCommit(m, last));
        }
    }

    @Mutant(value = "sets no timer when it is back: it only follows", fails = "back", hints = {
            "All servers have restarted. Which of them asks for votes, and when?",
            "begin() sets the election timeout, whatever it finds on the disk."})
    static class WaitsForOthers extends LogMutants.Whole {
        @Override protected void begin() {
            boolean isBack = !disk().keys().isEmpty();
            super.begin();
            if (isBack) cancel(new ElectionTimeout());
        }
    }

    @Mutant(value = "saves with every message that it hears", fails = "few", hints = {
            "Only heartbeats and their replies are sent. What do they change that belongs on the disk?",
            "Save only when the term, the vote or the log has changed."})
    static class SavesAlways extends LogMutants.Whole {
        @Override void handle(NodeId from, Msg msg) {
            super.handle(from, msg);
            save();
        }
    }

    @Mutant(value = "as the leader, saves its own entries only after it has committed them", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class CommitsFirst extends LogMutants.Whole {
        @Override void save() {
            if (role != Role.LEADER || votedFor == null) super.save();
        }

        @Override void advance() {
            int before = commitIndex;
            super.advance();
            if (commitIndex > before) super.save();
        }
    }

    @Mutant(value = "has room for 128 entries on its disk", fails = "agree",
            hints = {LOG, EVERY_CHANGE, IN_TIME})
    static class SavesOnlySoMany extends LogMutants.Whole {
        @Override void save() {
            disk().write("saved", new Saved(currentTerm, votedFor, log.stream().limit(128).toList(), 0, 0, null));
            disk().sync();
        }
    }

    @Mutant(value = "saves a vote only if the request also brings a new term", fails = "oneLeader",
            hints = {PROMISED, VOTE, IN_TIME})
    static class SavesVotesWithTerms extends LogMutants.Whole {
        private boolean knewTerm;

        @Override protected void hear(NodeId from, Msg msg) {
            knewTerm = msg instanceof RequestVote && msg.term() == currentTerm;
            super.hear(from, msg);
            knewTerm = false;
        }

        @Override void save() {
            if (!knewTerm) super.save();
        }
    }

    // ------------------------------------------------------------------ only for the rules of stages

    static class SavesInTwoWrites extends LogMutants.Whole {
        @Override void adopt(int term) {
            votedFor = null;
            save();
            super.adopt(term);
        }
    }
}

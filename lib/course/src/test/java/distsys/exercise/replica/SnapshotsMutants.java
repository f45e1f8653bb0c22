package distsys.exercise.replica;

import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.util.List;

/** Wrong snapshots. Most are mistakes that somebody made in a Raft of their own and wrote down. */
@Mutants(value = "46-raft-snapshots", mechanical = false, seeds = 100)
final class SnapshotsMutants {

    // Many of these mistakes look alike from outside, so they share their hints.
    private static final String FOLLOWING = "A server made or received a snapshot. What became of the entries after it in its log?",
            KEEP = "Keep the entries after the snapshot: always in compact(…), and for a leader's snapshot if its last entry is yours.",
            RESTARTED = "A server crashed during or after compact(…). What does it know about the end of its log when it is back?",
            TOGETHER = "Save the snapshot, its index, the term of its last entry and the shorter log together, and read all of them back.",
            STUCK = "A follower does not get past a snapshot. What does the leader send it again and again, and what does it reply?",
            SEND = "If the entries that a follower needs are gone, send the snapshot. It installs every newer one, and confirms its index.",
            LAST_TERM = "The next entry is checked against the snapshot's last entry. Keep that entry's term, not the current one.",
            CONFIRMED = "The follower was sent a snapshot, and crashed. What does it have now, and what does the leader think it has?",
            SAVE_FIRST = "Save a snapshot that you are sent, with its index and term, before you reply.";

    private SnapshotsMutants() {}

    @Mutant(value = "keeps the snapshot and the whole log", fails = "bounded", hints = {
            "What is on the disk after compact(…), besides the snapshot?",
            "Everything up to index is in the snapshot. Remove those entries from the log and from the disk."})
    static class KeepsBoth extends Right {
        @Override void save() {
            disk().write("all", List.copyOf(everything));
            super.save();
        }

        final List<Object> everything = new java.util.ArrayList<>();

        @Override void commitUpTo(int index) {
            for (int i = commitIndex + 1; i <= index; i++) everything.add(entry(i));
            super.commitUpTo(index);
        }
    }

    @Mutant(value = "forgets its whole log for a snapshot, also what comes after it", fails = "inOrder",
            hints = {FOLLOWING, KEEP})
    static class ForgetsTooMuch extends Right {
        @Override protected void compact(int index, Object newer) {
            int term = termAt(index);
            log.clear();
            snapshotIndex = index;
            snapshotTerm = term;
            snapshot = newer;
            save();
        }
    }

    @Mutant(value = "does not keep the term of the snapshot's last entry: after a restart any log is no worse", fails = "inOrder",
            hints = {RESTARTED, TOGETHER})
    static class KeepsNoTerm extends Right {
        @Override void save() {
            disk().write("saved", new Saved(currentTerm, votedFor, List.copyOf(log), snapshotIndex, 0, snapshot));
            disk().sync();
        }
    }

    @Mutant(value = "does not give the snapshot back to the service after a restart", fails = "inOrder", hints = {
            "A server has restarted. What does its service have, and which index does it expect next?",
            "In begin(), call install(…) with the saved snapshot, and go on committing after its index."})
    static class LeavesTheServiceEmpty extends Right {
        @Override void startFrom() {
            commitIndex = snapshotIndex;
        }
    }

    @Mutant(value = "keeps old entries beside the snapshot, and applies them again after a restart", fails = "inOrder", hints = {
            "A server has restarted. What does its service have, and which index does it expect next?",
            "In begin(), call install(…) with the saved snapshot, and go on committing after its index."})
    static class AppliesAgain extends Right {
        @Override protected void begin() {
            super.begin();
            var old = disk().read("old", List.<Entry>of());
            for (int i = 0; i < old.size() && snapshotIndex > 0; i++) commit(i + 1, old.get(i).command());
        }

        @Override protected void compact(int index, Object newer) {
            disk().write("old", List.copyOf(log.subList(0, index - snapshotIndex)));
            super.compact(index, newer);
        }
    }

    @Mutant(value = "takes over every snapshot that it is sent, also an old one", fails = "inOrder", hints = {
            "A snapshot arrived late. What had the server already committed?",
            "Install a snapshot only if its index is greater than commitIndex. Reply in any case."})
    static class TakesOldSnapshots extends Right {
        @Override void takeOver(NodeId leader, InstallSnapshot m) {
            if (m.term() == currentTerm) replace(m);
            send(leader, new Appended(currentTerm, true, m.lastIncludedIndex()));
        }
    }

    @Mutant(value = "has no snapshot to send: who needs an old entry asks for it for ever", fails = "catchesUp",
            hints = {STUCK, SEND, LAST_TERM})
    static class SendsNoSnapshots extends Right {
        @Override void replicate(NodeId to) {
            int prev = Math.max(snapshotIndex, nextIndex.get(to) - 1);
            send(to, new AppendEntries(currentTerm, prev, termAt(prev), entriesAfter(prev), commitIndex));
        }
    }

    @Mutant(value = "takes over one snapshot in its life: the second never reaches the service", fails = "catchesUp",
            hints = {STUCK, SEND, LAST_TERM})
    static class TakesOneSnapshot extends Right {
        boolean hasOne;

        @Override void replace(InstallSnapshot m) {
            if (!hasOne) super.replace(m);
            hasOne = true;
        }
    }

    @Mutant(value = "does not say that it has the snapshot: it is sent again and again", fails = "catchesUp",
            hints = {STUCK, SEND, LAST_TERM})
    static class DoesNotSaySo extends Right {
        @Override void takeOver(NodeId leader, InstallSnapshot m) {
            super.takeOver(leader, m);
            send(leader, new Appended(currentTerm, false, 0));
        }

        @Override void appended(NodeId from, Appended m) {
            super.appended(from, m.success() && m.index() == snapshotIndex ? new Appended(m.term(), true, 0) : m);
        }
    }

    @Mutant(value = "forgets the term of the last entry in the snapshot: the next one never fits", fails = "catchesUp",
            hints = {STUCK, SEND, LAST_TERM})
    static class ForgetsTheTerm extends Right {
        @Override void replace(InstallSnapshot m) {
            super.replace(new InstallSnapshot(m.term(), m.lastIncludedIndex(), 0, m.snapshot()));
        }
    }

    @Mutant(value = "keeps the old term for the third snapshot that it installs", fails = "catchesUp",
            hints = {STUCK, SEND, LAST_TERM})
    static class KeepsAnOldTermOnce extends Right {
        int installed;

        @Override void replace(InstallSnapshot m) {
            super.replace(++installed == 3 ? new InstallSnapshot(m.term(), m.lastIncludedIndex(), snapshotTerm, m.snapshot()) : m);
        }
    }

    @Mutant(value = "syncs the shorter log first, and the snapshot afterwards", fails = "inOrder",
            hints = {RESTARTED, TOGETHER})
    static class ShortensFirst extends Right {
        @Override protected void compact(int index, Object newer) {
            disk().write("saved", new Saved(currentTerm, votedFor, entriesAfter(index), snapshotIndex, snapshotTerm, snapshot));
            disk().sync();
            super.compact(index, newer);
        }
    }

    @Mutant(value = "discards its whole log for a leader's snapshot, also entries after it that it has confirmed", fails = "inOrder",
            hints = {FOLLOWING, KEEP})
    static class DropsWhatFollows extends Right {
        @Override void replace(InstallSnapshot m) {
            log.clear();
            super.replace(m);
        }
    }

    @Mutant(value = "sends entries only with heartbeats, and discards its whole log for a leader's snapshot", fails = "inOrder",
            hints = {FOLLOWING, KEEP})
    static class DropsBatchesThatFollow extends DropsWhatFollows {
        @Override boolean sendsAtOnce() {
            return false;
        }
    }

    @Mutant(value = "commits its own entries instead of a snapshot, if it has enough of them", fails = "inOrder", hints = {
            "An old leader was sent a snapshot. Where did the notes come from that it then committed?",
            "Unless your entry at the snapshot's index has the snapshot's term, discard your log and install the snapshot."})
    static class TrustsItsOwnEntries extends Right {
        @Override void replace(InstallSnapshot m) {
            if (m.lastIncludedIndex() <= lastIndex()) commitUpTo(m.lastIncludedIndex());
            else super.replace(m);
        }
    }

    @Mutant(value = "takes the reply to a snapshot for one to its whole log", fails = "inOrder", hints = {
            "The leader committed an entry after the snapshot. Which follower had that entry?",
            "After a snapshot, the follower's matchIndex is the index of that snapshot."})
    static class CountsMoreThanTheSnapshot extends Right {
        @Override void appended(NodeId from, Appended m) {
            if (role == Role.LEADER && m.success() && m.index() == snapshotIndex && nextIndex.get(from) <= snapshotIndex) {
                matchIndex.put(from, lastIndex());
            }
            super.appended(from, m);
        }
    }

    @Mutant(value = "confirms a snapshot, and saves it afterwards", fails = "catchesUp",
            hints = {CONFIRMED, SAVE_FIRST})
    static class ConfirmsSnapshotsFirst extends Right {
        @Override void takeOver(NodeId leader, InstallSnapshot m) {
            if (m.term() == currentTerm) send(leader, new Appended(currentTerm, true, m.lastIncludedIndex()));
            super.takeOver(leader, m);
        }
    }

    @Mutant(value = "does not save a snapshot that it is sent", fails = "catchesUp",
            hints = {CONFIRMED, SAVE_FIRST})
    static class InstallsWithoutSaving extends Right {
        private boolean isInstalling;

        @Override void replace(InstallSnapshot m) {
            isInstalling = true;
            super.replace(m);
            isInstalling = false;
        }

        @Override void save() {
            if (!isInstalling) super.save();
        }
    }

    @Mutant(value = "gives its snapshot the current term, not that of the last entry in it", fails = "catchesUp",
            hints = {STUCK, SEND, LAST_TERM})
    static class StampsCurrentTerm extends Right {
        @Override protected void compact(int index, Object newer) {
            super.compact(index, newer);
            snapshotTerm = currentTerm;
            save();
        }
    }
}

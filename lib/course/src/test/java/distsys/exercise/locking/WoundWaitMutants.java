package distsys.exercise.locking;

import distsys.algo.locking.Shard;
import distsys.algo.locking.Txn;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Wrong answers to 50c-wound-wait. */
@Mutants(value = "50c-wound-wait", seeds = 200)
final class WoundWaitMutants {

    private WoundWaitMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Shard {
        final List<Read> locks = new ArrayList<>(), waiting = new ArrayList<>();
        final List<Prepare> prepared = new ArrayList<>();
        final Set<Txn> aborted = new TreeSet<>();

        @Override protected void start() {
            prepared.addAll(disk().read("prepared", List.<Prepare>of()));
            for (Prepare promise : prepared) locks.addAll(promise.reads());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Read read -> read(read);
                case Prepare request -> prepare(request);
                case Commit commit -> commit(commit.txn());
                case Abort abort -> abort(abort.txn());
                default -> { }
            }
            waiting.sort(Comparator.comparing(Read::txn, age()));
            for (Read read : List.copyOf(waiting)) if (waiting.contains(read)) serve(read);
        }

        Comparator<Txn> age() {
            return Comparator.naturalOrder();
        }

        boolean isOlder(Read one, Read other) {
            return age().compare(one.txn(), other.txn()) < 0;
        }

        boolean conflict(Read one, Read other) {
            return one.conflictsWith(other);
        }

        boolean isPrepared(Txn txn) {
            return prepared.stream().anyMatch(promise -> promise.txn().equals(txn));
        }

        void read(Read read) {
            if (!aborted.contains(read.txn())) waiting.add(read);
        }

        void serve(Read read) {
            for (Read lock : holders(read)) if (mayWound(read, lock)) wound(lock.txn());
            if (holders(read).isEmpty() && !isQueued(read)) grant(read);
        }

        List<Read> holders(Read read) {
            return locks.stream().filter(lock -> conflict(lock, read)).toList();
        }

        boolean isQueued(Read read) {
            return waiting.stream().anyMatch(other -> conflict(other, read) && isOlder(other, read));
        }

        boolean mayWound(Read read, Read lock) {
            return isOlder(read, lock) && !isPrepared(lock.txn());
        }

        void wound(Txn victim) {
            abort(victim);
            send(victim.client(), new Aborted(victim));
        }

        void grant(Read read) {
            waiting.remove(read);
            locks.add(read);
            send(read.txn().client(), new Value(read.txn(), read.key(), disk().read("value " + read.key(), 0L)));
        }

        boolean mayPrepare(Prepare request) {
            return locks.containsAll(request.reads());
        }

        void prepare(Prepare request) {
            if (!mayPrepare(request)) {
                wound(request.txn());
                return;
            }
            prepared.add(request);
            save();
            send(request.txn().client(), new Prepared(request.txn()));
        }

        void apply(Txn txn) {
            for (Prepare promise : prepared) {
                if (promise.txn().equals(txn)) promise.writes().forEach(write -> disk().write("value " + write.key(), write.value()));
            }
        }

        void commit(Txn txn) {
            apply(txn);
            release(txn);
        }

        void abort(Txn txn) {
            aborted.add(txn);
            release(txn);
        }

        void release(Txn txn) {
            locks.removeIf(lock -> lock.txn().equals(txn));
            waiting.removeIf(read -> read.txn().equals(txn));
            if (prepared.removeIf(promise -> promise.txn().equals(txn))) save();
        }

        void save() {
            disk().write("prepared", List.copyOf(prepared));
            disk().sync();
        }
    }

    @Mutant(value = "keeps no shared locks, which allows write skew", fails = "serializable", hints = {
            "A key changed after an open attempt had read it. What should have kept the writer out?",
            "Every granted Read is a lock, even without forUpdate. Keep it until the attempt ends."})
    static final class NoReadLocks extends Base {
        @Override List<Read> holders(Read read) {
            return super.holders(read).stream().filter(Read::forUpdate).toList();
        }
    }

    @Mutant(value = "applies the writes when it votes", fails = "serializable", hints = {
            "Did the attempt that wrote this value commit?", "A prepared attempt can still be aborted. Apply its writes on Commit."})
    static final class WritesAtPrepare extends Base {
        @Override void prepare(Prepare request) {
            super.prepare(request);
            apply(request.txn());
        }
    }

    @Mutant(value = "writes the values after the sync", fails = "serializable", hints = {
            "The shard crashed after a Commit. Which of its writes had been synced?",
            "On Commit, write the values, remove the prepared attempt from the disk, and then sync."})
    static final class CommitNotSynced extends Base {
        @Override void commit(Txn txn) {
            List<Prepare> promises = prepared.stream().filter(promise -> promise.txn().equals(txn)).toList();
            release(txn);
            for (Prepare promise : promises) promise.writes().forEach(write -> disk().write("value " + write.key(), write.value()));
        }
    }

    @Mutant(value = "releases shared locks when it votes", fails = "locks", hints = {
            "The holder was prepared. Which of its locks did your shard still have?",
            "Keep all locks, shared ones too, until Commit or Abort arrives."})
    static final class ReleasesAtPrepare extends Base {
        @Override void prepare(Prepare request) {
            super.prepare(request);
            locks.removeIf(lock -> lock.txn().equals(request.txn()) && !lock.forUpdate());
        }
    }

    @Mutant(value = "wounds a prepared attempt", fails = "locks", hints = {
            "Your shard had voted yes. What may the client have decided since?",
            "Even an older attempt has to wait for a prepared one."})
    static final class WoundsPrepared extends Base {
        @Override boolean mayWound(Read read, Read lock) {
            return isOlder(read, lock);
        }
    }

    @Mutant(value = "does not tell the victim's client", fails = "locks", hints = {
            "An attempt lost its lock to an older one. How does its client find out?",
            "When you wound an attempt, send Aborted to victim.client(), not to the sender of the Read."})
    static final class WoundsSilently extends Base {
        @Override void serve(Read read) {
            for (Read lock : holders(read)) if (mayWound(read, lock)) release(lock.txn());
            super.serve(read);
        }
    }

    @Mutant(value = "restores prepared attempts without their locks", fails = "locks", hints = {
            "The holder was prepared before the crash. What protects its keys after the restart?",
            "In start(), restore all locks of every prepared attempt. Its Prepare lists them."})
    static final class ForgetsPreparedLocks extends Base {
        @Override protected void start() {
            super.start();
            locks.clear();
        }
    }

    @Mutant(value = "votes yes if it knows any lock of the attempt", fails = "locks", hints = {
            "This attempt read from your shard before a crash. Does it still hold that lock?",
            "Vote yes only if every Read in the Prepare is among the locks that you hold now."})
    static final class AnyLockWillDo extends Base {
        @Override boolean mayPrepare(Prepare request) {
            return request.reads().stream().anyMatch(locks::contains);
        }
    }

    @Mutant(value = "checks only the keys when it votes", fails = "locks", hints = {
            "This attempt read from your shard before a crash. Does it still hold that lock?",
            "Vote yes only if every Read in the Prepare is among the locks that you hold now."})
    static final class KeysWillDo extends Base {
        @Override boolean mayPrepare(Prepare request) {
            List<String> held = locks.stream().filter(lock -> lock.txn().equals(request.txn())).map(Read::key).toList();
            return request.reads().stream().map(Read::key).allMatch(held::contains);
        }
    }

    @Mutant(value = "grants a read that arrives after its own Abort", fails = "locks", hints = {
            "In which order did this attempt's Read and its Abort arrive? Who will release the lock?",
            "Remember every aborted attempt, even one that you have never heard of, and grant it nothing."})
    static final class GrantsAfterAbort extends Base {
        @Override void read(Read read) {
            waiting.add(read);
        }
    }

    @Mutant(value = "leaves a victim's read in the queue", fails = "locks", hints = {
            "Your shard had wounded this attempt. Was it waiting for another key at the time?",
            "When you wound an attempt, drop its waiting read as well as its locks."})
    static final class VictimStillWaits extends Base {
        @Override void wound(Txn victim) {
            aborted.add(victim);
            locks.removeIf(lock -> lock.txn().equals(victim));
            send(victim.client(), new Aborted(victim));
        }
    }

    @Mutant(value = "is plain two-phase locking", fails = "commits", hints = {
            "An older attempt is waiting for a younger one. What might the younger one be waiting for?",
            "Abort every younger, unprepared attempt whose lock conflicts with an older attempt's Read."})
    static final class NeverWounds extends Base {
        @Override boolean mayWound(Read read, Read lock) {
            return false;
        }
    }

    @Mutant(value = "ranks attempts by their arrival at this shard", fails = "commits", hints = {
            "Do both shards agree on which of two attempts is older?", "Compare attempts with isOlderThan, and with nothing else."})
    static final class AgeByArrival extends Base {
        private final List<Txn> arrivals = new ArrayList<>();

        @Override void read(Read read) {
            arrivals.add(read.txn());
            super.read(read);
        }

        @Override Comparator<Txn> age() {
            return Comparator.comparingInt(arrivals::indexOf);
        }
    }

    @Mutant(value = "leaves an aborted attempt on the disk", fails = "commits", hints = {
            "After a restart, a lock belongs to an attempt that had already ended. Where did it come from?",
            "When a prepared attempt ends, by Commit or by Abort, remove it from the disk and sync."})
    static final class AbortNotSaved extends Base {
        @Override void abort(Txn txn) {
            prepared.removeIf(promise -> promise.txn().equals(txn));
            super.abort(txn);
        }
    }

    @Mutant(value = "makes every lock exclusive", fails = "priority", hints = {
            "Did either of the two attempts want the key for update?", "Readers share a key. Use conflictsWith."})
    static final class AllExclusive extends Base {
        @Override boolean conflict(Read one, Read other) {
            return one.key().equals(other.key()) && !one.txn().equals(other.txn());
        }
    }

    @Mutant(value = "is wait-die", fails = "priority", hints = {
            "Which of the two attempts asked for the lock, and which was aborted?",
            "In wound-wait, a younger attempt that asks waits, and an older one that asks aborts the holder."})
    static final class WaitDie extends Base {
        @Override void serve(Read read) {
            if (holders(read).stream().anyMatch(lock -> isOlder(lock, read))) wound(read.txn());
            else if (holders(read).isEmpty()) grant(read);
        }
    }

    @Mutant(value = "aborts a read that has waited for ten seconds", fails = "priority", hints = {
            "This attempt was waiting for a slow client. Was there a deadlock?", "Wound-wait needs no timeout. Let the read wait."})
    static final class TimesOut extends Base {
        private record Expired(Read read) {}

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Read read) after(seconds(10), new Expired(read));
            if (message instanceof Expired(Read read) && waiting.contains(read)) wound(read.txn());
            super.receive(from, message);
        }
    }

    @Mutant(value = "gives a retry a new timestamp, so that it can starve", fails = "priority", hints = {
            "One of these attempts is a retry. How old is it?", "Age comes from born, not from start. Use isOlderThan."})
    static final class RetryIsYoung extends Base {
        @Override Comparator<Txn> age() {
            return Comparator.comparingLong(Txn::start).thenComparing(Txn::client);
        }
    }

    @Mutant(value = "lets readers pass a waiting writer", fails = "priority", hints = {
            "The new lock was compatible with all holders. Who else wanted the key?",
            "A Read also waits while an older attempt is waiting with a Read that conflicts with it."})
    static final class Overtakes extends Base {
        @Override boolean isQueued(Read read) {
            return false;
        }
    }

    @Right("wounds only when that frees the key, and tells the victims after it has granted the lock")
    static final class Reluctant extends Base {
        @Override protected void receive(NodeId from, Object message) {
            super.receive(from, message);
            // A late wound can free a key for a read that has already had its turn.
            for (int round = waiting.size(); round > 0; round--) super.receive(from, "again");
        }

        @Override void serve(Read read) {
            List<Read> holders = holders(read);
            if (isQueued(read) || !holders.stream().allMatch(lock -> mayWound(read, lock))) return;
            grant(read);
            for (Read lock : holders) wound(lock.txn());
        }
    }

    @Right("keeps an attempt's locks after a vote of no, until its Abort arrives")
    static final class Patient extends Base {
        @Override void prepare(Prepare request) {
            if (mayPrepare(request)) super.prepare(request);
            else send(request.txn().client(), new Aborted(request.txn()));
        }
    }

    @Right("keeps all locks on disk, so that unprepared attempts survive a crash, and also wounds younger attempts that only wait")
    static final class Durable extends Base {
        @Override protected void start() {
            prepared.addAll(disk().read("prepared", List.<Prepare>of()));
            locks.addAll(disk().read("locks", List.<Read>of()));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Read read && !aborted.contains(read.txn())) {
                for (Read other : List.copyOf(waiting)) if (conflict(read, other) && isOlder(read, other)) wound(other.txn());
            }
            super.receive(from, message);
            disk().write("locks", List.copyOf(locks));
            disk().sync();
        }
    }
}

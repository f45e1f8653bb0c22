package distsys.exercise.locking;

import distsys.algo.locking.Shard;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link WoundWaitExercise}. Each scene needs only the rules of its stage and of the earlier ones. */
final class WoundWaitStages {

    private static void play(Trials<Shard> trials, Scene... scenes) {
        trials.each(trial -> {
            for (Scene scene : scenes) scene.check(trial);
        });
    }

    private static Scene oldest() {
        return new Scene().client();
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the first client's Read, Prepare and decision. Does it get its replies? What does it leave behind for the next?",
            "A Read gets a Value, and a Prepare gets Prepared. The writes arrive with the Prepare, but take effect only on Commit. After "
                    + "Commit or Abort, the attempt is in nobody's way: if you keep locks already, both must release them.",
            "Check that a `Read` gets the stored value, such as `disk().read(\"value \" + key, 0L)`, that a `Prepare` goes into `prepared` "
                    + "and gets `Prepared`, and that `Commit` stores its `writes()`. Both `Commit` and `Abort` remove the attempt from "
                    + "`prepared`, and any locks that it has from `locks`."})
    @DisplayName("A read sees the writes of a committed attempt, but not those of an aborted one")
    void inTurn(Trials<Shard> trials) {
        play(trials, oldest().updates(5, "x").finishes(15).client().reads(35, "x").finishes(45),
                oldest().updates(5, "x").prepares(15).aborts(25).client().reads(35, "x").finishes(45),
                oldest().updates(5, "x").updates(15, "z").finishes(25).client().reads(45, "z").reads(55, "x").reads(65, "v").finishes(75));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "At the marked step, which attempt holds a lock on the key, which one wants it, and which of them is older?",
            "A younger read waits exactly as long as a conflicting lock is held: until the holder's Commit or Abort. Shared locks do not "
                    + "conflict with each other, nor do two locks of the same attempt. A younger read never aborts the holder.",
            "Put every `Read` in `waiting`. On `Commit` and `Abort`, remove the attempt's locks. After every message, go through a copy of "
                    + "`waiting`: if no lock `conflictsWith` a read, move it to `locks` and send the value to `read.txn().client()`. "
                    + "If you wound already, do so only if `read.txn().isOlderThan(lock.txn())`."})
    @DisplayName("A read waits while an older attempt holds a conflicting lock, and no longer")
    void waits(Trials<Shard> trials) {
        play(trials, oldest().updates(5, "x").finishes(25).client().reads(15, "x").finishes(45),
                oldest().reads(5, "x").aborts(25).client().updates(15, "x").finishes(45),
                oldest().reads(5, "x").finishes(25).client().reads(15, "x").updates(45, "x").finishes(55),
                oldest().updates(5, "x").finishes(25).client().reads(10, "x").finishes(45).client().reads(15, "x").finishes(55));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Three attempts want the same key; c0 is the oldest and c2 the youngest. In which order should they get it?",
            "Conflicting reads are served oldest first. A read must wait behind an older waiting read that conflicts with it, even if no "
                    + "lock is in its way.",
            "After every message, go through `waiting`, oldest first. Grant a read unless it conflicts with a lock, or with a waiting "
                    + "`other` for which `other.txn().isOlderThan(read.txn())`."})
    @DisplayName("No read overtakes an older one with which it conflicts")
    void queues(Trials<Shard> trials) {
        play(trials, oldest().reads(5, "x").finishes(35).client().updates(15, "x").finishes(55).client().reads(25, "x").finishes(75),
                oldest().updates(5, "x").finishes(35).client().updates(25, "x").finishes(55).client().updates(15, "x").finishes(75));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "c0 is the oldest, and wants a key that a younger attempt holds. What should happen to the holder, and to all that it has?",
            "An older read wounds every younger, unprepared holder in its way. A victim loses all its locks and its waiting read, and its "
                    + "client is told. The older read is granted in the same handler. An older holder is never wounded.",
            "Before you try to grant a read, go through a copy of `locks`. For each conflicting lock of a younger, unprepared attempt, "
                    + "remove that attempt from `locks` and `waiting`, and send `new Aborted(victim)` to `victim.client()`."})
    @DisplayName("An older attempt wounds the younger ones in its way, so there is no deadlock")
    void wounds(Trials<Shard> trials) {
        play(trials, oldest().updates(5, "x").updates(30, "z").finishes(45).client().updates(10, "z").updates(20, "x").finishes(65),
                oldest().updates(25, "x").finishes(45).client().reads(5, "x").finishes(65).client().reads(15, "x").finishes(65),
                oldest().updates(35, "x").finishes(55).client().updates(5, "x").updates(15, "z").finishes(75)
                        .client().reads(25, "z").finishes(65));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The shard has sent Prepared to c1 when the older c0 asks for the key. What may c1 have decided by then?",
            "Prepared is a promise: only the client may abort the attempt now. Even an older read waits until the decision arrives.",
            "Wound a holder only if `!prepared.containsKey(lock.txn())`. Otherwise keep its locks, and leave the read in `waiting` until "
                    + "`Commit` or `Abort` releases them."})
    @DisplayName("A prepared attempt is never wounded: even an older one waits for it")
    void sparesPrepared(Trials<Shard> trials) {
        play(trials, oldest().updates(25, "x").finishes(55).client().updates(5, "x").prepares(15).commits(40));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Find the step at which an attempt is aborted. Which of its requests is still waiting or in flight, and what becomes of it?",
            "An aborted attempt gets no lock and no yes vote. Its requests can arrive after the abort, so the shard must remember it, even "
                    + "if it had never heard of it before.",
            "On `Abort`, and when you wound, add the attempt to `aborted` and remove it from `waiting` and `locks`. Ignore a `Read` of an "
                    + "attempt in `aborted`, and answer its `Prepare` with `Aborted`."})
    @DisplayName("An aborted attempt gets no more locks and no yes vote")
    void staysAborted(Trials<Shard> trials) {
        play(trials, oldest().overtakesItsRead(5, "x").client().updates(25, "x").finishes(35),
                oldest().updates(5, "x").finishes(35).client().updates(15, "x").aborts(25),
                oldest().updates(15, "x").finishes(35).client().updates(5, "x").updates(17, "z").finishes(55),
                oldest().updates(15, "x").finishes(35).client().updates(5, "x").finishes(17));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare the shard's state before the crash and after the restart. What has it lost, or wrongly brought back?",
            "Only what was synced is sure to survive. The disk must have the committed values, and exactly those attempts that are "
                    + "prepared and undecided, with their locks and writes.",
            "On `Prepare`, `Commit` and `Abort`, write a copy of `prepared` and any new values to the disk, then sync. In `start()`, read "
                    + "`prepared` back and add each entry's `reads()` to `locks`."})
    @DisplayName("Committed values and prepared attempts survive a crash, and finished attempts stay finished")
    void durable(Trials<Shard> trials) {
        play(trials, oldest().updates(5, "x").prepares(15).crash(25).commits(50).client().reads(35, "x").finishes(65),
                oldest().reads(5, "x").prepares(15).crash(25).commits(50).client().updates(35, "x").finishes(65),
                oldest().updates(5, "x").finishes(15).crash(30).client().reads(40, "x").finishes(50),
                oldest().updates(5, "x").prepares(15).aborts(25).crash(30).client().reads(40, "x").finishes(50));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "c1 read x before the crash. What has happened to that lock, and to x, by the time it prepares?",
            "A shard votes yes only if the attempt still holds the lock of every read in its Prepare. Otherwise it votes no.",
            "On `Prepare`, send `Prepared` only if `locks.containsAll(request.reads())`. Otherwise send `Aborted`."})
    @DisplayName("An attempt that lost a lock in a crash gets a no vote")
    void lostLock(Trials<Shard> trials) {
        play(trials, oldest().updates(25, "x").finishes(35).client().reads(5, "x").crash(15).updates(55, "z").finishes(65));
    }
}

package distsys.exercise.hat;

import distsys.algo.hat.AtomicServer;
import distsys.algo.hat.Write;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: short scripts in which each read has one right answer. */
final class AtomicViewStages {

    private static final List<String> KEYS = List.of("Ann", "Bob");
    private static final Write DEBIT = new Write(1, "Ann", 70, KEYS), CREDIT = new Write(1, "Bob", 130, KEYS);
    private static final String EVERYWHERE = "All servers have all writes, and nothing sent to this one is held back.";

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Which writes had reached each server before the read, and which servers had sent Complete?",
            "Show a transaction as soon as every server has reported all its writes. Until then, answer with the old write or null.",
            "In `arrived`, store the write, and call `tellAll` once all its keys are here. In `complete`, collect the servers; with "
                    + "all `servers()`, copy the writes to `shown`. In `read`, call `answer` once, even with null."})
    @DisplayName("A transaction is hidden until every server has all of it, and then shown")
    void hides(Trials<AtomicServer> trials) {
        trials.each(trial -> {
            new Audit(2).put(1, DEBIT).put(0, CREDIT)
                    .read(0, "Ann", 0, null, "The write of Bob has not reached n1, where the reader might ask next.")
                    .read(1, "Ann", 0, null, "The write of Bob has not reached n1.")
                    .heal().read(0, "Ann", 0, DEBIT, EVERYWHERE).read(1, "Bob", 0, CREDIT, EVERYWHERE).check(trial);
            // It takes three servers and keys to tell "all" from "two" or "a majority".
            var keys = List.of("Ann", "Bob", "Eve");
            var debit = new Write(1, "Ann", 70, keys);
            new Audit(3).put(1, debit).put(1, new Write(1, "Bob", 120, keys)).put(0, new Write(1, "Eve", 110, keys))
                    .read(0, "Ann", 0, null, "There are three servers and three writes, and the write of Eve has not reached n1.")
                    .heal().read(1, "Ann", 0, debit, EVERYWHERE).check(trial);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look at the last read's atLeast. Which writes of that key does the server hold, shown or not?",
            "The reader's number proves that this one transaction is everywhere. It says nothing about newer ones.",
            "In `read`, if `atLeast` is positive and `shown` has nothing that new, answer with `here.get(atLeast).get(key)`. "
                    + "Call `answer` once on every path."})
    @DisplayName("A reader who has seen one write gets the other, even if it is still hidden")
    void unhides(Trials<AtomicServer> trials) {
        trials.each(trial -> new Audit(2).put(1, DEBIT).put(1, CREDIT).read(0, "Ann", 0, DEBIT, EVERYWHERE)
                .read(1, "Bob", 1, CREDIT, "The reader has seen transaction 1 at n0. n1 has its writes, but no report from n0.")
                .put(1, new Write(2, "Bob", 90, KEYS))
                .read(1, "Bob", 1, CREDIT, "No server has all of transaction 2 yet.").check(trial));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Transaction 2 became complete before transaction 1. Which keys did each of them write?",
            "For each key separately, the higher number wins, whichever transaction was complete first.",
            "In `complete`, put each write into `shown` unless that key already has a write with a higher number."})
    @DisplayName("For each key, the higher transaction number wins")
    void highestWins(Trials<AtomicServer> trials) {
        var later = new Write(2, "Bob", 90, List.of("Bob"));
        trials.each(trial -> new Audit(2).heal().put(1, later).put(0, DEBIT).put(0, CREDIT)
                .read(0, "Bob", 0, later, "Transactions 1 and 2 both wrote Bob, and both are everywhere.")
                .read(0, "Ann", 0, DEBIT, "Only transaction 1 wrote Ann, and it is everywhere.").check(trial));
    }
}

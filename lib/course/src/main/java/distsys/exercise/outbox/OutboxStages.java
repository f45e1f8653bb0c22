package distsys.exercise.outbox;

import distsys.algo.outbox.Store;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link OutboxExercise}. Each script needs only the rules of its stage and of the earlier ones. */
final class OutboxStages {

    private static void play(Trials<Store> trials, Script... scripts) {
        trials.each(trial -> {
            for (Script script : scripts) OutboxExercise.requireAgreement(trial, new Trading(trial, script, trial.settings()));
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the sale's event. Does it survive the restart? Is it sent again after the loss, and does that stop after "
                    + "the Ack?",
            "An event stays on the shop's disk, and is sent at every poll, until the index has acknowledged it.",
            "In `sell`, write the event under a key of its own, such as \"outbox/\" + number, before the sync. In `poll`, "
                    + "send all such entries. In `consume`, update the row, sync, and send an Ack with that number. In `acknowledged`, "
                    + "delete the entry."})
    @DisplayName("Every sale reaches the index, although the shop restarts and an event is lost")
    void relays(Trials<Store> trials) {
        play(trials, Script.lostEvent());
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The first event arrives twice. What does the index still know about it after the restart?",
            "The row and the record of applied events must both survive a crash. Two sales may differ only in their IDs, "
                    + "which come in any order.",
            "In `consume`, change the row only if the disk has no \"seen/\" + id. Write that key and the row, and sync once. "
                    + "Send the Ack either way."})
    @DisplayName("A sale counts once, although its Ack is lost and the index restarts")
    void countsOnce(Trials<Store> trials) {
        play(trials, Script.lostAck());
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Which sale did the shop commit last, and which event arrived last? How could the index tell?",
            "Neither IDs nor the clock give the order of commits, so the shop must number them. Every sale's pieces count, "
                    + "but only the newest price does.",
            "In `sell`, increase a counter on the disk and use it as the version. In `consume`, take the price only if the "
                    + "version is the item's highest so far, and store that version before the sync."})
    @DisplayName("An overtaken event adds its pieces, but does not bring back its price")
    void keepsNewest(Trials<Store> trials) {
        play(trials, Script.reordered(1), Script.reordered(2));
    }
}

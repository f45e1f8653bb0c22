package distsys.exercise.chain;

import distsys.algo.chain.ChainServer;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link ChainRepairExercise}: all its rules, on scripts that each need one more part of the repair. */
final class ChainRepairStages {

    private static void play(Trials<ChainServer> trials, Script... scripts) {
        trials.each(trial -> {
            for (Script script : scripts) {
                var run = new ChainRun(trial, script, trial.settings());
                ChainRepairExercise.requireReplies(trial, run);
                ChainRepairExercise.requireLinearizable(trial, run);
                ChainRepairExercise.requireHonestAcks(trial, run);
                ChainRepairExercise.requireDrained(trial, run);
            }
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the write down the chain. At which server does it stop?",
            "Every server applies each new update. A repair changes the chain, but keeps the data and the numbering.",
            "In `onUpdate`, call `apply` for a new update. Begin `repair` with `chain = servers`."})
    @DisplayName("Writes travel down the chain before and after the head crashes")
    void newHead(Trials<ChainServer> trials) {
        play(trials, Script.idleHead());
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Two updates were sent to n1 after it had crashed. Which server still has them, and who is its successor now?",
            "The sent list holds all that a later server may lack. The new successor needs it in order, and only the tail can "
                    + "commit it.",
            "In `repair`, set `chain` first. Then, unless you are the tail, send each update in `sent` to `successor()`."})
    @DisplayName("Updates that were lost with a middle server still reach the tail")
    void fillsGap(Trials<ChainServer> trials) {
        play(trials, Script.lostUpdates(1));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Update 1 reaches n2 twice. What is x before and after the second time?",
            "Updates are applied in order, so one number tells you which ones you already have.",
            "In `onUpdate`, apply an update only if its `seq()` is greater than `last`."})
    @DisplayName("An update that arrives again does not overwrite a newer value")
    void appliesOnce(Trials<ChainServer> trials) {
        play(trials, Script.lateUpdate());
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "n1 forwarded two updates to a tail that had crashed. Who is still waiting to hear about them?",
            "The new tail must finish the old one's work: the clients need their replies, and the predecessor needs an Ack.",
            "In `repair`, set `chain`. If you are now the tail, call `reply` for each update in `sent`, and after that loop "
                    + "`acknowledge(last)`."})
    @DisplayName("A new tail replies to the pending writes and acknowledges them")
    void newTail(Trials<ChainServer> trials) {
        play(trials, Script.lostUpdates(2));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "How far did the Ack get? Which survivor knows that the tail has the update?",
            "A new predecessor may have missed your last Ack. The tail can vouch for all that it has applied; any other "
                    + "server only for what has left its sent list.",
            "End every `repair` with `acknowledge`: of `last` at the tail, and otherwise of the highest number that has left "
                    + "`sent`."})
    @DisplayName("Sent lists drain although an Ack was lost with a server")
    void repeatsAck(Trials<ChainServer> trials) {
        play(trials, Script.lostAck(3), Script.lostAck(4));
    }
}

package distsys.exercise.counter;

import distsys.algo.counter.MessageCount;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;

/** Wrong counts of messages. */
@Mutants(value = "00-first-cell", mechanical = false)
final class FirstCellMutants {

    private FirstCellMutants() {}

    @Mutant(value = "is not written", fails = "counted")
    static final class Empty implements MessageCount {
        @Override public int perAddition() {
            throw new UnsupportedOperationException("not written yet");
        }
    }

    @Mutant(value = "prints instead of returning", fails = "counted", hints =
            "Put the number after return, not into println(…).")
    static final class Prints implements MessageCount {
        @Override public int perAddition() {
            System.out.println(4);
            return 0;
        }
    }

    @Mutant(value = "counts requests only", fails = "counted", hints = {
            "Look at the picture of Ann alone: each arrow is one message. Which arrows did you leave out?",
            "Ann asks for the number and is told it. Then she asks to write, and is told that it is done."})
    static final class RequestsOnly implements MessageCount {
        @Override public int perAddition() {
            return 2;
        }
    }

    @Mutant(value = "counts a message where it is sent and where it arrives", fails = "counted", hints = {
            "Look at the picture of Ann alone: each arrow is one message, with two ends. How many arrows are there?",
            "Ann asks for the number and is told it. Then she asks to write, and is told that it is done."})
    static final class BothEnds implements MessageCount {
        @Override public int perAddition() {
            return 8;
        }
    }
}

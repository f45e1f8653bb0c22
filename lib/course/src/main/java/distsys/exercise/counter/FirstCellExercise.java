package distsys.exercise.counter;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.counter.Adder;
import distsys.algo.counter.MessageCount;
import distsys.algo.counter.Store;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;

/**
 * Count the messages of one addition: small, so that a first look goes at how checks work.
 *
 * <p>The answer is compared with a run, not with a number in a file.
 */
@Asks(id = "00-first-cell", title = "00 · the first graded cell", type = MessageCount.class, answer = "MyCount",
        explanation = "Read, Value, Write, Written: two requests, two responses. The store may serve other clients between the two, and "
                + "that is where updates get lost.",
        visible = @Runs(seeds = 1, length = 1, nodes = 1), submission = @Runs(seeds = 1, length = 1, nodes = 1))
public final class FirstCellExercise implements Exercise {

    @Property(kind = Kind.BUDGET, points = 1, rules = {
            @Rule(value = "Both requests and responses count", mutant = "RequestsOnly"),
            @Rule(value = "Each message counts once", mutant = "BothEnds"),
            @Rule(value = "The method returns the number", mutant = "Prints")}, hints = {
            "Follow one addition from start to end. What does the client send, and what does the store send back?",
            "An addition is a read and then a write. Each has a request and a response. Count each message once, and return the total."})
    @DisplayName("The method returns the number of messages that a run sends")
    void counted(Trials<MessageCount> trials) {
        trials.each(trial -> {
            List<Supplier<? extends Node<?>>> nodes = List.of(Store::new, () -> new Adder(1));
            var run = trial.run(trial.settings(), nodes);
            int said = trial.make().perAddition();
            if (said == run.sent()) return;
            throw broken("wrong-count", said == 0 ? "No message was counted." : said < run.sent() ? "Some messages were not counted."
                    : "Too many messages were counted.", "perAddition() returned " + said
                    + (said == 0 ? "; if yours printed the number instead: a check sees what is returned, never what is printed." : "."))
                    .in(run.trace(), run.trace().events().getLast())
                    .becauseOfCall(trial.lastCall(), "This is not the number of messages in the run.");
        });
    }
}

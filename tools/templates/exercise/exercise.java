package distsys.exercise.@TOPIC@;

import static distsys.judge.grade.Violation.broken;

import distsys.judge.grade.Asks;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.run.FaultModel;
import distsys.run.Outcome;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write a node that greets every other one: this example works, and each line of it is to be replaced. If the answer is a plain class
 * instead of a node, {@code type} is its interface, {@code trial.make()} creates one, and {@code trial.draws(1)} supplies random inputs.
 * Draw sizes and times from {@code trial.ranges()}, which tries their extremes. In the search, keep the faults that your text allows.
 */
@Asks(id = "@ID@", title = "@NUMBER@ · @TITLE@", type = Node.class, answer = "@CLASS@",
        explanation = "Why it works, and what to try next.")
public final class @CLASS@Exercise implements Exercise {

    @Override public Search<?, ?> search() {
        return Search.of(@CLASS@Exercise::underFaults).checking("greets", @CLASS@Exercise::allAreGreeted);
    }

    private static Outcome<Node<?>> underFaults(Trial<Node<?>> trial) {
        trial.underFaults(FaultModel.among(trial.size()));
        return trial.run(trial.settings(), trial.nodes());
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 1,
            @RULES@hints = {
                "Pick a node in the run. Whom did it greet, and whom did it leave out?",
                "Each node must send a message to every other node, whatever the size of the cluster.",
                "Call broadcast(…) in start(): it sends to every other node."})
    @DisplayName("Every node greets every other node")
    void greets(Trials<Node<?>> trials) {
        trials.each(trial -> {
            if (trial.size() > 2) trial.saw("more than one to greet");
            allAreGreeted(trial, trial.run(trial.settings(), trial.nodes()));
        });
    }

    private static void allAreGreeted(Trial<Node<?>> trial, Outcome<Node<?>> outcome) {
        long wanted = (long) trial.size() * (trial.size() - 1);
        if (outcome.sent() >= wanted) return;
        throw broken("not-greeted", "Somebody was not greeted.", outcome.sent() + " messages were sent.")
                .expected(wanted, outcome.sent()).in(outcome.trace());
    }
}

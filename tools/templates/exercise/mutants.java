package distsys.exercise.@TOPIC@;

import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.Node;
import distsys.model.NodeId;

/**
 * Wrong answers to @ID@. Once the exercise is your own, remove {@code mechanical = false}: the tests then also change the reference
 * answer one instruction at a time, and require the properties to catch each change. Keep it if the answer is only a line or two.
 */
@Mutants(value = "@ID@", mechanical = false, shows = "more than one to greet")
final class @CLASS@Mutants {

    private @CLASS@Mutants() {}

    @Mutant(value = "greets one", fails = "greets", hints = "broadcast(…) sends to every other node.")
    static final class GreetsOne extends Node<String> {
        @Override protected void start() {
            if (size() > 1) send(anyPeer(), "hello");
        }

        @Override protected void receive(NodeId from, String greeting) { }
    }
}

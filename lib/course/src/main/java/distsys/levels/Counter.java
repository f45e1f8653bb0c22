package distsys.levels;

import static distsys.Lab.explore;

import distsys.GameLevel;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;

/** Lesson 00's counter: two clients read a number and write it back. */
final class Counter {

    record Read() {}
    record Value(int number) {}
    record Write(int number) {}
    record Written() {}

    private static final int STORE = 1;

    static final class Store extends Node<Object> {
        int number;

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Read() -> send(from, new Value(number));
                case Write(int value) -> {
                    number = value;
                    send(from, new Written());
                }
                default -> {}
            }
        }
    }

    static final class Adder extends Node<Object> implements ClientNode {
        int left;

        Adder(int additions) {
            left = additions;
        }

        @Override protected void start() {
            send(members().get(STORE), new Read());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Value(int seen) -> send(from, new Write(seen + 1));
                case Written() -> {
                    left--;
                    if (left > 0) send(from, new Read());
                }
                default -> {}
            }
        }
    }

    private Counter() {}

    static GameLevel<?> lostUpdate() {
        return level(1, 1)
                .story("The store holds a number. Ann and Bob each read it, add one, and write it back. You are the network: no message "
                        + "arrives until you deliver it.")
                .nudge("What if both read before either writes?")
                .reasons("The store handles one message at a time.", "Each client adds exactly one.", "No message is lost.")
                .moral("Both read 0, so both wrote 1. This is a lost update. Nothing failed: the order was enough.");
    }

    static GameLevel<?> howLow() {
        return level(3, 2)
                .story("Ann and Bob each add one to the store's number three times: read it, add one, write it back. That should make 6.")
                .nudge("A late write wipes out all that happened since its read. Could that happen to both of them?")
                .reasons("Each client alone already counts to 3.", "A write wipes out at most one addition.", "The number never goes down.")
                .moral("One late write wiped out one client's work, and a second wiped out the other's. However often they add, the "
                        + "number can end at 2, unless reading and writing become one step.");
    }

    private static GameLevel<Node<?>> level(int additions, int end) {
        return explore(1, () -> new Adder(additions)).with(1, Store::new).with(1, () -> new Adder(additions)).names("Ann", "store", "Bob")
                .sometimes("ends too low", s -> s.nodes().stream()
                        .allMatch(node -> node instanceof Adder adder ? adder.left == 0 : ((Store) node).number == end))
                .play().goal("Can both finish with the number at " + end + "?").code("receive")
                .cards((node, card) -> {
                    if (node instanceof Store store) card.status("server", "blue").row("number", store.number);
                    if (node instanceof Adder adder) {
                        card.status(adder.left == 0 ? "done" : "adding", adder.left == 0 ? "green" : "gray").row("to add", adder.left);
                    }
                })
                .label(Read.class, "blue", _ -> "read")
                .label(Value.class, "violet", m -> "it is " + m.number())
                .label(Write.class, "orange", m -> "write " + m.number())
                .label(Written.class, "green", _ -> "written");
    }
}

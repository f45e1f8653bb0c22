package example;

import distsys.model.Client;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.function.Consumer;

/** Programs that no engine fully controls. They are not in our packages, which are trusted. */
public final class Uncontrolled {

    private Uncontrolled() {}

    /** Its lease would expire after an hour of real time, so it never does in a simulation. */
    public static final class Lessee extends Node<String> {
        private static final long GRANTED = System.currentTimeMillis();

        public boolean hasExpired;

        @Override protected void start() {
            broadcast("renew");
        }

        @Override protected void receive(NodeId from, String text) {
            hasExpired = System.currentTimeMillis() - GRANTED > Duration.ofHours(1).toMillis();
        }
    }

    /** Goes wrong so rarely that two runs of its handler agree. */
    public static final class Gambler extends Node<String> {
        public boolean hasLost;

        @Override protected void start() {
            hasLost = Math.random() == 0;
        }

        @Override protected void receive(NodeId from, String text) {}
    }

    /** A script that counts in a static field. */
    public static final class Till {
        private static int charges;

        private Till() {}

        public static Consumer<Client> script() {
            return client -> {
                client.tell(client.node(0), "charge");
                charges++;
            };
        }
    }
}

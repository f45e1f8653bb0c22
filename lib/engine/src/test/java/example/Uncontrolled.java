package example;

import distsys.model.Client;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Clock;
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

    /** Its static field changes before the explorer has seen a handler end. */
    public static final class Census extends Node<String> {
        private static int starts;

        @Override protected void start() {
            starts++;
        }

        @Override protected void receive(NodeId from, String text) {}
    }

    /** Is given the system's clock. */
    public static final class Punctual extends Node<String> {
        private final transient Clock clock;

        public Punctual(Clock clock) {
            this.clock = clock;
        }

        @Override protected void receive(NodeId from, String text) {
            log("it is " + clock.millis());
        }
    }

    /** Would give up after an hour of real time. */
    public static void impatient(Client client) {
        long began = System.nanoTime();
        client.tell(client.node(0), "ask");
        client.pause(Duration.ofDays(1));
        if (System.nanoTime() - began > Duration.ofHours(1).toNanos()) client.log("gives up");
    }

    /** Is in the same class as the impatient script, but reads no clock. */
    public static Consumer<Client> patient() {
        return client -> client.tell(client.node(0), "ask");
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

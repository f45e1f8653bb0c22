package distsys.algo.proxy;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;

/** A store that takes its time, and fails now and then. */
public final class Backend extends Node<Object> {

    record Fetch(String key) {}
    record Fetched(String key, String value) {}
    private record Ready(NodeId proxy, String key) {}

    private final double fails;
    private int fetches;

    /** @param fails the share of requests that it cannot answer */
    public Backend(double fails) {
        this.fails = fails;
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Fetch(String key) -> {
                fetches++;
                after(Duration.ofMillis(20 + random().nextInt(60)), new Ready(from, key));
            }
            case Ready(NodeId proxy, String key) -> send(proxy, new Fetched(key, random().chance(fails) ? null : "picture of " + key));
            default -> throw new IllegalArgumentException("the store does not understand " + message);
        }
    }
}

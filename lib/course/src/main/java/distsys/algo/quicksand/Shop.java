package distsys.algo.quicksand;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;

/** The first node takes orders, confirms each at once, and tells the second one now and then how many there are. */
public final class Shop extends Node<Object> {

    private record Order() {}
    private record Tick() {}
    private record Shipped(int orders) {}

    private final Duration between, every;
    private int orders;

    /**
     * @param between between two orders
     * @param every   how often the log is shipped
     */
    public Shop(Duration between, Duration every) {
        this.between = between;
        this.every = every;
    }

    /** How many orders this machine knows. */
    public int orders() {
        return orders;
    }

    @Override protected void start() {
        if (id().index() > 0) return;
        after(between, new Order());
        after(every, new Tick());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Order order -> {
                orders++;
                after(between, order);
            }
            case Tick tick -> {
                send(peers().getFirst(), new Shipped(orders));
                after(every, tick);
            }
            case Shipped shipped -> orders = Math.max(orders, shipped.orders());
            default -> throw new IllegalArgumentException("a shop does not understand " + message);
        }
    }
}

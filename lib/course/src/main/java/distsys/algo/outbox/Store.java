package distsys.algo.outbox;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Objects;

/**
 * Either of two stores that must agree. As the first node of a cluster it is the shop, which commits sales and relays an event for each.
 * As the second it is the index, which consumes the events.
 */
public abstract class Store extends Node<Object> {

    /** The time between two calls of {@link #poll}. */
    public static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /**
     * A customer buys some pieces of an item.
     *
     * @param id positive and unique, but taken when the sale began: IDs have gaps, and need not arrive in order
     */
    public record Sale(long id, String item, int pieces, int price) {}

    /** The shop's reply to a customer: the sale will survive any crash. */
    public record Committed(long id) {}

    /**
     * The event that tells the index of a committed sale.
     *
     * @param version whatever number the shop wants the index to know
     */
    public record Sold(Sale sale, long version) {
        /** Refuses an event without a sale. */
        public Sold {
            Objects.requireNonNull(sale, "an event needs a sale");
        }
    }

    /** The index's reply to the shop. The two may agree on any meaning for the number. */
    public record Ack(long number) {}

    /** Asks either store for an item's {@link Row}. */
    public record Read(String item) {}

    /** The total of the pieces sold, and the price of the sale that was committed last; both 0 before the first sale. */
    public record Row(String item, int pieces, int price) {}

    /** The shop's timer. */
    public record Poll() {}

    @Override protected final void start() {
        recover();
        if (id().equals(shop())) after(POLL_INTERVAL, new Poll());
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Sale sale -> sell(from, sale);
            case Poll poll -> {
                after(POLL_INTERVAL, poll);
                poll();
            }
            case Ack ack -> acknowledged(ack.number());
            case Sold event -> consume(event);
            case Read read -> send(from, row(read.item()));
            default -> throw new IllegalArgumentException("a store does not understand " + message);
        }
    }

    /** The node that commits sales. */
    protected final NodeId shop() {
        return members().get(0);
    }

    /** The node that consumes events. */
    protected final NodeId index() {
        return members().get(1);
    }

    /** At either store: it has started or restarted. Override this to fill fields from the disk. */
    protected void recover() {}

    /** At the shop: commit this sale, and send {@link Committed} to the customer. */
    protected abstract void sell(NodeId customer, Sale sale);

    /** At the shop: it is the relay's turn to send {@link Sold} events to the index. */
    protected abstract void poll();

    /** At the shop: an {@link Ack} has arrived. */
    protected abstract void acknowledged(long number);

    /** At the index: an event has arrived, perhaps late, and perhaps not for the first time. */
    protected abstract void consume(Sold event);

    /** At either store: what it knows about this item. */
    protected abstract Row row(String item);
}

package distsys.run.sim;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Settings;
import distsys.run.world.Blame;
import distsys.run.world.Links;
import distsys.run.world.Purpose;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.TraceDetails.Loss;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Carries a message from its send to its delivery or loss. The {@link Links} decide its fate.
 * Nothing of the receiver is read before it arrives: in a large run, that would be a cache miss.
 */
final class Network {

    /** Only once a fault has slowed a node are both ends of a link asked how slow they are. */
    private enum Speeds { EQUAL, UNEQUAL }

    final Links links;
    /** Null if there are none. */
    final ChosenLosses chosenLosses;
    long sent;
    long delivered;
    long lost;

    private final Settings settings;
    private final CurrentEvent event;
    private final EventQueue queue;
    private final SimNode[] nodes;
    private final Node<?>[] ready;
    private final TraceWriter trace;
    private final Failures failures;
    /** By the number of their send, the kept messages that were doomed as they left. */
    private final Map<Long, Loss> lostOnSending = new HashMap<>();
    private Speeds speeds = Speeds.EQUAL;

    Network(Settings settings, Links links, ChosenLosses chosenLosses, CurrentEvent event,
            EventQueue queue, NodeTable<?> nodes, TraceWriter trace, Failures failures) {
        this.settings = settings;
        this.links = links;
        this.chosenLosses = chosenLosses;
        this.event = event;
        this.queue = queue;
        this.nodes = nodes.all;
        this.ready = nodes.ready;
        this.trace = trace;
        this.failures = failures;
    }

    void nodesMayBeSlow() {
        speeds = Speeds.UNEQUAL;
    }

    /** @param sender in whose name; that of {@code from} unless it lies */
    void send(SimNode from, int sender, int to, Object message, long key) {
        Said.Known known = trace.classOf(message);
        boolean mayChange = trace.mayChange(known, message);
        Said said = trace.sending(known, message, mayChange);
        long number = trace.record(Kind.SEND, from.index, sender, to, Event.NONE, said, message);
        sent++;
        long arrival = arrival(from, to, key, message);
        var item = new Item(Item.DELIVER, arrival, to, from.index, sender, message, number, said,
                key);
        item.open = mayChange;
        if (links.isCalm() || links.near(from.index, to)) enqueue(item);
        else enqueueUnreliably(from, item);
    }

    /** See {@link Simulation#sendAs}. */
    void sendAs(int sender, int to, Object message) {
        Said said = trace.classOf(message).written(message, settings.strict());
        long number = trace.record(Kind.SEND, event.node, sender, to, Event.NONE, said, message);
        sent++;
        long key = event.nextKey();
        enqueue(new Item(Item.DELIVER, arrival(nodes[sender], to, key, message), to, sender,
                sender, message, number, said, key));
    }

    /** In nanoseconds. */
    private long arrival(SimNode from, int to, long key, Object message) {
        long leaves = Math.max(event.now, from.busyUntil);
        long extra = speeds == Speeds.EQUAL ? 0 : from.slowBy() + nodes[to].slowBy();
        return links.arrival(from.index, to, leaves, extra, key, message);
    }

    /** On a link that may lose or duplicate it. Apart from {@code send}, to keep that short. */
    private void enqueueUnreliably(SimNode from, Item item) {
        Loss loss = links.lossOnSending(from.index, item.node, item.key);
        if (loss != null) {
            item.way = Item.LOST;
            if (trace.recorder.looksAt(item.cause)) lostOnSending.put(item.cause, loss);
        }
        if (!links.doubles(item.key)) {
            enqueue(item);
            return;
        }
        // Copied first, so that a fault which picks out the original does not mark both.
        long key = Purpose.TWIN.draw(item.key);
        Item twin = item.duplicate(arrival(from, item.node, key, item.what));
        enqueue(item);
        enqueue(twin);
    }

    /** Even a lost message is queued, so that its loss has the time at which it would arrive. */
    private void enqueue(Item item) {
        if (chosenLosses != null && chosenLosses.include(item)) item.way = Item.LOST;
        queue.add(item);
    }

    /** The message has reached a node that is held up. From now on, no cut can take it back. */
    void waits(Item item) {
        if (item.way == Item.UNDER_WAY && links.lossOnArrival(item.from, item.node) == null) {
            item.way = Item.HERE;
        }
    }

    /** Returns the number of the message's delivery, or {@link Event#NONE} if there is none. */
    long arrive(Item item) {
        int to = item.node;
        if (item.way == Item.LOST || ready[to] == null
                || item.way == Item.UNDER_WAY && links.lossOnArrival(item.from, to) != null) {
            lose(item);
            return Event.NONE;
        }
        delivered++;
        if (item.open && hasChanged(item)) return Event.NONE;
        if (chosenLosses != null) chosenLosses.delivered(item);
        long number = trace.record(Kind.DELIVER, to, item.sender, to, item.cause, item.said,
                item.what);
        if (item.nth > 0) trace.recorder.duplicate(number, item.nth);
        return number;
    }

    private void lose(Item item) {
        // A view of a list that has changed since cannot even be written down.
        if (item.open && hasChanged(item)) return;
        lost++;
        int to = item.node;
        long number = trace.record(Kind.DROP, to, item.sender, to, item.cause, item.said,
                item.what);
        if (!settings.states()) return;
        Loss onArrival = ready[to] == null ? Loss.DOWN
                : Objects.requireNonNullElse(links.lossOnArrival(item.from, to), Loss.CHOSEN);
        trace.recorder.lost(number, lostOnSending.getOrDefault(item.cause, onArrival));
    }

    /** Fails the run if the message is another than the one that was sent, and returns whether. */
    private boolean hasChanged(Item item) {
        NodeId sender = nodes[item.sender].id;
        String change = Blame.changed(item.said.text(), sender, item.what);
        if (change == null) return false;
        failures.at(nodes[item.node], sender, change, new IllegalStateException(change));
        return true;
    }
}

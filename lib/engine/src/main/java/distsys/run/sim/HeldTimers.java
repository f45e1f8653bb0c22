package distsys.run.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The timers that are overdue because their nodes' timers are being held back. */
final class HeldTimers {

    /** By node. It has an entry only while its timers are held. */
    private final Map<Integer, List<Item>> overdue = new HashMap<>();

    void hold(int node) {
        overdue.computeIfAbsent(node, _ -> new ArrayList<>(2));
    }

    /** Keeps this item, and returns true, if it is a timer that must wait. */
    boolean takes(Item item) {
        if (item.kind != Item.FIRE || item.cancelled) return false;
        List<Item> waiting = overdue.get(item.node);
        return waiting != null && waiting.add(item);
    }

    /** Hands over the node's overdue timers, in their order, due just after {@code now}. */
    void release(int node, long now, Consumer<Item> queue) {
        long time = now;
        for (Item timer : overdue.getOrDefault(node, List.of())) {
            timer.time = ++time;
            queue.accept(timer);
        }
        overdue.remove(node);
    }
}

package distsys.run.sim;

import distsys.run.Fault;
import distsys.run.world.Purpose;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Injects {@link Fault.OnArrival} and {@link Fault.LateTimers}, just before an event happens. */
final class Interceptor {

    /** Released messages arrive within this many nanoseconds, in random order. */
    private static final long SPREAD = 1_000_000;

    private record Active(Fault.OnArrival fault, List<Item> kept) {}

    private final List<Active> active = new ArrayList<>();
    private final HeldTimers timers = new HeldTimers();
    /** By node, how many faults are holding its timers. */
    private final Map<Integer, Integer> holders = new HashMap<>();
    /** By send, its latest duplicate. */
    private final Map<Long, Item> twins = new HashMap<>();
    /** On FIFO links, the released messages that have yet to arrive. */
    private final List<Item> released = new ArrayList<>();
    private final Function<Object, String> typeOf;
    private final Consumer<Item> queue;
    private final boolean fifo;

    Interceptor(Function<Object, String> typeOf, Consumer<Item> queue, boolean fifo) {
        this.typeOf = typeOf;
        this.queue = queue;
        this.fifo = fifo;
    }

    void begin(Fault fault) {
        if (fault instanceof Fault.OnArrival some) {
            active.add(new Active(some, new ArrayList<>()));
            return;
        }
        for (int node : fault.nodes()) {
            holders.merge(node, 1, Integer::sum);
            timers.hold(node);
        }
    }

    void end(Fault fault, long now) {
        if (fault instanceof Fault.LateTimers) {
            for (int node : fault.nodes()) {
                if (holders.merge(node, -1, Integer::sum) == 0) timers.release(node, now, queue);
            }
            return;
        }
        Active over = active.stream().filter(one -> one.fault == fault).findFirst().orElseThrow();
        active.removeIf(one -> one == over);
        for (Item item : over.kept) {
            Item message = fault instanceof Fault.Repeat ? duplicate(item) : item;
            long delay = fifo ? 0 : Math.floorMod(Purpose.LATENCY.draw(message.key, now), SPREAD);
            release(message.copy(now + 1 + delay, message.key));
        }
    }

    private void release(Item message) {
        if (fifo) released.add(message);
        queue.accept(message);
    }

    /** Whether this message would overtake a released one, and has been queued behind it. */
    private boolean waitsItsTurn(Item message) {
        if (released.remove(message)) return false;
        for (Item earlier : released) {
            boolean isSameLink = earlier.from == message.from && earlier.node == message.node;
            if (!isSameLink || earlier.time < message.time) continue;
            release(message.copy(earlier.time, message.key));
            return true;
        }
        return false;
    }

    private Item duplicate(Item item) {
        return twins.compute(item.cause,
                (_, last) -> (last == null ? item : last).duplicate(item.time));
    }

    /** Whether this event is put off. A message that is not may have been marked as lost. */
    boolean putsOff(Item item) {
        if (item.kind != Item.DELIVER) return timers.takes(item);
        if (item.way != Item.UNDER_WAY || item.from == item.node) return false;
        if (waitsItsTurn(item)) return true;
        for (Active one : active) {
            if (!matches(one.fault, item)) continue;
            switch (one.fault) {
                case Fault.Hold _ -> {
                    return one.kept.add(item);
                }
                case Fault.HoldFirst _ -> {
                    if (one.kept.isEmpty()) return one.kept.add(item);
                }
                case Fault.Drop _ -> {
                    item.way = Item.LOST;
                    return false;
                }
                case Fault.Repeat _ -> {
                    boolean hasRoom = one.kept.size() < Fault.Repeat.MOST;
                    if (hasRoom) one.kept.add(item.copy(item.time, item.key));
                }
            }
        }
        return false;
    }

    private boolean matches(Fault.OnArrival fault, Item item) {
        return fault.from().contains(item.from) && fault.to().contains(item.node)
                && (fault.type() == null || fault.type().equals(typeOf.apply(item.what)));
    }
}

package distsys.run.sim;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.run.world.Purpose;
import distsys.trace.Event;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Lets a nemesis watch a simulation and choose its faults between two events. The run is repeatable if the nemesis is. It keeps every
 * message until the run ends, so it suits short runs only.
 */
public final class Steering {

    private final Mailbag queue = new Mailbag();
    private Simulation<?> simulation;
    private long copies;

    /** Remembers each message under the number of its send, and keeps back the timers that must wait. */
    private static final class Mailbag extends Detour {
        private final Map<Long, Item> sent = new HashMap<>();
        private final HeldTimers held = new HeldTimers();

        Mailbag() {
            super(new CalendarQueue());
        }

        @Override void route(Item item) {
            if (item.kind == Item.DELIVER) sent.putIfAbsent(item.cause, item);
            pass(item);
        }

        @Override public Item remove() {
            Item item = super.remove();
            return held.takes(item) ? nothing(item.time) : item;
        }
    }

    private Steering() {}

    private static Item nothing(long time) {
        return Item.action(time, 0, () -> { });
    }

    /**
     * A simulation whose first {@code members} nodes are the cluster.
     *
     * @param nemesis is called before every event, and returns whether the run is over
     */
    public static <N extends Node<?>> Simulation<N> simulation(int members, Settings settings, List<NodeId> ids,
                                                               List<? extends Supplier<? extends N>> factories,
                                                               Predicate<Steering> nemesis) {
        var steering = new Steering();
        var simulation = new Simulation<N>(settings, ids, factories, Supervision.none(), steering.queue, null, members, ids.size());
        steering.simulation = simulation;
        simulation.observers.endWhen(() -> nemesis.test(steering));
        return simulation;
    }

    /** The time of the latest event, in nanoseconds. */
    public long now() {
        return simulation.now();
    }

    /** The events so far, as far as they are kept. The list grows with the run. */
    public List<Event> events() {
        return simulation.trace.recorder.events();
    }

    /** Adds a fault, which must not begin in the past. */
    public void inject(Fault fault) {
        simulation.inject(fault);
    }

    /** Ends a cut that was injected at an earlier time, without an end. */
    public void heal(Fault.Cut cut) {
        simulation.faults.heal(cut);
    }

    /** A copy of the message of this earlier send arrives after this delay, unless its link is cut by then. */
    public void duplicate(Event send, Duration delay) {
        Item original = queue.sent.get(send.seq());
        Item copy = original.copy(now() + delay.toNanos(), Purpose.TWIN.draw(original.key, copies++));
        copy.way = Item.UNDER_WAY;
        queue.add(copy);
    }

    /** From now on this node's timers do not fire, as if its timer thread were starved. It still handles messages. */
    public void holdTimers(int node) {
        queue.held.hold(node);
    }

    /** Its timers fire again, beginning with those that are overdue, in their order. */
    public void releaseTimers(int node) {
        queue.held.release(node, now(), queue::pass);
    }

    /** The nemesis is called after this delay, even if nothing else happens by then. */
    public void wakeAfter(Duration delay) {
        queue.pass(nothing(now() + delay.toNanos()));
    }

    /** All faults of the run so far. */
    public List<Fault> faults() {
        return simulation.faults();
    }
}

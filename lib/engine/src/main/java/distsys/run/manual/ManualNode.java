package distsys.run.manual;

import distsys.model.Context;
import distsys.model.Disk;
import distsys.model.Draws;
import distsys.model.Interval;
import distsys.model.Keyed;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Signed;
import distsys.run.world.NodeDisk;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A node that is driven by hand. No message arrives and no timer fires unless the caller says so,
 * and an exception of the node's code reaches the caller. It has the simulator's disk and an exact
 * clock, but it cannot sign. Not safe for use by several threads.
 *
 * @param <N> the node's class
 */
public final class ManualNode<N extends Node<?>> {

    private final NodeId id;
    private final List<NodeId> members, peers;
    private final Supplier<? extends N> factory;
    private final Consumer<NodeEffect> effects;
    private final NodeDisk disk;
    private final Map<Object, Duration> timers = new LinkedHashMap<>();
    private Draws draws;
    private Supplier<Duration> clock = () -> Duration.ZERO;
    private N node;
    private boolean isUp;

    /**
     * It is down until {@link #start}.
     *
     * @param effects is told of each effect just before it happens, so it can prevent that one,
     *                and end the handler, by throwing
     */
    public ManualNode(NodeId id, List<NodeId> members, Supplier<? extends N> factory,
            Consumer<NodeEffect> effects) {
        this.id = id;
        this.members = members;
        this.factory = factory;
        this.effects = effects;
        peers = members.stream().filter(member -> !member.equals(id)).toList();
        disk = new NodeDisk(members, () -> effects.accept(new NodeEffect.Sync()), () -> { });
        draws = Keyed.stream(1, 0, id.index());
    }

    /** Replaces its random numbers, which otherwise depend only on its index. */
    public ManualNode<N> drawingFrom(Draws source) {
        draws = source;
        return this;
    }

    /** Replaces its clock, which otherwise stays at zero. */
    public ManualNode<N> withClock(Supplier<Duration> now) {
        clock = now;
        return this;
    }

    /** Creates a new instance with the disk as it is and no timers, and starts it. */
    public void start() {
        timers.clear();
        isUp = true;
        node = Lifecycle.create(new Surroundings(), factory);
        Lifecycle.start(node);
    }

    /** @throws IllegalStateException if it is down */
    public void deliver(NodeId from, Object message) {
        if (!isUp) throw new IllegalStateException(id + " is down");
        Lifecycle.receive(node, from, message);
    }

    /**
     * Fires a timer, whatever its delay. The clock does not move.
     *
     * @throws IllegalStateException if no such timer is set
     */
    public void fire(Object timer) {
        if (timers.remove(timer) == null) {
            throw new IllegalStateException(id + " has set " + timers.keySet() + ", not " + timer);
        }
        deliver(id, timer);
    }

    /** It loses its timers, and its unsynced writes except to these keys. */
    public void crash(Set<String> keptKeys) {
        isUp = false;
        timers.clear();
        disk.spare(keptKeys);
    }

    /** Its own id. */
    public NodeId id() {
        return id;
    }

    /** Whether it has started, and has not crashed since. */
    public boolean isUp() {
        return isUp;
    }

    /** Its latest instance, even after a crash; null before the first start. */
    public N node() {
        return node;
    }

    /** The timers that are set, each with the delay that it was given. */
    public Map<Object, Duration> timers() {
        return Collections.unmodifiableMap(timers);
    }

    /** It outlives the instances. */
    public NodeDisk disk() {
        return disk;
    }

    private final class Surroundings implements Context {

        @Override public void send(NodeId to, Object message) {
            effects.accept(new NodeEffect.Send(to, message));
        }

        @Override public void after(Duration delay, Object timer) {
            effects.accept(new NodeEffect.SetTimer(delay, timer));
            timers.put(timer, delay);
        }

        @Override public void cancel(Object timer) {
            effects.accept(new NodeEffect.CancelTimer(timer));
            timers.remove(timer);
        }

        @Override public void log(String text) {
            effects.accept(new NodeEffect.LogLine(text));
        }

        @Override public NodeId id() {
            return id;
        }

        @Override public List<NodeId> members() {
            return members;
        }

        @Override public List<NodeId> peers() {
            return peers;
        }

        @Override public Duration now() {
            return clock.get();
        }

        @Override public Interval trueTime() {
            return new Interval(now(), now());
        }

        @Override public Draws random() {
            return draws;
        }

        @Override public Disk disk() {
            return disk;
        }

        @Override public <T> Signed<T> sign(T content) {
            throw new UnsupportedOperationException("nothing can be signed here");
        }

        @Override public boolean genuine(Signed<?> signed) {
            return false;
        }
    }
}

package distsys.run.sim;

import distsys.model.Context;
import distsys.model.Draws;
import distsys.model.Interval;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Signed;
import distsys.model.Work;
import distsys.run.Fault;
import distsys.run.tape.Tape;
import distsys.run.world.CrashedInside;
import distsys.run.world.Host;
import distsys.run.world.Keyring;
import distsys.run.world.Liar;
import distsys.run.world.NodeClock;
import distsys.run.world.NodeDisk;
import distsys.run.world.Peers;
import distsys.trace.Canon;
import distsys.trace.Detail;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One node's place in a simulation, and what the node sees of it. Kept small, for a run may have a million: what few nodes need is made
 * when it is first asked for.
 */
final class SimNode implements Context, Host {

    /** What a fault does to a node, as long as it does. */
    private static final class Trouble {
        boolean late;
        long slowBy, syncTakes;
        Fault.Lie lie;
        /** How many more sends and syncs it completes before it crashes, or {@link Host#NEVER}; whether it has crashed so. */
        int effects = NEVER;
        boolean crashedInside;
        /** Null unless a search decides at which sync it crashes. */
        BooleanSupplier crashesAtSync;
        /** What a liar that replays says again. */
        Object said;
    }

    final NodeId id;
    final int index;
    private final Simulation<?> simulation;
    /** The running instance; after a crash the dead one. */
    Node<?> node;
    boolean up;
    /** The node is paused, or waits for its disk, until then. */
    long busyUntil;
    /** Two pending timers. Most nodes have no more, and then no other object is touched. */
    private Item timer, second;
    private Timers moreTimers;
    private Trouble trouble;
    private NodeClock clock;
    private NodeDisk disk;
    private List<NodeId> peers;
    /** Null if nothing was asked of its machine since it started. */
    private Units units;

    SimNode(Simulation<?> simulation, NodeId id) {
        this.simulation = simulation;
        this.id = id;
        this.index = id.index();
    }

    // ------------------------------------------------------------------ what the node sees

    @Override public NodeId id() {
        return id;
    }

    @Override public List<NodeId> members() {
        return simulation.nodes.members;
    }

    @Override public List<NodeId> peers() {
        if (peers == null) peers = index < simulation.nodes.members.size() ? new Peers(simulation.nodes.members, index) : simulation.nodes.members;
        return peers;
    }

    @Override public NodeId anyPeer() {
        Roster roster = simulation.roster;
        return roster.drawn(drawPeer(roster.members, index));
    }

    @Override public List<NodeId> group() {
        return simulation.nodes.group(index);
    }

    @Override public Duration now() {
        return Duration.ofNanos(ownClock().at(simulation.now()));
    }

    @Override public long nanoTime() {
        return ownClock().monotonic(simulation.now());
    }

    @Override public boolean isActive(String call) {
        return admits(call) && up;
    }

    @Override public Draws random() {
        return simulation.draws;
    }

    @Override public NodeDisk disk() {
        admits("disk()");
        if (disk == null) disk = new NodeDisk(simulation.nodes.ids, this::beforeSync, this::afterSync);
        return disk;
    }

    /** Null if the node never used it. */
    NodeDisk diskInUse() {
        return disk;
    }

    @Override public void send(NodeId to, Object msg) {
        if (!admits("send(…)")) return;
        try (var _ = Tape.mute()) {
            transmit(to, msg);
        }
    }

    private void transmit(NodeId to, Object msg) {
        Simulation<?> run = simulation;
        int receiver = run.roster.index(to);
        if (receiver == Simulation.NOBODY) {
            throw new IllegalArgumentException("there is no node " + to + " to send " + Canon.text(msg) + " to");
        }
        long key = run.event.nextKey();
        if (run.picks != null && up) run.picks.beforeSending(index, receiver, msg);
        if (hasTrouble()) run.life.beforeEffect(this, () -> Detail.BeforeSending.of(msg, to));
        if (lie() == null) run.network.send(this, index, receiver, msg, key);
        else Liar.send(run.faults, this, to, msg, key);
    }

    private void beforeSync() {
        if (!admits("disk()")) forget();
        else if (hasTrouble()) maybeCrashBeforeSync();
    }

    private void maybeCrashBeforeSync() {
        if (trouble.effects != NEVER && trouble.crashesAtSync != null && trouble.crashesAtSync.getAsBoolean()) trouble.effects = 0;
        simulation.life.beforeEffect(this, Detail.BeforeSync::new);
    }

    void crashBeforeSync(BooleanSupplier isNow) {
        trouble().crashesAtSync = isNow;
    }

    private void afterSync() {
        if (admits("disk()")) simulation.life.synced(this);
    }

    private boolean admits(String call) {
        return simulation.confinement.admits(this, call);
    }

    @Override public void handOver(Thread thread, Runnable wait) {
        simulation.handlers.threads.handedOver(this, thread);
        admits("handOver(…)");
        simulation.confinement.handOver(thread, wait);
    }

    @Override public void after(Duration delay, Object msg) {
        if (!admits("after(…)")) return;
        mustLive();
        try (var _ = Tape.mute()) {
            simulation.timers.set(this, delay, msg);
        }
    }

    @Override public void after(Work work, Object msg) {
        if (!admits("after(…)")) return;
        mustLive();
        try (var _ = Tape.mute()) {
            simulation.timers.set(this, work, msg);
        }
    }

    @Override public void cancel(Object msg) {
        if (!admits("cancel(…)")) return;
        mustLive();
        try (var _ = Tape.mute()) {
            simulation.timers.cancel(this, msg);
        }
    }

    @Override public void log(String text) {
        if (!admits("log(…)")) return;
        mustLive();
        simulation.trace.log(this, text);
    }

    @Override public Interval trueTime() {
        return ownClock().trueTime(simulation.now());
    }

    @Override public NodeId service(String name) {
        return simulation.nodes.service(name);
    }

    @Override public <T> Signed<T> sign(T content) {
        return new Signed<>(content, id, Keyring.sign(simulation.settings.seed(), id, content));
    }

    @Override public boolean genuine(Signed<?> signed) {
        return Keyring.verify(simulation.settings.seed(), signed);
    }

    /** A fault takes it in hand. */
    @Override public NodeClock clock() {
        simulation.timers.clocksMayDrift();
        return ownClock();
    }

    NodeClock ownClock() {
        if (clock == null) clock = new NodeClock(simulation.settings, index);
        return clock;
    }

    Units units() {
        if (units == null) units = new Units(simulation.settings.machine(index));
        return units;
    }

    /** Whether anything was asked of its machine since it started. */
    boolean hasUnits() {
        return units != null;
    }

    /** Hands over whatever its machine was busy with, and forgets it. */
    void clearUnits(Consumer<Units.Job> each) {
        if (units != null) units.clear(simulation.now(), each);
        units = null;
    }

    // ------------------------------------------------------------------ its timers

    /** Remembers a timer under its value, and returns the one it takes the place of, or null. */
    Item put(Item item) {
        Item earlier = remove(item.what);
        if (timer == null) {
            timer = item;
        } else if (second == null) {
            second = item;
        } else {
            if (moreTimers == null) moreTimers = new Timers();
            moreTimers.put(item);
        }
        return earlier;
    }

    /** Forgets the timer with this value, and returns it, or null. */
    Item remove(Object value) {
        Item taken = null;
        if (timer != null && timer.what.equals(value)) {
            taken = timer;
            timer = null;
        } else if (second != null && second.what.equals(value)) {
            taken = second;
            second = null;
        } else if (moreTimers != null) {
            taken = moreTimers.remove(value);
            forgetEmpty();
        }
        return taken;
    }

    /** Forgets this timer, if it is still the one with its value. */
    void fired(Item item) {
        if (timer == item) timer = null;
        else if (second == item) second = null;
        else if (moreTimers != null) {
            moreTimers.fired(item);
            forgetEmpty();
        }
    }

    /** Else every later timer of this node would look there, too. */
    private void forgetEmpty() {
        if (moreTimers.isEmpty()) moreTimers = null;
    }

    /** Hands over every timer and forgets them all. */
    void clearTimers(Consumer<Item> each) {
        if (timer != null) each.accept(timer);
        if (second != null) each.accept(second);
        if (moreTimers != null) moreTimers.clear(each);
        timer = second = null;
        moreTimers = null;
    }

    /** Prefetches this object, which may span two cache lines. The result means nothing. */
    boolean prefetch() {
        return index < 0 | units == null;
    }

    // ------------------------------------------------------------------ its troubles

    /** Whether a fault does or did anything to it. */
    boolean hasTrouble() {
        return trouble != null;
    }

    @Override public boolean crashAfter(int effects) {
        boolean crashed = trouble().crashedInside && !up;
        trouble.crashedInside = crashed && effects != NEVER;
        trouble.effects = effects;
        return crashed;
    }

    /** Counts a send or a sync; whether it crashes instead. */
    boolean crashesNow() {
        if (trouble.effects == NEVER) return false;
        trouble.crashedInside = trouble.effects == 0;
        trouble.effects--;                                          // from 0 on that is NEVER
        return trouble.crashedInside;
    }

    /** What a handler does after a crash inside it, such as in its {@code finally}, does not happen. */
    void mustLive() {
        if (trouble != null && trouble.crashedInside && !up) throw new CrashedInside();
    }

    /** It crashed inside the handler that has ended now; whatever that wrote since is not there. */
    void forget() {
        if (disk != null) disk.spare(Set.of());
    }

    /** It is not there from the start: a fault lets it join. */
    boolean late() {
        return trouble != null && trouble.late;
    }

    @Override public void comesLate() {
        trouble().late = true;
    }

    /** How much longer every message from or to it takes, in nanoseconds. */
    long slowBy() {
        return trouble == null ? 0 : trouble.slowBy;
    }

    @Override public void slow(long more) {
        simulation.network.nodesMayBeSlow();
        trouble().slowBy += more;
    }

    /** How long making its disk durable takes, in nanoseconds. */
    long syncTakes() {
        return trouble == null ? 0 : trouble.syncTakes;
    }

    @Override public void slowDisk(long more) {
        trouble().syncTakes += more;
    }

    /** How it lies, or null. */
    @Override public Fault.Lie lie() {
        return trouble == null ? null : trouble.lie;
    }

    @Override public void lie(Fault.Lie lie) {
        trouble().lie = lie;
    }

    /** Notes what the liar says, and returns what it said before that, or null. */
    @Override public Object say(Object msg) {
        Object before = trouble().said;
        trouble().said = msg;
        return before;
    }

    private Trouble trouble() {
        if (trouble == null) trouble = new Trouble();
        return trouble;
    }

    /** For a debugger: {@code n1, up, timers [5 ms: timer Tick[] of 1]}. */
    @Override public String toString() {
        List<Item> timers = new ArrayList<>(moreTimers == null ? List.of() : moreTimers.all());
        if (timer != null) timers.add(timer);
        if (second != null) timers.add(second);
        timers.sort(Comparator.comparingLong(item -> item.time));
        String state = !up ? "down" : busyUntil > simulation.now() ? "held until " + Times.text(busyUntil) : "up";
        return id + ", " + state + ", timers " + timers;
    }
}

package distsys.run;

import distsys.model.Copyable;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What a fault search may do to a system, and how soon the system must recover afterwards. Every
 * method returns a new model.
 *
 * <pre>FaultModel.among(3).only(LOSS, DELAY).recoveringWithin(seconds(5))</pre>
 */
public final class FaultModel extends Copyable<FaultModel> {

    /** What can go wrong. */
    public enum Failure {
        /** Messages are lost, singly, by type or in a partition, which may work one way. */
        LOSS,
        /** Messages are late, and overtake each other unless links are FIFO. */
        DELAY,
        /** Messages arrive again later. */
        DUPLICATION,
        /**
         * A node crashes between two handlers, and restarts with its disk. All may crash together.
         */
        CRASH,
        /**
         * The same in the middle of a handler, before any of its sends and syncs. Together with
         * {@link #CRASH}, it also strikes during recovery.
         */
        CRASH_IN_HANDLER,
        /** A node pauses, or only its timers are late. */
        PAUSE
    }

    /** What the node named in {@link #cueing} receives, as if from a timer of its own. */
    public enum Cue {
        /** Send a request now. */
        REQUEST,
        /** The last fault has just ended. */
        HEALED
    }

    private List<Integer> network, mortal;
    private Set<Failure> failures = Collections.unmodifiableSet(EnumSet.allOf(Failure.class));
    private Duration longest = Duration.ofHours(3), recovery = Duration.ofSeconds(10);
    private Duration timeout;
    private int client = -1, mostDead;

    private FaultModel(List<Integer> nodes) {
        network = nodes;
        mortal = nodes;
    }

    /**
     * Any failure of the first {@code count} nodes, and of the links between them.
     *
     * @throws IllegalArgumentException if that is less than 1
     */
    public static FaultModel among(int count) {
        return among(IntStream.range(0, count).boxed().toList());
    }

    /** The same for the nodes with these indices. */
    public static FaultModel among(List<Integer> nodes) {
        if (nodes.isEmpty()) throw new IllegalArgumentException("a fault model needs a node");
        return new FaultModel(nodes.stream().sorted().distinct().toList());
    }

    /** Nothing else goes wrong. */
    public FaultModel only(Failure first, Failure... more) {
        return with(copy -> copy.failures = Collections.unmodifiableSet(EnumSet.of(first, more)));
    }

    /** Only these nodes crash or pause. The links stay as unreliable as they were. */
    public FaultModel crashing(List<Integer> nodes) {
        return with(copy -> copy.mortal = nodes.stream().sorted().distinct().toList());
    }

    /**
     * No single fault lasts longer than this; three hours if not set.
     *
     * <p>Most faults last about as long as the program's timeouts. Hours of heartbeats would take
     * millions of steps, so in most outages of over a minute no timer fires. That includes a
     * client's timers, and holds even without {@link Failure#PAUSE}.
     */
    public FaultModel lastingAtMost(Duration time) {
        return with(copy -> copy.longest = positive(time));
    }

    /** How long a run may go on after its last fault; 10 s if not set. */
    public FaultModel recoveringWithin(Duration time) {
        return with(copy -> copy.recovery = positive(time));
    }

    /**
     * The system reacts to a failure after about this long, so most faults last about as long. If
     * not set, the search goes by the nodes' timers, which misleads it if they count ticks.
     */
    public FaultModel timingOutAfter(Duration time) {
        return with(copy -> copy.timeout = positive(time));
    }

    /**
     * In some runs, up to this many nodes crash for good when the other faults end, and the system
     * must recover without them. That needs no {@link Failure#CRASH}. A search's goal is then given
     * only the survivors, so it must find a node by its {@code id()}, not by its position.
     *
     * @throws IllegalArgumentException if the number is negative
     */
    public FaultModel surviving(int losses) {
        if (losses < 0) {
            throw new IllegalArgumentException("surviving needs 0 or more nodes, not " + losses);
        }
        return with(copy -> copy.mostDead = losses);
    }

    /** The search tells this client when to send requests, so that it can aim them like faults. */
    public FaultModel cueing(int node) {
        return with(copy -> copy.client = node);
    }

    private static Duration positive(Duration time) {
        if (time.isPositive()) return time;
        throw new IllegalArgumentException("a time in a fault model is more than 0, not " + time);
    }

    /** The nodes between which messages can go wrong, in order. */
    public List<Integer> network() {
        return network;
    }

    /** The nodes that can crash or pause, in order. */
    public List<Integer> mortal() {
        return mortal;
    }

    public Set<Failure> failures() {
        return failures;
    }

    /** Whether some node can crash or pause. */
    public boolean allowsNodeFaults() {
        var kinds = EnumSet.of(Failure.CRASH, Failure.CRASH_IN_HANDLER, Failure.PAUSE);
        return !mortal.isEmpty() && (mostDead > 0 || !Collections.disjoint(kinds, failures));
    }

    /** Whether some message can be lost, late or duplicated. */
    public boolean allowsLinkFaults() {
        var kinds = EnumSet.of(Failure.LOSS, Failure.DELAY, Failure.DUPLICATION);
        return network.size() > 1 && !Collections.disjoint(kinds, failures);
    }

    public Duration longest() {
        return longest;
    }

    public Duration recovery() {
        return recovery;
    }

    /** Null if it is not known. */
    public Duration timeout() {
        return timeout;
    }

    /** How many nodes may crash for good. */
    public int mostDead() {
        return mostDead;
    }

    /** The node that gets cues; -1 if none does. */
    public int client() {
        return client;
    }
}

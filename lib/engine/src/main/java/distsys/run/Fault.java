package distsys.run;

import distsys.trace.Canon;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Something that goes wrong at a set time. It is plain data, so a plan of faults can be written by hand, drawn by a seed, kept in a file,
 * replayed and shrunk. Nodes are given by index, and groups as lists. If {@code until} is null, the fault never ends; a clog, a pause and a
 * strobe must end.
 */
public sealed interface Fault {

    /** When it begins, on the run's time. */
    Duration at();

    /** When it ends; null for never, or for what has no end of its own. */
    default Duration until() {
        return null;
    }

    /** Whether it holds at {@code nanos}, on the run's time. */
    default boolean covers(long nanos) {
        return nanos >= at().toNanos() && (until() == null || nanos < until().toNanos());
    }

    /** Who can be asked to carry out a fault. */
    enum Engine { SIMULATOR, LIVE, PROCESSES }

    /** Why this engine cannot carry it out, and what to do instead; null if it can. */
    default String refusal(Engine engine) {
        if ((this instanceof OnArrival || this instanceof LateTimers) && engine != Engine.SIMULATOR) {
            return "only the simulator can intercept messages and timers; use a Cut, a Clog or a Pause";
        }
        return this instanceof OfMessage && engine != Engine.SIMULATOR
                ? "in real time each run sends other messages, so no single one can be picked; run in the simulator" : null;
    }

    /**
     * For an engine, before it begins.
     *
     * @throws IllegalArgumentException in a sentence, if there is one of these that it cannot carry out
     */
    static void refuse(Engine engine, List<? extends Fault> faults) {
        for (Fault fault : faults) {
            String why = fault.refusal(engine);
            if (why != null) throw new IllegalArgumentException(why + ": " + Canon.text(fault));
        }
    }

    /** A fault that makes messages late, told by the time at which they are sent: one from time 0 on holds for what nodes send at their start, too. */
    interface Delays {
        /** How much longer a message takes, in nanoseconds. @param type of the message, without its package @param nanos when it is sent */
        long delay(int sender, int receiver, String type, long nanos);
    }

    /** A fault that makes machines slow. */
    interface SlowsWork {
        /** How many times as long work takes that begins at {@code nanos}; 1 if it is not affected. */
        double timesSlower(int node, long nanos);
    }

    /** A fault that picks out a single message, whenever that is sent. If it never is, nothing happens. */
    interface OfMessage {
        /** Which one. */
        MessageName message();
    }

    /** A fault of the messages that arrive meanwhile on some links, whenever they were sent. */
    sealed interface OnArrival {
        /** The senders. */
        List<Integer> from();

        /** The receivers. */
        List<Integer> to();

        /** The name of the messages' record, class or enum constant; null for all messages. */
        String type();
    }

    /**
     * Nothing passes between the nodes of {@code side} and all others, clients included. A message is lost if the link is cut when it is
     * sent or when it would arrive.
     */
    record Partition(Duration at, Duration until, List<Integer> side) implements Fault {
        public Partition {
            span(at, until);
            side = sorted(side);
        }
    }

    /** Nothing passes from {@code from} to {@code to}; the other way too, unless {@code oneWay}. Other nodes still reach both. */
    record Cut(Duration at, Duration until, List<Integer> from, List<Integer> to, boolean oneWay) implements Fault {
        public Cut {
            span(at, until);
            from = sorted(from);
            to = sorted(to);
        }
    }

    /** What is sent from {@code from} to {@code to} meanwhile is held back, and arrives once the links are free again. */
    record Clog(Duration at, Duration until, List<Integer> from, List<Integer> to) implements Fault {
        public Clog {
            span(at, Objects.requireNonNull(until, "a clog must end: what is held back for ever is a cut"));
            from = sorted(from);
            to = sorted(to);
        }
    }

    /** Messages of this type are lost, while others on the same links arrive. */
    record Drop(Duration at, Duration until, List<Integer> from, List<Integer> to, String type) implements Fault, OnArrival {
        public Drop {
            span(at, until);
            from = sorted(from);
            to = sorted(to);
        }
    }

    /** Messages of this type are held back. They arrive within 1 ms after {@code until}, in random order unless links are FIFO. */
    record Hold(Duration at, Duration until, List<Integer> from, List<Integer> to, String type) implements Fault, OnArrival {
        public Hold {
            span(at, until);
            from = sorted(from);
            to = sorted(to);
        }
    }

    /** Like {@link Hold}, but only the first such message is held. Later ones overtake it, even on a FIFO link. */
    record HoldFirst(Duration at, Duration until, List<Integer> from, List<Integer> to, String type) implements Fault, OnArrival {
        public HoldFirst {
            span(at, until);
            from = sorted(from);
            to = sorted(to);
        }
    }

    /** Messages of this type arrive, and arrive again within 1 ms after {@code until}. */
    record Repeat(Duration at, Duration until, List<Integer> from, List<Integer> to, String type) implements Fault, OnArrival {
        /** Only this many are repeated: the first ones. */
        public static final int MOST = 16;

        public Repeat {
            span(at, until);
            from = sorted(from);
            to = sorted(to);
        }
    }

    /** The timers of these nodes do not fire until {@code until}, as if their timer threads were starved. Messages are still handled. */
    record LateTimers(Duration at, Duration until, List<Integer> nodes) implements Fault {
        public LateTimers {
            span(at, until);
            nodes = sorted(nodes);
        }
    }

    /** All links are worse than the settings say: this loss, this duplication, this much more delay. */
    record Weather(Duration at, Duration until, double loss, double duplication, Duration delay) implements Fault {
        public Weather {
            span(at, until);
            delay = notNegative(delay);
        }
    }

    /** The node stops: fields, timers and perhaps unsynced writes are lost, messages to it too. It restarts at {@code until}. */
    record Crash(Duration at, Duration until, int node) implements Fault {
        public Crash {
            span(at, until);
        }
    }

    /**
     * The node crashes inside a handler: from {@code at} on it completes this many sends and syncs, and crashes instead of the next one. What
     * it has sent and synced has happened; the rest has not, unsynced writes included. It restarts at {@code until}; if it has not come that far by then, it does not crash.
     */
    record CrashInside(Duration at, Duration until, int node, int effects) implements Fault {
        public CrashInside {
            span(at, until);
            if (effects < 0) throw new IllegalArgumentException("a node completes 0 sends and syncs or more before it crashes, not " + effects);
        }
    }

    /** The node is not there before {@code at}; then it starts. */
    record Join(Duration at, int node) implements Fault {
        public Join {
            span(at, null);
        }
    }

    /** The node does nothing, then goes on where it was: what came meanwhile it handles then. A long garbage collection. */
    record Pause(Duration at, Duration until, int node) implements Fault {
        public Pause {
            span(at, Objects.requireNonNull(until, "a pause must end: a node that never goes on has crashed"));
        }
    }

    /** Every message to and from the node takes {@code by} longer: a gray failure. */
    record Slow(Duration at, Duration until, int node, Duration by) implements Fault {
        public Slow {
            span(at, until);
            by = notNegative(by);
        }
    }

    /**
     * The node's processors and disks are so many times slower: a straggler. Work that has begun keeps its pace. Messages are as fast as before;
     * for them see {@link Slow}.
     */
    record Straggler(Duration at, Duration until, int node, double times) implements Fault, SlowsWork {
        public Straggler {
            span(at, until);
            if (!(times > 0)) throw new IllegalArgumentException("a straggler is more than 0 times slower, not " + times);
        }

        @Override public double timesSlower(int index, long nanos) {
            return index == node && covers(nanos) ? times : 1;
        }

        @Override public String refusal(Engine engine) {
            return engine != Engine.PROCESSES ? null : "a process times its work itself, so it cannot be made a straggler; run with live(…)";
        }
    }

    /** What is sent from {@code from} to {@code to} meanwhile takes {@code by} longer. */
    record Lag(Duration at, Duration until, List<Integer> from, List<Integer> to, Duration by) implements Fault, Delays {
        public Lag {
            span(at, until);
            by = notNegative(by);
            from = sorted(from);
            to = sorted(to);
        }

        @Override public long delay(int sender, int receiver, String type, long nanos) {
            return from.contains(sender) && to.contains(receiver) && covers(nanos) ? by.toNanos() : 0;
        }
    }

    /** Every message of this type takes {@code by} longer, whoever sends it: {@code new Fault.Late(ms(0), null, "RequestVote", ms(10))}. */
    record Late(Duration at, Duration until, String type, Duration by) implements Fault, Delays {
        public Late {
            span(at, until);
            by = notNegative(by);
            if (type == null || type.isBlank()) throw new IllegalArgumentException("late messages have a type, such as \"RequestVote\"");
        }

        @Override public long delay(int sender, int receiver, String sent, long nanos) {
            return type.equals(sent) && covers(nanos) ? by.toNanos() : 0;
        }
    }

    /** When the node crashes, the write it was about does not vanish but is cut short: strings and lists keep a part of their front, also those half deleted. */
    record TornWrites(Duration at, Duration until, int node) implements Fault {
        public TornWrites {
            span(at, until);
        }
    }

    /**
     * The message that the event with this number sent does not arrive, nor a duplicate of it: "what if it had been lost?" Events are numbered
     * alike up to there in two runs that differ in nothing else.
     */
    record LostMessage(Duration at, long event) implements Fault {
        public LostMessage {
            span(at, null);
            if (event < 0) throw new IllegalArgumentException("events are numbered from 0, not " + event);
        }

        @Override public String refusal(Engine engine) {
            return engine == Engine.SIMULATOR ? null : "real time gives events other numbers in each run, so no single message can be named;"
                    + " lose some with loss(…), or run in the simulator";
        }
    }

    /** This message does not arrive, and neither does a duplicate of it. Unlike {@link LostMessage}, it survives earlier changes. */
    record LoseOne(MessageName message) implements Fault, OfMessage {
        public LoseOne {
            Objects.requireNonNull(message, "message");
        }

        @Override public Duration at() {
            return Duration.ZERO;
        }
    }

    /** This message arrives {@code by} later. Others may overtake it, even on a FIFO link. */
    record DelayOne(MessageName message, Duration by) implements Fault, OfMessage {
        public DelayOne {
            Objects.requireNonNull(message, "message");
            by = notNegative(by);
        }

        @Override public Duration at() {
            return Duration.ZERO;
        }
    }

    /** This message arrives once more, {@code after} its first arrival. */
    record DuplicateOne(MessageName message, Duration after) implements Fault, OfMessage {
        public DuplicateOne {
            Objects.requireNonNull(message, "message");
            after = notNegative(after);
        }

        @Override public Duration at() {
            return Duration.ZERO;
        }
    }

    /**
     * The sender of this message crashes in the middle of its handler: instead of sending it, or, if {@code sent}, before its next send
     * or sync. It restarts {@code downFor} later; never, if that is null.
     */
    record CrashAtSend(MessageName message, boolean sent, Duration downFor) implements Fault, OfMessage {
        public CrashAtSend {
            Objects.requireNonNull(message, "message");
            if (downFor != null && !downFor.isPositive()) {
                throw new IllegalArgumentException("a crash lasts longer than 0 ms, not " + Times.text(downFor));
            }
        }

        @Override public Duration at() {
            return Duration.ZERO;
        }
    }

    /** One durable value rots: a number changes by a bit, a string by a letter, a record in one component. */
    record BitRot(Duration at, int node) implements Fault {
        public BitRot {
            span(at, null);
        }
    }

    /** Writes land on another key that is in use; reads of the right key find the old value. */
    record MisdirectedWrites(Duration at, Duration until, int node) implements Fault {
        public MisdirectedWrites {
            span(at, until);
        }
    }

    /** Every write is refused with {@link distsys.model.Disk.Full}. */
    record DiskFull(Duration at, Duration until, int node) implements Fault {
        public DiskFull {
            span(at, until);
        }
    }

    /** Every sync takes this long, and the node waits for it. */
    record DiskSlow(Duration at, Duration until, int node, Duration sync) implements Fault {
        public DiskSlow {
            span(at, until);
            sync = notNegative(sync);
        }
    }

    /** The clock jumps by {@code by}, forwards or backwards. */
    record ClockJump(Duration at, int node, Duration by) implements Fault {
        public ClockJump {
            span(at, null);
            Objects.requireNonNull(by, "by");
        }

        @Override public String refusal(Engine engine) {
            return engine == Engine.PROCESSES ? CLOCK : null;
        }
    }

    /** From now on the clock runs {@code 1 + drift} times as fast as true time. */
    record ClockDrift(Duration at, int node, double drift) implements Fault {
        public ClockDrift {
            span(at, null);
            if (!(drift > -1)) throw new IllegalArgumentException("a clock cannot run backwards: drift " + drift);
        }

        @Override public String refusal(Engine engine) {
            return engine == Engine.PROCESSES ? CLOCK : null;
        }
    }

    /** The clock jumps forth by {@code by} and back again, once every {@code period}. */
    record ClockStrobe(Duration at, Duration until, int node, Duration by, Duration period) implements Fault {
        public ClockStrobe {
            span(at, Objects.requireNonNull(until, "a strobe must end"));
            if (period.isNegative() || period.isZero()) throw new IllegalArgumentException("a strobe's period is more than 0");
        }

        @Override public String refusal(Engine engine) {
            return engine == Engine.PROCESSES ? CLOCK : null;
        }
    }

    /** The node's messages are not what its program sends. */
    record Byzantine(Duration at, Duration until, int node, Lie lie) implements Fault {
        public Byzantine {
            span(at, until);
            Objects.requireNonNull(lie, "lie");
        }
    }

    /** What a Byzantine node does to each message that its program sends. */
    enum Lie {
        /** Sends nothing. */ SILENT,
        /** Changes a number, a letter, a component: the same way for all receivers. */ LIE,
        /** Changes it differently for each receiver. */ EQUIVOCATE,
        /** Sends an older message of its own after it. */ REPLAY,
        /** Sends it in another node's name. */ FORGE
    }

    /** Why a process refuses a fault of its clock. */
    String CLOCK = "the clock of another process is the machine's, and a run cannot move that while it goes on; use skew(…) and drift(…),"
            + " or run with live(…)";

    private static void span(Duration at, Duration until) {
        if (Objects.requireNonNull(at, "a fault needs the time at which it begins").isNegative()) {
            throw new IllegalArgumentException("a fault cannot come before the run begins: " + Times.text(at));
        }
        if (until != null && until.compareTo(at) <= 0) {
            throw new IllegalArgumentException("a fault ends after it begins, not at " + Times.text(until)
                    + " when it begins at " + Times.text(at));
        }
    }

    private static Duration notNegative(Duration d) {
        if (d == null) throw new IllegalArgumentException("a delay is missing; give one such as ms(50)");
        if (d.isNegative()) throw new IllegalArgumentException("a delay cannot be negative: " + Times.text(d));
        return d;
    }

    private static List<Integer> sorted(List<Integer> nodes) {
        for (int i = 1; i < nodes.size(); i++) {
            if (nodes.get(i - 1) >= nodes.get(i)) return nodes.stream().sorted().distinct().toList();
        }
        return List.copyOf(nodes);                                  // a search makes many faults, whose nodes are in order already
    }

    /** The indices of the nodes it names. */
    default List<Integer> nodes() {
        return switch (this) {
            case OfMessage f -> List.of(f.message().from(), f.message().to());
            case OnArrival f -> both(f.from(), f.to());
            case LateTimers f -> f.nodes();
            case Partition f -> f.side();
            case Cut f -> both(f.from(), f.to());
            case Clog f -> both(f.from(), f.to());
            case Lag f -> both(f.from(), f.to());
            case Weather f -> List.of();
            case Late f -> List.of();
            case LostMessage f -> List.of();
            case Crash f -> List.of(f.node());
            case CrashInside f -> List.of(f.node());
            case Join f -> List.of(f.node());
            case Pause f -> List.of(f.node());
            case Slow f -> List.of(f.node());
            case Straggler f -> List.of(f.node());
            case TornWrites f -> List.of(f.node());
            case BitRot f -> List.of(f.node());
            case MisdirectedWrites f -> List.of(f.node());
            case DiskFull f -> List.of(f.node());
            case DiskSlow f -> List.of(f.node());
            case ClockJump f -> List.of(f.node());
            case ClockDrift f -> List.of(f.node());
            case ClockStrobe f -> List.of(f.node());
            case Byzantine f -> List.of(f.node());
        };
    }

    private static List<Integer> both(List<Integer> a, List<Integer> b) {
        var all = new ArrayList<>(a);
        all.addAll(b);
        return List.copyOf(all);
    }
}

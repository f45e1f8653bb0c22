package distsys.serve.code;

import distsys.model.Context;
import distsys.model.Disk;
import distsys.model.Draws;
import distsys.model.Interval;
import distsys.model.Keyed;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Signed;
import distsys.model.Steps;
import distsys.run.tape.Tape;
import distsys.run.world.Blame;
import distsys.serve.files.Input;
import distsys.serve.wire.Encoder;
import distsys.serve.wire.Freezer;
import distsys.serve.wire.Ids;
import distsys.serve.wire.Struct;
import distsys.trace.Canon;
import distsys.trace.Shortened;
import distsys.trace.copy.DeepCopy;
import distsys.workbench.Cells;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/** All that a node can observe in one life. A server and its replay share this, so they cannot differ in it. */
public abstract class Host implements Context, Context.Compaction, Disk {

    /** Loop iterations per handler. It is more than in the simulator, because real logs are longer. */
    private static final long STEPS = 10 * Steps.HANDLER_BUDGET;
    private static final int MIN_SNAPSHOT_INTERVAL = 500;
    private static final int MAX_CHARACTERS_IN_LOG = 2 << 20;

    protected final Freezer freezer = new Freezer();
    /** The writes since the last {@code sync()}. A deletion is null. */
    protected final Map<String, Object> unsynced = new TreeMap<>();
    /** In nanoseconds. It stands still during a handler. */
    protected long clock;

    private final NodeId id;
    private final List<NodeId> servers;
    private final LoadedProgram program;
    private final Map<String, Object> values;
    private final Draws random;
    private final int slow;
    private final int[] serials = new int[Ids.MAX_SERVERS];
    private final Steps.Meter meter = Steps.meter();
    private Node<?> node;
    private long charactersInLog;
    private int nextSnapshot = MIN_SNAPSHOT_INTERVAL;

    /** A handler has thrown. The message says which one, and why. */
    public static final class HandlerFailure extends IllegalStateException {
        HandlerFailure(String sentence, Throwable cause) {
            super(sentence, cause);
        }
    }

    protected Host(int index, Input.Started start, LoadedProgram program) {
        this.program = program;
        slow = start.slow();
        id = NodeId.of(index);
        servers = Ids.servers(start.servers());
        values = new TreeMap<>(start.disk());
        random = Keyed.stream(start.seed(), 0, index);
    }

    /** Null until its constructor has returned. */
    public final Node<?> node() {
        return node;
    }

    /**
     * Runs the handler of a message or timer; if that is null, creates the node and starts it.
     *
     * @throws HandlerFailure after which the node must get no more input
     */
    protected final void handle(NodeId from, Object message) {
        meter.begin(STEPS);
        try {
            if (message == null) {
                node = Lifecycle.create(this, program.factory());
                Lifecycle.start(node);
            } else {
                Lifecycle.receive(node, from, message);
            }
        } catch (Steps.Stopped stopButton) {
            throw stopButton;
        } catch (RuntimeException | Error thrown) {
            throw new HandlerFailure(blame(message, thrown), thrown);
        } finally {
            meter.end();
        }
    }

    /** Names only the message's type, since a real one can hold a whole log. */
    private String blame(Object message, Throwable thrown) {
        String why = Blame.inHandler(program.store(), null, thrown).replaceFirst("^in start\\(\\): ", "");
        String line = Blame.line(thrown);
        return (message == null ? "while starting" : "while handling " + Canon.name(message.getClass())) + ": "
                + Shortened.of(why.replace(line, "").replace(Cells.AROUND + "$", ""), 400) + line;
    }

    /** How long a delay on the node's clock really takes. It leaves room to add a time without overflow. */
    protected final long realNanos(Duration delay) {
        return Math.min(TimeUnit.NANOSECONDS.convert(delay), Long.MAX_VALUE / 2 / slow) * slow;
    }

    /** The {@linkplain distsys.serve.wire.Packet#serial serial} of the next packet to this server or client. */
    protected final int nextSerial(NodeId to) {
        if (to == null || Ids.home(to) >= servers.size()) {
            throw new IllegalArgumentException("a message cannot be sent to " + to + ", which is not in this cluster");
        }
        return serials[Ids.home(to)]++ & Integer.MAX_VALUE;
    }

    @Override public final boolean isDue(int index, Object command) {
        try (var _ = Tape.mute()) {
            charactersInLog += sum(command, 0, leaf -> leaf instanceof String text ? text.length() : 0);
        }
        return index >= nextSnapshot || charactersInLog > MAX_CHARACTERS_IN_LOG;
    }

    /**
     * A snapshot costs time in proportion to the store, and lab 46's {@code save()} in proportion to the
     * log. Their sum per command is lowest if the interval grows with the square root of the store.
     */
    @Override public final void taken(int index, Object snapshot) {
        freezer.remember(snapshot);
        charactersInLog = 0;
        try (var _ = Tape.mute()) {
            int entries = sum(snapshot, 0, leaf -> leaf instanceof Map<?, ?> map ? map.size() : 1);
            nextSnapshot = index + Math.max(MIN_SNAPSHOT_INTERVAL, (int) (40 * StrictMath.sqrt(entries)));
        }
    }

    /** Adds up the weights of all that a value holds in its fields and collections. */
    private static int sum(Object value, int depth, ToIntFunction<Object> weight) {
        Encoder.checkDepth(depth);
        return switch (value) {
            case Collection<?> elements -> elements.stream().mapToInt(element -> sum(element, depth + 1, weight)).sum();
            case Object whole when whole instanceof Record || Struct.isPlain(whole.getClass()) -> {
                var type = Struct.of(whole.getClass());
                int total = 0;
                for (int i = 0; i < type.size(); i++) total += sum(type.get(whole, i), depth + 1, weight);
                yield total;
            }
            case null, default -> weight.applyAsInt(value);
        };
    }

    @Override public final void write(String key, Object value) {
        try (var _ = Tape.mute()) {
            Object frozen = freezer.freeze(Disk.value(key, value), values.get(key));
            values.put(key, frozen);
            unsynced.put(key, frozen);
        }
    }

    @Override public final void delete(String key) {
        values.remove(key);
        unsynced.put(key, null);
    }

    @SuppressWarnings("unchecked")
    @Override public final <T> T read(String key, T otherwise) {
        try (var _ = Tape.mute()) {
            return values.containsKey(key) ? (T) DeepCopy.of(values.get(key)) : otherwise;
        }
    }

    @Override public final List<String> keys() {
        return List.copyOf(values.keySet());
    }

    @Override public final NodeId id() {
        return id;
    }

    @Override public final List<NodeId> members() {
        return servers;
    }

    @Override public final List<NodeId> peers() {
        return servers.stream().filter(server -> !server.equals(id)).toList();
    }

    @Override public final Duration now() {
        return Duration.ofNanos(clock);
    }

    @Override public final Draws random() {
        return random;
    }

    @Override public final Disk disk() {
        return this;
    }

    @Override public final Interval trueTime() {
        throw new IllegalStateException("trueTime() works only in the simulator");
    }

    @Override public final <T> Signed<T> sign(T content) {
        throw new IllegalStateException("sign(…) works only in the simulator");
    }

    @Override public final boolean genuine(Signed<?> signed) {
        throw new IllegalStateException("genuine(…) works only in the simulator");
    }
}

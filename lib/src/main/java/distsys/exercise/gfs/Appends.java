package distsys.exercise.gfs;

import distsys.algo.gfs.Chunk;
import distsys.algo.gfs.Data;
import distsys.algo.gfs.Primary;
import distsys.algo.gfs.Primary.Append;
import distsys.algo.gfs.Primary.Done;
import distsys.algo.gfs.Primary.Failed;
import distsys.algo.gfs.Primary.Lease;
import distsys.algo.gfs.Primary.NextChunk;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A few clients append to the same file on three chunkservers of the learner's class, of which one or two have a full disk for a while.
 * The first is the primary of all chunks until its lease expires, then the second is. Now and then a client appends a record again that is
 * there already. Who wrote what and when is read off the trace.
 */
final class Appends {

    /** How many chunks there are: far more than can be filled. */
    private static final int CHUNKS = 30;
    /** The number of the first chunk in half of the runs; it is 0 in the others. */
    private static final int LARGE = 1_000;
    /** Between two leases lies more time than any message takes. */
    private static final Duration GAP = Duration.ofMillis(20);
    static final Duration END = Duration.ofSeconds(3);
    private static final Pattern WROTE = Pattern.compile("chunk (\\d{1,9}): (\\S+) at (\\d{1,9}), (\\d{1,9})");

    /** A client's attempt to append something, and the answers it got, in the run's time. */
    record Attempt(NodeId client, NodeId primary, int chunk, Data data, Duration at, List<Answer> answers) {}

    record Answer(Object message, Duration at) {}

    /**
     * A replica was changed.
     *
     * @param length how many blocks it had before
     * @param orders whether it did so on its own initiative, as a primary does, and not because the primary told it to
     */
    record Wrote(Event event, NodeId node, int chunk, Data data, int offset, int length, boolean orders) {}

    /** Makes the first chunkserver the primary of everything, and later the second. */
    private static final class Granter extends Node<Object> {
        private record Change() {}

        private final int first;
        private final Duration lasts;

        Granter(int first, Duration lasts) {
            this.first = first;
            this.lasts = lasts;
        }

        @Override protected void start() {
            grant(1, 1, (int) lasts.toMillis());
            after(lasts.plus(GAP), new Change());
        }

        private void grant(int primary, int version, int millis) {
            var secondaries = new ArrayList<>(members().subList(1, 4));
            secondaries.remove(members().get(primary));
            for (int chunk = first; chunk < first + CHUNKS; chunk++) {
                send(members().get(primary), new Lease(chunk, version, List.copyOf(secondaries), millis));
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Change) grant(2, 2, 0);
        }
    }

    /**
     * Appends some records, each until that has succeeded, and some of them once more after that, as a client does whose answer was lost.
     * When the primary changes it hears of it too early or too late.
     */
    private static final class Customer extends Node<Object> {
        private record Next() {}

        private final int records;
        private final Duration moves;
        private final List<Attempt> attempts = new ArrayList<>();
        private int number, chunk;
        private boolean again;
        private Data data;

        Customer(int first, int records, Duration moves) {
            chunk = first;
            this.records = records;
            this.moves = moves;
        }

        @Override protected void start() {
            after(random().delay(Duration.ofMillis(10), Duration.ofMillis(20)), new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Next) {
                if (data == null) data = new Data(id() + "-" + ++number, 1 + random().nextInt(Chunk.BLOCKS / 4));
                NodeId primary = members().get(now().compareTo(moves) < 0 ? 1 : 2);
                attempts.add(new Attempt(id(), primary, chunk, data, now(), new ArrayList<>(1)));
                send(primary, new Append(chunk, data));
                return;
            }
            attempts.getLast().answers.add(new Answer(message, now()));
            if (attempts.getLast().answers.size() > 1) return;              // one too many: the check will say so
            switch (message) {
                case Done done -> {
                    again = !again && random().chance(0.2);
                    if (!again) data = null;
                }
                case NextChunk next -> chunk++;
                case Failed failed -> { }
                default -> throw new IllegalArgumentException("a client does not understand " + message);
            }
            // Half of them try again immediately, while the answers to the first attempt may still be on their way to the primary.
            Duration pause = random().delay(Duration.ZERO, Duration.ofMillis(8));
            if (data != null || number < records) after(random().chance(0.5) ? Duration.ofNanos(1) : pause, new Next());
        }
    }

    /** Sends a record again while the primary still waits for the others to store it. Answers come in the order of the attempts. */
    private static final class Impatient extends Node<Object> {
        private record Next() {}

        private final List<Attempt> attempts = new ArrayList<>();
        private int answers;

        @Override protected void start() {
            after(ms(10), new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Next)) {
                attempts.get(Math.min(answers++, attempts.size() - 1)).answers.add(new Answer(message, now()));
                return;
            }
            var data = new Data(id() + "-1", 5);
            attempts.add(new Attempt(id(), members().get(1), 0, data, now(), new ArrayList<>(1)));
            send(members().get(1), new Append(0, data));
            if (attempts.size() == 1) after(micros(1_500), new Next());
        }
    }

    final Trace trace;
    final List<Attempt> attempts = new ArrayList<>();
    final List<Wrote> writes;
    /** When the first primary's lease runs out at the latest, and when the second may begin. */
    final Duration changes;
    private final List<Fault.DiskFull> full = new ArrayList<>();

    private Appends(Trial<Primary> trial) {
        Keyed draws = trial.draws(1);
        int first = draws.chance(0.5) ? LARGE : 0;
        changes = Duration.ofMillis(20 + draws.nextInt(15 * trial.length()));
        Duration fills = Duration.ofMillis(10 + draws.nextInt(15 * trial.length()));
        var disk = new Fault.DiskFull(fills, fills.plusMillis(10 + draws.nextInt(20)), 1 + draws.nextInt(3));
        full.add(disk);
        var nodes = servers(trial, first);
        for (int i = 0; i < trial.size(); i++) {
            Duration moves = changes.plusMillis(draws.nextInt(50) - 10);
            nodes.add(() -> new Customer(first, trial.length(), moves));
        }
        // The third chunkserver is always a secondary, so now and then both secondaries refuse the same record.
        if (disk.node() != 3 && draws.chance(0.5)) full.add(new Fault.DiskFull(disk.at(), disk.until(), 3));
        trace = run(trial, Distribution.uniform(Duration.ofNanos(100_000), Duration.ofMillis(3)), nodes);
        writes = writes(trace);
    }

    /** One client, and nothing goes wrong. */
    private Appends(Trial<Primary> trial, Supplier<? extends Node<?>> client) {
        changes = Duration.ofSeconds(1);
        var nodes = servers(trial, 0);
        nodes.add(client);
        trace = run(trial, Distribution.constant(Duration.ofMillis(1)), nodes);
        writes = writes(trace);
    }

    private List<Supplier<? extends Node<?>>> servers(Trial<Primary> trial, int first) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(() -> new Granter(first, changes));
        for (int i = 0; i < 3; i++) nodes.add(trial.nodes());
        return nodes;
    }

    private Trace run(Trial<Primary> trial, Distribution latency, List<Supplier<? extends Node<?>>> nodes) {
        Outcome<Node<?>> outcome = trial.run(trial.settings().withLatency(latency).withFaults(List.copyOf(full)).withUntil(END), nodes);
        for (Node<?> node : outcome.nodes()) {
            if (node instanceof Customer customer) attempts.addAll(customer.attempts);
            if (node instanceof Impatient impatient) attempts.addAll(impatient.attempts);
        }
        return outcome.trace();
    }

    /** A run in which a second attempt arrives before the first has been answered. */
    static Appends overlapping(Trial<Primary> trial) {
        return trial.once("overlapping", () -> new Appends(trial, Impatient::new));
    }

    static Appends of(Trial<Primary> trial) {
        return trial.once("appends", () -> new Appends(trial));
    }

    /** What chunkservers say of their disks: a learner's node may live in another process, and cannot be asked. */
    static List<Wrote> writes(Trace trace) {
        var writes = new ArrayList<Wrote>();
        var lengths = new HashMap<String, Integer>();
        var handles = new HashMap<NodeId, String>();
        for (Event e : trace.events()) {
            if (e.kind().runsHandler()) handles.put(e.node(), e.type());
            Matcher wrote = e.kind() == Kind.LOG ? WROTE.matcher(LogLine.of(e).text()) : null;
            if (wrote == null || !wrote.matches()) continue;
            int chunk = Integer.parseInt(wrote.group(1)), offset = Integer.parseInt(wrote.group(3));
            int blocks = Integer.parseInt(wrote.group(4));
            String replica = e.node() + " " + chunk;
            int length = lengths.getOrDefault(replica, 0);
            boolean orders = !"Put".equals(handles.get(e.node()));
            writes.add(new Wrote(e, e.node(), chunk, new Data(wrote.group(2), blocks), offset, length, orders));
            lengths.put(replica, Math.max(length, offset + blocks));
        }
        return writes;
    }

    /** The record that an answer is about; null if it says none. */
    static Data named(Object answer) {
        return switch (answer) {
            case Done(var data, _) -> data;
            case Failed(var data) -> data;
            case NextChunk(var data) -> data;
            default -> null;
        };
    }

    /** This replica as it was at a time. */
    Chunk at(NodeId node, int chunk, Duration time) {
        Chunk now = Chunk.EMPTY;
        for (Wrote w : writes) {
            if (w.node.equals(node) && w.chunk == chunk && w.event.time() <= time.toNanos()) now = now.with(w.offset, w.data);
        }
        return now;
    }

    /** The three chunkservers. */
    List<NodeId> replicas() {
        return trace.nodes().subList(1, 4);
    }

    /** Whether some disk, or this one, refused to write between these times, or may have. */
    boolean refuses(NodeId node, Duration from, Duration to) {
        return full.stream().anyMatch(disk -> (node == null || node.index() == disk.node())
                && disk.at().compareTo(to) <= 0 && disk.until().compareTo(from) >= 0);
    }

    /** Whether this chunkserver is surely the primary at this time; a lease takes up to 3 ms to arrive. */
    boolean leads(NodeId node, Duration time) {
        return node.index() == 1 ? time.compareTo(changes) < 0 : time.compareTo(changes.plus(GAP).plusMillis(3)) > 0;
    }

    /** Whether this chunkserver is surely not the primary at this time. */
    boolean follows(NodeId node, Duration time) {
        return node.index() == 1 ? time.compareTo(changes.plusMillis(3)) > 0 : time.compareTo(changes.plus(GAP)) < 0;
    }

    /** When something else was written over this record. */
    Duration lost(NodeId node, Attempt attempt, int offset) {
        for (Wrote w : writes) {
            boolean over = w.offset < offset + attempt.data.blocks() && offset < w.offset + w.data.blocks() && !w.data.equals(attempt.data);
            boolean later = w.event.time() > attempt.at.toNanos();
            if (over && later && w.node.equals(node) && w.chunk == attempt.chunk) return Duration.ofNanos(w.event.time());
        }
        return END;
    }

    /** When the primary received this attempt; at the end if it has not. */
    Duration came(Attempt attempt) {
        for (Event e : trace.ofKind(Kind.DELIVER)) {
            boolean asked = attempt.client.equals(e.from()) && attempt.primary.equals(e.node()) && e.type().equals("Append");
            if (asked && trace.event(e.cause()).time() == attempt.at.toNanos()) return Duration.ofNanos(e.time());
        }
        return END;
    }

    /** Whether the primary itself wrote the record there in reply to this attempt. */
    boolean appended(Attempt attempt, int offset, Duration by) {
        return writes.stream().anyMatch(w -> w.orders && w.node.equals(attempt.primary) && w.chunk == attempt.chunk
                && w.data.equals(attempt.data) && w.offset == offset && w.event.time() >= attempt.at.toNanos()
                && w.event.time() <= by.toNanos());
    }

    /** When this answer was sent. */
    Duration sent(Attempt attempt, Answer answer) {
        for (Event e : trace.ofKind(Kind.DELIVER)) {
            if (e.node().equals(attempt.client) && e.time() == answer.at.toNanos()) return Duration.ofNanos(trace.event(e.cause()).time());
        }
        throw new IllegalStateException("nobody sent " + answer);
    }
}

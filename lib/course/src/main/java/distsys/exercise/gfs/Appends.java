package distsys.exercise.gfs;

import distsys.algo.gfs.Chunk;
import distsys.algo.gfs.Data;
import distsys.algo.gfs.Primary;
import distsys.algo.gfs.Primary.Append;
import distsys.algo.gfs.Primary.Done;
import distsys.algo.gfs.Primary.Failed;
import distsys.algo.gfs.Primary.Lease;
import distsys.algo.gfs.Primary.NextChunk;
import distsys.exercise.Find;
import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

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
    /** Between two leases lies more time than any message takes, unless the search holds it up. */
    private static final Duration GAP = Duration.ofMillis(20);
    private static final Duration END = Duration.ofSeconds(3);
    /** A message and its answer take no longer, with the least that a run waits, unless the search holds them up. */
    static final Duration SOON = Duration.ofMillis(7);
    private static final Distribution LATENCY = Distribution.uniform(Duration.ofNanos(100_000), Duration.ofMillis(3));
    /** In the search, so few chunks have a lease, and a client stops after so many attempts. That keeps its runs short. */
    private static final int SEARCHED_CHUNKS = 4, SEARCHED_ATTEMPTS = 16;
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

    /** A chunkserver got the lease of a chunk, or lost it. */
    private record LeaseChange(NodeId node, int chunk, long time, boolean holds, long version) {}

    /** From this time on, this chunkserver is the primary of everything. */
    private record Tenure(Duration from, int primary, int version) {
        static final Tenure FIRST = new Tenure(Duration.ZERO, 1, 1);

        Tenure shifted(Duration by) {
            return new Tenure(from.plus(by), primary, version);
        }
    }

    /** Grants the leases of one tenure after another. Those of the last never end. */
    private static final class Granter extends Node<Object> {
        private record Change() {}

        private final int first, chunks;
        private final List<Tenure> tenures;
        private int granted;

        Granter(int first, int chunks, List<Tenure> tenures) {
            this.first = first;
            this.chunks = chunks;
            this.tenures = tenures;
        }

        @Override protected void start() {
            grantNext();
        }

        private void grantNext() {
            Tenure next = tenures.get(granted++);
            if (granted == tenures.size()) {
                grant(next.primary(), next.version(), 0);
                return;
            }
            Duration untilChange = tenures.get(granted).from().minus(next.from());
            grant(next.primary(), next.version(), (int) untilChange.minus(GAP).toMillis());
            after(untilChange, new Change());
        }

        private void grant(int primary, int version, int millis) {
            var secondaries = new ArrayList<>(members().subList(1, 4));
            secondaries.remove(members().get(primary));
            for (int chunk = first; chunk < first + chunks; chunk++) {
                send(members().get(primary), new Lease(chunk, version, List.copyOf(secondaries), millis));
            }
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Change) grantNext();
        }
    }

    /**
     * Appends some records, each until that has succeeded, and some of them once more after that, as a client does whose answer was lost.
     * When the primary changes it hears of it too early or too late.
     */
    private static final class Customer extends Node<Object> implements ClientNode {
        private record Next() {}

        private final int records, mostAttempts;
        /** The tenures, with the times at which it hears of them. */
        private final List<Tenure> news;
        private final List<Attempt> attempts = new ArrayList<>();
        private int number, chunk;
        private boolean again;
        private Data data;

        Customer(int first, int records, int mostAttempts, List<Tenure> news) {
            chunk = first;
            this.records = records;
            this.mostAttempts = mostAttempts;
            this.news = news;
        }

        @Override protected void start() {
            after(random().delay(Duration.ofMillis(10), Duration.ofMillis(20)), new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Next) {
                if (data == null) data = new Data(id() + "-" + ++number, 1 + random().nextInt(Chunk.BLOCKS / 4));
                NodeId primary = members().get(1);
                for (Tenure tenure : news) if (now().compareTo(tenure.from()) >= 0) primary = members().get(tenure.primary());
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
            if (attempts.size() == mostAttempts) return;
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
    private List<Event> deliveries;
    final List<Attempt> attempts = new ArrayList<>();
    final List<Wrote> writes;
    /** Nothing happens after this time. */
    final Duration end;
    private final List<Fault.DiskFull> full;
    private final boolean isSearched;
    private final List<LeaseChange> leases = new ArrayList<>();

    private Appends(Outcome<Node<?>> outcome, List<Fault.DiskFull> full, boolean isSearched) {
        this.full = full;
        this.isSearched = isSearched;
        trace = outcome.trace();
        end = isSearched ? Duration.ofNanos(outcome.end()) : END;
        for (Node<?> node : outcome.nodes()) {
            if (node instanceof Customer customer) attempts.addAll(customer.attempts);
            if (node instanceof Impatient impatient) attempts.addAll(impatient.attempts);
        }
        writes = writes(trace);
        readLeases();
    }

    private static Appends drawn(Trial<Primary> trial) {
        Keyed draws = trial.draws(1);
        int first = draws.chance(0.5) ? LARGE : 0;
        Duration changes = Duration.ofMillis(20 + draws.nextInt(15 * trial.length()));
        Duration fills = Duration.ofMillis(10 + draws.nextInt(15 * trial.length()));
        var disk = new Fault.DiskFull(fills, fills.plusMillis(10 + draws.nextInt(20)), 1 + draws.nextInt(3));
        var full = new ArrayList<>(List.of(disk));
        var second = new Tenure(changes.plus(GAP), 2, 2);
        var nodes = servers(trial, () -> new Granter(first, CHUNKS, List.of(Tenure.FIRST, second)));
        for (int i = 0; i < trial.size(); i++) {
            List<Tenure> news = List.of(heardOf(second, draws));
            nodes.add(() -> new Customer(first, trial.length(), Integer.MAX_VALUE, news));
        }
        // The third chunkserver is always a secondary, so now and then both secondaries refuse the same record.
        if (disk.node() != 3 && draws.chance(0.5)) full.add(new Fault.DiskFull(disk.at(), disk.until(), 3));
        return new Appends(trial.run(settings(trial, LATENCY, full), nodes), full, false);
    }

    /** Too early or too late. */
    private static Tenure heardOf(Tenure tenure, Keyed draws) {
        return tenure.shifted(Duration.ofMillis(draws.nextInt(50) - 10).minus(GAP));
    }

    /** A run of the fault search, which holds messages up while disks refuse and the lease lapses or moves. The task loses no message. */
    static Appends searched(Trial<Primary> trial) {
        Keyed draws = trial.draws(2);
        var full = new ArrayList<Fault.DiskFull>();
        for (int server = 1; server <= 3; server++) {
            Duration fills = Duration.ofMillis(10 + draws.nextInt(120));
            if (draws.chance(0.5)) full.add(new Fault.DiskFull(fills, fills.plusMillis(2 + draws.nextInt(40)), server));
        }
        List<Tenure> tenures = tenures(draws);
        var nodes = servers(trial, () -> new Granter(0, SEARCHED_CHUNKS, tenures));
        for (int left = 1 + draws.nextInt(3); left > 0; left--) {
            List<Tenure> news = tenures.stream().map(tenure -> heardOf(tenure, draws)).toList();
            nodes.add(() -> new Customer(0, SEARCHED_ATTEMPTS, SEARCHED_ATTEMPTS, news));
        }
        List<Integer> network = IntStream.range(1, draws.chance(0.5) ? 4 : nodes.size()).boxed().toList();
        trial.underFaults(FaultModel.among(network).only(Failure.DELAY).timingOutAfter(GAP).recoveringWithin(END));
        return new Appends(trial.run(settings(trial, LATENCY, full), nodes), full, true);
    }

    /** A lease that is renewed may keep its version. */
    private static List<Tenure> tenures(Keyed draws) {
        var tenures = new ArrayList<>(List.of(Tenure.FIRST));
        int changes = 1 + draws.nextInt(3);
        for (int i = 0; i < changes; i++) {
            Tenure last = tenures.getLast();
            int primary = draws.pick(List.of(1, 1, 2, 2, 3));
            int version = last.version() + (primary == last.primary() && draws.chance(0.5) ? 0 : 1);
            tenures.add(new Tenure(last.from().plus(GAP).plusMillis(15 + draws.nextInt(120 / changes)), primary, version));
        }
        return List.copyOf(tenures);
    }

    private static List<Supplier<? extends Node<?>>> servers(Trial<Primary> trial, Supplier<Granter> master) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(master);
        for (int i = 0; i < 3; i++) nodes.add(trial.nodes());
        return nodes;
    }

    private static Settings settings(Trial<Primary> trial, Distribution latency, List<Fault.DiskFull> full) {
        return trial.settings().withLatency(latency).withFaults(List.copyOf(full)).withUntil(END);
    }

    private void readLeases() {
        var versions = new HashMap<String, String>();
        for (Event e : trace.events()) {
            boolean isGrant = e.kind() == Kind.DELIVER && e.from().index() == 0 && e.type().equals("Lease");
            if (!isGrant && !(e.kind() == Kind.FIRE && e.type().equals("Over"))) continue;
            // An answer may have a timer of the same name.
            MessageText message = e.message();
            if (!message.has("chunk") || !message.has("version")) continue;
            String replica = e.node() + " " + message.text("chunk"), version = message.text("version");
            if (isGrant) versions.put(replica, version);
            if (version.equals(versions.get(replica))) {
                leases.add(new LeaseChange(e.node(), (int) message.number("chunk"), e.time(), isGrant, message.number("version")));
            }
        }
    }

    /** A run in which a second attempt arrives before the first has been answered. */
    static Appends overlapping(Trial<Primary> trial) {
        return trial.once("overlapping", () -> {
            var second = new Tenure(GAP.plusSeconds(1), 2, 2);
            var nodes = servers(trial, () -> new Granter(0, CHUNKS, List.of(Tenure.FIRST, second)));
            nodes.add(Impatient::new);
            Settings calm = settings(trial, Distribution.constant(Duration.ofMillis(1)), List.of());
            return new Appends(trial.run(calm, nodes), List.of(), false);
        });
    }

    static Appends of(Trial<Primary> trial) {
        return trial.once("appends", () -> drawn(trial));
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

    /** Whether this chunkserver is surely the chunk's primary at this time. */
    boolean leads(NodeId node, int chunk, Duration time) {
        return holdsLease(node, chunk, time.toNanos() - 1) && holdsLease(node, chunk, time.toNanos());
    }

    /** Whether this chunkserver is surely not the chunk's primary at this time. */
    boolean follows(NodeId node, int chunk, Duration time) {
        return !holdsLease(node, chunk, time.toNanos() - 1) && !holdsLease(node, chunk, time.toNanos());
    }

    private boolean holdsLease(NodeId node, int chunk, long time) {
        for (LeaseChange change : leases.reversed()) {
            if (change.chunk == chunk && change.time <= time && change.node.equals(node)) return change.holds;
        }
        return false;
    }

    /** Whether the search may have held a mutation of this attempt until a newer lease made the secondaries refuse it. */
    boolean isSuperseded(Attempt attempt, Duration by) {
        return isSearched && version(attempt.chunk, by) > version(attempt.chunk, came(attempt));
    }

    /** Whether this secondary has refused a mutation of the chunk in a searched run, where a newer lease can be the reason. */
    boolean hasRefused(NodeId replica, int chunk) {
        return isSearched && Find.first(trace, e -> e.kind() == Kind.SEND && e.node().equals(replica) && e.type().equals("Stored")
                && e.payload().contains("chunk=" + chunk + ",") && e.payload().endsWith("ok=false)")) != null;
    }

    private long version(int chunk, Duration time) {
        return leases.stream().filter(change -> change.chunk == chunk && change.time <= time.toNanos())
                .mapToLong(LeaseChange::version).max().orElse(0);
    }

    /** By when the replicas have acted on what was sent to them at this time. */
    Duration settled(Duration sent) {
        return isSearched ? end : sent.plus(SOON);
    }

    /** When something else was written over this record. */
    Duration lost(NodeId node, Attempt attempt, int offset) {
        for (Wrote w : writes) {
            boolean over = w.offset < offset + attempt.data.blocks() && offset < w.offset + w.data.blocks() && !w.data.equals(attempt.data);
            boolean later = w.event.time() > attempt.at.toNanos();
            if (over && later && w.node.equals(node) && w.chunk == attempt.chunk) return Duration.ofNanos(w.event.time());
        }
        return end;
    }

    private List<Event> deliveries() {
        if (deliveries == null) deliveries = trace.ofKind(Kind.DELIVER);
        return deliveries;
    }

    /** When the primary received this attempt; at the end if it has not. */
    Duration came(Attempt attempt) {
        for (Event e : deliveries()) {
            boolean asked = attempt.client.equals(e.from()) && attempt.primary.equals(e.node()) && e.type().equals("Append");
            if (asked && trace.event(e.cause()).time() == attempt.at.toNanos()) return Duration.ofNanos(e.time());
        }
        return end;
    }

    /** Whether the primary itself wrote the record there in reply to this attempt. */
    boolean appended(Attempt attempt, int offset, Duration by) {
        return writes.stream().anyMatch(w -> w.orders && w.node.equals(attempt.primary) && w.chunk == attempt.chunk
                && w.data.equals(attempt.data) && w.offset == offset && w.event.time() >= attempt.at.toNanos()
                && w.event.time() <= by.toNanos());
    }

    /** When this answer was sent. */
    Duration sent(Attempt attempt, Answer answer) {
        for (Event e : deliveries()) {
            if (e.node().equals(attempt.client) && e.time() == answer.at.toNanos()) return Duration.ofNanos(trace.event(e.cause()).time());
        }
        throw new IllegalStateException("nobody sent " + answer);
    }
}

package distsys.exercise.hat;

import distsys.algo.hat.AtomicServer;
import distsys.algo.hat.AtomicServer.Holds;
import distsys.algo.hat.AtomicServer.Put;
import distsys.algo.hat.AtomicServer.Read;
import distsys.algo.hat.PageReader;
import distsys.algo.hat.Write;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Cue;
import distsys.run.FaultModel.Failure;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Transactions that write one to three keys, one after the other, and two readers who look at all keys. In half of the runs one or two
 * servers are cut off from others for a while: what is sent in the meantime arrives later. Clients reach every server all the time.
 */
final class Pages {

    static final List<String> KEYS = List.of("x", "y", "z");
    private static final Duration FAR = Duration.ofMillis(10);
    /** A round trip takes no longer. */
    static final Duration PATIENCE = FAR.multipliedBy(2).plusMillis(1);
    /** When all messages have arrived: nothing is held back after {@link #FREE}. */
    private static final Duration FREE = Duration.ofMillis(300), END = Duration.ofMillis(450);
    /** Five times as long as a write takes to be shown: its Put, its Copy, and a Complete. */
    private static final Duration SETTLING = FAR.multipliedBy(15);

    private record Order(Duration at, int server, Write write) {}
    private record Due(int order) {}
    private record Last() {}

    /** What a key held at a server when all was over. */
    record Held(NodeId server, String key, Write write) {}

    /** A read, and how often its handler answered. */
    record Answered(Event read, int times) {}

    /** Has the transactions done, and looks at every key of every server in the end. */
    private static final class Author extends Node<Object> {
        private final transient List<Order> orders;
        private final transient Duration end;
        private final transient BitSet sent = new BitSet();
        private final List<Held> held = new ArrayList<>();

        Author(List<Order> orders, Duration end) {
            this.orders = orders;
            this.end = end;
        }

        @Override protected void start() {
            for (int i = 0; i < orders.size(); i++) after(orders.get(i).at, new Due(i));
            if (end != null) after(end, new Last());
        }

        /** A cue sends a write before it is due, and no write may be sent twice. */
        private void put(int i) {
            if (i >= orders.size() || sent.get(i)) return;
            sent.set(i);
            send(members().get(orders.get(i).server), new Put(orders.get(i).write));
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Due(int i) -> put(i);
                case Cue.REQUEST -> put(sent.nextClearBit(0));
                case Cue.HEALED -> {
                    for (int i = 0; i < orders.size(); i++) put(i);
                    after(SETTLING, new Last());
                }
                case Last() -> {
                    for (NodeId server : members()) for (String key : KEYS) send(server, new Read(key, 0));
                }
                case Holds(String key, Write write) -> held.add(new Held(from, key, write));
                default -> throw new IllegalArgumentException("nobody says this to a client");
            }
        }
    }

    final Trace trace;
    final List<PageReader.Seen> seen;
    final List<Held> held;
    /** How many reads there were when all was over. */
    final int due;
    /** Sentences about what is special in this run, with a space before them; empty if nothing is. */
    final String setting;
    /** By key, the number of the last transaction that wrote it; keys that nobody wrote are missing. */
    final Map<String, Integer> last = new TreeMap<>();
    final boolean cut;
    private final Set<Write> writes;

    Pages(Trace trace, List<Write> writes, List<PageReader.Seen> seen, List<Held> held, int due, boolean cut, String setting) {
        this.trace = trace;
        this.writes = new HashSet<>(writes);
        this.seen = seen;
        this.held = held;
        this.due = due;
        this.cut = cut;
        this.setting = setting;
        for (Write write : writes) last.merge(write.key(), write.transaction(), Math::max);
    }

    private static Pages run(Trial<AtomicServer> trial) {
        Draws draws = trial.draws(1);
        int servers = trial.size(), first = draws.pick(List.of(1, 1_000)), step = draws.pick(List.of(1, 7));
        List<Order> orders = orders(draws, servers, IntStream.range(0, trial.length()).mapToObj(i -> first + step * i).toList());
        var faults = new ArrayList<Fault>();
        boolean cut = draws.chance(0.5);
        if (cut) {
            int alone = draws.nextInt(servers);
            List<Integer> one = List.of(alone), others = IntStream.range(0, servers).filter(s -> s != alone).boxed().toList();
            Duration at = Duration.ofMillis(draws.nextInt(60)), until = FREE.minusMillis(draws.nextInt(150));
            if (draws.chance(0.5)) {
                faults.add(new Fault.Clog(at, until, one, others));
                faults.add(new Fault.Clog(at, until, others, one));
            } else {
                // Of what one server has, one other does not hear: it knows less than all others do.
                faults.add(new Fault.Clog(at, until, one, List.of(draws.pick(others))));
            }
            if (draws.chance(0.3)) {
                int other = draws.pick(others);
                faults.add(new Fault.Clog(Duration.ofMillis(draws.nextInt(100)), FREE, List.of(other), List.of(alone)));
            }
        }
        Settings settings = trial.settings().withFaults(faults).withUntil(END.plus(PATIENCE));
        return run(trial, servers, settings, orders, END, 3 + 2 * trial.length(), cut);
    }

    /**
     * A run of the fault search. It holds back only what servers send to each other, because a reader cannot tell a late answer from the
     * answer to its next question.
     */
    static Pages searched(Trial<AtomicServer> trial) {
        Draws draws = trial.draws(1);
        int servers = 2 + draws.nextInt(trial.size()), step = draws.pick(List.of(1, 7));
        List<Integer> numbers = IntStream.range(0, 2 + draws.nextInt(9)).mapToObj(i -> 1 + step * i).toList();
        List<Order> orders = orders(draws, servers, draws.chance(0.5) ? draws.shuffled(numbers) : numbers);
        trial.underFaults(FaultModel.among(servers).only(Failure.DELAY).cueing(servers).recoveringWithin(SETTLING.plus(PATIENCE)));
        return run(trial, servers, trial.settings(), orders, null, 2 + numbers.size(), true);
    }

    /** The writes of one transaction for each of these numbers. */
    private static List<Order> orders(Draws draws, int servers, List<Integer> numbers) {
        var orders = new ArrayList<Order>();
        for (int i = 0; i < numbers.size(); i++) {
            List<String> keys = draws.shuffled(KEYS).subList(0, draws.pick(List.of(1, 2, 2, 2, 3)));
            Duration at = Duration.ofMillis(15L * (i + 1) + draws.nextInt(15));
            for (String key : keys) {
                // An equal key that is another object, as it is when it has crossed a network.
                orders.add(new Order(at, draws.nextInt(servers), new Write(numbers.get(i), new String(key), draws.nextInt(100), keys)));
                at = at.plusMillis(draws.nextInt(30));
            }
        }
        return orders;
    }

    /** @param end when the author looks at every key; null if the search cues that */
    private static Pages run(Trial<AtomicServer> trial, int servers, Settings settings, List<Order> orders, Duration end, int pages,
                             boolean cut) {
        var readers = new PageReader[2];
        var author = new Author[1];
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(servers, trial.nodes()));
        nodes.add(() -> author[0] = new Author(orders, end));
        for (int i = 0; i < readers.length; i++) {
            int reader = i;
            nodes.add(() -> readers[reader] = new PageReader(servers, KEYS, pages, Duration.ofMillis(16 + 7 * reader), PATIENCE));
        }
        Trace trace = trial.run(servers, settings.withLatency(Distribution.uniform(Duration.ofMillis(1), FAR)), nodes).trace();
        var seen = new ArrayList<PageReader.Seen>();
        for (PageReader r : readers) seen.addAll(r.seen());
        return new Pages(trace, orders.stream().map(Order::write).toList(), seen, author[0].held, servers * KEYS.size(), cut, "");
    }

    static Pages of(Trial<AtomicServer> trial) {
        return trial.once("pages", () -> run(trial));
    }

    /** Adds to the story what a server knew: the last few writes and reports of these transactions to reach it before {@code end}. */
    static Violation withArrivals(Violation wrong, Event end, NodeId server, LongPredicate transactions) {
        List<Event> arrivals = wrong.trace().ofKind(Kind.DELIVER).reversed().stream()
                .filter(e -> e.seq() < end.seq() && e.node().equals(server))
                .filter(e -> e.type().equals("Complete") && transactions.test(e.message().number("transaction"))
                        || e.type().equals("Copy") && transactions.test(e.message().part("write").number("transaction")))
                .limit(6).toList();
        for (Event arrival : arrivals) wrong = wrong.because(arrival, "");
        return wrong;
    }

    /** Whether somebody had this written. */
    boolean isReal(Write write) {
        return writes.contains(write);
    }

    /** The first read that its server did not answer once, and before it did anything else; null if there is none. */
    Answered notAnsweredOnce() {
        Event read = null;
        int answers = 0;
        for (Event e : trace.events()) {
            if (e.kind() == Kind.SEND && e.type().equals("Holds")) answers++;
            if (!e.kind().runsHandler()) continue;
            if (read != null && answers != 1) return new Answered(read, answers);
            read = e.type().equals("Read") ? e : null;
            answers = 0;
        }
        return read != null && answers != 1 && !trace.isCutOff() ? new Answered(read, answers) : null;
    }

    /** The last event that has to do with this question: the answer, or the question where there is none. */
    Event event(PageReader.Seen s) {
        for (Event e : trace.events()) {
            if (e.kind() != Kind.DELIVER) continue;
            boolean answer = s.answered() != null && e.type().equals("Holds") && e.time() == s.answered().toNanos()
                    && e.from().equals(s.server()) && e.node().equals(s.reader());
            boolean question = s.answered() == null && e.type().equals("Read") && e.time() > s.asked().toNanos()
                    && e.from().equals(s.reader()) && e.node().equals(s.server());
            if (answer || question) return e;
        }
        return trace.events().getLast();
    }
}

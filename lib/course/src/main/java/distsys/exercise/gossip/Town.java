package distsys.exercise.gossip;

import distsys.algo.gossip.Sync;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.ClientNode;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Nodes under test, and a client that writes here and there. Each key is written once or twice, by two nodes at nearly the same time or
 * long after all know the first value; in the end it is read at every node.
 */
final class Town {

    /** What happens to a key. */
    enum Fate {
        /** Written once. */ ONCE,
        /** Written again when all have the first value. */ AGAIN,
        /** Deleted when all have it. */ DELETED,
        /** Deleted when all have it, and written again at the same node. */ REVIVED,
        /** Written at two nodes before either can know of the other. */ TWICE_AT_ONCE
    }

    /**
     * How long nobody writes before something is asked that needs all to know. Ten nodes need 3 or 4 rounds of a second, 6 at most in
     * 10,000 trials.
     */
    static final Duration QUIET = Duration.ofSeconds(15);

    private static final Duration LATER = QUIET.plusSeconds(2);

    /** When every key is read at every node. */
    static final Duration END = LATER.plus(QUIET);

    /** A key's fate, its last value, and when and where that was written. */
    record Story(String key, Fate fate, Object last, Duration at, int node) {}

    private record Order(Duration at, int node, Sync word) {}

    private final TreeMap<String, Story> stories = new TreeMap<>();
    private final Outcome<Node<?>> outcome;
    /** Made by the run, as all nodes are. */
    private Client client;

    /** Sends each order when its time has come. Links keep the order, so answers come in the order of the requests. */
    private static final class Client extends Node<Object> implements ClientNode {

        private record Next(int order) {}

        private final transient List<Order> orders;
        private final TreeMap<NodeId, ArrayDeque<Sync>> waiting = new TreeMap<>();
        /** By node and key: what was read. */
        private final TreeMap<NodeId, TreeMap<String, Object>> read = new TreeMap<>();
        private transient boolean hasHeardValue;

        Client(List<Order> orders) {
            this.orders = orders;
        }

        @Override protected void start() {
            for (int i = 0; i < orders.size(); i++) after(orders.get(i).at(), new Next(i));
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Next(int i) -> {
                    NodeId node = NodeId.of(orders.get(i).node());
                    waiting.computeIfAbsent(node, _ -> new ArrayDeque<>()).add(orders.get(i).word());
                    send(node, orders.get(i).word());
                }
                case Sync.Answer(Object value) -> {
                    hasHeardValue |= value != null;
                    var asked = waiting.getOrDefault(from, new ArrayDeque<>()).poll();
                    if (asked instanceof Sync.Read(String key)) read.computeIfAbsent(from, _ -> new TreeMap<>()).put(key, value);
                }
                default -> { }
            }
        }
    }

    private Town(Trial<Node<?>> trial) {
        Draws draws = trial.draws(1);
        var orders = new ArrayList<Order>();
        for (int i = 0; i < trial.length(); i++) {
            plan("k" + i, Fate.values()[draws.nextInt(Fate.values().length)], trial.size(), draws, orders);
        }
        for (int node = 0; node < trial.size(); node++) {
            for (String key : stories.keySet()) orders.add(new Order(END, node, new Sync.Read(key)));
        }
        orders.sort(Comparator.comparing(Order::at));
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(java.util.Collections.nCopies(trial.size(), trial.nodes()));
        nodes.add(() -> client = new Client(orders));
        // Clocks may be a minute apart. While the client is silent, a message in five is lost for a while, and some come twice.
        Settings settings = trial.settings().withSkew(Duration.ofMinutes(1)).withUntil(END.plusMillis(100)).withFifo(true)
                .withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(20)))
                .withFaults(List.of(new Fault.Weather(Duration.ofSeconds(2), Duration.ofSeconds(8), 0.2, 0.1, Duration.ZERO)));
        outcome = trial.run(trial.size(), settings, nodes);
    }

    static Town of(Trial<Node<?>> trial) {
        return trial.once(Town.class, () -> new Town(trial));
    }

    private void plan(String key, Fate fate, int nodes, Draws draws, List<Order> orders) {
        int first = draws.nextInt(nodes), second = (first + 1 + draws.nextInt(nodes - 1)) % nodes;
        Duration at = Duration.ofMillis(100 + draws.nextInt(1_500)), then = fate == Fate.TWICE_AT_ONCE ? at
                : LATER.plusMillis(draws.nextInt(500));
        orders.add(new Order(at, first, new Sync.Write(key, key + "-old")));
        if (fate == Fate.ONCE) {
            stories.put(key, new Story(key, fate, key + "-old", at, first));
            return;
        }
        if (fate == Fate.REVIVED) {
            orders.add(new Order(then, second, new Sync.Write(key, null)));
            then = then.plusMillis(1);
        }
        Object value = fate == Fate.DELETED ? null : key + "-new";
        orders.add(new Order(then, second, new Sync.Write(key, value)));
        stories.put(key, new Story(key, fate, value, then, second));
    }

    Trace trace() {
        return outcome.trace();
    }

    /** What became of each key. */
    List<Story> stories() {
        return List.copyOf(stories.values());
    }

    /** Whether any node answered a write or a read with a value. */
    boolean hasShownValue() {
        return client.hasHeardValue;
    }

    /** What was read of a key at a node in the end; null if it has no value or the node did not answer. */
    Object read(int node, String key) {
        return client.read.getOrDefault(NodeId.of(node), new TreeMap<>()).get(key);
    }

    /** The same in words. */
    String said(int node, String key) {
        var answers = client.read.get(NodeId.of(node));
        return answers == null || !answers.containsKey(key) ? "nothing at all" : String.valueOf(answers.get(key));
    }

    /** A node that answered something other than {@code value} in the end, or nothing; -1 if there is none. */
    int differs(String key, Object value) {
        for (int node = 0; node < trace().nodes().size() - 1; node++) {
            var answers = client.read.get(NodeId.of(node));
            if (answers == null || !answers.containsKey(key) || !Objects.equals(answers.get(key), value)) return node;
        }
        return -1;
    }

    /** The grader has hints for this headline. */
    static Violation cutShort(Trace trace) {
        return Violation.broken("too-many-events", "The run had too many events to finish.",
                "Your nodes kept sending messages or setting timers, "
                + "and the check stopped before the client could read the values.").beginning(trace, 200);
    }

    /**
     * When the last write of a story reached its node.
     *
     * @throws Violation if the run was cut short, in which case no write is to blame
     */
    Event written(Story story) {
        if (outcome.ending() == Outcome.Ending.BUDGET) throw cutShort(trace());
        return trace().ofKind(Kind.DELIVER).stream().filter(e -> e.type().equals("Write") && e.node().index() == story.node()
                && e.message().text("key").equals(story.key())).reduce((a, b) -> b).orElseThrow(() -> cutShort(trace()));
    }

    /** When a client wrote for the last time. */
    Duration lastWrite() {
        return stories.values().stream().map(Story::at).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    /** The first items that one node sent another when all had been equal for long; null if there are none. */
    Event needless() {
        return trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Items") && e.time() > END.minusSeconds(3).toNanos())
                .findFirst().orElse(null);
    }
}

package distsys.exercise.hat;

import distsys.algo.hat.AtomicServer;
import distsys.algo.hat.AtomicServer.Holds;
import distsys.algo.hat.AtomicServer.Put;
import distsys.algo.hat.AtomicServer.Read;
import distsys.algo.hat.PageReader.Seen;
import distsys.algo.hat.Write;
import distsys.exercise.hat.Pages.Held;
import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Plural;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * For an hour, nothing that the first server sends reaches the last. Of every other transaction, the last server lacks one write. Of the
 * rest it has all writes, but does not hear that the first server has them. Readers that pick servers at random would seldom find the one
 * wrong answer in a large run, so the client here asks just these two servers, and follows up every transaction that it sees.
 *
 * @param width how many keys each transaction writes: one that all of them write, and others of its own
 * @param step  from the number of one transaction to that of the next
 */
record Outage(int servers, int transactions, int width, int step) {

    /** The least of everything, and then each size in turn beyond the limits of a bit mask, a byte, a short or a round number. */
    static final List<Outage> ALL = List.of(new Outage(1, 3, 2, 1), new Outage(5, 4, 5, 33_000), new Outage(2, 2, 130, 1),
            new Outage(2, 300, 2, 1), new Outage(66, 1, 2, 1));

    private static final Duration AUDIT = Duration.ofMinutes(55), FREE = Duration.ofHours(1), LAST = FREE.plusMinutes(1);

    private enum Phase { AUDIT, LAST }

    private record Question(NodeId server, String key, Write because) {
        int atLeast() {
            return because == null ? 0 : because.transaction();
        }
    }

    Pages run(Trial<AtomicServer> trial) {
        List<Write> writes = writes();
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(servers, trial.nodes()));
        nodes.add(() -> new Client(writes));
        List<Fault> faults = servers == 1 ? List.of() : List.of(new Fault.Clog(Duration.ZERO, FREE, List.of(0), List.of(servers - 1)));
        // Without the nodes' fields: reading them after each event would take most of the time.
        Settings settings = trial.settings().withKeep(Settings.KEEP, false).withUntil(LAST.plusMinutes(5)).withEvents(60_000);
        Outcome<Node<?>> outcome = trial.run(servers, settings.withFaults(faults), nodes);
        var client = (Client) outcome.nodes().getLast();
        // An answer that says more than it must may use up the events. It is judged by the reads that it has answered until then.
        int due = outcome.ending() == Outcome.Ending.BUDGET ? client.held.size() : client.ends().size() * client.keys().size();
        return new Pages(outcome.trace(), writes, client.seen, client.held, due, true, setting());
    }

    private String setting() {
        return " This run has " + Plural.of(servers, "server") + " and " + Plural.of(transactions, "transaction") + " of " + width
                + " keys." + (servers == 1 ? "" : " What n0 sends to n" + (servers - 1) + " is held back for an hour.");
    }

    private List<Write> writes() {
        var writes = new ArrayList<Write>();
        for (int i = 0; i < transactions; i++) {
            int number = 1 + step * i;
            List<String> keys = IntStream.range(0, width).mapToObj(k -> k == 0 ? "x" : "k" + number + "-" + k).toList();
            for (String key : keys) writes.add(new Write(number, new String(key), writes.size(), keys));
        }
        return writes;
    }

    /** Asks one question at a time, because an answer does not say which question it belongs to. */
    private final class Client extends Node<Object> implements ClientNode {
        private final transient List<Write> writes;
        private final transient List<Seen> seen = new ArrayList<>();
        private final transient List<Held> held = new ArrayList<>();
        private final transient Deque<Question> open = new ArrayDeque<>();
        private final transient Set<Integer> followed = new HashSet<>();
        private Phase phase;
        private Duration asked;

        Client(List<Write> writes) {
            this.writes = writes;
        }

        List<NodeId> ends() {
            return IntStream.of(0, servers - 1).distinct().mapToObj(NodeId::of).toList();
        }

        List<String> keys() {
            return writes.stream().map(Write::key).distinct().toList();
        }

        @Override protected void start() {
            for (int i = 0; i < writes.size(); i++) after(ms(1 + i), i);
            after(AUDIT, Phase.AUDIT);
            after(LAST, Phase.LAST);
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Integer i -> send(NodeId.of(i % (2 * width) == width - 1 ? 0 : servers - 1), new Put(writes.get(i)));
                case Phase next -> begin(next);
                case Holds(String key, Write write) -> {
                    if (!open.isEmpty() && open.getFirst().server().equals(from) && open.getFirst().key().equals(key)) note(write);
                }
                default -> throw new IllegalArgumentException("a client does not understand " + message);
            }
        }

        private void begin(Phase next) {
            phase = next;
            open.clear();
            List<String> keys = next == Phase.LAST ? keys() : writes.stream().map(Write::keys).flatMap(all -> all.stream().limit(2))
                    .distinct().toList();
            for (String key : keys) for (NodeId server : ends()) open.add(new Question(server, key, null));
            ask();
        }

        private void note(Write write) {
            Question question = open.removeFirst();
            seen.add(new Seen(id(), question.server(), question.key(), question.atLeast(), question.because(), asked, now(), write));
            if (phase == Phase.LAST) {
                held.add(new Held(question.server(), question.key(), write));
            } else if (write != null && followed.add(write.transaction())) {
                for (String key : write.keys()) if (!key.equals(write.key())) open.add(new Question(ends().getLast(), key, write));
            }
            if (!open.isEmpty()) ask();
        }

        private void ask() {
            asked = now();
            send(open.getFirst().server(), new Read(open.getFirst().key(), open.getFirst().atLeast()));
        }
    }
}

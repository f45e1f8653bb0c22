package distsys.problems.kinds;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.linearizable;
import static distsys.Lab.ms;
import static distsys.Lab.register;
import static distsys.problems.kinds.Agreement.assertAnswer;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.problems.kinds.RegisterDesign.Primary;
import distsys.problems.kinds.RegisterDesign.Quorums;
import distsys.trace.History;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each design runs in the simulator, against the delays that are worst for it (Gilbert and Lynch
 * 2002, §3.1). The library's stores have fixed quorums, so the servers are written here.
 */
@DisplayName("Problems about CAP")
@Tag("slow")
class CapProblemsTest {

    private static final List<Integer> ALL = List.of(0, 1, 2, 3, 4);
    private static final int OLD = 0, NEW = 1, TURN_MS = 50;

    /**
     * One request. A run has at most one write, so a value is its own version.
     *
     * @param turn    when it is sent
     * @param reaches where its value gets to in time; all other copies of it outlast the run
     */
    private record Op(int turn, int server, boolean isWrite, List<Integer> reaches) {}

    private record Forward(Op op) {}

    private record Done(Op op, int value) {}

    private record Query(Op op) {}

    private record Copy(Op op, int value) {}

    private record Store(Op op, int value) {}

    private record Stored(Op op, int value) {}

    private record Delayed(NodeId to, Copy copy) {}

    /** The rules as the problem words them. Servers late in the order answer queries first. */
    private static final class Keeper extends Node<Object> {
        final RegisterDesign design;
        final List<Integer> order;
        final List<Op> ops;
        final Map<Integer, Integer> results = new TreeMap<>();
        int value = OLD, newest, copies, confirmations;

        Keeper(RegisterDesign design, List<Integer> order, List<Op> ops) {
            this.design = design;
            this.order = order;
            this.ops = ops;
        }

        @Override protected void start() {
            ops.stream().filter(op -> op.server == id().index())
                    .forEach(op -> after(ms(1 + op.turn * TURN_MS), op));
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Op op -> begin(op);
                case Forward(Op op) -> {
                    if (op.isWrite) spread(op, NEW);
                    send(from, new Done(op, value));
                }
                case Done(Op op, int result) -> results.put(op.turn, result);
                case Query(Op op) -> after(ms(ALL.size() - order.indexOf(id().index())),
                        new Delayed(from, new Copy(op, value)));
                case Delayed(NodeId to, Copy copy) -> send(to, copy);
                case Copy(Op op, int theirs) -> collect(op, theirs);
                case Store(Op op, int stored) -> {
                    value = Math.max(value, stored);
                    send(from, new Stored(op, stored));
                }
                case Stored(Op op, int stored) -> confirm(op, stored);
                default -> throw new AssertionError(message);
            }
        }

        private void begin(Op op) {
            newest = 0;
            copies = 0;
            confirmations = 0;
            if (design instanceof Primary(int primary, boolean readsLocally)) {
                if (!op.isWrite && readsLocally) results.put(op.turn, value);
                else send(members().get(primary), new Forward(op));
            } else if (op.isWrite) {
                spread(op, NEW);
                confirm(op, NEW);
            } else {
                broadcast(new Query(op));
                collect(op, value);
            }
        }

        private void collect(Op op, int theirs) {
            var quorums = (Quorums) design;
            newest = Math.max(newest, theirs);
            if (++copies != quorums.r()) return;
            if (quorums.writesBack()) {
                spread(op, newest);
                confirm(op, newest);
            } else {
                results.put(op.turn, newest);
            }
        }

        private void spread(Op op, int stored) {
            value = Math.max(value, stored);
            peers().stream().filter(peer -> op.reaches.contains(peer.index()))
                    .forEach(peer -> send(peer, new Store(op, stored)));
        }

        private void confirm(Op op, int stored) {
            if (design instanceof Quorums quorums && ++confirmations == quorums.w()) {
                results.put(op.turn, stored);
            }
        }
    }

    private final Map<RegisterDesign, String> verdicts = new HashMap<>();

    @Test @DisplayName("agree with servers in the simulator, and with the linearizability checker")
    void capChoice() {
        Agreement.check(new CapChoice(), (it, parts) -> {
            assertAnswer(it.requests().stream().filter(request -> isAnswered(
                    it.design(), it.side(), request.server(), request.isWrite())).toList(),
                    parts.get(0));
            assertAnswer(ALL.stream().filter(reader -> canBeStale(it, reader))
                    .map(reader -> "S" + (reader + 1)).toList(), parts.get(1));
            assertAnswer(List.of(verdicts.computeIfAbsent(it.design(), CapProblemsTest::verdict)),
                    parts.get(2));
        });
    }

    private static boolean isAnswered(RegisterDesign design, List<Integer> side, int server,
            boolean isWrite) {
        return !run(design, side, ALL, List.of(new Op(0, server, isWrite, ALL))).isEmpty();
    }

    /** The write reaches as few servers as it needs, and the read hears from the others first. */
    private static boolean canBeStale(CapChoice.Instance it, int reader) {
        List<Integer> order = ALL.stream().sorted(Comparator.comparing((Integer at) -> at == reader)
                .thenComparing(at -> at != it.ann())).toList();
        for (int reached = 0; reached <= ALL.size(); reached++) {
            Map<Integer, Integer> results = run(it.design(), it.side(), order, List.of(
                    new Op(0, it.ann(), true, order.subList(0, reached)),
                    new Op(1, reader, false, ALL)));
            if (results.containsKey(0)) return results.getOrDefault(1, NEW) == OLD;
        }
        throw new AssertionError("Ann's write is never acknowledged");
    }

    private static String verdict(RegisterDesign design) {
        boolean isAvailable = ALL.stream().allMatch(alone ->
                isAnswered(design, List.of(alone), alone, true)
                        && isAnswered(design, List.of(alone), alone, false));
        boolean isLinearizable = IntStream.rangeClosed(1, ALL.size()).allMatch(written -> IntStream
                .rangeClosed(1, ALL.size()).allMatch(back -> passes(design, written, back)));
        if (isLinearizable) return isAvailable ? "Both" : "Only linearizability (CP)";
        return isAvailable ? "Only availability (AP)" : "Neither";
    }

    /** A write and a read at one end of the order, and then a read at the other end. */
    private static boolean passes(RegisterDesign design, int written, int writtenBack) {
        int first = design instanceof Primary primary ? primary.primary() : 0;
        List<Integer> order = ALL.stream().map(at -> (first + at) % ALL.size()).toList();
        List<Op> ops = List.of(new Op(0, first, true, order.subList(0, written)),
                new Op(1, first, false, order.subList(0, writtenBack)),
                new Op(2, order.getLast(), false, ALL));
        Map<Integer, Integer> results = run(design, List.of(), order, ops);
        var recorder = History.recorder();
        for (Op op : ops) {
            String client = "client" + op.turn;
            recorder.invoke(client, op.isWrite ? "write" : "read", op.isWrite ? NEW : null);
            Integer result = results.get(op.turn);
            // The checker's register is empty at first.
            if (result != null) recorder.ok(client, result == OLD ? null : result);
        }
        return check(recorder.history(), linearizable(register())).passes();
    }

    /** The responses by turn. An empty side means no partition. */
    private static Map<Integer, Integer> run(RegisterDesign design, List<Integer> side,
            List<Integer> order, List<Op> ops) {
        var end = ms(ops.size() * TURN_MS);
        var servers = cluster(ALL.size(), () -> new Keeper(design, order, ops))
                .latency(constant(ms(1))).withoutFields();
        if (!side.isEmpty()) {
            servers = servers.partition(ms(0), end, side.stream().mapToInt(at -> at).toArray());
        }
        var results = new TreeMap<Integer, Integer>();
        servers.run(end).orThrow().nodes().forEach(server -> results.putAll(server.results));
        return results;
    }
}

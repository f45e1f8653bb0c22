package distsys.problems.kinds;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static distsys.problems.kinds.Agreement.assertAnswer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Server;
import distsys.algo.spanner.GroupLeader;
import distsys.algo.spanner.TrueTimeLeader;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.problem.Ordering;
import distsys.see.problem.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unit 5's problems, each solved again in another way. */
@Tag("slow")
class ConsistencyProblemsTest {

    private static final List<String> SERVERS = List.of("A", "B", "C", "D", "E");
    private static final List<List<Integer>> ORDERS_OF_SIX = Agreement.orders(6);
    private static final List<List<Integer>> THREE_OF_SEVEN =
            Agreement.orders(7).stream().map(order -> order.subList(0, 3)).distinct().toList();

    private final Map<List<?>, Boolean> replays = new HashMap<>();

    @Test
    void registerReadsAgreeWithTryingEveryOrder() {
        Agreement.check(new RegisterRead(), (it, parts) -> {
            assertAnswer(IntStream.rangeClosed(0, 4).boxed()
                    .filter(value -> !explanations(it.returning(value), true).isEmpty()).toList(), parts.getFirst());
            assertOrders(parts.getLast(), explanations(it.rerun(), false));
            assertEquals(List.of(), explanations(it.rerun(), true));
        });
    }

    @Test
    void quorumStatesAgreeWithCounting() {
        Agreement.check(new QuorumState(), ConsistencyProblemsTest::checkByCounting);
    }

    @Test
    void sloppyRunsAgreeWithRealServers() {
        Agreement.check(new SloppyRun(), (it, parts) -> assertOrders(parts.getFirst(), THREE_OF_SEVEN.stream()
                .filter(order -> goesBack(it.w(), order.stream().map(it.requests()::get).toList())).toList()));
    }

    @Test
    void siblingTracesAgreeWithSetsOfAncestors() {
        Agreement.check(new SiblingTrace(), ConsistencyProblemsTest::checkByAncestry);
    }

    @Test
    void siblingRunsAgreeWithSetsOfAncestors() {
        Agreement.check(new SiblingRun(), (it, parts) -> assertOrders(parts.getFirst(),
                ORDERS_OF_SIX.stream().flatMap(order -> solvingPrefix(it, order).stream()).toList()));
    }

    @Test
    void spannerCommitsAgreeWithTryingEveryClock() {
        Agreement.check(new SpannerCommit(), ConsistencyProblemsTest::checkByTicking);
    }

    @Test
    void spannerReadsAgreeWithARealLeader() {
        Agreement.check(new SpannerRead(), ConsistencyProblemsTest::checkOnLeader);
    }

    private static List<List<Integer>> explanations(List<RegisterRead.Op> ops, boolean inRealTime) {
        return ORDERS_OF_SIX.stream().filter(order -> {
            int held = 0;
            for (int at = 0; at < order.size(); at++) {
                var op = ops.get(order.get(at));
                if (op.isWrite()) held = op.value();
                if (held != op.value()) return false;
                for (int index : order.subList(at, order.size())) {
                    var later = ops.get(index);
                    if (later.end() < op.start() && (inRealTime || later.client() == op.client())) return false;
                }
            }
            return true;
        }).toList();
    }

    private static void checkByCounting(QuorumState.Instance it, List<Part> parts) {
        var replies = new ArrayList<>(it.held().subList(0, it.n()));
        replies.remove(it.down());
        if (it.held().size() > it.n()) replies.add(it.held().get(it.n()));
        assertAnswer(replies.stream().sorted().skip(it.r() - 1).distinct().toList(), parts.get(0));
        assertNumber(parts.get(1), replies.stream().filter(version -> version < it.wanted()).count() + 1);
        int written = (1 << it.w()) - 1;
        int largestMiss = IntStream.range(0, 1 << it.n()).filter(read -> (read & written) == 0).map(Integer::bitCount).max().orElseThrow();
        assertNumber(parts.get(2), largestMiss + 1);
    }

    private boolean goesBack(int w, List<SloppyRun.Request> run) {
        return run.stream().map(SloppyRun.Request::isWrite).toList().equals(List.of(true, false, false))
                && replays.computeIfAbsent(List.of(w, run), _ -> replay(w, run).equals(List.of("acknowledged", "new", "old")));
    }

    /** The times leave room for the first read's repair, and end before the first handoff. */
    private static List<String> replay(int w, List<SloppyRun.Request> run) {
        int[] times = {0, 60, 170, 240};
        var results = new ArrayList<String>();
        var store = cluster(5, () -> new Server(3, 2, w)).with(1, () -> new Node<Object>() {
            @Override protected void start() {
                for (int at = 0; at < run.size(); at++) after(ms(times[at] + 1), run.get(at));
            }

            @Override protected void receive(NodeId from, Object message) {
                switch (message) {
                    case SloppyRun.Request request -> {
                        String key = keyStartingAt(members().subList(0, 5));
                        send(members().get(SERVERS.indexOf(request.servers().getFirst())),
                                request.isWrite() ? new Server.Put(1, key, "new", Seen.NONE) : new Server.Get(1, key));
                    }
                    case Server.GetOk found -> results.add(found.versions().isEmpty() ? "old" : "new");
                    case Server.PutOk _ -> results.add("acknowledged");
                    default -> throw new AssertionError(message);
                }
            }
        });
        for (int at = 0; at < run.size(); at++) {
            List<String> reached = run.get(at).servers();
            store = store.partition(ms(times[at]), ms(times[at + 1] - 1),
                    IntStream.range(0, 5).filter(server -> !reached.contains(SERVERS.get(server))).toArray());
        }
        store.latency(constant(ms(1))).withoutFields().run(ms(times[3])).orThrow();
        return results;
    }

    /** A key whose preference list is these servers, in this order. */
    private static String keyStartingAt(List<NodeId> servers) {
        return Stream.iterate("k", key -> key + "k").filter(key -> Server.ring(key, servers).equals(servers)).findFirst().orElseThrow();
    }

    /** Dynamo without vectors: the writes that each server knows of, and those on which each write builds. */
    private static final class Ancestry {
        final List<Set<Integer>> known = List.of(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        final List<Set<Integer>> includes = new ArrayList<>();
        final List<Integer> coordinators = new ArrayList<>();

        void take(SiblingStore.Step step) {
            Set<Integer> here = known.get(step.to());
            if (step instanceof SiblingStore.Send send) {
                here.addAll(known.get(send.from()));
            } else {
                here.add(includes.size());
                includes.add(Set.copyOf(here));
                coordinators.add(step.to());
            }
        }

        Stream<Integer> newest(int server) {
            Set<Integer> here = known.get(server);
            return here.stream().filter(write -> here.stream().filter(other -> includes.get(other).contains(write)).count() == 1);
        }

        List<Integer> counts(Set<Integer> writes) {
            List<Integer> through = writes.stream().map(coordinators::get).toList();
            return Stream.of(0, 1, 2).map(server -> Collections.frequency(through, server)).toList();
        }
    }

    private static void checkByAncestry(SiblingTrace.Instance it, List<Part> parts) {
        var store = new Ancestry();
        it.steps().forEach(store::take);
        store.take(new SiblingStore.Send(it.second(), it.first()));
        assertAnswer(store.newest(it.first()).map(write -> "v" + (write + 1)).toList(), parts.get(0));
        assertAnswer(store.counts(store.known.get(it.first())), parts.get(1));
    }

    private static Optional<List<Integer>> solvingPrefix(SiblingRun.Instance it, List<Integer> order) {
        var store = new Ancestry();
        for (int at = 0; at < order.size(); at++) {
            store.take(it.steps().get(order.get(at)));
            if (store.known.get(it.target()).size() < 3) continue;      // the goal includes all three writes
            var held = store.newest(it.target()).map(store.includes::get).map(store::counts).collect(Collectors.toSet());
            if (held.equals(growth(it))) return Optional.of(order.subList(0, at + 1));
        }
        return Optional.empty();
    }

    private static Set<List<Integer>> growth(SiblingRun.Instance it) {
        Seen start = it.start().clock();
        return it.goal().stream().map(goal -> Stream.of("A", "B", "C").map(server -> goal.of(server) - start.of(server)).toList())
                .collect(Collectors.toSet());
    }

    private static void checkByTicking(SpannerCommit.Instance it, List<Part> parts) {
        int width = 2 * it.epsilon();
        int s = firstFrom(it.earliest() + width, time -> it.prepared().stream().allMatch(vote -> vote <= time));
        assertNumber(parts.get(0), firstFrom(0, wait -> it.earliest() + wait >= s));
        int earliestAtReply = firstFrom(it.earliest(), earliest -> switch (it.shortcut()) {
            case MIDDLE -> earliest + width / 2 >= s;
            case LATEST -> earliest + width >= s;
            case HALF_WIDTH -> earliest - it.earliest() == width / 2;
            case WIDTH -> earliest - it.earliest() == width;
        });
        var stampsInD = new TreeSet<Integer>();
        for (int trueTime = earliestAtReply; trueTime <= earliestAtReply + width; trueTime++) {
            for (int earliest = 0; earliest <= s; earliest++) {
                for (int latest = earliest; latest <= s + width; latest++) {
                    if (earliest <= trueTime && trueTime <= latest) stampsInD.add(latest);
                }
            }
        }
        assertNumber(parts.get(1), stampsInD.first());
        assertTrue(stampsInD.first() < s);
        assertAnswer(List.of(readOnLeader(s, it.readAt()), readOnLeader(stampsInD.first(), it.readAt())), parts.get(2));
    }

    private static String readOnLeader(int stamp, int readAt) {
        var found = new ArrayList<String>();
        cluster(1, TrueTimeLeader::new).client("client", client -> {
            client.call(client.node(0), new GroupLeader.Prepare("T"), ms(500));
            client.tell(client.node(0), new GroupLeader.Committed("T", stamp * 1_000L));
            var reply = (GroupLeader.Found) client.call(client.node(0), new GroupLeader.ReadAt(readAt * 1_000L), ms(500));
            found.addAll(reply.transactions());
        }).latency(constant(micros(1))).withoutFields().run().orThrow();
        return found.isEmpty() ? "old" : "new";
    }

    /** Notes its safe time just before it learns the outcome of T, which writes 2. */
    private static final class Participant extends TrueTimeLeader {
        int safeTime;

        @Override protected void committed(String transaction, long stamp) {
            // Half a ms absorbs the microseconds that messages take.
            if (transaction.equals("2")) safeTime = firstFrom(0, time -> !isSafe(time * 1_000L + 500)) - 1;
            super.committed(transaction, stamp);
        }
    }

    private static void checkOnLeader(SpannerRead.Instance it, List<Part> parts) {
        // Commit wait lets a transaction end as soon as the true time passes its timestamp, which may be a fraction.
        int readAt = firstFrom(0, candidate -> IntStream.rangeClosed(it.earliest(), it.latest())
                .allMatch(trueTime -> IntStream.range(0, 10 * trueTime).allMatch(endedTenths -> endedTenths <= 10 * candidate)));
        var found = new ArrayList<String>();
        var run = cluster(1, Participant::new).client("coordinator", client -> {
            client.pause(ms(it.stamps().getFirst()));
            client.tell(client.node(0), new GroupLeader.Commit("1"));
            client.pause(ms(it.prepared() - it.stamps().getFirst()));
            client.tell(client.node(0), new GroupLeader.Prepare("2"));
            client.pause(ms(it.stamps().getLast() - it.prepared()));
            client.tell(client.node(0), new GroupLeader.Committed("2", it.stamps().get(1) * 1_000L));
            client.tell(client.node(0), new GroupLeader.Commit("3"));
        }).client("reader", client -> {
            var reply = (GroupLeader.Found) client.call(client.node(0), new GroupLeader.ReadAt(readAt * 1_000L), ms(500));
            found.addAll(reply.transactions());
        }).latency(constant(micros(1))).withoutFields().run().orThrow();
        assertNumber(parts.get(0), readAt);
        assertNumber(parts.get(1), ((Participant) run.node(0)).safeTime);
        assertAnswer(List.of(found.getLast()), parts.get(2));
    }

    private static int firstFrom(int start, Predicate<Integer> holds) {
        return Stream.iterate(start, time -> time + 1).filter(holds).findFirst().orElseThrow();
    }

    private static void assertOrders(Part part, List<List<Integer>> expected) {
        assertEquals(Set.copyOf(expected), Set.copyOf(((Ordering) part).solutions()));
    }

    private static void assertNumber(Part part, long expected) {
        assertAnswer(List.of(expected), part);
    }
}

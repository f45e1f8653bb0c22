package distsys.algo.gfs;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.explore;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Exploration;
import distsys.Run;
import distsys.model.Machine;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.explore.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The Google File System")
class GfsTest {

    private static final Machine PC = new Machine(2, 1, 2, ms(10), 37.5e6, 12.5e6);

    @Test @DisplayName("a chunk has gaps where nothing was written, and no more than 64 blocks")
    void chunk() {
        Chunk chunk = Chunk.EMPTY.with(1, new Data("a", 2));
        assertEquals("· a a", chunk.toString());
        assertEquals("· a b", chunk.with(2, new Data("b", 1)).toString());
        assertEquals(List.of("a"), chunk.from(2, 5));
        assertEquals(64, chunk.with(3, Data.padding(61)).length());
    }

    enum Region { DEFINED, UNDEFINED, INCONSISTENT }

    /** Three replicas, of which one fails to write once, or does not. */
    @Nested @DisplayName("table 1, in every order of events")
    class Table {

        Set<Region> found(boolean appends, int authors, int tries, Supplier<Replica> replica, Function<State<Node<?>>, Region> region) {
            Predicate<State<Node<?>>> ended = s -> IntStream.range(3, 3 + authors).mapToObj(i -> (Author) s.node(i))
                    .allMatch(author -> tries == 1 ? author.failed() : author.succeeded());
            Exploration<Node<?>> all = explore(3, replica).with(authors, () -> new Author(appends, tries));
            for (Region r : Region.values()) all = all.sometimes(r.name(), s -> ended.test(s) && region.apply(s) == r);
            assertTrue(all.isExhaustive(), all.text());
            var found = EnumSet.noneOf(Region.class);
            for (Region r : Region.values()) if (all.holds(r.name())) found.add(r);
            return found;
        }

        /** What readers find there, whichever replica they ask (§2.7.1). */
        static Region look(State<Node<?>> s, int offset, int blocks) {
            var seen = IntStream.range(0, 3).mapToObj(i -> s.onDisk(i, "chunk 0") instanceof Chunk chunk ? chunk.from(offset, blocks)
                    : List.<String>of()).distinct().toList();
            if (seen.size() > 1) return Region.INCONSISTENT;
            return seen.getFirst().stream().distinct().count() == 1 ? Region.DEFINED : Region.UNDEFINED;
        }

        @ParameterizedTest(name = "{0} clients, {1} attempts: {2}")
        @CsvSource({"1, 2, [DEFINED]", "2, 2, '[DEFINED, UNDEFINED]'", "1, 1, [INCONSISTENT]"})
        @DisplayName("what a write leaves behind")
        void writes(int authors, int tries, String regions) {
            assertEquals(regions, found(false, authors, tries, () -> new Replica(1), s -> look(s, 0, 2)).toString());
        }

        @ParameterizedTest(name = "{0} clients") @CsvSource({"1", "2"})
        @DisplayName("where an append succeeded the record is defined, and elsewhere there may be anything:")
        void appends(int authors) {
            Function<State<Node<?>>, Region> record = s -> look(s, ((Author) s.node(3)).offset(), 1);
            assertEquals("[DEFINED]", found(true, authors, 2, () -> new Replica(1), record).toString());
            assertTrue(found(true, authors, 2, () -> new Replica(1), s -> look(s, 0, 1)).contains(Region.INCONSISTENT));
        }

        @Test @DisplayName("a failed append leaves an inconsistent region")
        void failed() {
            assertEquals("[INCONSISTENT]", found(true, 1, 1, () -> new Replica(1), s -> look(s, 0, 1)).toString());
        }

        /** §3.1: "all replicas follow this order" is what it takes. */
        static final class Hasty extends Replica {
            Hasty() {
                super(0);
            }

            @Override protected boolean keepsOrder() {
                return false;
            }
        }

        @Test @DisplayName("secondaries that write in an order of their own end up with different files, and nobody is told")
        void ownOrder() {
            assertTrue(found(false, 2, 2, Hasty::new, s -> look(s, 0, 2)).contains(Region.INCONSISTENT));
            assertFalse(found(false, 2, 2, () -> new Replica(0), s -> look(s, 0, 2)).contains(Region.INCONSISTENT));
        }
    }

    /** Appends for ever, to one file. */
    static class Appender extends FileClient {
        int number;

        Appender() {
            super(8);
        }

        @Override protected void next() {
            append("log", new Data(id() + "-" + number++, 5));
        }
    }

    private static Cluster<Node<?>> servers(int n, Supplier<Master> master, Function<Integer, Map<Integer, Integer>> stock) {
        Cluster<Node<?>> all = cluster(1, master).with(0, Chunkserver::new);
        for (int i = 0; i < n; i++) {
            int server = i;
            all = all.with(1, () -> new Chunkserver(stock.apply(server)));
        }
        return all.machine(PC).machine(0, Machine.PLAIN).latency(constant(micros(200)));
    }

    @Test @DisplayName("has one primary for each chunk, also when the master cannot reach it and makes another one")
    void leases() {
        Run<Node<?>> run = servers(3, Master::new, i -> Map.of()).with(1, Appender::new).partition(seconds(10), seconds(75), 0)
                .always("one primary", nodes -> IntStream.range(0, 20).allMatch(chunk -> nodes.stream()
                        .filter(node -> node instanceof Chunkserver server && server.leads(chunk)).count() <= 1)).run(seconds(100));
        assertFalse(run.failed(), run.failure());
        long appended = ((Appender) run.node(4)).megabytes();
        assertTrue(appended > 100, "it goes on when the master is back: " + appended + " MB");
    }

    /** Wants a primary for the first chunk, and asks every second. */
    static final class Asker extends Node<Object> {
        private record Again() {}

        @Override protected void start() {
            after(seconds(1), new Again());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Again)) return;
            send(members().getFirst(), new Master.Find("log", 0, true));
            start();
        }
    }

    /** The master chooses n1 at 1 s. Later it hears nothing more from n1, so the next lease goes to n2. */
    @Nested @DisplayName("when the master replaces a primary")
    class Failover {

        private final Cluster<Node<?>> failover = servers(3, Master::new, _ -> Map.of()).with(1, Asker::new)
                .always("one primary", nodes -> primaries(nodes).size() <= 1);

        private static List<Integer> primaries(List<? extends Node<?>> nodes) {
            return IntStream.rangeClosed(1, 3).filter(i -> ((Chunkserver) nodes.get(i)).leads(0)).boxed().toList();
        }

        private static Fault silentFrom(Duration time) {
            return new Fault.Cut(time, seconds(1_000), List.of(1), List.of(0), true);
        }

        private static void endsWithSecondPrimary(Cluster<Node<?>> cluster) {
            Run<Node<?>> run = cluster.run(seconds(115));
            assertFalse(run.failed(), run.failure());
            assertEquals(List.of(2), primaries(run.nodes()));
        }

        @ParameterizedTest(name = "{0} is {1} s late")
        @CsvSource({"LeaseOffer, 20", "LeaseRequest, 20", "LeaseGrant, 20", "LeaseGrant, 59", "LeaseGrant, 80"})
        @DisplayName("there are never two, however late a message is:")
        void lateMessage(String type, int delay) {
            endsWithSecondPrimary(failover.fault(new Fault.Late(ms(0), seconds(30), type, seconds(delay))).fault(silentFrom(seconds(25))));
        }

        @Test @DisplayName("there are never two if everything that the master sends to the first is late")
        void slowLink() {
            var slow = new Fault.Lag(ms(0), seconds(50), List.of(0), List.of(1), seconds(20));
            endsWithSecondPrimary(failover.fault(slow).fault(silentFrom(seconds(25))));
        }

        @Test @DisplayName("there are never two if the first restarts before its grant arrives")
        void restart() {
            endsWithSecondPrimary(failover.fault(new Fault.Late(ms(0), seconds(30), "LeaseGrant", seconds(20)))
                    .crash(1, seconds(5), seconds(15)).fault(silentFrom(seconds(25))));
        }

        @Test @DisplayName("a server that never answers the offer is passed over")
        void unansweredOffer() {
            endsWithSecondPrimary(failover.fault(silentFrom(ms(500))));
        }
    }

    @Test @DisplayName("fills up chunks with padding where a record does not fit (§3.3)")
    void padding() {
        Run<Node<?>> run = servers(3, Master::new, i -> Map.of()).with(1, Appender::new).run(seconds(40));
        for (int i = 1; i <= 3; i++) {
            Chunk first = ((Chunkserver) run.node(i)).chunk(0);
            assertEquals(64, first.length());
            assertEquals(List.of("n4-11", Chunk.GAP, Chunk.GAP, Chunk.GAP, Chunk.GAP), first.from(59, 5));
        }
    }

    @Test @DisplayName("copies also what was being written when a chunkserver died, and nothing that still changes")
    void copiesFresh() {
        Run<Node<?>> run = servers(5, () -> new Master(2), i -> Map.of()).with(1, () -> new Appender() {
            @Override protected void next() {
                if (number < 30) super.next();
            }
        }).crash(1, seconds(15)).run(seconds(200));                          // the last lease has to run out first
        assertFalse(run.failed(), run.failure());
        assertEquals(150, ((Appender) run.node(6)).megabytes());
        assertEquals(0, ((Master) run.node(0)).below(3));
        for (int chunk = 0; chunk < 3; chunk++) {
            int number = chunk;
            var live = run.nodes().subList(2, 6).stream().map(node -> ((Chunkserver) node).chunk(number))
                    .filter(replica -> replica.length() > 0).toList();
            assertEquals(3, live.size());
            assertEquals(1, live.stream().distinct().count(), live::toString);
        }
    }

    /** Two servers have 20 chunks each and crash; of the last two the third replica is all that is left. */
    private static double[] restored(Supplier<Master> master) {
        var stock = new ArrayList<Map<Integer, Integer>>();
        for (int i = 0; i < 12; i++) stock.add(new TreeMap<>());
        for (int chunk = 0; chunk < 40; chunk++) {
            Set<Integer> on = chunk < 38 ? Set.of(chunk % 2, 2 + chunk % 5, 7 + chunk % 5) : Set.of(0, 1, 2 + chunk % 10);
            for (int i : on) stock.get(i).put(chunk, 20);
        }
        Run<Node<?>> run = servers(12, master, stock::get).crash(1, seconds(5)).crash(2, seconds(5))
                .probe("alone", seconds(1), nodes -> ((Master) nodes.getFirst()).below(2))
                .probe("few", seconds(1), nodes -> ((Master) nodes.getFirst()).below(3)).run(seconds(100));
        return new double[] {last(run, "alone"), last(run, "few")};
    }

    /** The last second at which this was not 0. */
    private static double last(Run<?> run, String probe) {
        var series = run.series(probe);
        return IntStream.range(0, series.times().length).filter(i -> series.values()[i] > 0).mapToDouble(i -> series.times()[i] / 1e9).max()
                .orElseThrow();
    }

    @Test @DisplayName("copies what was lost, at 6.25 MB/s a copy, and first what has one replica left (§4.3)")
    void recovers() {
        double[] urgent = restored(() -> new Master(4)), any = restored(() -> new Master(4) {
            @Override protected int urgency(int copies) {
                return 0;
            }
        });
        assertTrue(urgent[0] + 15 < any[0], urgent[0] + " s and " + any[0] + " s");
        assertEquals(any[1], urgent[1], 15, "all of it takes as long");
        // 42 copies of 20 MB, four at a time
        assertEquals(42 / 4.0 * 3.2, urgent[1] - urgent[0] + 3.2, 5);
    }
}

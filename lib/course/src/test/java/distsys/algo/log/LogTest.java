package distsys.algo.log;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.Cluster;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A log and those who read it")
class LogTest {

    @Test @DisplayName("§3.1: a message's offset is the place of its first byte, and the next one's is its end")
    void offsets() {
        var log = new Log();
        assertEquals(List.of(), log.read(0, 1_000));
        for (int bytes : new int[] {200, 350, 120}) log.append(bytes, "a");
        assertEquals(List.of(0L, 200L, 550L), log.read(0, 1_000).stream().map(Entry::offset).toList());
        assertEquals(670, log.end());
        assertThrows(IllegalArgumentException.class, () -> log.append(0, "nothing"));
    }

    @ParameterizedTest(name = "from {0}, {1} bytes: {2}")
    @DisplayName("is read from an offset on, as many whole messages as fit, and one at least")
    @CsvSource({"0,1000,3", "0,550,2", "0,549,1", "0,1,1", "200,1000,2", "201,1000,1", "670,1000,0"})
    void reads(long from, long bytes, int messages) {
        var log = new Log();
        for (int each : new int[] {200, 350, 120}) log.append(each, "a");
        assertEquals(messages, log.read(from, bytes).size());
    }

    @ParameterizedTest(name = "{0} partitions, {1} members: {2}")
    @DisplayName("§3.2, algorithm 1: neighbouring partitions go to one member, and the shares differ by one at most")
    @CsvSource({"4,1,0000", "4,2,0011", "4,3,0012", "4,4,0123", "5,2,00011", "2,3,01", "6,4,001223"})
    void shares(int partitions, int members, String owners) {
        var shares = new StringBuilder();
        for (int p = 0; p < partitions; p++) shares.append(Broker.share(p, partitions, members));
        assertEquals(owners, shares.toString());
    }

    @ParameterizedTest(name = "{0} messages: {1} µs")
    @DisplayName("a request costs 18 µs, and 2 µs for each message in it")
    @CsvSource({"1,20", "10,38", "50,118"})
    void costs(int messages, int micros) {
        assertEquals(micros(micros), Producer.cost(messages));
    }

    private static Cluster<Node<?>> group(boolean commitsFirst) {
        return cluster(1, () -> new Broker(4)).with(1, () -> new Producer(10, 400, 4))
                .with(3, () -> new BatchConsumer(ms(1), 2_000, commitsFirst)).latency(constant(micros(100)));
    }

    private static String count(Cluster<Node<?>> group) {
        List<String> done = group.run(Duration.ofSeconds(2)).orThrow().trace().ofKind(Kind.LOG)
                .stream().map(event -> LogLine.of(event).text())
                .filter(line -> line.startsWith("did "))
                .map(line -> line.split(" ", 3)[2]).toList();
        var distinct = new TreeSet<>(done);
        return done.size() + " done, " + distinct.size() + " of 400";
    }

    @Test @DisplayName("§3.2: each message is done once, also if a consumer comes later")
    void rebalances() {
        assertEquals("400 done, 400 of 400", count(group(false)));
        assertEquals("400 done, 400 of 400", count(group(false).fault(new Fault.Join(ms(33), 4))));
        assertEquals("400 done, 400 of 400", count(group(true).fault(new Fault.Join(ms(33), 4))));
    }

    @Test @DisplayName("§3.3: after a crash what was not committed is done again, and is lost if it was committed first")
    void crashes() {
        for (Duration back : new Duration[] {null, ms(60), ms(500)}) {
            var crash = new Fault.Crash(ms(35).plus(micros(500)), back, 4);
            assertEquals("404 done, 400 of 400", count(group(false).fault(crash)));
            assertEquals("394 done, 394 of 400", count(group(true).fault(crash)));
        }
    }
}

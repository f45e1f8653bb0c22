package distsys.run.sim;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;

import distsys.Cluster;
import distsys.model.Disk;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.MessageName;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Seeded clusters in which a few faults of any kinds overlap. */
final class MixedFaults {

    static final Duration END = ms(400);

    /** Its draws, its clock and its disk all show in its messages and fields. */
    static final class Gambler extends Node<Gambler.Msg> {
        sealed interface Msg {}
        record Tick() implements Msg {}
        record Ping(int n) implements Msg {}
        record Pong(int n) implements Msg {}

        int sum;

        @Override protected void start() {
            sum = disk().read("sum", 0);
            after(ms(10), new Tick());
        }

        @Override protected void receive(NodeId from, Msg message) {
            switch (message) {
                case Tick _ -> {
                    send(anyPeer(), new Ping(sum));
                    after(ms(10 + random().nextInt(20)), new Tick());
                }
                case Ping(int n) -> {
                    sum = (sum + n + random().nextInt(1_000)) % 10_000;
                    save();
                    send(from, new Pong(sum));
                }
                case Pong(int n) -> log(n + " and " + random().nextInt(1_000));
            }
        }

        private void save() {
            try {
                disk().write("sum", sum);
                if (sum % 2 == 0) disk().sync();
            } catch (Disk.Full _) {
                log("full");
            }
        }
    }

    private MixedFaults() {}

    static Cluster<Gambler> of(long seed) {
        var random = new Random(seed * 0x9E3779B97F4A7C15L);
        Cluster<Gambler> cluster = cluster(3, Gambler::new).seed(seed).events(20_000)
                .loss(random.nextInt(3) == 0 ? 0.1 : 0)
                .duplication(random.nextInt(3) == 0 ? 0.2 : 0)
                .faults(Stream.generate(() -> fault(random)).limit(1 + random.nextInt(6)).toList());
        return random.nextInt(4) == 0 ? cluster.fifo() : cluster;
    }

    /** Times are multiples of 10 ms, so that faults often begin and end together. */
    private static Fault fault(Random random) {
        Duration at = ms(10 * random.nextInt(25));
        Duration until = at.plus(ms(10 + 10 * random.nextInt(20)));
        Duration by = ms(1 + random.nextInt(40));
        int node = random.nextInt(3);
        int other = (node + 1 + random.nextInt(2)) % 3;
        List<Integer> from = List.of(node);
        List<Integer> to = List.of(other);
        var ping = new MessageName("Ping", node, other, 1 + random.nextInt(3));
        List<Fault> kinds = List.of(
                new Fault.Partition(at, until, from),
                new Fault.Cut(at, until, from, to, random.nextBoolean()),
                new Fault.Clog(at, until, from, to),
                new Fault.Drop(at, until, from, to, "Ping"),
                new Fault.Hold(at, until, from, to, null),
                new Fault.HoldFirst(at, until, from, to, "Ping"),
                new Fault.Repeat(at, until, from, to, null),
                new Fault.LateTimers(at, until, from),
                new Fault.Weather(at, until, 0.2, 0.3, by),
                new Fault.Crash(at, until, node),
                new Fault.CrashInside(at, until, node, random.nextInt(3)),
                new Fault.Join(at, node),
                new Fault.Pause(at, until, node),
                new Fault.Slow(at, until, node, by),
                new Fault.Straggler(at, until, node, 3),
                new Fault.Lag(at, until, from, to, by),
                new Fault.Late(at, until, "Pong", by),
                new Fault.TornWrites(at, until, node),
                new Fault.LostMessage(Duration.ZERO, random.nextInt(60)),
                new Fault.LoseOne(ping),
                new Fault.DelayOne(ping, by),
                new Fault.DuplicateOne(ping, by),
                new Fault.CrashAtSend(ping, random.nextBoolean(), by),
                new Fault.BitRot(at, node),
                new Fault.MisdirectedWrites(at, until, node),
                new Fault.DiskFull(at, until, node),
                new Fault.DiskSlow(at, until, node, by),
                new Fault.ClockJump(at, node, random.nextBoolean() ? by : by.negated()),
                new Fault.ClockDrift(at, node, 0.1),
                new Fault.ClockStrobe(at, until, node, by, ms(30)),
                new Fault.Byzantine(at, until, node, Fault.Lie.values()[random.nextInt(5)]));
        return kinds.get(random.nextInt(kinds.size()));
    }
}

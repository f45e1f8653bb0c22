package distsys.run.sim;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.explore;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.Run;
import distsys.model.Machine;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Sized;
import distsys.model.Work;
import distsys.run.Fault;
import distsys.run.Use;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A machine with a size")
class MachinesTest {

    record Arrives() {}
    record Served(int number, Duration asked) {}

    /** Requests come by chance, and each takes the processor for a time that is drawn, or always the same. */
    static final class Counter extends Node<Object> {
        static final Duration SERVICE = micros(1_000);
        final double load;
        final boolean drawn;
        int number, served;
        long waited;

        Counter(double load, boolean drawn) {
            this.load = load;
            this.drawn = drawn;
        }

        @Override protected void start() {
            after(random().exponential(micros(Math.round(1_000 / load))), new Arrives());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Served(_, Duration asked)) {
                served++;
                waited += now().minus(asked).toNanos();
                return;
            }
            after(Work.compute(drawn ? random().exponential(SERVICE) : SERVICE), new Served(number++, now()));
            start();
        }
    }

    /** Mean time from asking to the end, in service times; M/M/1: 1/(1-ρ), M/D/1: 1 + ρ/(2(1-ρ)) (Pollaczek and Khinchin). */
    @Tag("slow")
    @ParameterizedTest(name = "load {0}, drawn {1}: {2} service times")
    @CsvSource({"0.5, true, 2", "0.8, true, 5", "0.5, false, 1.5", "0.8, false, 3"})
    @DisplayName("lets work wait as queueing theory says:")
    void queues(double load, boolean drawn, double expected) {
        Counter counter = cluster(1, () -> new Counter(load, drawn)).events(Depth.of(600_000, 3_000_000)).keeping(1).run().node(0);
        assertEquals(expected, (double) counter.waited / counter.served / Counter.SERVICE.toNanos(), 0.02 * expected);
    }

    /** So many customers go from the processor to the disk and back, for ever. */
    static final class Closed extends Node<Object> {
        static final Duration COMPUTES = ms(1), READS = ms(2);              // on average
        record Computed(int customer) {}
        record Read(int customer) {}

        int rounds;
        Duration last;

        @Override protected void start() {
            for (int customer = 0; customer < 5; customer++) receive(id(), new Read(customer));
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Computed(int customer)) {
                after(Work.stream(Math.round(random().exponential(READS).toNanos() * Work.RATE / 1e9)), new Read(customer));
            } else if (msg instanceof Read(int customer)) {
                after(Work.compute(random().exponential(COMPUTES)), new Computed(customer));
                rounds++;
                last = now();
            }
        }
    }

    @Test @Tag("slow") @DisplayName("serves a closed network as fast as mean value analysis says (Reiser and Lavenberg 1980)")
    void closed() {
        double[] demand = {Closed.COMPUTES.toNanos(), Closed.READS.toNanos()}, waiting = new double[2];
        double rate = 0;
        for (int customers = 1; customers <= 5; customers++) {
            double[] stays = {demand[0] * (1 + waiting[0]), demand[1] * (1 + waiting[1])};
            rate = customers / (stays[0] + stays[1]);
            for (int i = 0; i < 2; i++) waiting[i] = rate * stays[i];
        }
        Run<Closed> run = cluster(1, Closed::new).events(500_000).run();
        assertEquals(rate, (double) run.node(0).rounds / run.node(0).last.toNanos(), 0.02 * rate);
    }

    record Data(long bytes) implements Sized {}

    /** Sends a megabyte to the last node, as often as it is told. */
    static final class Sender extends Node<Object> {
        final List<Duration> got = new ArrayList<>();

        @Override protected void start() {
            NodeId last = members().getLast();
            if (!id().equals(last)) send(last, new Data(1_000_000));
        }

        @Override protected void receive(NodeId from, Object msg) {
            got.add(now());
        }
    }

    @Test @DisplayName("sends and receives at the pace of its card, and what shares a link shares its pace")
    void cards() {
        var card = Machine.PLAIN.withCard(10e6);
        var one = cluster(2, Sender::new).machine(card).latency(constant(ms(5))).run();
        assertEquals(List.of(ms(105)), one.node(1).got, "100 ms on both cards at once, 5 ms between them");
        var three = cluster(4, Sender::new).machine(card).latency(constant(ms(5))).run();
        assertEquals(List.of(ms(105), ms(205), ms(305)), three.node(3).got, "the receiver's card takes one after the other");
        var shared = cluster(2, Sender::new).uplink(1e6, 0).latency(constant(ms(5))).run();
        assertEquals(List.of(ms(1_005)), shared.node(1).got);
    }

    /** Reads two chunks and computes on both. */
    static final class Reader extends Node<Object> {
        record Loaded(int chunk) {}
        record Sorted(int chunk) {}

        final List<String> done = new ArrayList<>();

        @Override protected void start() {
            for (int chunk = 0; chunk < 2; chunk++) after(Work.disk(100_000_000), new Loaded(chunk));
        }

        @Override protected void receive(NodeId from, Object msg) {
            done.add(msg.toString());
            if (msg instanceof Loaded(int chunk)) after(Work.compute(seconds(2)), new Sorted(chunk));
        }
    }

    @Test @DisplayName("does one thing at a time with each disk and core, and is slower for a while if a fault says so")
    void parts() {
        assertEquals(List.of(1_010L, 2_020L, 3_010L, 5_010L), ends(cluster(1, Reader::new).run()));
        var two = new Machine(2, 1, 2, Work.SEEK, Work.RATE, 0);
        assertEquals(List.of(1_010L, 1_010L, 3_010L, 3_010L), ends(cluster(1, Reader::new).machine(two).run()));
        var slow = new Fault.Straggler(ms(1_005), ms(2_000), 0, 3);
        assertEquals(List.of(1_010L, 4_040L, 7_010L, 9_010L), ends(cluster(1, Reader::new).fault(slow).run()));
        assertEquals(List.of(500L, 500L), ends(cluster(1, Reader::new).crash(0, ms(500)).run()), "a crash ends all work");
        assertEquals(List.of(), cluster(1, Reader::new).crash(0, ms(500)).run().node(0).done);
    }

    @Test @DisplayName("refuses a negative seek time, and names it as the cause")
    void negativeSeek() {
        var refusal = assertThrows(IllegalArgumentException.class, () -> Machine.PLAIN.withDisks(1, Duration.ofMillis(-5), Work.RATE));
        assertEquals("a disk's seek time cannot be negative, but was -5.0 ms", refusal.getMessage());
    }

    private static List<Long> ends(Run<?> run) {
        return run.uses().stream().map(Use::ends).map(ends -> ends / 1_000_000).sorted().toList();
    }

    /** Asks for three works of 10 ms at once, and gives one up after 5 ms. */
    static final class Fickle extends Node<Object> {
        record Done(int number) {}
        record GiveUp() {}

        final int gives;
        final List<String> done = new ArrayList<>();

        Fickle(int gives) {
            this.gives = gives;
        }

        @Override protected void start() {
            for (int i = 0; i < 3; i++) after(Work.compute(ms(10)), new Done(i));
            after(ms(5), new GiveUp());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Done(int number)) done.add(number + " at " + now().toMillis());
            else cancel(new Done(gives));
        }
    }

    @ParameterizedTest(name = "{0} cores, work {1} is given up: {2}")
    @DisplayName("has room for what comes next when work is cancelled, begun or not")
    @CsvSource(delimiter = ';', value = {"1;0;[1 at 15, 2 at 25];0–5 5–15 15–25", "1;1;[0 at 10, 2 at 20];0–10 5–5 10–20",
            "1;2;[0 at 10, 1 at 20];0–10 10–20 5–5", "2;0;[1 at 10, 2 at 15];0–5 0–10 5–15",
            "2;2;[0 at 10, 1 at 10];0–10 0–10 5–5"})
    void cancelled(int cores, int gives, String done, String uses) {
        var run = cluster(1, () -> new Fickle(gives)).machine(Machine.cores(cores)).run();
        assertEquals(done, run.node(0).done.toString());
        assertEquals(uses, String.join(" ", run.uses().stream().map(u -> u.begins() / 1_000_000 + "–" + u.ends() / 1_000_000).toList()));
    }

    @Test @DisplayName("is in the explorer an order of ends, one for each part, and nothing else")
    void explored() {
        var all = explore(1, Reader::new).always("in order", s -> {
            List<String> done = s.nodes().getFirst().done;
            return done.indexOf("Loaded[chunk=1]") != 0 && done.indexOf("Sorted[chunk=1]") != 1;
        }).sometimes("sorted before the second is loaded", s -> s.nodes().getFirst().done.indexOf("Sorted[chunk=0]") == 1);
        assertTrue(all.toString().contains("exhaustive"), all.toString());
        assertTrue(all.toString().contains("always “in order” holds") && all.toString().contains("loaded” holds"), all.toString());
    }

    @Test @DisplayName("tells who waits for two works that end alike")
    void alike() {
        class Twice extends Node<String> {
            @Override protected void start() {
                after(Work.disk(1), "done");
                after(Work.disk(1), "done");
            }

            @Override protected void receive(NodeId from, String msg) {}
        }
        var run = cluster(1, Twice::new).run();
        assertTrue(run.failure().contains("waits already for something that ends in \"done\""), run.failure());
    }
}

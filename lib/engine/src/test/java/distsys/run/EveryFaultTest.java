package distsys.run;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.model.Disk;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Every kind of fault does what it says, on every engine, or is refused in a sentence")
class EveryFaultTest {

    /** Shows whatever can go wrong: it sends, sets timers, works, writes, and logs what it reads. */
    public static class Witness extends Node<Witness.Msg> {
        public sealed interface Msg {}
        public record Tick() implements Msg {}
        public record Done() implements Msg {}
        public record Ping(int n) implements Msg {}

        private static final String WORD = "abcdefghijklmnop";
        private int ticks;

        @Override protected void start() {
            for (int i = 0; i < 8; i++) log("kept " + disk().read("late" + i, WORD));
            disk().write("word", WORD);
            disk().sync();
            after(ms(5), new Tick());
            after(Work.compute(ms(5)), new Done());
        }

        @Override protected void receive(NodeId from, Msg msg) {
            if (!(msg instanceof Tick)) return;
            log("read " + disk().read("word", "nothing"));
            if (id().index() == 0) send(members().get(1), new Ping(ticks++));
            try {
                for (int i = 0; i < 8; i++) disk().write("late" + i, WORD.toUpperCase());
            } catch (Disk.Full full) {
                log("full");
            }
            after(ms(5), new Tick());
        }
    }

    private static final Duration NOW = Duration.ZERO, SOON = ms(300), LATER = ms(600), LONG = Duration.ofHours(1);
    private static final Predicate<Trace> DROPS = t -> !t.keptOfKind(Kind.DROP).isEmpty();
    private static final Predicate<Trace> CRASHES = t -> !t.keptOfKind(Kind.CRASH).isEmpty();
    private static final Predicate<Trace> NO_PINGS = t -> t.keptOfKind(Kind.DELIVER).isEmpty() && !t.keptOfKind(Kind.SEND).isEmpty();
    /** By the clock of node 0 it is later than the run takes: 10 s and more. */
    private static final Predicate<Trace> WRONG_CLOCK = t -> logs(t)
            .anyMatch(e -> e.payload().matches("LogLine\\(clock=\\d{2,}(\\.\\d+)? s.*"));

    private static final MessageName FIRST_PING = new MessageName("Ping", 0, 1, 1);

    /** A plan whose first fault is to be seen in the trace. */
    private record Case(Predicate<Trace> seen, Fault... plan) {}

    private static Map<Class<?>, Case> cases() {
        var cases = new LinkedHashMap<Class<?>, Case>();
        for (Case each : List.of(
                new Case(DROPS, new Fault.Partition(NOW, null, List.of(0))),
                new Case(DROPS, new Fault.Cut(NOW, null, List.of(0), List.of(1), true)),
                new Case(NO_PINGS, new Fault.Clog(NOW, LONG, List.of(0), List.of(1))),
                new Case(DROPS, new Fault.Drop(NOW, null, List.of(0), List.of(1), "Ping")),
                new Case(NO_PINGS, new Fault.Hold(NOW, LONG, List.of(0), List.of(1), null)),
                new Case(t -> t.keptOfKind(Kind.DELIVER).stream().anyMatch(e -> e.time() - t.event(e.cause()).time() > SOON.toNanos() / 2),
                        new Fault.HoldFirst(NOW, LATER, List.of(0), List.of(1), "Ping")),
                new Case(t -> t.keptOfKind(Kind.DELIVER).size() > t.keptOfKind(Kind.SEND).size(),
                        new Fault.Repeat(NOW, SOON, List.of(0), List.of(1), "Ping")),
                new Case(t -> fires(t, 0).findAny().isEmpty(), new Fault.LateTimers(NOW, LONG, List.of(0))),
                new Case(DROPS, new Fault.Weather(NOW, null, 1, 0, ms(0))),
                new Case(CRASHES, new Fault.Crash(SOON, LATER, 0)),
                new Case(t -> t.keptOfKind(Kind.CRASH).getFirst().payload().startsWith("before sending Ping"),
                        new Fault.CrashInside(SOON, null, 0, 2)),
                new Case(t -> t.events().stream().filter(e -> e.kind() == Kind.START).anyMatch(e -> e.time() >= SOON.toNanos()),
                        new Fault.Join(SOON, 1)),
                new Case(t -> fires(t, 0).noneMatch(e -> e.time() > LATER.toNanos()), new Fault.Pause(SOON, LONG, 0)),
                new Case(NO_PINGS, new Fault.Slow(NOW, null, 0, LONG)),
                new Case(t -> fires(t, 0).noneMatch(e -> e.type().equals("Done")), new Fault.Straggler(NOW, null, 0, 1e6)),
                new Case(NO_PINGS, new Fault.Lag(NOW, null, List.of(0), List.of(1), LONG)),
                new Case(NO_PINGS, new Fault.Late(NOW, null, "Ping", LONG)),
                new Case(t -> logs(t).anyMatch(e -> e.payload().matches(".*kept [A-P]{1,15}\"?\\)")),
                        new Fault.TornWrites(NOW, null, 0), new Fault.Crash(SOON, LATER, 0)),
                new Case(DROPS, new Fault.LostMessage(NOW, sent())),
                new Case(DROPS, new Fault.LoseOne(FIRST_PING)),
                new Case(t -> t.keptOfKind(Kind.DELIVER).getFirst().payload().equals("Ping(n=1)"), new Fault.DelayOne(FIRST_PING, LONG)),
                new Case(t -> t.keptOfKind(Kind.DELIVER).get(1).payload().equals("Ping(n=0)"), new Fault.DuplicateOne(FIRST_PING, ms(1))),
                new Case(CRASHES, new Fault.CrashAtSend(FIRST_PING, true, null)),
                new Case(t -> wrongWord(t), new Fault.BitRot(SOON, 0)),
                new Case(t -> wrongWord(t), new Fault.MisdirectedWrites(SOON, null, 0)),
                new Case(t -> logs(t).anyMatch(e -> e.payload().contains("full")), new Fault.DiskFull(SOON, null, 0)),
                new Case(t -> fires(t, 0).findAny().isEmpty(), new Fault.DiskSlow(NOW, null, 0, LONG), new Fault.Crash(ms(1), ms(2), 0)),
                new Case(WRONG_CLOCK, new Fault.ClockJump(SOON, 0, LONG)),
                new Case(WRONG_CLOCK, new Fault.ClockDrift(SOON, 0, 1e4)),
                new Case(WRONG_CLOCK, new Fault.ClockStrobe(SOON, LONG, 0, LONG, LONG)),
                new Case(t -> t.keptOfKind(Kind.SEND).isEmpty(), new Fault.Byzantine(NOW, null, 0, Fault.Lie.SILENT)))) {
            cases.put(each.plan[0].getClass(), each);
        }
        return cases;
    }

    private static Cluster<Witness> witnesses() {
        return cluster(2, Witness::new).latency(constant(ms(1))).events(10_000);     // a racing clock would fire a million timers
    }

    private static long sent() {
        return witnesses().run(LATER).trace().keptOfKind(Kind.SEND).getFirst().seq();
    }

    private static Stream<Event> logs(Trace t) {
        return t.keptOfKind(Kind.LOG).stream().filter(e -> e.node().index() == 0);
    }

    private static Stream<Event> fires(Trace t, int node) {
        return t.keptOfKind(Kind.FIRE).stream().filter(e -> e.node().index() == node);
    }

    private static boolean wrongWord(Trace t) {
        return logs(t).anyMatch(e -> e.payload().contains("read ") && !e.payload().contains("read " + Witness.WORD + "\""));
    }

    @Test @DisplayName("there is a case for each kind")
    void all() {
        assertEquals(Arrays.stream(Fault.class.getPermittedSubclasses()).map(Class::getSimpleName).sorted().toList(),
                cases().keySet().stream().map(Class::getSimpleName).sorted().toList());
    }

    @Test @DisplayName("in the simulator, and not without it")
    void simulated() {
        Trace plain = witnesses().run(seconds(1)).trace();
        cases().forEach((kind, each) -> {
            assertTrue(each.seen.test(witnesses().fault(each.plan).run(seconds(1)).trace()), kind.getSimpleName());
            if (kind != Fault.CrashInside.class) assertFalse(each.seen.test(plain), kind.getSimpleName() + " is seen without it");
        });
    }

    @Test @Tag("slow") @DisplayName("in live runs, which refuse those that pick out a message")
    void live() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {                  // they mostly wait
            var runs = cases().values().stream().map(each -> (Callable<String>) () -> {
                Fault fault = each.plan[0];
                if (fault.refusal(Fault.Engine.LIVE) != null) {
                    assertThrows(IllegalArgumentException.class, () -> witnesses().fault(each.plan).live(ms(1)));
                    return fault.getClass().getSimpleName();
                }
                assertTrue(each.seen.test(witnesses().fault(each.plan).live(seconds(3)).trace()), fault.getClass().getSimpleName());
                return "";
            }).toList();
            var refused = new StringBuilder();
            for (var run : threads.invokeAll(runs)) refused.append(run.get());
            assertEquals("DropHoldHoldFirstRepeatLateTimersLostMessageLoseOneDelayOneDuplicateOneCrashAtSend", refused.toString());
        }
    }

    @Test @DisplayName("in processes, which refuse those of clocks and work as well")
    void processes() {
        var refused = cases().values().stream().map(each -> each.plan[0]).filter(f -> f.refusal(Fault.Engine.PROCESSES) != null).toList();
        assertEquals(List.of("Drop", "Hold", "HoldFirst", "Repeat", "LateTimers", "Straggler", "LostMessage", "LoseOne", "DelayOne",
                "DuplicateOne", "CrashAtSend", "ClockJump", "ClockDrift", "ClockStrobe"),
                refused.stream().map(f -> f.getClass().getSimpleName()).toList());
        for (Fault fault : refused) {
            var why = assertThrows(IllegalArgumentException.class, () -> witnesses().fault(fault).liveInProcesses(ms(1)));
            assertNotNull(why.getMessage());
            assertTrue(why.getMessage().startsWith(fault.refusal(Fault.Engine.PROCESSES)), why.getMessage());
        }
    }
}

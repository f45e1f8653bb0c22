package distsys.laws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.algo.swim.Belief;
import distsys.algo.swim.Formulas;
import distsys.algo.swim.Options;
import distsys.algo.swim.Swim;
import distsys.model.Keyed;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.run.sim.Simulation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("SWIM")
class SwimLawsTest {

    /** As in the formulas: everybody picks at random, and whoever does not answer is dead at once. */
    private static final Options BASIC = Options.PAPER.withRoundRobin(false).withSuspicion(0);

    private static <N extends Swim> Outcome<N> run(long seed, int n, Supplier<N> member, double loss, int seconds, Fault... faults) {
        Settings settings = Settings.DEFAULT.withSeed(seed).withLatency(Distribution.constant(Duration.ofMillis(1))).withLoss(loss)
                .withFaults(List.of(faults)).withUntil(Duration.ofSeconds(seconds)).withEvents(Long.MAX_VALUE).withKeep(0, false);
        List<NodeId> ids = IntStream.range(0, n).mapToObj(NodeId::of).toList();
        return new Simulation<N>(settings, ids, Collections.nCopies(n, member), Supervision.none()).run();
    }

    @Nested @DisplayName("notices a crash")
    class Detection {

        /** A member that notes when it first held somebody for dead. */
        static final class Watch extends Swim {
            private Duration noticed;

            Watch(Options options) {
                super(options);
            }

            @Override protected void left(NodeId who) {
                if (noticed == null) noticed = now();
            }
        }

        /** Periods, which are seconds here, from n0's crash until the first of the others holds it for dead. */
        private static double detection(long seed, int n, Options options, long crashMillis) {
            var crash = new Fault.Crash(Duration.ofMillis(crashMillis), null, 0);
            return run(seed, n, () -> new Watch(options), 0, 14, crash).nodes().stream().filter(Objects::nonNull).map(w -> w.noticed)
                    .filter(Objects::nonNull)
                    .mapToLong(Duration::toMillis).min().orElseThrow() / 1e3 - crashMillis / 1e3;
        }

        @Tag("slow")
        @ParameterizedTest(name = "n = {0}")
        @DisplayName("1.53 periods later in a cluster of 10, 1.57 in one of 50, never more than 1.58 on average, if all ping just "
                + "after it (§3.1)")
        @MethodSource("sizes")
        void together(int n) {
            Sample.of(2_000, seed -> detection(seed, n, BASIC.withTogether(true), 1_999)).assertIs("periods, n = " + n,
                    Formulas.firstDetection(n), 0.002);
        }

        @Tag("slow")
        @ParameterizedTest(name = "n = {0}")
        @DisplayName("two periods later if each pings in its own time: almost one until somebody asks, and that one’s whole period")
        @MethodSource("sizes")
        void apart(int n) {
            double others = n - 1, missed = StrictMath.pow(1 - 1 / others, others);          // that nobody asks in a whole period
            double untilAsked = others / n * (1 - StrictMath.pow(1 - 1 / others, n)) / (1 - missed);
            Sample.of(2_000, seed -> detection(seed, n, BASIC, 2_000 + Keyed.stream(seed, 7, n).nextInt(1_000)))
                    .assertIs("periods, n = " + n, untilAsked + 1, 0.002);
        }

        static Stream<Integer> sizes() {
            return Stream.of(10, 50, 200).limit(Depth.of(2, 3));
        }
    }

    @ParameterizedTest(name = "{0} members")
    @DisplayName("costs each member two messages a period, a ping and an answer, however many there are")
    @ValueSource(ints = {10, 100, 1_000, 10_000})
    void load(int n) {
        long sent = run(1, n, Swim::new, 0, 10).sent();
        assertEquals(2, sent / 10.0 / n, 0.001 * 2 + 2.0 / n);
    }

    /** A member that counts unanswered pings, and holds nobody for anything but alive. */
    static final class Counting extends Swim {
        private int alarms;

        Counting(Options options) {
            super(options);
        }

        @Override protected Belief accusation(Belief known) {
            alarms++;
            return known;
        }
    }

    @ParameterizedTest(name = "loss {0}, {1} helpers")
    @DisplayName("suspects a healthy member as often as the formula says: with 10 % loss 19 % without helpers, 0.77 % with three (§3.1)")
    @CsvSource({"0.1,0", "0.1,1", "0.1,3", "0.02,0"})
    void falseAlarms(double loss, int helpers) {
        int members = 100, periods = Sample.atDepth(2_000);
        long alarms = run(1, members, () -> new Counting(Options.PAPER.withHelpers(helpers)), loss, periods).nodes().stream()
                .mapToLong(m -> m.alarms).sum();
        Sample.shares(alarms, (long) members * periods).assertIs("false alarms a ping", Formulas.falseAlarm(loss, helpers), 0.0002);
    }

    /** What one slow member does to 29 healthy ones in five minutes. */
    static final class Victim extends Swim {
        private int accused, dead;

        Victim(Options options) {
            super(options);
        }

        @Override protected Belief accusation(Belief known) {
            accused++;
            return super.accusation(known);
        }

        @Override protected void left(NodeId who) {
            if (who.index() != 0) dead++;
        }

        static Outcome<Victim> slow(Options options, int seconds) {
            var slow = new Fault.Slow(Duration.ofSeconds(10), null, 0, Duration.ofSeconds(seconds));
            return run(1, 30, () -> new Victim(options), 0, 300, slow);
        }

        /** How often anybody held a healthy member for dead. */
        static int deaths(Outcome<Victim> run) {
            return run.nodes().stream().mapToInt(v -> v.dead).sum();
        }
    }

    @Nested @DisplayName("with one member whose messages take longer than a period, which therefore accuses all others")
    class Slow {

        private static final Options PAPER = Options.PAPER.withHelpers(3);

        @Test @DisplayName("buries the healthy by the thousand, if there is no suspicion; with suspicion one or none")
        void suspicion() {
            assertTrue(Victim.deaths(Victim.slow(PAPER.withSuspicion(0), 1)) > 5_000);
            assertTrue(Victim.deaths(Victim.slow(PAPER, 1)) <= 1);
        }

        @Test @DisplayName("is rid of its accusations with Lifeguard: a member that hears no answers doubts itself, and asks less")
        void lifeguard() {
            assertTrue(Victim.slow(PAPER, 1).nodes().getFirst().accused > 250);
            assertTrue(Victim.slow(Options.LIFEGUARD, 1).nodes().getFirst().accused < 10);
        }

        @Test
        @DisplayName("lets the slow one alone hold all others for dead, if it is slower still; with Lifeguard’s longer time for "
                + "suspects not even that")
        void alone() {
            assertTrue(Victim.deaths(Victim.slow(PAPER, 8)) > 100);
            assertEquals(0, Victim.deaths(Victim.slow(Options.LIFEGUARD, 8)));
        }
    }
}

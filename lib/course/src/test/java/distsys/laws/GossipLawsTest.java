package distsys.laws;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.algo.gossip.Exchange;
import distsys.algo.gossip.PushSum;
import distsys.algo.gossip.Residue;
import distsys.algo.gossip.Rounds;
import distsys.algo.gossip.Rumour;
import distsys.algo.gossip.Rumour.Interest;
import distsys.laws.EpidemicLawsTest.Demers.Runs;
import distsys.model.Keyed;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Gossip other than by push")
class GossipLawsTest {

    private static Sample rounds(Exchange how, int n, int trials) {
        return Sample.of(trials, seed -> Rounds.untilAllKnow(how, n, Keyed.stream(seed, 0x9055, n)));
    }

    @Nested @DisplayName("that never stops")
    class ForEver {

        @ParameterizedTest(name = "n = {0}") @DisplayName("by pull reaches all in as many rounds as the exact chain says")
        @CsvSource({"3,10000", "100,4000", "1000,4000"})
        void pull(int n, int trials) {
            rounds(Exchange.PULL, n, trials).assertIs("pull, n = " + n, exactPull(n), 0);
        }

        /** The expected number of rounds: of those who do not know it, each asks one who does with the same probability. */
        private static double exactPull(int n) {
            double[] left = new double[n + 1];
            for (int known = n - 1; known >= 1; known--) {
                int asking = n - known;
                double p = known / (n - 1.0), chance = StrictMath.pow(1 - p, asking), none = chance, rounds = 1;
                for (int heard = 1; heard <= asking && p < 1; heard++) {
                    chance *= (asking - heard + 1.0) / heard * p / (1 - p);
                    rounds += chance * left[known + heard];
                }
                left[known] = rounds / (1 - none);
            }
            return left[1];
        }

        @Tag("slow")
        @ParameterizedTest(name = "{0}") @DisplayName("takes what the law says and up to 1.2 rounds more: from 100 to 10,000 nodes")
        @CsvSource({"PUSH, 1.1", "PULL, 1", "PUSH_PULL, 0.1"})
        void law(Exchange how, double constant) {
            for (int n : List.of(100, 1_000, 10_000)) {
                rounds(how, n, 1_000).assertIs(how + ", n = " + n, Rounds.law(how, n) + constant, 0.1);
            }
            rounds(how, 1_000, 1_000).assertIsNot(how + ", n = 1000", Rounds.law(how, 10_000) + constant, 0.1);
        }

        @Tag("slow")
        @ParameterizedTest(name = "{0}") @DisplayName("takes as many rounds as nodes with messages as it does as a function: n = 1,000")
        @CsvSource({"PULL", "PUSH_PULL"})
        void nodes(Exchange how) {
            Sample function = rounds(how, 1_000, 4_000);
            Sample.of(60, seed -> {
                var nodes = Nodes.<Rumour>afterwards(seed, 1_000, () -> new Rumour(how), Duration.ofSeconds(28));
                assertEquals(0, Rumour.residue(nodes), "seed " + seed + " needs more than 27 rounds");
                return Rumour.lastCycle(nodes);
            }).assertIs(how + " as nodes, n = 1000", function.mean(), function.margin());
        }
    }

    @Nested @DisplayName("that loses interest, n = 1,000")
    class Interests {

        /**
         * The paper prints one or two digits, so each figure is known to half a unit of its last. Its k = 5 is left out: it has s = 0.008,
         * where both the equation and we have 0.007.
         */
        @Tag("slow")
        @ParameterizedTest(name = "k = {0}: s = {1}, m = {3}, t_last = {5}")
        @DisplayName("blindly and by coin leaves what Demers' table 2 says, in the time it says")
        @CsvSource({"1, 0.96,  0.005,  0.04, 0.005, 38, 0.5",
                    "2, 0.20,  0.005,  1.6,  0.05,  33, 0.5",
                    "3, 0.060, 0.0005, 2.8,  0.05,  32, 0.5"})
        void table2(int k, double s, double sHalf, double m, double mHalf, double tLast, double tHalf) {
            Runs runs = Runs.of(90, () -> new Rumour().until(Interest.BLIND_COIN, k));
            runs.s().assertIs("blind, k = " + k + ": s", s, sHalf);
            runs.m().assertIs("blind, k = " + k + ": m", m, mHalf);
            runs.tLast().assertIs("blind, k = " + k + ": t_last", tLast, tHalf);
            // A chain of 1,000 nodes that breaks off at the first who knows it already is no case for an equation of shares.
            if (k > 1) runs.s().assertIs("blind, k = " + k + ": s by the equation", Residue.ofBlindCoin(k), 0.02 * Residue.ofBlindCoin(k));
        }

        @Test @DisplayName("leaves more if it is blind: after 2 contacts, whatever came of them, 0.20 and not 0.037")
        void blind() {
            Sample blind = Runs.of(40, () -> new Rumour().until(Interest.BLIND_COUNTER, 2)).s();
            blind.assertIs("blind, counter, k = 2: s", 0.20, 0.01);
            blind.assertIsNot("blind, counter, k = 2: s", 0.037, 0.0005);
        }

        /** Measured here: they say that a change of the program is none of the protocol. That they are below e^-m is section 1.4. */
        @ParameterizedTest(name = "{0}, k = {1}: s = {2}, m = {4}")
        @DisplayName("leaves less than e^-m by pull, half at k = 1 and a twentieth at k = 2, and is done in 10 cycles by both")
        @Tag("slow")
        @CsvSource({"PULL, 1, 0.0323, 0.0005, 2.70, 17.6",
                    "PULL, 2, 0.00055, 0.00005, 4.49, 15.4",
                    "PUSH_PULL, 1, 0.0129, 0.0005, 3.67, 9.8"})
        void pull(Exchange how, int k, double s, double sSlack, double m, double tLast) {
            Runs runs = Runs.of(30, () -> new Rumour(how).until(Interest.COUNTER, k));
            runs.s().assertIs(how + ", k = " + k + ": s", s, sSlack);
            runs.m().assertIs(how + ", k = " + k + ": m", m, 0.01);
            runs.tLast().assertIs(how + ", k = " + k + ": t_last", tLast, 0.1);
            runs.s().assertIsNot(how + ", k = " + k + ": s against e^-m", Residue.after(runs.m().mean()), 0);
        }
    }

    @Nested @DisplayName("that adds up: push-sum")
    class Sums {

        /** Σ (s − a·w)²: 0 when every node's s/w is the average a. Kempe, Dobra and Gehrke's potential, for one sum. */
        private static double potential(List<PushSum> nodes, double average) {
            return nodes.stream().mapToDouble(n -> n.sum() - average * n.weight()).map(x -> x * x).sum();
        }

        /**
         * What a round leaves of the potential on average. Written out, with x = s − a·w, whose sum is 0: half of the squares stay; a half
         * that is sent meets another node's kept half, or another sent one, and these products sum to less than nothing.
         */
        private static double left(int n) {
            return 0.5 - 0.5 / (n - 1) - 0.25 * (n - 2) / ((n - 1.0) * (n - 1));
        }

        @ParameterizedTest(name = "n = {0}, {1} rounds")
        @DisplayName("loses a little more than half of its squared error in each round, so it falls exponentially")
        @CsvSource({"10,1,10000", "10,8,10000", "100,10,2000"})
        void falls(int n, int rounds, int trials) {
            double average = (n - 1) / 2.0, before = 0;
            for (int i = 0; i < n; i++) before += (i - average) * (i - average);
            double start = before;
            Sample.of(trials, seed -> {
                Duration end = Duration.ofMillis(1_000L * rounds + 500);
                var nodes = Nodes.<PushSum>afterwards(seed, n, () -> new PushSum(id -> id.index()), end);
                return potential(nodes, average) / start / StrictMath.pow(left(n), rounds);
            }).assertIs("push-sum, n = " + n + ": squared error after " + rounds + " rounds, against the law", 1, 0);
        }
    }
}

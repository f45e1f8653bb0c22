package distsys.laws;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.uniform;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Count;
import distsys.Sweep;
import distsys.algo.snapshot.Bank;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A snapshot of a bank by markers (Chandy and Lamport 1985)")
class SnapshotLawsTest {

    private static final int BALANCE = 100;

    private static Cluster<Bank> branches(int n) {
        return cluster(n, () -> new Bank(BALANCE, 20)).latency(uniform(ms(1), ms(40)));
    }

    @Nested @DisplayName("of four branches, on 1,000 seeds with FIFO channels")
    class Fifo {

        private final Sweep<Bank> sweep = branches(4).fifo().seeds(1, 1_000)
                .measure("complete", run -> Bank.isComplete(run.nodes()) ? 1 : 0)
                .measure("total", run -> Bank.total(run.nodes()))
                .measure("balances", run -> Bank.balances(run.nodes()))
                .measure("markers", run -> run.sent("Marker"));

        private boolean always(String measure, double value) {
            return Arrays.stream(sweep.values(measure)).allMatch(v -> v == value);
        }

        @Test @DisplayName("comes to an end (section 3), shows all the money, balances and transfers under way, and takes n(n − 1) = 12 markers, each time")
        void invariant() {
            assertTrue(always("complete", 1));
            assertTrue(always("total", 4 * BALANCE));
            assertTrue(always("markers", 12));
            // Wrong on purpose: a picture without its channels. Something was under way on most seeds.
            var missing = new Count("balances alone do not show all the money", Arrays.stream(sweep.values("balances")).filter(v -> v != 4 * BALANCE).count(), 1_000);
            System.out.println(missing);
            assertTrue(missing.low() > 0.5, missing::text);
        }
    }

    @Test @DisplayName("takes n(n − 1) markers, one a channel")
    void markers() {
        for (int n = 2; n <= 7; n++) assertEquals(n * (n - 1), branches(n).fifo().run().sent("Marker"));
    }

    @Test @DisplayName("without FIFO channels loses or invents money on some seeds; the least of them is 1")
    void withoutFifo() {
        var sweep = branches(4).seeds(1, 1_000).measure("total", run -> Bank.total(run.nodes()));
        double[] totals = sweep.values("total");
        var wrong = new Count("without FIFO, a wrong total", Arrays.stream(totals).filter(v -> v != 4 * BALANCE).count(), totals.length);
        System.out.println(wrong);
        assertTrue(wrong.hits() > 0);
        int at = IntStream.range(0, totals.length).filter(i -> totals[i] != 4 * BALANCE).findFirst().orElseThrow();
        var first = branches(4).seed(1 + at).run();
        System.out.println("the first is seed " + first.seed() + ": " + Bank.total(first.nodes()) + " of " + 4 * BALANCE);
        assertEquals(1, first.seed());
        assertTrue(Bank.isComplete(first.nodes()), "it ends all the same: it is not late, it is wrong");
        assertEquals(first.sent(), first.delivered(), "the bank lost nothing, only its picture is wrong");
    }
}

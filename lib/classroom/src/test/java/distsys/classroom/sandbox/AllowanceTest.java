package distsys.classroom.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.classroom.week.Week;
import distsys.classroom.week.Week.Setting;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A submission's allowance")
class AllowanceTest {

    private static final Duration HOUR = Duration.ofHours(1);

    @Test @DisplayName("when the heap is full, the submission with the largest run is ended, not the one with the most runs")
    void heap() {
        try (var large = new Allowance(HOUR, () -> false); var steady = new Allowance(HOUR, () -> true)) {
            large.received(10_000_000);
            for (int run = 0; run < 400; run++) {
                steady.beginTrial();
                steady.received(100_000);
            }
            assertEquals("", steady.spent());
            assertEquals(Allowance.Cause.MACHINE, large.cause(), "the heap's size must cost no points");
        }
    }

    @Test @DisplayName("limits all runs of one seed together, however large the heap is")
    void eachSeed() {
        try (var allowance = new Allowance(HOUR, () -> false)) {
            for (int run = 0; run < 5; run++) {
                assertEquals("", allowance.spent());
                allowance.beginRun();
                allowance.received(50_000_000);
            }
            assertEquals("sent, logged or wrote more than 200 MB on one seed", allowance.spent());
            assertEquals(Allowance.Cause.BYTES, allowance.cause());
        }
    }

    @Test @DisplayName("limits each run, not the trial that it is a part of")
    void eachRun() {
        try (var allowance = new Allowance(HOUR, () -> false)) {
            allowance.received(40_000_000);
            allowance.beginRun();
            allowance.received(40_000_000);
            assertEquals("", allowance.spent());
            allowance.received(40_000_000);
            assertEquals("sent, logged or wrote more than 64 MB in one run", allowance.spent());
        }
    }

    @Test @DisplayName("cannot be zero seconds, which an instructor might take for no limit")
    void zero() {
        var refused = assertThrows(IllegalArgumentException.class, () -> new Week().set(Setting.BUDGET, "0"));
        assertTrue(refused.getMessage().contains("at least 1 second"), refused::getMessage);
    }
}

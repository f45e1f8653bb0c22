package distsys.classroom.marks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.classroom.marks.Entry.Attempt;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("One student's marks")
class MarksTest {

    private static final Instant DUE = Instant.parse("2026-12-01T12:00:00Z");

    private static Instant day(int days) {
        return DUE.plus(days, ChronoUnit.DAYS);
    }

    private static Attempt attempt(int points, int daysLate) {
        return new Attempt(new Score.Points(points), HandInTime.at(day(daysLate)));
    }

    private static Entry entry(String id, Instant due, Attempt... attempts) {
        return new Entry(id, 10, due, List.of(attempts), OptionalDouble.empty());
    }

    private static Mark total(LatePolicy policy, List<Entry> entries) {
        return Marks.of(entries, policy, Optional.empty()).total();
    }

    @ParameterizedTest(name = "{0} hours late: {1} days")
    @CsvSource({"-1, 0", "0, 0", "1, 1", "24, 1", "25, 2", "72, 3"})
    void countADayThatHasBegun(int hours, int days) {
        assertEquals(days, LatePolicy.daysLate(DUE, DUE.plus(hours, ChronoUnit.HOURS)));
    }

    @Test void giveTheFreeDaysToTheEarliestDeadlineIfThatCostsNothing() {
        Marks marks = Marks.of(List.of(entry("later", day(9), attempt(10, 12)),
                entry("first", DUE, attempt(8, 1))), new LatePolicy(10, 2), Optional.empty());
        assertEquals(Map.of("first", new Mark.Earned(8, 0, 8, 1, 1),
                "later", new Mark.Earned(8, 0, 10, 3, 1)), marks.byExercise());
    }

    @Test void areNotLowerForADraftThatCameOnTime() {
        assertEquals(new Mark.Total(10), total(new LatePolicy(25, 3),
                List.of(entry("a", DUE, attempt(3, 0), attempt(10, 3)))));
    }

    @Test void waitOnlyForWhatCouldChangeThem() {
        var policy = new LatePolicy(10, 0);
        var damaged = new Attempt(new Score.Unknown(Reason.UNREAD), HandInTime.ANY);
        var pdf = new Attempt(new Score.NotCode(), HandInTime.ANY);
        var waiting = new Mark.Waiting(Reason.UNREAD);
        assertEquals(waiting, total(policy, List.of(entry("a", DUE, attempt(9, 0), damaged))));
        assertEquals(waiting, total(policy, List.of(entry("a", DUE, attempt(0, 0), pdf))));
        assertEquals(new Mark.Total(10),
                total(policy, List.of(entry("a", DUE, attempt(10, 0), damaged))));
        assertEquals(new Mark.Total(9),
                total(policy, List.of(entry("a", DUE, attempt(9, 0), pdf))));
    }

    static IntStream seeds() {
        return IntStream.range(0, Depth.of(4, 100));
    }

    private static List<Entry> random(Random random) {
        return IntStream.range(0, 1 + random.nextInt(3)).mapToObj(i -> entry("e" + i,
                day(random.nextInt(3)), Stream.generate(() -> randomAttempt(random))
                        .limit(1 + random.nextInt(3)).toArray(Attempt[]::new))).toList();
    }

    private static Attempt randomAttempt(Random random) {
        return attempt(random.nextInt(11), random.nextInt(7));
    }

    private static List<Entry> with(List<Entry> entries, Attempt more) {
        var changed = new ArrayList<>(entries);
        Entry first = changed.getFirst();
        changed.set(0, entry(first.exercise(), first.due(),
                Stream.concat(first.attempts().stream(), Stream.of(more)).toArray(Attempt[]::new)));
        return changed;
    }

    /** Tries every attempt with every number of free days. */
    private static double best(List<Entry> entries, int percent, int free) {
        if (entries.isEmpty()) return 0;
        double best = 0;
        for (Attempt attempt : entries.getFirst().attempts()) {
            long late = Math.max(0,
                    ChronoUnit.DAYS.between(entries.getFirst().due(), attempt.time().latest()));
            for (int days = 0; days <= free; days++) {
                double worth = ((Score.Points) attempt.score()).value()
                        - Math.max(0, late - days) * percent / 10.0;
                best = Math.max(best, Math.max(0, worth)
                        + best(entries.subList(1, entries.size()), percent, free - days));
            }
        }
        return best;
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds")
    void areTheBestPossibleAndNeverFallWithOneMoreAttempt(int seed) {
        var random = new Random(seed);
        for (int i = 0; i < 100; i++) {
            var policy = new LatePolicy(5 * random.nextInt(21), random.nextInt(5));
            List<Entry> entries = random(random), more = with(entries, randomAttempt(random));
            double before = ((Mark.Total) total(policy, entries)).points();
            assertEquals(best(entries, policy.percent(), policy.freeDays()), before, 1e-9);
            assertTrue(((Mark.Total) total(policy, more)).points() >= before, more::toString);
        }
    }

    @ParameterizedTest(name = "seed {0}") @MethodSource("seeds")
    void areGivenForARoughTimeOnlyIfEveryExactOneAgrees(int seed) {
        var random = new Random(seed);
        for (int i = 0; i < 100; i++) {
            var policy = new LatePolicy(5 * random.nextInt(21), random.nextInt(5));
            List<Entry> entries = random(random);
            int points = random.nextInt(11), from = random.nextInt(4);
            int to = from + random.nextInt(3);
            Mark rough = total(policy, with(entries, new Attempt(new Score.Points(points),
                    HandInTime.between(day(from), day(to)))));
            if (from < to && rough.equals(new Mark.Waiting(Reason.UNTIMED))) continue;
            for (int late = from; late <= to; late++) {
                assertEquals(total(policy, with(entries, attempt(points, late))), rough);
            }
        }
    }
}

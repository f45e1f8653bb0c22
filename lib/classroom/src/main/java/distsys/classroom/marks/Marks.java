package distsys.classroom.marks;

import distsys.classroom.marks.Entry.Attempt;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * One student's marks for a week.
 *
 * @param total a {@link Mark.Total}, or else {@link Mark.Waiting}
 */
public record Marks(SortedMap<String, Mark> byExercise, Mark total) {

    /**
     * Chooses the attempts and spends the free days so that the total is as high as it can be.
     * Where that leaves a choice, the earliest deadline gets the days.
     *
     * @param absence why the entries may not be all of this student's work; then there is a total
     *                only if each has a mark by hand, and never for a reopened submission
     */
    public static Marks of(List<Entry> entries, LatePolicy policy, Optional<Reason> absence) {
        var marks = new TreeMap<String, Mark>();
        var offers = new ArrayList<Offers>();
        for (Entry entry : entries.stream().sorted(Comparator.comparing(Entry::due)).toList()) {
            if (entry.byHand().isPresent()) {
                marks.put(entry.exercise(), new Mark.ByHand(entry.byHand().getAsDouble()));
            } else if (entry.attempts().isEmpty()) {
                marks.put(entry.exercise(), new Mark.Skipped());
            } else {
                offers.add(new Offers(entry, policy));
            }
        }
        var plans = new Plans(offers, new HashMap<>());
        for (int i = 0, left = policy.freeDays(); i < offers.size(); i++) {
            int days = plans.best(i, left).days();
            marks.put(offers.get(i).entry.exercise(), offers.get(i).mark(days));
            left -= days;
        }
        return new Marks(marks, total(marks.values(), absence));
    }

    private static Mark total(Collection<Mark> marks, Optional<Reason> absence) {
        var reasons = new TreeSet<Reason>();
        double sum = 0;
        for (Mark mark : marks) {
            if (mark instanceof Mark.Given given) sum += given.points();
            if (mark instanceof Mark.Waiting(Reason reason)) reasons.add(reason);
        }
        boolean isSettled = !marks.isEmpty()
                && marks.stream().allMatch(Mark.ByHand.class::isInstance);
        absence.filter(reason -> !isSettled || reason == Reason.REOPENED).ifPresent(reasons::add);
        if (reasons.isEmpty() && marks.stream().allMatch(Mark.Skipped.class::isInstance)) {
            reasons.add(Reason.OTHER_WORK);
        }
        return reasons.isEmpty() ? new Mark.Total(Math.round(sum * 100) / 100.0)
                : new Mark.Waiting(reasons.first());
    }

    /** @param worth of this entry and all later ones, in hundredths, if this one gets the days */
    private record Plan(int days, long worth) {}

    /** A knapsack, solved by dynamic programming. */
    private record Plans(List<Offers> offers, Map<List<Integer>, Plan> known) {

        Plan best(int index, int left) {
            if (index == offers.size()) return new Plan(0, 0);
            Plan best = known.get(List.of(index, left));
            if (best != null) return best;
            for (var offer : offers.get(index).byDays.headMap(left, true).entrySet()) {
                long worth = offer.getValue() + best(index + 1, left - offer.getKey()).worth();
                if (best == null || worth >= best.worth()) best = new Plan(offer.getKey(), worth);
            }
            known.put(List.of(index, left), best);
            return best;
        }
    }

    /** What one entry is worth with each number of free days. */
    private static final class Offers {

        /** Has only the numbers of days that are better than one day less, and 0. */
        final NavigableMap<Integer, Long> byDays = new TreeMap<>();
        final Entry entry;

        private final LatePolicy policy;
        /** Those of the attempts that could be worth more than the entry surely is. */
        private final SortedSet<Reason> doubts = new TreeSet<>();

        Offers(Entry entry, LatePolicy policy) {
            this.entry = entry;
            this.policy = policy;
            List<Attempt> attempts = entry.attempts();
            boolean hasPoints = attempts.stream().anyMatch(attempt -> earned(attempt) > 0);
            int latest = attempts.stream().mapToInt(a -> late(a.time().latest())).max().orElse(0);
            for (int days = 0; days <= Math.min(latest, policy.freeDays()); days++) {
                int counted = counted(days);
                long sure = counted < 0 ? -1 : surely(attempts.get(counted), days);
                if (days == 0 || sure > byDays.lastEntry().getValue()) byDays.put(days, sure);
                for (Attempt attempt : attempts) {
                    if (attempt.score() instanceof Score.NotCode && hasPoints) continue;
                    if (atBest(attempt, days) > sure) doubts.add(doubt(attempt));
                }
            }
        }

        Mark mark(int days) {
            if (!doubts.isEmpty()) return new Mark.Waiting(doubts.first());
            int index = counted(days);
            Attempt attempt = entry.attempts().get(index);
            int late = late(attempt.time().earliest());
            return new Mark.Earned(surely(attempt, days) / 100.0, index, earned(attempt), late,
                    Math.min(late, days));
        }

        /** The index of the best attempt with points, and of equal ones the earliest; or -1. */
        private int counted(int days) {
            List<Attempt> attempts = entry.attempts();
            return IntStream.range(0, attempts.size()).boxed()
                    .filter(i -> attempts.get(i).score() instanceof Score.Points)
                    .min(Comparator.comparingLong((Integer i) -> -surely(attempts.get(i), days))
                            .thenComparing(i -> attempts.get(i).time().latest()))
                    .orElse(-1);
        }

        private long surely(Attempt attempt, int days) {
            return policy.worth(earned(attempt), entry.outOf(), late(attempt.time().latest()),
                    days);
        }

        private long atBest(Attempt attempt, int days) {
            double most = attempt.score() instanceof Score.Points(double p) ? p : entry.outOf();
            return policy.worth(most, entry.outOf(), late(attempt.time().earliest()), days);
        }

        private int late(Instant at) {
            return LatePolicy.daysLate(entry.due(), at);
        }

        private static double earned(Attempt attempt) {
            return attempt.score() instanceof Score.Points(double points) ? points : 0;
        }

        private static Reason doubt(Attempt attempt) {
            return switch (attempt.score()) {
                case Score.Points _ -> Reason.UNTIMED;
                case Score.Unknown(Reason reason) -> reason;
                case Score.NotCode _ -> Reason.UNREAD;
            };
        }
    }
}

package distsys.exercise.store;

import distsys.algo.store.Asked;
import distsys.judge.grade.Ranges;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Stores on every scale of time, with several clients, whose quadrant depends on a single request or a few nanoseconds. */
final class CloseCalls {

    /** So many that one unanswered request is less than a thousandth of those during the cut. */
    private static final int MANY = 1_100;
    /** More milliseconds than an int holds. */
    private static final Duration LONGEST = Duration.ofDays(40);
    private static final Duration MILLISECOND = Duration.ofMillis(1);

    private CloseCalls() {}

    static Watched of(Trial<?> trial, long purpose) {
        return of(trial.ranges(), trial.draws(purpose), trial.length());
    }

    /** Long lists, and an average that is a fraction of a nanosecond less than far. */
    static List<Watched> rare(Trial<?> trial) {
        var all = new ArrayList<Watched>();
        Duration far = Duration.ofMillis(100);
        all.add(new Watched(Duration.ofSeconds(5), Duration.ofSeconds(6), far, List.of(asked(0, 1, far), asked(0, 2, far),
                asked(0, 7, far.minusNanos(1)))));
        Duration cut = Duration.ofSeconds(MANY / 2), healed = cut.plusSeconds(MANY).minus(MILLISECOND);
        // The one request that decides comes first, in the middle or last, in its part of the run.
        for (int odd : List.of(0, MANY / 2 - 1, MANY / 2, MANY, 3 * MANY / 2 - 1, 2 * MANY - 1)) {
            var requests = new ArrayList<Asked>();
            for (int i = 0; i < 2 * MANY; i++) {
                boolean isIn = i >= MANY / 2 && i < 3 * MANY / 2;
                requests.add(asked(i % 70, i, i != odd ? far.minus(MILLISECOND) : isIn ? null : far.plus(MILLISECOND.multipliedBy(MANY))));
            }
            all.add(new Watched(cut, healed, far, requests));
        }
        all.add(of(trial.ranges(), trial.draws(5), MANY));
        return all;
    }

    private static Asked asked(int client, int second, Duration took) {
        return new Asked(NodeId.of(client), true, Duration.ofSeconds(second), took);
    }

    private static Watched of(Ranges ranges, Draws draws, int count) {
        Duration cut = ranges.between("cut", Duration.ZERO, LONGEST), lasts = ranges.between("lasts", MILLISECOND, LONGEST);
        if (cut.isPositive()) cut = cut.plus(upTo(MILLISECOND, draws));
        Duration healed = cut.plus(lasts), slowest = ranges.between("slowest", MILLISECOND, Duration.ofMinutes(2));
        var all = new ArrayList<Asked>();
        all.add(request(healed.plusNanos(1), slowest, draws));
        for (int i = 1; i < count; i++) {
            Duration at = switch (draws.nextInt(6)) {
                case 0 -> upTo(cut, draws);
                case 1 -> cut.plus(upTo(lasts, draws));
                case 2 -> healed.plusNanos(1).plus(upTo(lasts, draws));
                case 3 -> cut.isZero() ? cut : cut.minusNanos(1);
                case 4 -> draws.chance(0.5) ? cut : healed.minusNanos(1);
                default -> null;
            };
            // Two requests may be equal in every way, and both count.
            if (at == null) all.add(draws.pick(all));
            else all.add(request(at, draws.chance(0.1) ? Duration.ZERO : upTo(slowest, draws), draws));
        }
        if (draws.chance(0.5)) all.add(request(draws.pick(List.of(cut, healed.minusNanos(1), cut.plus(upTo(lasts, draws)))), null, draws));
        if (cut.isPositive() && draws.chance(0.5)) all.add(request(cut.minusNanos(1), null, draws));
        all.sort(Comparator.comparing(Asked::at));
        // More than a nanosecond from the mean, so that an answer may calculate with doubles.
        Duration far = new Watched(cut, healed, slowest, all).mean().plusNanos(draws.chance(0.5) ? 3 : -2);
        return new Watched(cut, healed, far, all);
    }

    private static Asked request(Duration at, Duration took, Draws draws) {
        return new Asked(NodeId.of(3 + draws.nextInt(3)), draws.chance(0.5), at, took);
    }

    /** Less than {@code most}, unless that is zero. */
    private static Duration upTo(Duration most, Draws draws) {
        return most.isZero() ? most : Duration.ofNanos(Math.floorMod(draws.nextLong(), most.toNanos()));
    }
}

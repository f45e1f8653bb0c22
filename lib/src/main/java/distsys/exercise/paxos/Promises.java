package distsys.exercise.paxos;

import distsys.algo.paxos.Lease;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a master hears of its replicas' promises, by its own clock in nanoseconds, and what it can know from that. */
final class Promises {

    /** A promise lasts at least this long after the master has asked for it: the replica's clock may be fast, and the master's slow. */
    static final long SURE = (long) (Lease.TERM.toNanos() * (1 - Lease.DRIFT) / (1 + Lease.DRIFT));
    /** So much earlier a lease may end than it must. */
    static final Duration CAREFUL = Duration.ofMillis(100);
    /** What different ways to calculate {@link #SURE} can differ by. */
    private static final long ROUNDING = 2_000_000;
    private static final long TERM = Lease.TERM.toNanos(), DAY = 86_400_000_000_000L;

    /** Something that the master hears (a replica and a number), does (a number) or is asked (neither). */
    private record Happening(long at, int number, int replica) {}

    /**
     * A moment at which the master was asked whether its lease holds.
     *
     * @param bound  how many replicas are guaranteed to be bound by their promise, the master included
     * @param latest how much longer a majority is bound for certain by its answers to one question; negative if there is none
     * @param told   what had happened until then
     */
    record Moment(boolean holds, int bound, Duration latest, String now, String told) {}

    private final int replicas;
    private final Lease lease;
    private final Map<Integer, Long> asked = new TreeMap<>();
    private final Map<Integer, TreeSet<Integer>> granted = new TreeMap<>();
    private final List<String> told = new ArrayList<>();

    private Promises(int replicas, Lease lease) {
        this.replicas = replicas;
        this.lease = lease;
    }

    static List<Moment> of(Trial<Lease> trial) {
        return trial.once("moments", () -> {
            var promises = new Promises(trial.size(), trial.make(trial.size()));
            var moments = new ArrayList<Moment>();
            for (Happening h : happenings(trial.size(), trial.length(), trial.draws(1))) {
                if (h.number() == 0) moments.add(promises.question(h.at()));
                else promises.hear(h);
            }
            return moments;
        });
    }

    private static List<Happening> happenings(int replicas, int questions, Keyed draws) {
        var happenings = new ArrayList<Happening>();
        long at = switch (draws.nextInt(8)) {
            case 0 -> 30 * DAY;                                             // more milliseconds than an int can hold
            case 1 -> (long) (draws.nextDouble() * DAY);
            default -> 0;
        };
        happenings.add(new Happening(at, 0, 0));
        for (int number = 1; number <= questions; number++) {
            at += part(draws, 0.2, 1.4);
            happenings.add(new Happening(at, number, 0));
            double late = draws.nextInt(4) == 0 ? 1.5 : 0.3;
            for (int replica = 1; replica < replicas; replica++) {
                if (draws.nextInt(4) == 0) continue;                        // lost
                long back = at + 1 + part(draws, 0, late);
                happenings.add(new Happening(back, number, replica));
                if (draws.nextInt(4) == 0) happenings.add(new Happening(back + 1 + part(draws, 0, 0.1), number, replica));
            }
            for (int i = 0; i < 4; i++) happenings.add(new Happening(at + part(draws, 0, 1.3), 0, 0));
            for (int i = 0; i < 3; i++) happenings.add(new Happening(at + part(draws, 0.94, 1.01), 0, 0));
        }
        happenings.sort(Comparator.comparing(Happening::at));
        return happenings;
    }

    /** A share of a term between these two. */
    private static long part(Keyed draws, double least, double most) {
        return (long) ((least + (most - least) * draws.nextDouble()) * TERM);
    }

    private void hear(Happening h) {
        Duration now = Duration.ofNanos(h.at());
        if (h.replica() == 0) {
            told.add("\n" + time(h.at()) + ": the master asks, number " + h.number());
            asked.put(h.number(), h.at());
            lease.asked(h.number(), now);
        } else {
            told.add("\n" + time(h.at()) + ": replica " + h.replica() + " has promised, number " + h.number());
            granted.computeIfAbsent(h.number(), _ -> new TreeSet<>()).add(h.replica());
            lease.granted(h.number(), h.replica(), now);
        }
    }

    private Moment question(long at) {
        var bound = new TreeSet<Integer>();
        long latest = Long.MIN_VALUE;
        for (int number : granted.keySet()) {
            long left = asked.get(number) + SURE - at;
            if (left + ROUNDING > 0) bound.addAll(granted.get(number));
            if (granted.get(number).size() >= replicas / 2) latest = Math.max(latest, left);
        }
        return new Moment(lease.holds(Duration.ofNanos(at)), bound.size() + 1, Duration.ofNanos(latest), time(at), replicas
                + " replicas, the master included; times are those of the master's clock." + String.join("", told));
    }

    private static String time(long at) {
        return Times.text(at / 1_000_000 * 1_000_000);
    }
}

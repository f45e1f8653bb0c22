package distsys.exercise.paxos;

import distsys.algo.paxos.Lease;
import distsys.judge.grade.Ranges;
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
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a master hears of its replicas' promises, by its own clock in nanoseconds, and what it can know from that. */
final class Promises {

    /** A promise lasts at least this long after the master has asked for it: the replica's clock may be fast, and the master's slow. */
    static final long SURE = (long) (Lease.TERM.toNanos() * (1 - Lease.DRIFT) / (1 + Lease.DRIFT));
    /** So much earlier a lease may end than it must. */
    static final Duration CAREFUL = Duration.ofMillis(100);
    /** More than floating-point errors can add to {@link #SURE}. */
    private static final long ROUNDING = 1_000;
    /** A longer history is told without its middle. */
    private static final int LINES = 100, ENDS = 12;
    private static final long TERM = Lease.TERM.toNanos(), MILLI = 1_000_000, DAY = 86_400_000_000_000L;

    /** Something that the master hears (a replica and a number), does (a number) or is asked (neither). */
    private record Happening(long at, int number, int replica) {}

    /**
     * A moment at which the master was asked whether its lease holds.
     *
     * @param bound  how many of the replicas are guaranteed to be bound by their promise, the master included
     * @param latest how much longer a majority is bound for certain by its answers to one question; negative if there is none
     * @param told   what had happened until then
     */
    record Moment(boolean holds, int bound, int replicas, Duration latest, String now, Supplier<String> told) {}

    private final int replicas;
    private final Lease lease;
    private final Map<Integer, Long> asked = new TreeMap<>();
    private final Map<Integer, TreeSet<Integer>> granted = new TreeMap<>();
    private final List<Happening> heard = new ArrayList<>();

    private Promises(int replicas, Lease lease) {
        this.replicas = replicas;
        this.lease = lease;
    }

    static List<Moment> of(Trial<Lease> trial) {
        return trial.once("moments", () -> {
            var moments = new ArrayList<>(play(trial, trial.size(), happenings(trial.size(), trial.length(), trial.draws(1))));
            if (trial.draws(2).chance(0.4)) {
                int replicas = trial.ranges().between("replicas", 2, 9);
                moments.addAll(play(trial, replicas, backlog(replicas, trial.ranges().between("behind", 1, 12), trial.ranges())));
            }
            return moments;
        });
    }

    /** More questions within one term, and more replicas, than an answer with a fixed limit has room for. */
    static List<Moment> many(Trial<Lease> trial) {
        return trial.once("many", () -> Stream.of(play(trial, 5, backlog(5, 1_100, trial.ranges())),
                play(trial, 301, backlog(301, 2, trial.ranges()))).flatMap(List::stream).toList());
    }

    /** Whether the lease of a master that is the only replica holds just after it has asked. */
    static boolean holdsAlone(Trial<Lease> trial) {
        return play(trial, 1, List.of(new Happening(0, 1, 0), new Happening(MILLI, 0, 0))).getFirst().holds();
    }

    private static List<Moment> play(Trial<Lease> trial, int replicas, List<Happening> happenings) {
        var promises = new Promises(replicas, trial.make(replicas));
        var moments = new ArrayList<Moment>();
        for (Happening h : happenings.stream().sorted(Comparator.comparing(Happening::at)).toList()) {
            if (h.number() == 0) moments.add(promises.question(h.at()));
            else promises.hear(h);
        }
        return moments;
    }

    /**
     * The first question lacks one promise until {@code behind} more have been asked. The last of these is answered in time, and the
     * second one only after a long silence. Reads come at both ends of the time in which a lease may expire.
     */
    private static List<Happening> backlog(int replicas, int behind, Ranges ranges) {
        long first = ranges.between("start", Duration.ZERO, Duration.ofDays(400)).toNanos(), last = first + 4_000 * MILLI;
        long later = last + TERM + ranges.between("silence", Duration.ZERO, Duration.ofDays(50)).toNanos();
        int missing = replicas - replicas / 2;                              // with all replicas after this one, it completes a majority
        var happenings = new ArrayList<>(List.of(new Happening(first, 1, 0)));
        answer(happenings, first, 1, missing + 1, replicas);
        for (int i = 1; i <= behind; i++) {
            long at = first + (last - first) * i / behind;
            happenings.add(new Happening(at, 1 + i, 0));
            answer(happenings, at, 1 + i, Math.max(missing + 1, replicas - 1), replicas);
        }
        answer(happenings, last, 1, missing + 1, replicas);
        happenings.addAll(List.of(new Happening(last, 0, 0), new Happening(last + MILLI, 1, missing), new Happening(last + MILLI, 0, 0)));
        answer(happenings, first + TERM, 1 + behind, missing, replicas);
        for (long asked : List.of(first, last)) {
            happenings.add(new Happening(asked + SURE - CAREFUL.toNanos() - ROUNDING, 0, 0));
            happenings.add(new Happening(asked + SURE + ROUNDING, 0, 0));
        }
        happenings.addAll(List.of(new Happening(later, 0, 0), new Happening(later, 2 + behind, 0)));
        answer(happenings, later, 2, missing, replicas);
        happenings.add(new Happening(later, 0, 0));
        answer(happenings, later, 2 + behind, missing, replicas);
        happenings.add(new Happening(later, 0, 0));
        return happenings;
    }

    /** The replicas from {@code from} on answer this question. */
    private static void answer(List<Happening> happenings, long at, int number, int from, int replicas) {
        for (int replica = from; replica < replicas; replica++) happenings.add(new Happening(at, number, replica));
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
        return happenings;
    }

    /** A share of a term between these two. */
    private static long part(Keyed draws, double least, double most) {
        return (long) ((least + (most - least) * draws.nextDouble()) * TERM);
    }

    private void hear(Happening h) {
        Duration now = Duration.ofNanos(h.at());
        heard.add(h);
        if (h.replica() == 0) {
            asked.put(h.number(), h.at());
            lease.asked(h.number(), now);
        } else {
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
        int lines = heard.size();
        // A lease that is too long by less than a millisecond shows only in the exact time.
        String now = latest == -ROUNDING ? Times.exact(at) : time(at);
        return new Moment(lease.holds(Duration.ofNanos(at)), bound.size() + 1, replicas, Duration.ofNanos(latest), now, () -> told(lines));
    }

    private String told(int lines) {
        var text = new StringBuilder(replicas + " replicas, the master included; times are those of the master's clock.");
        for (int i = 0; i < lines; i++) {
            Happening h = heard.get(i);
            if (lines <= LINES || i < ENDS || i >= lines - ENDS) {
                text.append('\n').append(time(h.at())).append(h.replica() == 0 ? ": the master asks" : ": replica " + h.replica()
                        + " has promised").append(", number ").append(h.number());
            } else if (i == ENDS) {
                text.append("\n… ").append(lines - 2 * ENDS).append(" more calls …");
            }
        }
        return text.toString();
    }

    private static String time(long at) {
        return Times.text(at / MILLI * MILLI);
    }
}

package distsys.problems.kinds;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.Run;
import distsys.algo.detect.Arrivals;
import distsys.algo.detect.Heart;
import distsys.algo.detect.Watcher;
import distsys.run.Fault;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.TimeFigure;
import distsys.see.problem.Typed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Two ways to live with silence: a timeout, and a quorum. False alarms and detection time come from
 * a simulated {@link Watcher} and its {@link Arrivals}. The quorum is the arithmetic of Gifford 1979.
 */
public final class Timeouts implements Generator<Timeouts.Instance> {

    private static final int PERIOD = 10, LAST_BEAT = 80, END = LAST_BEAT + PERIOD;
    /** Closer arrivals would have overlapping labels. */
    private static final int SHORTEST_GAP = 8;

    /** Times are in milliseconds. A heartbeat that is not lost arrives before the next is sent. */
    record Instance(List<Integer> arrivals, int crash, int timeout, int replicas, int writeQuorum) {

        IntStream gaps() {
            return IntStream.range(1, arrivals.size()).map(at -> arrivals.get(at) - arrivals.get(at - 1));
        }

        Optional<Integer> arrivalOf(int sent) {
            return arrivals.stream().filter(time -> time > sent && time < sent + PERIOD).findFirst();
        }
    }

    @Override public Instance draw(Random random) {
        var arrivals = new ArrayList<Integer>();
        for (int sent = PERIOD; sent <= LAST_BEAT; sent += PERIOD) {
            boolean isLost = sent > PERIOD && sent < LAST_BEAT && random.nextInt(4) == 0;
            if (!isLost) arrivals.add(sent + random.nextInt(1, PERIOD - 1));
        }
        int replicas = random.nextInt(7, 13);
        return new Instance(List.copyOf(arrivals), random.nextInt(arrivals.getLast() + 1, END),
                random.nextInt(12, 19), replicas, random.nextInt(2, replicas / 2 + 1));
    }

    @Override public Optional<Problem> pose(Instance instance) {
        if (!isClear(instance) || !differsFromLosses(instance)) return Optional.empty();
        Typed quorum = quorum(instance.replicas(), instance.writeQuorum());
        if (!quorum.defeatsMistakes()) return Optional.empty();
        Run<?> run = simulate(instance);
        Typed detection = detection(instance, Arrivals.of(run.trace()));
        if (detection.answer().contains(String.valueOf(instance.timeout()))) return Optional.empty();    // it could be copied from (a)
        return Optional.of(new Problem()
                .tell(("Node A sends a heartbeat every %s ms until it crashes at %s ms. The drawing gives the arrival times in ms; "
                        + "a cross is a lost heartbeat. Each arrival ends any suspicion and restarts the watcher’s timer. When the "
                        + "timer runs out, the watcher suspects A. A heartbeat that arrives at that very moment is still in time.")
                        .formatted(PERIOD, instance.crash()))
                .show(figure(instance)).ask(falseAlarms(instance, run)).ask(detection).ask(quorum));
    }

    /** No false alarm depends on a tie, on whether the timer runs from time 0, or on whether it can run out twice. */
    private static boolean isClear(Instance instance) {
        return instance.arrivals().getFirst() < instance.timeout()
                && instance.gaps().allMatch(gap -> gap >= SHORTEST_GAP && gap != instance.timeout() && gap < 2 * instance.timeout());
    }

    /** Defeats "one false alarm per lost heartbeat": here a late one causes an alarm too. */
    private static boolean differsFromLosses(Instance instance) {
        long alarms = instance.gaps().filter(gap -> gap > instance.timeout()).count();
        int lost = LAST_BEAT / PERIOD - instance.arrivals().size();
        return lost > 0 && alarms > lost;
    }

    private static Run<?> simulate(Instance instance) {
        var faults = new ArrayList<Fault>();
        for (int sent = PERIOD; sent <= LAST_BEAT; sent += PERIOD) {
            int arrival = instance.arrivalOf(sent).orElse(2 * END);      // too late for the run: as good as lost
            if (arrival > sent + 1) faults.add(new Fault.Slow(ms(sent - 1), ms(sent + 1), 1, ms(arrival - sent - 1)));
        }
        return cluster(1, () -> new Watcher(ms(instance.timeout()))).with(1, () -> new Heart(ms(PERIOD)))
                .latency(constant(ms(1))).faults(faults).withoutFields().run(ms(instance.crash()));
    }

    private static Figure figure(Instance instance) {
        var figure = new TimeFigure(List.of("A", "watcher"), PERIOD - 2, END + 2).event(0, instance.crash(), "crash");
        for (int sent = PERIOD; sent <= LAST_BEAT; sent += PERIOD) {
            Optional<Integer> arrival = instance.arrivalOf(sent);
            if (arrival.isEmpty()) figure.lost(0, sent, 1, sent + PERIOD / 2);
            else figure.message(0, sent, 1, arrival.get()).event(1, arrival.get(), arrival.get().toString());
        }
        return figure.figure(instance.arrivals().stream().map(String::valueOf)
                .collect(Collectors.joining(", ", "Heartbeats arrive at ", " ms. The others are lost.")));
    }

    private static Typed falseAlarms(Instance instance, Run<?> run) {
        int timeout = instance.timeout();
        List<Integer> arrivals = instance.arrivals();
        List<Long> alarms = run.logBook().lines().stream().filter(line -> line.text().endsWith("is dead"))
                .map(line -> Duration.ofNanos(line.time()).toMillis()).toList();
        String sums = Lists.inWords(alarms.stream().map(time -> "%s + %s = %s".formatted(time - timeout, timeout, time)).toList());
        var lateArrivals = new ArrayList<Integer>();
        Typed part = Typed.set("The timeout is " + timeout + " ms. At which times does a false alarm begin?", alarms)
                .explained("Add " + timeout + " ms to each arrival time. Has the next heartbeat arrived by then?",
                        "The timer runs out in each gap between arrivals that exceeds " + timeout + " ms: " + sums + ".")
                .member(arrivals.getLast() + timeout, "A crashed at " + instance.crash() + " ms, so a suspicion after that is correct.");
        for (int at = 1; at < arrivals.size(); at++) {
            int due = arrivals.get(at - 1) + timeout, next = arrivals.get(at);
            part.member(due, "The timer that starts at %s ms is due at %s ms. The next heartbeat arrives at %s ms, which is %s."
                    .formatted(arrivals.get(at - 1), due, next, next > due ? "too late" : "in time"));
            if (next > due) {
                lateArrivals.add(next);
                part.member(next, "A heartbeat arrives at " + next + " ms, during a false alarm. That is when it ends.");
            }
        }
        return part.mistake(lateArrivals,
                "That is when each false alarm ends. It begins when the timer runs out, " + timeout + " ms after the previous arrival.");
    }

    private static Typed detection(Instance instance, Arrivals arrivals) {
        long longest = Math.round(Arrays.stream(arrivals.gaps()).max().orElseThrow());
        long detection = Math.round(arrivals.detection(longest, instance.crash()));
        int last = instance.arrivals().getLast();
        return Typed.number("Now take the shortest timeout that gives no false alarm in this run. "
                        + "How many ms after the crash does the watcher suspect A?", detection)
                .explained("The timeout must cover the longest gap between arrivals. The timer last starts at " + last + " ms.",
                        "The timeout equals the longest gap, %s ms. The timer runs out at %s + %s = %s ms, which is %s ms after the crash."
                                .formatted(longest, last, longest, last + longest, detection))
                .mistake(longest, "That is the timeout. But the timer starts at " + last + " ms, before the crash.")
                .mistake(last + longest, "That is when the timer runs out. Count from the crash, at " + instance.crash() + " ms.")
                .mistake(instance.timeout() + last - instance.crash(),
                        "That is the result for a timeout of " + instance.timeout() + " ms, which gives false alarms.");
    }

    /** Reads have the larger quorum in every instance, so that those who check only the writes go wrong. */
    private static Typed quorum(int replicas, int write) {
        int read = replicas - write + 1, crashes = replicas - Math.max(read, write);
        String overlap = "A completed write can be missing from %s of the %s replicas.".formatted(replicas - write, replicas);
        return Typed.number(("A store uses quorums instead of timeouts. Writes wait for any %s of its %s replicas. Reads wait for as few "
                        + "as they can without ever missing a completed write. At most how many replicas can crash if both reads "
                        + "and writes must still finish?").formatted(write, replicas), crashes)
                .explained(overlap + " How many must a read wait for?",
                        "%s So a read waits for %s. That is the larger quorum, so %s − %s = %s can crash."
                                .formatted(overlap, read, replicas, read, crashes))
                .mistake(replicas - write, "Writes would still finish, but reads need more than " + write + " replicas. " + overlap)
                .mistake(write, "The " + (replicas - write) + " survivors could be the very replicas that a completed write has missed.")
                .mistake((replicas - 1) / 2,
                        "That holds if both wait for %s replicas, but these writes wait for %s.".formatted(replicas / 2 + 1, write));
    }
}

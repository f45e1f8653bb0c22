package distsys.exercise.counter;

import static distsys.judge.grade.Violation.broken;

import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Plural;
import java.time.Duration;
import java.util.List;

/** Runs that the requirement covers and chance never produces. */
final class Extremes {

    private static final Duration HOP = Duration.ofMillis(1);
    /** In the race, the slower client is refused more than a thousand times in a row. */
    private static final int RACE_ADDITIONS = 1_600;
    private static final Duration HANDICAP = Duration.ofNanos(500_000);
    /** The first responses of the race arrive more than a thousand tickets later. */
    private static final Duration FIRST = Duration.ofMillis(250), LATE = Duration.ofMillis(2_900);
    /** It outlasts ten thousand retries. */
    private static final Duration OUTAGE = Duration.ofMinutes(17);
    /** More clients than a {@code long} has bits. */
    private static final int THRONG = 70;
    private static final int EVENTS = 60_000;

    private Extremes() {}

    /** Fails if a client tires of being refused, or is confused by a very late response. */
    static void race(Trial<Node<?>> trial) {
        // The slower client wins the first addition. So each late response says the opposite of the one that its client is waiting for.
        List<Fault> faults = List.of(new Fault.Lag(Duration.ZERO, FIRST, List.of(0), List.of(1, 2), LATE),
                new Fault.Lag(Duration.ZERO, HOP, List.of(1), List.of(0), HOP),
                new Fault.Lag(Duration.ZERO, OUTAGE, List.of(2), List.of(0), HANDICAP));
        var count = Counting.on(trial, steady(trial).withFaults(faults), 2, RACE_ADDITIONS);
        if (isExact(count)) return;
        throw wrong(count, "In a long race", "Two clients have " + RACE_ADDITIONS + " additions each to make. One is slower, so it is "
                + "refused more than a thousand times in a row. The first responses to both arrive " + LATE.toMillis() + " ms late.");
    }

    /** Fails if a client on its own loses patience halfway through its additions. */
    static void outage(Trial<Node<?>> trial) {
        Duration begins = HOP.multipliedBy(5).dividedBy(2);
        List<Fault> faults = List.of(new Fault.Cut(begins, OUTAGE, List.of(0), List.of(1), true),
                new Fault.Cut(FIRST, OUTAGE, List.of(1), List.of(0), true));
        var count = Counting.on(trial, steady(trial).withFaults(faults), 1, 3);
        // A client that retries very often uses up the run's events before it has had a chance to finish.
        boolean hadTime = count.isQuiet() || count.end().compareTo(OUTAGE.multipliedBy(3)) > 0;
        if (!hadTime || count.value() == count.wanted()) return;
        throw wrong(count, "After a very long outage", "A single client has 3 additions to make. After the first, it gets no response for "
                + OUTAGE.toMinutes() + " minutes.");
    }

    /** Fails if the client works only among few others. */
    static void throng(Trial<Node<?>> trial) {
        var count = Counting.of(trial, steady(trial), THRONG, 1);
        if (isExact(count)) return;
        throw wrong(count, "Among many clients", THRONG + " clients have one addition each to make, and no message is lost.");
    }

    private static boolean isExact(Counting count) {
        return count.isQuiet() && count.isComplete() && count.value() == count.wanted();
    }

    private static Settings steady(Trial<Node<?>> trial) {
        return trial.settings().withLatency(Distribution.constant(HOP)).withEvents(EVENTS).withKeep(Settings.KEEP, false);
    }

    private static Violation wrong(Counting count, String when, String story) {
        boolean addsTooMuch = count.value() > count.wanted() || count.tooMany() != null;
        String what = addsTooMuch ? "adds too much" : count.isQuiet() ? "stops too early" : "never finishes";
        String end = count.isComplete() ? "the number is " + count.value() : count.missing();
        Violation found = broken("wrong-count", when + ", a client " + what + ".", story + " In the end " + end + ".")
                .expected(Plural.of(count.each(), "addition") + " by " + count.culprit() + ", and then silence",
                        count.made(count.culprit()));
        return ClientStory.ofLongRun(found, count);
    }
}

package distsys.exercise.paxos;

import distsys.model.Draws;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What goes wrong in a run of Paxos, until {@link #OVER}. */
final class Trouble {

    /** From then on no message is lost or duplicated, and no server crashes. */
    static final Duration OVER = Duration.ofMillis(700);
    /** So long a message takes when some are to come late. */
    static final Duration LINK = Duration.ofMillis(1);
    private static final int RESTARTS = 400;

    private Trouble() {}

    /** Lost and duplicated messages, and besides them one kind of failure. */
    static List<Fault> drawn(int size, int length, Draws draws) {
        var faults = new ArrayList<Fault>(List.of(new Fault.Weather(Duration.ZERO, OVER, 0.05, 0.15, Duration.ZERO)));
        switch (draws.nextInt(10)) {
            case 0, 1, 2, 3 -> interruptions(size, draws, faults);
            case 4, 5 -> restarts(size, draws, faults);
            case 6, 7 -> anything(size, length, draws, faults);
            default -> gone(size, draws, faults);
        }
        return faults;
    }

    /** The proposers restart within milliseconds, also inside a handler. Many messages arrive twice, and one kind is late for a while. */
    static List<Fault> restless(Draws draws) {
        Duration until = Duration.ofMillis(RESTARTS);
        var faults = new ArrayList<Fault>(List.of(new Fault.Weather(Duration.ZERO, until, 0.1, 0.5, Duration.ZERO),
                new Fault.Late(Duration.ZERO, Duration.ofMillis(100), draws.pick(List.of("Prepare", "Promise", "Accept", "Accepted")),
                        Duration.ofMillis(10L << draws.nextInt(5)))));
        for (int node = 0; node < 2; node++) {
            for (int at = 10 + draws.nextInt(60); at < RESTARTS; at += 20 + draws.nextInt(80)) {
                Duration from = Duration.ofMillis(at);
                faults.add(draws.chance(0.5) ? new Fault.Crash(from, from.plusMillis(1), node)
                        : new Fault.CrashInside(from, from.plusMillis(15), node, 1 + draws.nextInt(3)));
            }
        }
        return faults;
    }

    /**
     * Answers that come at the worst moment. Every message takes {@link #LINK}.
     *
     * @param calm a run of the same members in which nothing fails: they try at the same moments
     */
    static List<Fault> late(int size, Trace calm, Draws draws) {
        List<Event> tries = calm.ofKind(Kind.FIRE);
        if (tries.isEmpty()) return List.of();
        int first = tries.getFirst().node().index();
        List<Duration> own = times(tries, first), other = times(tries, 1 - first);
        if (own.size() < 2 || other.isEmpty()) return List.of();
        Duration between = own.get(1).minus(own.getFirst());
        return switch (draws.nextInt(4)) {
            case 0, 1 -> overtaken(size, first, other.getFirst(), Duration.ofMillis(57));       // it tries again after 61 ms at least
            case 2 -> overtaken(size, first, other.getFirst(), between.minus(LINK.multipliedBy(3).dividedBy(2)));
            default -> scattered(size, first, own, between);
        };
    }

    /**
     * The first attempt is broken off. Every message takes {@link #LINK}.
     *
     * @param calm a run of the same members in which nothing fails: they try at the same moments
     */
    static List<Fault> brokenOff(int size, Trace calm, Draws draws) {
        List<Event> tries = calm.ofKind(Kind.FIRE);
        if (tries.isEmpty()) return List.of();
        int first = tries.getFirst().node().index();
        Duration tried = Duration.ofNanos(tries.getFirst().time());
        List<Duration> other = times(tries, 1 - first);
        if (other.isEmpty() || draws.chance(0.5)) {
            // The proposer crashes when it has sent a Prepare, and before it has received its own.
            return List.of(new Fault.CrashInside(tried.minusNanos(1), tried.plusMillis(5), first, 1 + draws.nextInt(size)));
        }
        // Only the proposer accepts its value, and the second one hears of that vote when it has already asked for its own value.
        List<Integer> rest = IntStream.range(0, size).filter(node -> node != first).boxed().toList();
        Duration asks = tried.plus(LINK.multipliedBy(2));
        return List.of(new Fault.Cut(asks.plus(LINK.dividedBy(4)), asks.plus(LINK.multipliedBy(2)), List.of(first), rest, true),
                new Fault.Lag(other.getFirst(), OVER, List.of(first), List.of(1 - first), LINK));
    }

    /**
     * The first proposer gets its promises so late that the second one's value is chosen before it asks for its own. Some of those who
     * accepted that value never heard the second Prepare, so they might still accept the older ballot. Then the first proposer tries again,
     * and hears of their votes, but not of the second proposer's.
     */
    private static List<Fault> overtaken(int size, int first, Duration tried, Duration late) {
        int second = 1 - first;
        Duration asked = tried.plus(LINK.multipliedBy(3).dividedBy(2));
        // Only as many as make a majority with the second proposer hear its Prepare, the first one among them, and only as many its Accept.
        List<Integer> unprepared = new ArrayList<>(), unasked = new ArrayList<>(List.of(first));
        for (int node = 2; node < size; node++) {
            if (node > size / 2) unprepared.add(node);
            if (node < size - size / 2) unasked.add(node);
        }
        return List.of(new Fault.Late(Duration.ZERO, tried, "Promise", late),
                new Fault.Cut(tried.minusNanos(1), asked, List.of(second), unprepared, true),
                new Fault.Cut(asked, Duration.ofMillis(400), List.of(second), unasked, true));
    }

    /** Each of the first proposer's attempts is accepted by a different server, and the first acceptance arrives with the second one. */
    private static List<Fault> scattered(int size, int first, List<Duration> tries, Duration between) {
        var faults = new ArrayList<Fault>(List.of(new Fault.Late(Duration.ZERO, tries.get(1), "Accepted", between),
                new Fault.Partition(Duration.ZERO, Duration.ofMillis(400), List.of(1 - first))));
        for (int i = 0; i < 2; i++) {
            int reached = 2 + i;
            Duration asks = tries.get(i).plus(LINK.multipliedBy(2));
            faults.add(new Fault.Cut(asks.minus(LINK.dividedBy(2)), asks.plus(LINK.dividedBy(2)), List.of(first),
                    IntStream.range(2, size).filter(node -> node != reached).boxed().toList(), true));
        }
        return faults;
    }

    private static List<Duration> times(List<Event> tries, int node) {
        return tries.stream().filter(e -> e.node().index() == node).map(e -> Duration.ofNanos(e.time())).toList();
    }

    private static void anything(int size, int many, Draws draws, List<Fault> faults) {
        for (int i = 0; i < many; i++) {
            Duration from = Duration.ofMillis(20 + draws.nextInt(500)), to = from.plusMillis(5 + draws.nextInt(150));
            int node = draws.nextInt(size);
            faults.add(draws.nextInt(3) > 0 ? new Fault.Crash(from, to, node) : new Fault.Partition(from, to, List.of(node)));
        }
    }

    /** As many servers as a majority can do without crash, and never come back; one of them may be a proposer. */
    private static void gone(int size, Draws draws, List<Fault> faults) {
        int many = (size - 1) / 2, first = draws.nextInt(size);
        if (first == 0 && many > 1) first = 1;                              // or both proposers would be among them
        for (int i = 0; i < many; i++) {
            faults.add(new Fault.Crash(Duration.ofMillis(draws.nextInt(100)), null, (first + i) % size));
        }
    }

    /** Acceptors crash inside their handlers: between an answer and the sync that should have come before it. */
    private static void interruptions(int size, Draws draws, List<Fault> faults) {
        apart(faults);
        for (int node = 2; node < size; node++) {
            int end;
            for (int at = 0; at < RESTARTS; at = end) {
                end = at + 5 + draws.nextInt(30);
                faults.add(new Fault.CrashInside(Duration.ofMillis(at), Duration.ofMillis(end), node, 1 + draws.nextInt(3)));
            }
        }
    }

    /** Acceptors restart again and again: a promise forgotten there is soon broken. */
    private static void restarts(int size, Draws draws, List<Fault> faults) {
        apart(faults);
        for (int node = 2; node < size; node++) {
            for (int at = 10 + draws.nextInt(20); at < RESTARTS; at += 5 + draws.nextInt(30)) {
                faults.add(new Fault.Crash(Duration.ofMillis(at), Duration.ofMillis(at + 1), node));
            }
        }
    }

    /** The two proposers hear each other only through the rest. */
    private static void apart(List<Fault> faults) {
        faults.add(new Fault.Cut(Duration.ZERO, Duration.ofMillis(RESTARTS), List.of(0), List.of(1), false));
    }
}

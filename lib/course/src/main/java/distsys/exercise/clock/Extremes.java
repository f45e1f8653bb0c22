package distsys.exercise.clock;

import static distsys.exercise.clock.VectorClockExercise.checked;
import static distsys.exercise.clock.VectorClockExercise.copy;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.clock.CausalClock;
import distsys.judge.grade.Trial;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Vector clocks at sizes that are too slow to simulate: one process or hundreds, and millions of events. */
final class Extremes {

    private static final List<Integer> SIZES = List.of(1, 12, 70, 260);
    /** Just below and above what a byte, a short, a char and a float hold. Their sum still fits into an int. */
    private static final List<Integer> COUNTS = List.of(127, 128, 255, 256, 32_767, 32_768, 65_535, 65_536, 1 << 24, (1 << 24) + 1);
    /** More than a window of 1,024 holds. */
    private static final int MANY = 1_100;

    /**
     * @param past the numbers of the events that happened before this one
     * @param call the call that returned its stamp; 0 if the check has computed it
     */
    private record Happened(int number, String what, List<Integer> stamp, BitSet past, long call) {}

    private final Trial<CausalClock> trial;
    private final int size;
    private final Map<Integer, CausalClock> clocks = new HashMap<>();
    private final Map<Integer, Happened> latest = new HashMap<>();
    private final List<Happened> events = new ArrayList<>();

    private Extremes(Trial<CausalClock> trial, int size) {
        this.trial = trial;
        this.size = size;
    }

    /** Asks {@code before} about the pairs of events for which it must return {@code caused}. */
    static void compare(Trial<CausalClock> trial, boolean caused, String id, String headline) {
        for (int size : SIZES) new Extremes(trial, size).crowd().judge(caused, id, headline);
        new Extremes(trial, 3).busy().judge(caused, id, headline);
    }

    /** The stamps of a long series of events must all be unchanged at its end. */
    static void stay(Trial<CausalClock> trial) {
        CausalClock clock = trial.make(2, 0), other = trial.make(2, 1);
        List<List<Integer>> given = new ArrayList<>(), copies = new ArrayList<>();
        var calls = new ArrayList<Long>();
        for (int i = 0; i < MANY; i++) {
            given.add(i % 3 == 2 ? clock.receive(checked("tick()", other.tick(), 2)) : clock.tick());
            calls.add(trial.lastCall());
            copies.add(checked(i % 3 == 2 ? "receive(…)" : "tick()", given.getLast(), 2));
        }
        for (int i = 0; i < MANY; i++) {
            Object now = GivenStamps.reread(given.get(i));
            if (copies.get(i).equals(now)) continue;
            // If a later call returned the same list, the table ends there.
            int same = MANY - 1;
            for (int j = i + 1; j < MANY; j++) if (given.get(j) == given.get(i) && copies.get(j).equals(now)) same = j;
            throw broken("stamp-changed-after-given-out", "A stamp changed after it was given out.",
                    "A process stamped its event number " + (i + 1) + " with "
                    + copies.get(i) + ". After " + Plural.of(MANY, "event") + " the same list reads " + now + ".")
                    .expected(copies.get(i), now).becauseOfCall(calls.get(i), "The caller keeps this list.")
                    .becauseOfCall(calls.get(same), "After this call, that list reads " + now + ".");
        }
    }

    /** A few of the processes each have an event of their own, and then pass a message on. The last message arrives twice. */
    private Extremes crowd() {
        List<Integer> active = IntStream.of(0, 1, size / 2, size - 2, size - 1).filter(p -> p >= 0 && p < size).distinct().boxed().toList();
        for (int process : active.reversed()) tick(process);
        for (int i = active.size() - 1; i > 0; i--) receive(active.get(i - 1), tick(active.get(i)));
        Happened last = tick(0);
        for (int i = 0; i < 2; i++) receive(size - 1, last);
        return this;
    }

    /** The last process only ever ticks, so its later stamps follow from its first two, wherever its counts begin. */
    private Extremes busy() {
        Happened first = tick(2), second = tick(2);
        for (int count : COUNTS) {
            List<Integer> stamp = IntStream.range(0, size)
                    .mapToObj(i -> first.stamp().get(i) + (count - 1) * (second.stamp().get(i) - first.stamp().get(i))).toList();
            receive(0, record(2, "event number " + Plural.number(count), stamp, null, 0));
        }
        receive(1, tick(0));
        receive(1, first);
        return this;
    }

    private Happened tick(int process) {
        return record(process, "an event", checked("tick()", clock(process).tick(), size), null, trial.lastCall());
    }

    private void receive(int process, Happened sending) {
        record(process, "an arrival", checked("receive(…)", clock(process).receive(copy(sending.stamp())), size), sending,
                trial.lastCall());
    }

    private CausalClock clock(int process) {
        return clocks.computeIfAbsent(process, me -> trial.make(size, me));
    }

    private Happened record(int process, String what, List<Integer> stamp, Happened sending, long call) {
        var past = new BitSet();
        for (Happened cause : new Happened[] {latest.get(process), sending}) {
            if (cause == null) continue;
            past.or(cause.past());
            past.set(cause.number());
        }
        var event = new Happened(events.size(), what + " of process " + process, stamp, past, call);
        events.add(event);
        latest.put(process, event);
        return event;
    }

    private void judge(boolean caused, String id, String headline) {
        for (Happened b : events) {
            for (Happened a : events) {
                if (b.past().get(a.number()) != caused || clock(0).before(copy(a.stamp()), b.stamp()) == caused) continue;
                throw broken(id, headline, "Among " + size + (size == 1 ? " process" : " processes") + ", a is " + told(a) + ", and b is "
                        + told(b) + ".").expected("before(a, b) " + caused, !caused)
                        .becauseOfCall(a.call(), "This is event a.").becauseOfCall(b.call(), "This is event b.")
                        .becauseOfCall(trial.lastCall(),
                                (caused ? "a led" : "a did not lead") + " to b, so this should be " + caused + ".");
            }
        }
    }

    /** Of a long stamp, only the components that are not zero. */
    private String told(Happened event) {
        List<Integer> stamp = event.stamp();
        return event.what() + ", stamped " + (size <= 3 ? stamp : IntStream.range(0, size).filter(i -> stamp.get(i) != 0)
                .mapToObj(i -> stamp.get(i) + " for process " + i).toList());
    }
}

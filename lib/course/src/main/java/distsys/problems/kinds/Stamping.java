package distsys.problems.kinds;

import static distsys.problems.kinds.StampDiagram.EVENTS;
import static distsys.problems.kinds.StampDiagram.PROCESSES;
import static distsys.problems.kinds.StampDiagram.events;

import distsys.algo.clock.VectorClock;
import distsys.problems.kinds.StampDiagram.Dot;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stamp a space-time diagram. The answers come from {@link distsys.algo.clock.LamportClock}
 * (Lamport 1978, "Logical Clocks") and {@link VectorClock} (Mattern 1989).
 */
public final class Stamping implements Generator<Stamping.Instance> {

    /** A run, and the event that each of the three parts asks about. */
    record Instance(StampDiagram run, int lamport, int vector, int concurrent) {}

    @Override public Instance draw(Random random) {
        // Late events have a past worth working out; those in the middle have a future too.
        return new Instance(StampDiagram.random(random), random.nextInt(EVENTS - 3, EVENTS),
                random.nextInt(EVENTS - 3, EVENTS), random.nextInt(2, EVENTS - 3));
    }

    @Override public Optional<Problem> pose(Instance instance) {
        StampDiagram run = instance.run();
        if (instance.lamport() == instance.vector() || !hasHearsay(run, instance.vector())) {
            return Optional.empty();
        }
        Typed lamport = lamport(run, instance.lamport());
        if (!lamport.defeatsMistakes()) return Optional.empty();
        Typed vector = vector(run, instance.vector()), concurrent = concurrent(run, instance.concurrent());
        if (!vector.defeatsMistakes() || !concurrent.defeatsMistakes()) return Optional.empty();
        return Optional.of(new Problem()
                .tell("Three processes each keep a Lamport clock and a vector clock. All counters start at 0. "
                        + "Every dot is one event (a local step, a send or a receipt), and adds one. "
                        + "The arrows are the only messages.")
                .show(run.figure()).ask(lamport).ask(vector).ask(concurrent));
    }

    /** Whether A knows of C here, or C of A. That defeats those who copy only the sender's own entry. */
    private static boolean hasHearsay(StampDiagram run, int event) {
        int opposite = 2 - run.process(event);
        return opposite != run.process(event) && run.vectorStamps().get(event).get(opposite) > 0;
    }

    private static Typed lamport(StampDiagram run, int event) {
        List<Long> stamps = run.lamportStamps();
        String name = run.name(event);
        String past = events().filter(other -> !run.walk(other, event).isEmpty())
                .mapToObj(other -> run.name(other) + " = " + stamps.get(other)).collect(Collectors.joining(", "));
        String rule = "A receipt gets one more than the larger of the receiver’s counter and the message’s stamp.";
        return Typed.number("What is the Lamport stamp of " + name + "?", stamps.get(event))
                .explained("Work from left to right, starting with " + run.name(0) + " = 1. " + rule,
                        rule + " So " + past + ".")
                .mistake(stampWith(run, event, (own, _) -> own + 1),
                        "That only counts the events on " + name + "’s own line. " + rule)
                .mistake(stampWith(run, event, Math::max),
                        "That would be " + name + "’s stamp if receipts added nothing. " + rule)
                .mistake(stampWith(run, event, (_, sent) -> sent + 1),
                        "On the way to " + name + ", a message reaches a process whose counter is already ahead. " + rule);
    }

    /** @param receipt a wrong rule: from the receiver's counter and the message's stamp to the new stamp */
    private static long stampWith(StampDiagram run, int last, LongBinaryOperator receipt) {
        long[] counters = new long[PROCESSES.size()], stamps = new long[EVENTS];
        for (int event = 0; event <= last; event++) {
            Dot dot = run.dots().get(event);
            long own = counters[dot.process()];
            stamps[event] = dot.isReceipt() ? receipt.applyAsLong(own, stamps[dot.send()]) : own + 1;
            counters[dot.process()] = stamps[event];
        }
        return stamps[last];
    }

    private static Typed vector(StampDiagram run, int event) {
        List<Integer> stamp = run.vectorStamps().get(event);
        String name = run.name(event);
        List<Integer> processes = IntStream.range(0, PROCESSES.size()).boxed().toList();
        List<String> entries = processes.stream().map(process -> entry(run, event, process, stamp.get(process))).toList();
        return Typed.sequence("What is the vector stamp of " + name + ", in the order A, B, C?", stamp)
                .explained("Give three numbers: for each process, count its events in the past of " + name
                        + ", including " + name + " itself.", String.join(" ", entries))
                .labels(PROCESSES).positions(entries::get)
                .mistake(processes.stream().map(process -> run.line(process, event).size()).toList(),
                        "That counts every event to the left of " + name + ". Count only those from which lines and arrows lead to it.");
    }

    private static String entry(StampDiagram run, int event, int process, int count) {
        int last = run.line(process, event).get(count - 1);
        String owner = PROCESSES.get(process);
        if (last == event) return "%s’s entry counts its own events, up to and including %s.".formatted(owner, run.name(event));
        return "The last event of %s that %s knows of is %s (%s)."
                .formatted(owner, run.name(event), run.name(last), walk(run, last, event));
    }

    private static Typed concurrent(StampDiagram run, int event) {
        List<List<Integer>> vectors = run.vectorStamps();
        List<Long> stamps = run.lamportStamps();
        String name = run.name(event);
        List<String> past = names(run, events().filter(other -> VectorClock.less(vectors.get(other), vectors.get(event))));
        List<String> future = names(run, events().filter(other -> VectorClock.less(vectors.get(event), vectors.get(other))));
        List<String> rest = names(run, events().filter(other -> other != event)).stream()
                .filter(other -> !past.contains(other) && !future.contains(other)).toList();
        Typed part = Typed.set("Which events are concurrent with " + name + "?", rest)
                .words(names(run, events()))
                .explained("Cross out every event that leads to " + name + ", and every event that it leads to.",
                        "The past of %s is %s. Its future is %s. All other events are concurrent with it."
                                .formatted(name, listed(past), listed(future)))
                .mistake(names(run, events().filter(other -> other != event && stamps.get(other).equals(stamps.get(event)))),
                        "You have missed at least one. An event can be concurrent with " + name
                                + " even though it occurs at a different time and has a different Lamport stamp.")
                .mistake(names(run, events().filter(other -> run.process(other) != run.process(event))),
                        "Not every event of another process is concurrent with " + name + ": messages order events too.");
        events().forEach(other -> part.member(run.name(other), relation(run, Math.min(event, other), Math.max(event, other))));
        return part;
    }

    private static String relation(StampDiagram run, int left, int right) {
        if (left == right) return "Only two different events can be concurrent.";
        String walk = walk(run, left, right);
        return walk.isEmpty()
                ? "No path leads from %s to %s or back, so they are concurrent.".formatted(run.name(left), run.name(right))
                : "Event %s happened before %s: %s.".formatted(run.name(left), run.name(right), walk);
    }

    private static String walk(StampDiagram run, int from, int to) {
        return run.walk(from, to).stream().map(run::name).collect(Collectors.joining(" → "));
    }

    private static List<String> names(StampDiagram run, IntStream events) {
        return events.mapToObj(run::name).sorted().toList();
    }

    private static String listed(List<String> names) {
        return names.isEmpty() ? "empty" : Lists.inWords(names);
    }
}

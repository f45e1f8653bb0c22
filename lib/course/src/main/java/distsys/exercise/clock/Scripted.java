package distsys.exercise.clock;

import distsys.algo.clock.Lock;
import distsys.judge.grade.Trial;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A lock under test that wants the resource only when a script says so. That keeps a run short even among many processes. */
final class Scripted extends Node<Object> {

    /** When a process asks for the resource, and how much longer than usual it keeps it. */
    private record Visit(Duration at, Duration longer) {
        Visit(Duration at) {
            this(at, Duration.ZERO);
        }
    }

    /** The last process's index is 1 modulo 8, 16, 32, 64 and 128, and its name begins like that of n1. */
    private static final int MANY = 130;
    /** More than an int has bits. */
    private static final int CROWD = 34;
    private static final Duration LATENCY = Duration.ofMillis(2), LONG = Duration.ofHours(2);

    /** Made together with this node, so it acts in this node's name. */
    private final transient Node<?> lock;
    private final transient Deque<Visit> visits;
    private transient Duration longer = Duration.ZERO;

    private Scripted(Node<?> lock, List<Visit> visits) {
        this.lock = lock;
        this.visits = new ArrayDeque<>(visits);
    }

    /** Each process asks once, all at the same time, so the queues grow long. */
    static Outcome<Node<?>> crowd(Trial<Lock<?>> trial) {
        return run(trial, CROWD, List.of(), _ -> List.of(new Visit(Duration.ofSeconds(1))));
    }

    /**
     * Two of many processes compete three times. First they ask with equal stamps. Then one keeps the resource for hours, and the other
     * asks just after it. Finally they ask at the same time, and the earlier request takes hours to reach the other one. Afterwards,
     * a third process keeps the resource for hours, and a fourth asks halfway through.
     */
    static Outcome<Node<?>> duel(Trial<Lock<?>> trial, boolean lastIsSlow) {
        int slow = lastIsSlow ? MANY - 1 : 1, other = MANY - slow;
        Duration first = Duration.ofSeconds(1), second = Duration.ofMinutes(1), third = LONG.plusMinutes(2);
        var held = new Fault.Clog(third.minusMillis(1), third.plus(LONG), List.of(slow), List.of(other));
        Duration last = third.plus(LONG).plusMinutes(1);
        return run(trial, MANY, List.of(held), index -> {
            if (index == 2) return List.of(new Visit(last, LONG));
            if (index == 0) return List.of(new Visit(last.plus(LONG.dividedBy(2))));
            if (index == other) return List.of(new Visit(first), new Visit(second, LONG), new Visit(third));
            // Having left last, the slow one will have the smaller stamp.
            return index == slow ? List.of(new Visit(first), new Visit(second.plus(LATENCY).plusMillis(1)), new Visit(third)) : List.of();
        });
    }

    /** The last of many processes keeps the resource for a while. The first asks as soon as it has heard, with a slightly later stamp. */
    static Outcome<Node<?>> follower(Trial<Lock<?>> trial) {
        Duration at = Duration.ofSeconds(1);
        return run(trial, MANY, List.of(), index -> {
            if (index == MANY - 1) return List.of(new Visit(at, Duration.ofSeconds(1)));
            return index == 0 ? List.of(new Visit(at.plus(LATENCY).plusMillis(1))) : List.of();
        });
    }

    private static Outcome<Node<?>> run(Trial<Lock<?>> trial, int size, List<Fault> faults, IntFunction<List<Visit>> script) {
        Supplier<Node<?>> locks = trial.nodes();
        var settings = trial.settings().withFifo(true).withLatency(Distribution.constant(LATENCY)).withFaults(faults)
                .withKeep(Settings.KEEP, false);
        return trial.run(settings, IntStream.range(0, size)
                .<Supplier<Node<?>>>mapToObj(index -> () -> new Scripted(locks.get(), script.apply(index))).toList());
    }

    @Override protected void start() {
        Lifecycle.start(lock);
    }

    @Override protected void receive(NodeId from, Object msg) {
        if (Punctual.isTimer(msg, "Want")) {
            if (visits.isEmpty()) return;
            if (visits.getFirst().at().compareTo(now()) > 0) {
                after(visits.getFirst().at().minus(now()), msg);
                return;
            }
            longer = visits.removeFirst().longer();
        } else if (Punctual.isTimer(msg, "Done") && longer.isPositive()) {
            after(longer, msg);
            longer = Duration.ZERO;
            return;
        }
        Punctual.pass(lock, id(), from, msg);
    }
}

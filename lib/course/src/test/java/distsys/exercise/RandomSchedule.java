package distsys.exercise;

import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Steps;
import distsys.run.Thrown;
import distsys.run.manual.ManualNode;
import distsys.run.manual.NodeEffect;
import distsys.run.world.CrashedInside;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One harsh run for an {@link UnsafeMutants}. It uses neither the simulator nor a fault plan, so it cannot share a check's blind
 * spots: a die picks each step. Messages are reordered, lost, duplicated and held back for any time, links fail in one direction or both,
 * and nodes crash between handlers and inside them. Each seed draws its own rates, so that some runs do almost nothing but one of these.
 *
 * <p>As in the simulator, clocks are exact, and a node's message to itself arrives immediately. A subclass watches the run and judges it.
 */
public abstract class RandomSchedule {

    public record Message(NodeId from, NodeId to, Object body) {}

    private record Timer(long due, Host host, Object body) {}

    private static final class AnswerThrew extends RuntimeException {
        private static final long serialVersionUID = 1;

        AnswerThrew(Throwable cause) {
            super(cause);
        }
    }

    private static final long HOUR = Duration.ofHours(1).toNanos();

    private final Keyed draws;
    private final List<NodeId> ids;
    private final List<Host> hosts = new ArrayList<>();
    private final List<Message> inFlight = new ArrayList<>(), held = new ArrayList<>();
    private final Deque<Message> prompt = new ArrayDeque<>();
    private final List<Timer> timers = new ArrayList<>();
    private final boolean[][] failed;
    /** Probabilities for each message. */
    private final double mishap, loss, duplication;
    /** Probabilities for each step. */
    private final double split, release, haste, crash, restart;
    /** The probability of a crash between two of a handler's sends and syncs. */
    private final double interruption;
    /** The probability that held messages go first when nothing else is in flight, and not the next timer. */
    private final double overtaking;
    private long now;
    private String violation;

    /**
     * @param pace    the fewest steps that a split lasts, on average
     * @param crashes whether nodes may crash
     */
    protected RandomSchedule(long seed, int nodes, IntFunction<Supplier<Node<?>>> programs, int pace, boolean crashes) {
        draws = Keyed.stream(seed, 0, 0);
        ids = IntStream.range(0, nodes).mapToObj(NodeId::of).toList();
        for (NodeId id : ids) hosts.add(new Host(id, programs.apply(id.index())));
        failed = new boolean[nodes][nodes];
        mishap = oneOf(0, 0.05, 0.2, 0.4);
        loss = oneOf(0, 0.5, 0.9);
        duplication = oneOf(0, 0.1, 0.5);
        split = oneOf(0, 0.25, 0.5, 1) / pace;
        release = oneOf(0.3, 1, 3) / pace;
        haste = oneOf(0, 0.02, 0.1, 0.3);
        overtaking = oneOf(0, 0, 0.2, 0.5);
        crash = crashes ? oneOf(0, 0.02, 0.05, 0.2) : 0;
        interruption = crashes ? oneOf(0, 0.03, 0.15, 0.5) : 0;
        restart = oneOf(0.1, 0.5, 1, 1);
    }

    /** Makes nodes of a class that need not be public. */
    public static Supplier<Node<?>> instancesOf(Class<?> answer) {
        try {
            Constructor<?> constructor = answer.getDeclaredConstructor();
            constructor.setAccessible(true);
            return () -> (Node<?>) Thrown.make(constructor);
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /**
     * The first violation in the runs of seeds 1 to {@code seeds}, with its seed. As in {@link HarshRuns}, an answer's exception is no
     * violation: it ends the run, and an endless handler ends the search. Exceptions of the schedule, the judge or other nodes propagate.
     */
    public static Optional<String> firstViolation(int seeds, int steps, IntFunction<RandomSchedule> runs) {
        for (int seed = 1; seed <= seeds; seed++) {
            RandomSchedule run = runs.apply(seed);
            boolean isEndless = false;
            try {
                run.run(steps);
            } catch (AnswerThrew e) {
                isEndless = !(e.getCause() instanceof RuntimeException);
            }
            if (run.violation != null) return Optional.of("on seed " + seed + ", " + run.violation);
            if (isEndless) break;
        }
        return Optional.empty();
    }

    /** Messages that arrive when all nodes have started, before anything fails. */
    protected List<Message> input() {
        return List.of();
    }

    /** Whether this node runs the answer, and not code of the course. */
    protected boolean isAnswer(NodeId node) {
        return true;
    }

    /** Whether the model promises that this message arrives. It then arrives immediately. */
    protected boolean isReliable(Object body) {
        return false;
    }

    protected void sent(Message message) {}

    /** Called before the handler. A timer is a message from the node to itself. */
    protected void received(Message message) {}

    protected abstract void logged(NodeId node, String line);

    /** Ends the run after this step. */
    protected final void violate(String clause) {
        if (violation == null) violation = clause;
    }

    /** The node's latest instance. */
    protected final Node<?> node(NodeId id) {
        return hosts.get(id.index()).manual.node();
    }

    /** In nanoseconds. */
    protected final long time() {
        return now;
    }

    private void run(int steps) {
        try (var _ = Steps.scope(Steps.HANDLER_BUDGET)) {
            hosts.forEach(Host::start);
            prompt.addAll(input());
            while (!prompt.isEmpty()) deliver(prompt.remove());
            double mortality = oneOf(0.3, 0.6, 1);
            for (Host host : hosts) host.isMortal = draws.chance(mortality);
            if (split > 0 && draws.chance(0.5)) splitAgain();
            for (int step = 0; step < steps && violation == null; step++) step();
        }
    }

    /** For our own code that a handler calls: its exceptions must not pass for the answer's. */
    private static void onBehalfOfHandler(Runnable ours) {
        try {
            ours.run();
        } catch (RuntimeException e) {
            throw new AssertionError("the schedule or its judge is broken", e);
        }
    }

    private void step() {
        if (!prompt.isEmpty()) {
            deliver(prompt.remove());
            return;
        }
        if (draws.chance(split)) splitAgain();
        if (draws.chance(crash)) draws.pick(hosts).crash();
        for (Host host : hosts) if (!host.manual.isUp() && draws.chance(restart)) host.start();
        if (!prompt.isEmpty()) return;
        if (!held.isEmpty() && draws.chance(inFlight.isEmpty() ? release + overtaking : release)) releaseSome();
        if (inFlight.isEmpty() || !timers.isEmpty() && draws.chance(haste)) {
            fireNextTimer();
            return;
        }
        Message message = inFlight.remove(draws.nextInt(inFlight.size()));
        if (draws.chance(duplication)) (draws.chance(0.5) ? held : inFlight).add(message);
        if (hosts.get(message.to().index()).manual.isUp()) deliver(message);
        else if (!draws.chance(loss)) held.add(message);
    }

    /** Heals the network, or fails random links, or those between two sides. */
    private void splitAgain() {
        int kind = draws.nextInt(4), side = draws.nextInt(1 << ids.size());
        for (int from = 0; from < ids.size(); from++) {
            for (int to = 0; to < ids.size(); to++) {
                boolean crosses = (side >> from & 1) != (side >> to & 1);
                failed[from][to] = switch (kind) {
                    case 0 -> false;
                    case 1 -> draws.chance(0.35);
                    case 2 -> crosses;
                    default -> crosses && (side >> from & 1) == 0;
                };
            }
        }
    }

    /** One held message, or all that are like it. */
    private void releaseSome() {
        Message one = draws.pick(held);
        Predicate<Message> alike = switch (draws.nextInt(4)) {
            case 0 -> other -> other.to().equals(one.to());
            case 1 -> other -> other.body().getClass() == one.body().getClass();
            default -> other -> other == one;
        };
        for (Message message : held) if (alike.test(message)) inFlight.add(message);
        held.removeIf(alike);
    }

    private void fireNextTimer() {
        if (timers.isEmpty()) {
            now += (long) (HOUR * draws.nextDouble());
            return;
        }
        Timer timer = Collections.min(timers, Comparator.comparingLong(Timer::due));
        timers.remove(timer);
        now = timer.due();
        deliver(new Message(timer.host().id, timer.host().id, timer.body()));
    }

    private void deliver(Message message) {
        Host host = hosts.get(message.to().index());
        if (!host.manual.isUp()) return;
        received(message);
        host.handle(() -> host.manual.deliver(message.from(), message.body()));
    }

    private double oneOf(double... rates) {
        return rates[draws.nextInt(rates.length)];
    }

    private final class Host {
        private final NodeId id;
        private final ManualNode<Node<?>> manual;
        private boolean isMortal, hasHadEffect;

        Host(NodeId id, Supplier<Node<?>> program) {
            this.id = id;
            manual = new ManualNode<>(id, ids, program, this::before).drawingFrom(draws).withClock(() -> Duration.ofNanos(now));
        }

        void start() {
            handle(manual::start);
        }

        void handle(Runnable handler) {
            hasHadEffect = false;
            try {
                handler.run();
            } catch (CrashedInside _) {
                manual.disk().crashInside(0);
                crash();
            } catch (RuntimeException | Steps.StepsExhausted | StackOverflowError thrown) {
                if (isAnswer(id)) throw new AnswerThrew(thrown);
                throw thrown;
            }
        }

        void crash() {
            if (!isMortal) return;
            timers.removeIf(timer -> timer.host() == this);
            prompt.removeIf(message -> message.to().equals(id));
            manual.disk().crash(draws.nextLong());
            manual.crash(Set.of());
        }

        private void mayCrash() {
            if (isMortal && hasHadEffect && draws.chance(interruption)) throw new CrashedInside();
            hasHadEffect = true;
        }

        private void before(NodeEffect effect) {
            switch (effect) {
                case NodeEffect.Send(NodeId to, Object body) -> send(to, body);
                case NodeEffect.SetTimer(Duration delay, Object body) -> {
                    cancel(body);
                    timers.add(new Timer(now + delay.toNanos(), this, body));
                }
                case NodeEffect.CancelTimer(Object body) -> cancel(body);
                case NodeEffect.LogLine(String text) -> onBehalfOfHandler(() -> logged(id, text));
                case NodeEffect.Sync() -> mayCrash();
            }
        }

        private void send(NodeId to, Object body) {
            mayCrash();
            var message = new Message(id, ids.get(to.index()), Objects.requireNonNull(body));
            onBehalfOfHandler(() -> route(message));
        }

        private void route(Message message) {
            sent(message);
            if (message.to().equals(id) || isReliable(message.body())) prompt.add(message);
            else if (!failed[id.index()][message.to().index()] && !draws.chance(mishap)) inFlight.add(message);
            else if (!draws.chance(loss)) held.add(message);
        }

        private void cancel(Object body) {
            timers.removeIf(timer -> timer.host() == this && timer.body().equals(body));
        }
    }
}

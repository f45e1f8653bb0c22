package distsys.exercise.entity;

import distsys.algo.entity.Stock;
import distsys.exercise.Latencies;
import distsys.exercise.entity.Patient.Line;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Some customers order at one stock of the learner's class, and now and then an auditor asks how many pieces are free. */
final class Market {

    /** What happens to messages and to the entity. */
    enum Weather {
        /** Nothing, and answers are quick. */ CALM,
        /** Messages are lost, duplicated and late. */ ROUGH,
        /** The same, and the entity moves: it goes on elsewhere with its disk, sometimes more than once. */ MOVES
    }

    /** So long a move takes. */
    static final Duration AWAY = Duration.ofMillis(40);
    private static final Duration END = Duration.ofMillis(1_500);
    /** No deadline: the base class answers each request as it arrives, so a searched run only needs time for its last messages. */
    private static final Duration AFTERMATH = Duration.ofMillis(150);
    /** A restless stock hears one thing between each two moves, so that no later sync makes up for one that was left out. */
    private static final Duration STEP = Duration.ofMillis(100);

    private static final class Auditor extends Node<Object> {
        @Override protected void start() {
            after(Duration.ofMillis(20), "ask");
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!message.equals("ask")) return;
            send(members().getFirst(), new Stock.HowMany());
            after(Duration.ofMillis(50), "ask");
        }
    }

    final Trace trace;

    private Market(Trial<Stock> trial, Weather weather) {
        Keyed draws = trial.draws(weather.ordinal());
        trace = weather == Weather.MOVES && trial.draws(7).chance(0.15) ? restless(trial, draws) : busy(trial, weather, draws);
    }

    /** The stock moves after every message, and is then asked again about a yes, a no, and a cancellation that came first. */
    private static Trace restless(Trial<Stock> trial, Keyed draws) {
        var large = new Stock.Reserve("n1-1", 12 + draws.nextInt(8));
        var refused = new Stock.Reserve("n1-2", 9 + draws.nextInt(8));
        var kept = new Stock.Reserve("n1-4", 1 + draws.nextInt(Stock.PIECES));
        List<Object> script = List.of(large, refused, new Stock.Cancel("n1-1"), refused, large, new Stock.Cancel("n1-3"),
                new Stock.Reserve("n1-3", 1), kept, new Stock.Confirm("n1-4"), kept, new Stock.HowMany());
        var faults = new ArrayList<Fault>();
        for (int i = 0; i < script.size() - 1; i++) {
            Duration at = STEP.multipliedBy(i).plus(AWAY);
            faults.add(new Fault.Crash(at, at.plus(AWAY), 0));
        }
        List<Line> lines = IntStream.range(0, script.size()).mapToObj(i -> new Line(STEP.multipliedBy(i), script.get(i))).toList();
        List<Supplier<? extends Node<?>>> nodes = List.of(trial.nodes(), () -> new Patient(lines));
        return trial.run(trial.settings().withUntil(END).withFaults(faults)
                .withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(5))), nodes).trace();
    }

    private static Trace busy(Trial<Stock> trial, Weather weather, Keyed draws) {
        int most = draws.pick(List.of(3, 9));
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(trial.nodes());
        for (int i = 0; i < trial.size(); i++) nodes.add(() -> new Customer(trial.length(), most, weather != Weather.CALM, false));
        nodes.add(Auditor::new);
        var faults = new ArrayList<Fault>();
        if (weather != Weather.CALM) faults.add(new Fault.Weather(Duration.ZERO, END, 0.1, 0.1, Duration.ZERO));
        if (weather == Weather.MOVES) {
            Duration at = Duration.ofMillis(draws.nextInt(30));
            for (int moves = 1 + trial.length() / 2; moves > 0; moves--) {
                Duration back = at.plus(AWAY);
                faults.add(draws.chance(0.3) ? new Fault.Crash(at, back, 0) : new Fault.CrashInside(at, back, 0, draws.nextInt(4)));
                at = back.plusMillis(10 + draws.nextInt(60));
            }
        }
        int more = weather == Weather.CALM ? 2 : 12;
        return trial.run(trial.settings().withUntil(END).withFaults(faults)
                .withLatency(Distribution.exponential(Duration.ofMillis(1), Duration.ofMillis(more))), nodes).trace();
    }

    /** A run of the fault search. A move inside a handler loses all unsynced writes. */
    static Trace searched(Trial<Stock> trial) {
        Keyed draws = trial.draws(0);
        int count = 2 + draws.nextInt(3), orders = 2 + draws.nextInt(4), most = draws.pick(List.of(5, 12, Stock.PIECES));
        var customers = new ArrayList<Customer>();
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(trial.nodes());
        for (int i = 0; i < count; i++) {
            nodes.add(() -> {
                customers.add(new Customer(orders, most, true, true));
                return customers.getLast();
            });
        }
        nodes.add(() -> new Echo(customers));
        FaultModel model = FaultModel.among(1 + count).crashing(List.of(0)).cueing(1 + count).recoveringWithin(AFTERMATH);
        // Among all the faults of the network, moves would be rare.
        trial.underFaults(draws.chance(0.6) ? model.only(Failure.CRASH, Failure.CRASH_IN_HANDLER)
                : model.only(Failure.CRASH, Failure.CRASH_IN_HANDLER, Failure.LOSS, Failure.DELAY, Failure.DUPLICATION));
        return trial.run(trial.settings().withLatency(Latencies.draw(draws)), nodes).trace();
    }

    static Market of(Trial<Stock> trial, Weather weather) {
        return trial.once(weather, () -> new Market(trial, weather));
    }

    /** Whether this was said: the type of a message. */
    boolean has(String type) {
        return trace.events().stream().anyMatch(e -> e.kind() == Kind.SEND && e.type().equals(type));
    }

    /** Whether the entity moved. */
    boolean moved() {
        return !trace.ofKind(Kind.CRASH).isEmpty();
    }
}

package distsys.exercise.outbox;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.outbox.Store;
import distsys.algo.outbox.Store.Committed;
import distsys.algo.outbox.Store.Read;
import distsys.algo.outbox.Store.Row;
import distsys.algo.outbox.Store.Sale;
import distsys.exercise.outbox.Script.Step;
import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Settings;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** One run of a script: a customer buys at the shop, and at the deadline reads every item from both stores. */
final class Trading {

    /** The run goes on this long after the deadline, to see whether the relay has stopped. */
    private static final Duration WATCH = Duration.ofSeconds(1);

    /** A row as a store reported it. */
    record Report(Event event, int pieces, int price) {
        String inWords() {
            return pieces + " sold, last price " + price;
        }
    }

    private record Next() {}

    private static final class Customer extends Node<Object> implements ClientNode {
        private final transient Script script;
        private transient int done;

        Customer(Script script) {
            this.script = script;
        }

        @Override protected void start() {
            after((done < script.steps.size() ? script.steps.get(done).at() : script.deadline()).minus(now()), new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Committed || message instanceof Row) return;
            if (!(message instanceof Next)) throw new IllegalArgumentException("a customer does not understand " + message);
            if (done < script.steps.size()) {
                send(members().get(Script.SHOP), script.steps.get(done++).sale());
                start();
            } else {
                Script.ITEMS.forEach(item -> broadcast(new Read(item)));
            }
        }
    }

    final Trace trace;
    final Duration deadline;
    /** The sales that reached the shop, in order, each with its arrival. */
    final Map<Sale, Event> arrivals = new LinkedHashMap<>();
    /** The first confirmation of each ID. */
    final Map<Long, Event> confirmations = new HashMap<>();
    /** Each sending of an event by the shop. */
    final List<Event> published = new ArrayList<>();
    private final Map<String, Sale> salesByText = new HashMap<>();
    private final List<Map<String, Report>> reports = List.of(new HashMap<>(), new HashMap<>());

    Trading(Trial<Store> trial, Script script, Settings settings) {
        deadline = script.deadline();
        List<Supplier<? extends Node<?>>> nodes = List.of(trial.nodes(), trial.nodes(), () -> new Customer(script));
        trace = trial.run(settings.withUntil(deadline.plus(WATCH)).withFaults(script.faults)
                .withLatency(Distribution.constant(Duration.ofMillis(1))), nodes).trace();
        for (Step step : script.steps) salesByText.put(Canon.text(step.sale()), step.sale());
        var asked = new String[2];
        for (Event e : trace.events()) {
            if (e.kind() == Kind.DELIVER && e.from().index() > Script.INDEX) {
                if (e.type().equals("Sale")) arrivals.put(salesByText.get(e.payload()), e);
                else asked[e.to().index()] = e.payload();
            }
            if (e.kind() != Kind.SEND || e.from().index() > Script.INDEX) continue;
            int store = e.from().index();
            if (e.type().equals("Row") && asked[store] != null) {
                reports.get(store).put(asked[store], new Report(e, (int) e.message().number("pieces"), (int) e.message().number("price")));
            }
            if (store != Script.SHOP) continue;
            if (e.type().equals("Sold")) published.add(e);
            if (e.type().equals("Committed") && e.to().index() > Script.INDEX) confirmations.putIfAbsent(e.message().number("id"), e);
        }
    }

    static Trading of(Trial<Store> trial) {
        return trial.once("trading", () -> new Trading(trial, Script.drawn(trial), trial.settings()));
    }

    /** The sale that this event describes; null if no customer has sent it. */
    Sale saleOf(Event sold) {
        return salesByText.get(sold.message().text("sale"));
    }

    /** What a store said about an item at the deadline. */
    Report report(int store, String item) {
        Report report = reports.get(store).get(Canon.text(new Read(item)));
        if (report != null) return report;
        throw broken("run-cut-off", "The run was cut off.",
                "Your stores used up the 20,000 deliveries and polls of a run before its deadline.")
                .beginning(trace, 100);
    }

    /** The crashes of a store. */
    List<Event> crashes(int store) {
        return trace.ofKind(Kind.CRASH).stream().filter(e -> e.node().index() == store).toList();
    }
}

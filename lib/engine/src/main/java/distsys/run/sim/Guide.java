package distsys.run.sim;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Glimpse;
import distsys.run.MessageName;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Follows a run that the explorer found, as far as further faults allow. A {@link Schedule} refuses a run that differs; here it goes on.
 *
 * <p>Each message and timer of the example takes as long as it did there, and crashes and restarts keep their times. A message that the
 * example does not have takes one step. Messages and timers that were still pending at its end come after that, and so do new timers.
 */
public final class Guide extends Detour implements Choices {

    private final Trace example;
    private final Schedule schedule;
    private final Map<MessageName, Event> sends = new HashMap<>();
    /** By node and message, the timers that the example sets, in order. */
    private final Map<String, ArrayDeque<Event>> sets = new HashMap<>();
    /** By send or set, the events in which it arrives or is lost. */
    private final Map<Long, List<Event>> ends = new HashMap<>();
    private final MessageName.Counter sent = new MessageName.Counter();
    /** The event of the example that each item stands for. */
    private final Map<Item, Event> steps = new IdentityHashMap<>();
    private final Set<Item> pending = new LinkedHashSet<>();
    private Simulation<?> simulation;
    /** The latest send here, and the same one in the example; null if it has none. */
    private long send = Event.NONE;
    private Event known;
    /** The item that is being handled; null while the nodes start. */
    private Item current;

    private Guide(Trace example) {
        super(new HeapQueue());
        this.example = example;
        schedule = new Schedule(example, List.of());
        MessageName.allOf(example).forEach((seq, name) -> sends.put(name, example.event(seq)));
        for (Event e : example.events()) {
            switch (e.kind()) {
                case SET -> sets.computeIfAbsent(e.node().index() + e.payload(), _ -> new ArrayDeque<>()).add(e);
                case DELIVER, DROP, FIRE -> ends.computeIfAbsent(e.cause(), _ -> new ArrayList<>()).add(e);
                default -> { }
            }
        }
    }

    /**
     * Runs the program along the example, with the faults of {@code settings}.
     *
     * @param broken asked after each event: the name of a claim that no longer holds, which ends the run; null if there is none
     */
    public static <N extends Node<?>> Outcome<N> run(Trace example, Settings settings, List<? extends Supplier<? extends N>> factories,
                                                     Function<Glimpse, String> broken) {
        var guide = new Guide(example);
        Settings instant = settings.withLatency(Distribution.constant(Duration.ZERO));  // so an item's own delay is that of faults
        var simulation = new Simulation<N>(instant, example.nodes(), factories, Supervision.none(), guide);
        guide.attach(simulation);
        Glimpse glimpse = guide.new Now();
        simulation.observers.endWhen(() -> {
            String claim = broken.apply(glimpse);
            if (claim != null) {
                var violated = new Supervision.Violated(claim);
                SimNode at = simulation.nodes.all[guide.current == null ? 0 : Math.max(0, guide.current.node)];
                simulation.failures.at(at, violated.getMessage(), violated);
            }
            return claim != null;
        });
        return simulation.run();
    }

    private boolean isUp(Event at) {
        return simulation.nodes.all[at.node().index()].up;
    }

    private void attach(Simulation<?> to) {
        simulation = to;
        schedule.attach(to);
        for (Event e : schedule.steps()) {
            if (e.kind() != Kind.CRASH && e.kind() != Kind.RESTART) continue;
            Item item = schedule.fault(e);
            steps.put(item, e);
            pass(item);
        }
    }

    @Override void route(Item item) {
        long now = simulation.now(), own = item.time - now, afterwards = Math.max(now, example.end());
        if (item.kind == Item.FIRE) {
            ArrayDeque<Event> same = sets.get(item.node + Canon.text(item.what));
            Event set = same == null ? null : same.poll();
            if (set != null && ends.containsKey(set.seq())) follow(item, now, set, ends.get(set.seq()).getFirst());
            else at(item, afterwards + Trace.STEP + own);
            return;
        }
        boolean isFirst = item.cause != send;
        if (isFirst) known = sends.get(sent.count(Event.typeOf(Canon.text(item.what)), item.sender, item.node));
        send = item.cause;
        List<Event> arrivals = known == null ? null : ends.get(known.seq());
        if (arrivals == null) {
            at(item, (known == null ? now : afterwards) + Trace.STEP + own);
        } else if (isFirst) {
            var copies = new ArrayList<>(List.of(item));
            while (copies.size() < arrivals.size()) copies.add(copies.getLast().duplicate(now));
            for (int i = 0; i < copies.size(); i++) follow(copies.get(i), now + own, known, arrivals.get(i));
        } else {
            at(item, now + own + arrivals.getFirst().time() - known.time());
        }
    }

    private void follow(Item item, long from, Event cause, Event end) {
        if (end.kind() == Kind.DROP) item.way = Item.LOST;
        steps.put(item, end);
        at(item, from + end.time() - cause.time());
    }

    private void at(Item item, long time) {
        item.time = time;
        pass(item);
    }

    @Override void pass(Item item) {
        pending.add(item);
        super.pass(item);
    }

    @Override public Item remove() {
        current = super.remove();
        pending.remove(current);
        Event step = steps.get(current);
        if (step != null && !current.cancelled && current.way != Item.LOST && isUp(step)) schedule.halt(step);
        return current;
    }

    /** The number that the event which is being handled has in the example. */
    private long original() {
        if (current != null) return steps.containsKey(current) ? steps.get(current).seq() : Event.NONE;
        // Nodes start in order, so the one that is starting is the last one that is up.
        return example.keptOfKind(Kind.START).reversed().stream().filter(this::isUp).mapToLong(Event::seq)
                .findFirst().orElse(Event.NONE);
    }

    @Override public boolean prescribes(long seq, int nth) {
        return nth < schedule.drawsIn(original());
    }

    @Override public long draw(long seq, int nth) {
        return schedule.draw(original(), nth);
    }

    private final class Now implements Glimpse {

        @Override public List<NodeId> ids() {
            return simulation.nodes.ids;
        }

        @Override public Node<?> node(int index) {
            return simulation.nodes.all[index].node;
        }

        @Override public boolean isUp(int index) {
            return simulation.nodes.all[index].up;
        }

        @Override public List<InFlight> messages() {
            return pending.stream().filter(item -> item.kind == Item.DELIVER)
                    .map(item -> new InFlight(ids().get(item.sender), ids().get(item.node), item.what)).toList();
        }

        @Override public List<Object> timers(int index) {
            return pending.stream().filter(item -> item.kind == Item.FIRE && item.node == index && !item.cancelled)
                    .map(item -> item.what).toList();
        }

        @Override public Object onDisk(int index, String key) {
            return simulation.nodes.all[index].disk().read(key, null);
        }

        @Override public int crashes() {
            return simulation.life.crashes();
        }
    }
}

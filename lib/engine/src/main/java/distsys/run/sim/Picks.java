package distsys.run.sim;

import distsys.run.Fault;
import distsys.run.MessageName;
import distsys.run.world.Host;
import distsys.run.world.Purpose;
import distsys.trace.Canon;
import distsys.trace.Event;
import java.util.ArrayList;
import java.util.List;

/** Injects the faults that pick out a single message: see {@link Fault.OfMessage}. Each send costs a look at each of them. */
final class Picks extends Detour {

    private final Simulation<?> simulation;
    private final List<Fault.OfMessage> waiting = new ArrayList<>();
    private final MessageName.Counter sent = new MessageName.Counter();
    /** The faults of the latest send, and its number. They also hold for a duplicate that the network makes of it. */
    private List<Fault.OfMessage> current = List.of();
    private long send = Event.NONE;

    private Picks(Simulation<?> simulation, EventQueue inner) {
        super(inner);
        this.simulation = simulation;
    }

    /** Null if there is no such fault. */
    static Picks of(Simulation<?> simulation, EventQueue inner) {
        Picks picks = null;
        for (Fault fault : simulation.settings.faults()) {
            if (!(fault instanceof Fault.OfMessage one)) continue;
            if (picks == null) picks = new Picks(simulation, inner);
            picks.waiting.add(one);
        }
        return picks;
    }

    /** A message that is never sent keeps its name for the next one of its kind, as in the trace. */
    void beforeSending(int from, int to, Object message) {
        if (!isWatched(from, to)) return;
        MessageName name = sent.next(Event.typeOf(Canon.text(message)), from, to);
        for (Fault.OfMessage fault : waiting) {
            if (fault instanceof Fault.CrashAtSend crash && !crash.sent() && crash.message().equals(name)) {
                waiting.remove(crash);
                crash(from, crash);
                return;
            }
        }
    }

    @Override void route(Item item) {
        if (item.kind != Item.DELIVER) {
            pass(item);
            return;
        }
        boolean isFirst = item.cause != send;
        if (isFirst) pick(item);
        for (Fault.OfMessage fault : current) {
            if (fault instanceof Fault.LoseOne) item.way = Item.LOST;
            if (fault instanceof Fault.DelayOne delay) item.time = Math.addExact(item.time, delay.by().toNanos());
        }
        var copies = new ArrayList<Item>();
        for (Fault.OfMessage fault : isFirst ? current : List.<Fault.OfMessage>of()) {
            if (fault instanceof Fault.DuplicateOne again) {
                Item last = copies.isEmpty() ? item : copies.getLast();
                copies.add(last.duplicate(Math.addExact(item.time, again.after().toNanos())));
            }
            if (fault instanceof Fault.CrashAtSend crash && crash.sent()) crash(item.from, crash);
        }
        pass(item);
        copies.forEach(this::pass);
    }

    private void pick(Item item) {
        send = item.cause;
        current = List.of();
        if (!isWatched(item.sender, item.node)) return;
        MessageName name = sent.count(Event.typeOf(Canon.text(item.what)), item.sender, item.node);
        current = waiting.stream().filter(fault -> fault.message().equals(name)).toList();
    }

    private boolean isWatched(int from, int to) {
        for (Fault.OfMessage fault : waiting) if (fault.message().from() == from && fault.message().to() == to) return true;
        return false;
    }

    /** Instead of the node's next send or sync; if this instant has no more of them, at its end. */
    private void crash(int index, Fault.CrashAtSend fault) {
        SimNode node = simulation.nodes.all[index];
        long now = simulation.now(), seed = simulation.settings.seed();
        node.crashAfter(0);
        pass(Item.action(now, key(seed, index, now), () -> {
            node.crashAfter(Host.NEVER);
            simulation.life.crash(node);
        }));
        if (fault.downFor() == null) return;
        long restart = Math.addExact(now, fault.downFor().toNanos());
        pass(Item.action(restart, key(seed, index, restart), () -> simulation.life.start(node)));
    }

    /** For the draws of such a crash or restart. It depends only on what a trace tells, so that a {@link Schedule} can repeat them. */
    static long key(long seed, int node, long time) {
        return Purpose.FAULT.draw(Purpose.FAULT.root(seed, node), time);
    }
}

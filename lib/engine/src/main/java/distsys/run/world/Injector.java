package distsys.run.world;

import distsys.run.Fault;
import distsys.trace.Canon;
import distsys.trace.Detail;
import distsys.trace.Detail.Course;
import distsys.trace.Detail.Disturbance;
import distsys.trace.Kind;
import distsys.trace.Sides;
import distsys.trace.Times;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Turns a plan of faults into actions at their times. */
public final class Injector<H extends Host> {

    private final World<H> world;
    private final H[] nodes;
    private final Links links;
    /** What would end each fault that was planned without an end. */
    private final Map<Fault, Runnable> open = new IdentityHashMap<>(0);

    public Injector(World<H> world, H[] nodes, Links links) {
        this.world = world;
        this.nodes = nodes;
        this.links = links;
    }

    /** Plans one fault. */
    public void plan(Fault fault) {
        for (int index : fault.nodes()) {
            if (index < 0 || index >= nodes.length) throw new IllegalArgumentException("a fault names node " + index + "; there are "
                    + nodes.length + ", numbered from 0: " + Canon.text(fault));
        }
        switch (fault) {
            case Fault.Partition f -> cut(f, new Links.Between(set(f.side()), not(set(f.side())), false, 0));
            case Fault.Cut f -> cut(f, new Links.Between(set(f.from()), set(f.to()), f.oneWay(), 0));
            case Fault.Clog f -> {
                var between = new Links.Between(set(f.from()), set(f.to()), true, f.until().toNanos());
                during(f, null, () -> links.clog(between), () -> links.unclog(between));
            }
            case Fault.Lag f -> during(f, null, () -> { }, () -> { });                  // the links ask it: Fault.Delays
            case Fault.Late f -> during(f, null, () -> { }, () -> { });                 // and here, too
            case Fault.Straggler f -> during(f, nodes[f.node()], () -> { }, () -> { }); // the machine asks it: Fault.SlowsWork
            case Fault.LostMessage f -> { }                                             // the simulator counts the events
            case Fault.LoseOne _, Fault.DelayOne _, Fault.DuplicateOne _, Fault.CrashAtSend _ -> { }   // and the messages: sim.Picks
            case Fault.Drop _, Fault.Hold _, Fault.HoldFirst _, Fault.Repeat _, Fault.LateTimers _ ->
                    during(fault, null, () -> world.intercept(fault, true), () -> world.intercept(fault, false));
            case Fault.Weather f -> during(f, null, () -> links.worsen(f), () -> links.improve(f));
            case Fault.Crash f -> at(f, () -> world.crash(nodes[f.node()]), () -> world.restart(nodes[f.node()]));
            case Fault.CrashInside f -> crashInside(f, nodes[f.node()]);
            case Fault.Join f -> {
                nodes[f.node()].comesLate();
                at(f, () -> world.restart(nodes[f.node()]), null);
            }
            case Fault.Pause f -> at(f, () -> world.pause(nodes[f.node()], f.until().toNanos()), () -> world.resume(nodes[f.node()]));
            case Fault.Slow f -> node(f, f.node(), n -> n.slow(f.by().toNanos()), n -> n.slow(-f.by().toNanos()));
            case Fault.TornWrites f -> node(f, f.node(), n -> n.disk().torn = true, n -> n.disk().torn = false);
            case Fault.BitRot f -> at(f, () -> {
                String rotten = nodes[f.node()].disk().rot(world.key());
                note(Kind.FAULT, nodes[f.node()], new Disturbance("BitRot(key=" + Canon.text(rotten) + ")", Course.INSTANT));
            }, null);
            case Fault.MisdirectedWrites f -> node(f, f.node(), n -> n.disk().misdirected = true, n -> n.disk().misdirected = false);
            case Fault.DiskFull f -> node(f, f.node(), n -> n.disk().full = true, n -> n.disk().full = false);
            case Fault.DiskSlow f -> node(f, f.node(), n -> n.slowDisk(f.sync().toNanos()), n -> n.slowDisk(-f.sync().toNanos()));
            case Fault.ClockJump f -> at(f, () -> jump(f, nodes[f.node()], f.by().toNanos()), null);
            case Fault.ClockDrift f -> at(f, () -> {
                nodes[f.node()].clock().drift(world.now(), f.drift());
                note(Kind.FAULT, nodes[f.node()], new Disturbance("ClockDrift(drift=" + Times.number(f.drift()) + ")", Course.LASTING));
            }, null);
            case Fault.ClockStrobe f -> strobe(f);
            case Fault.Byzantine f -> node(f, f.node(), n -> n.lie(f.lie()), n -> n.lie(null));
        }
    }

    private void crashInside(Fault.CrashInside f, H n) {
        var armed = new Disturbance(Canon.text(f), Course.UNTIL_CRASH);
        at(f, () -> {
            n.crashAfter(f.effects());
            note(Kind.FAULT, n, armed);
        }, () -> {
            boolean crashed = n.crashAfter(Host.NEVER);
            if (crashed) world.restart(n);
            else note(Kind.CALM, n, armed);                     // it did not come that far
        });
    }

    private void cut(Fault f, Links.Between between) {
        Sides sides = Sides.of(names(between.from()), names(between.to()), between.oneWay());
        Runnable heal = () -> {
            links.heal(between);
            note(Kind.HEAL, null, sides);
        };
        at(f, () -> {
            links.cut(between);
            note(Kind.CUT, null, sides);
        }, heal);
    }

    /** Ends a fault that has begun, and was planned without an end. */
    public void heal(Fault fault) {
        open.remove(fault).run();
    }

    private void strobe(Fault.ClockStrobe f) {
        H n = nodes[f.node()];
        boolean forth = true;
        for (Duration t = f.at(); t.compareTo(f.until()) < 0; t = t.plus(f.period())) {
            long by = forth ? f.by().toNanos() : -f.by().toNanos();
            world.at(t, () -> jump(f, n, by));
            forth = !forth;
        }
        if (!forth) world.at(f.until(), () -> jump(f, n, -f.by().toNanos()));
    }

    private void jump(Fault f, H n, long by) {
        if (n.clock().jump(world.now(), by)) note(Kind.FAULT, n, new Disturbance("ClockJump(by=" + Times.exact(by) + ")", Course.INSTANT));
        else world.fail(n, "a clock cannot show a time before zero; the fault " + Canon.text(f) + " asks for it");
    }

    private void node(Fault f, int node, Consumer<H> begin, Consumer<H> end) {
        during(f, nodes[node], () -> begin.accept(nodes[node]), () -> end.accept(nodes[node]));
    }

    /** An effect that has a begin and an end, both noted with the fault's text. */
    private void during(Fault f, H n, Runnable begin, Runnable end) {
        var detail = new Disturbance(Canon.text(f), Course.LASTING);
        at(f, () -> {
            begin.run();
            note(Kind.FAULT, n, detail);
        }, () -> {
            end.run();
            note(Kind.CALM, n, detail);
        });
    }

    private void at(Fault f, Runnable begin, Runnable end) {
        world.at(f.at(), begin);
        if (f.until() != null) world.at(f.until(), end); else open.put(f, end);
    }

    private void note(Kind kind, H n, Detail detail) {
        world.note(kind, n, detail);
    }

    private boolean[] set(List<Integer> indices) {
        var set = new boolean[nodes.length];
        for (int i : indices) set[i] = true;
        return set;
    }

    private static boolean[] not(boolean[] set) {
        var others = new boolean[set.length];
        for (int i = 0; i < set.length; i++) others[i] = !set[i];
        return others;
    }

    private List<String> names(boolean[] set) {
        return IntStream.range(0, set.length).filter(i -> set[i]).mapToObj(i -> nodes[i].id().name()).toList();
    }
}

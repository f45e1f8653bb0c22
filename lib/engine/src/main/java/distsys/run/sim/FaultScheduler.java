package distsys.run.sim;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.run.world.Injector;
import distsys.run.world.MessageTypes;
import distsys.run.world.Purpose;
import distsys.run.world.World;
import distsys.trace.Detail;
import distsys.trace.Kind;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Puts the beginnings and ends of faults into the queue: those of the plan, and those that are
 * chosen during the run. The {@link Injector} knows what each kind does, and does it through here.
 */
final class FaultScheduler implements World<SimNode> {

    /** During the run, a fault that is chosen for this very instant strikes at once. */
    private enum Phase { BEFORE_THE_RUN, RUNNING }

    static final Detail NOBODY_TO_STRIKE =
            new Detail.Disturbance("nobody to strike", Detail.Course.INSTANT);

    /** See {@link Controls#findTypesBy}. */
    Function<Object, String> typeOf = MessageTypes::of;

    private final Simulation<?> run;
    private final Settings settings;
    private final CurrentEvent event;
    /** The queue behind any {@link Picks}, for what has been through those already. */
    private final EventQueue direct;
    private final Injector<SimNode> injector;
    /** The faults that were chosen so far. */
    private final List<Fault> chosen = new ArrayList<>();
    private final List<Duration> missedRoles = new ArrayList<>();
    private Phase phase = Phase.BEFORE_THE_RUN;
    /** Null until a fault needs it. */
    private Interceptor interceptor;
    /** How many beginnings and ends have been planned, and how many of those the settings have. */
    private long planned;
    private long plannedBySettings;

    /** Faults act on every part of the run, so all the others must exist by now. */
    FaultScheduler(Simulation<?> run, EventQueue direct) {
        this.run = run;
        this.direct = direct;
        settings = run.settings;
        event = run.event;
        injector = new Injector<>(this, run.nodes.all, run.network.links);
    }

    /** Plans the settings' faults, and the times at which others are chosen. */
    <N extends Node<?>> void plan(List<Supervision.Aimed<N>> aimed, NodeTable<N> nodes) {
        settings.faults().forEach(injector::plan);
        plannedBySettings = planned;
        for (int i = 0; i < aimed.size(); i++) {
            Supervision.Aimed<N> one = aimed.get(i);
            schedule(one.at().toNanos(), key(-1L - i), () -> choose(one, nodes.instances()));
        }
    }

    void allHaveStarted() {
        phase = Phase.RUNNING;
    }

    /** From here on the fault is one of the plan: a run with that plan is the same run. */
    private <N extends Node<?>> void choose(Supervision.Aimed<N> aimed, List<N> instances) {
        Fault fault = aimed.fault().apply(instances);
        if (fault == null) {
            note(Kind.FAULT, null, NOBODY_TO_STRIKE);
            if (aimed.isByRole()) missedRoles.add(aimed.at());
            return;
        }
        if (fault instanceof Fault.OfMessage) {
            throw new IllegalArgumentException("a fault of a single message cannot be chosen "
                    + "during the run; add it with fault(…)");
        }
        if (fault.at().toNanos() < event.now) {
            throw new IllegalArgumentException("a fault that is chosen at " + Times.text(event.now)
                    + " cannot begin at " + Times.text(fault.at().toNanos()));
        }
        inject(fault);
    }

    /** See {@link Simulation#inject}. */
    void inject(Fault fault) {
        chosen.add(fault);
        run.machines.heed(fault);
        run.network.links.delay(fault);
        injector.plan(fault);
    }

    /** Between two events, ends a cut that was injected earlier without an end. */
    void heal(Fault.Cut cut) {
        injector.heal(cut);
        chosen.set(chosen.lastIndexOf(cut), new Fault.Cut(cut.at(), Duration.ofNanos(event.now),
                cut.from(), cut.to(), cut.oneWay()));
    }

    /** See {@link Controls#begin}. The fault is not among {@link #all}: its caller has its end. */
    void begin(Fault fault, int position) {
        planned = plannedBySettings + 2L * position;
        injector.plan(fault);
    }

    /** See {@link Controls#end}. */
    void end(Fault fault, int position, long time) {
        schedule(time, key(plannedBySettings + 2L * position + 1), () -> injector.heal(fault));
    }

    /** See {@link Controls#cue}. Its draws depend only on its time, so others can be left out. */
    void cue(int node, long time, Object value) {
        schedule(time, Picks.key(settings.seed(), node, time), () -> {
            if (run.nodes.all[node].up) run.timers.cue(node, value);
        });
    }

    /** See {@link Controls#putFaultsFirst}. */
    boolean putFaultsFirst(long time) {
        EventQueue queue = run.queue;
        if (queue.size() > 0 && queue.nextTime() < time) return false;
        var tied = new ArrayList<Item>(2);
        while (queue.size() > 0 && queue.nextTime() == time) tied.add(queue.remove());
        tied.sort(Comparator.comparing(item -> item.kind != Item.FAULT));
        tied.forEach(direct::add);
        return true;
    }

    void schedule(long time, long key, Runnable action) {
        run.queue.add(Item.action(time, key, action));
    }

    private long key(long position) {
        return Purpose.FAULT.root(settings.seed(), position);
    }

    /** Whether a fault has taken this message or timer aside, to drop or delay it. */
    boolean putsOff(Item item) {
        return interceptor != null && interceptor.putsOff(item);
    }

    /** The settings' faults, and then the chosen ones in the order in which they struck. */
    List<Fault> all() {
        if (chosen.isEmpty()) return settings.faults();
        var all = new ArrayList<>(settings.faults());
        all.addAll(chosen);
        return all;
    }

    List<Duration> missedRoles() {
        return List.copyOf(missedRoles);
    }

    @Override public long now() {
        return event.now;
    }

    @Override public long key() {
        return event.key();
    }

    @Override public void at(Duration when, Runnable action) {
        long key = key(planned++);
        // Otherwise a run without an end would go on until a node that the shrinker has removed
        // joins after all.
        if (run.network.chosenLosses instanceof ChosenLosses.Shrinking && settings.until() == null
                && when.equals(Shrinker.NEVER)) {
            return;
        }
        if (phase == Phase.RUNNING && when.toNanos() == event.now) {
            event.enter(key);
            action.run();
        } else {
            schedule(when.toNanos(), key, action);
        }
    }

    @Override public void crash(SimNode node) {
        run.life.crash(node);
    }

    @Override public void restart(SimNode node) {
        run.life.start(node);
    }

    @Override public void pause(SimNode node, long until) {
        run.life.pause(node, until);
    }

    @Override public void resume(SimNode node) {
        run.life.resume(node);
    }

    @Override public void intercept(Fault fault, boolean begins) {
        // A schedule has their effects in it.
        if (direct instanceof Schedule) return;
        if (interceptor == null) {
            interceptor = new Interceptor(typeOf, direct::add, settings.fifo());
        }
        if (begins) interceptor.begin(fault);
        else interceptor.end(fault, event.now);
    }

    @Override public void note(Kind kind, SimNode node, Detail detail) {
        if (direct instanceof Schedule schedule && (kind == Kind.HEAL || kind == Kind.CALM)) {
            schedule.requireEnd(kind);
        }
        long number = run.trace.note(kind, node == null ? Simulation.NOBODY : node.index, detail);
        if (kind != Kind.FAULT || node == null) return;
        run.trace.recorder.changed(number, node.id, node.up ? node.node : null, node.diskInUse());
    }

    @Override public void fail(SimNode node, String sentence) {
        run.failures.at(node, sentence, null);
    }

    @Override public void send(SimNode from, NodeId sender, NodeId to, Object message, long key) {
        run.network.send(from, sender.index(), to.index(), message, key);
    }
}

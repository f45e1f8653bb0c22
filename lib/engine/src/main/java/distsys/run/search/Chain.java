package distsys.run.search;

import static distsys.run.search.Style.logScale;

import distsys.model.Keyed;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Cue;
import distsys.run.FaultModel.Failure;
import distsys.run.Settings;
import distsys.run.search.OpenFaults.Open;
import distsys.run.sim.Controls;
import distsys.run.world.EventLog;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The faults of one run, chosen as it goes. Each move waits for a signal, for some steps or for some
 * time. After the last, everything heals. Times are in nanoseconds.
 */
final class Chain implements FaultSource {

    private static final long NEVER = Long.MAX_VALUE;
    /** Long logs make every step slower, and seldom show more. */
    private static final int MOST_REQUESTS = 60;

    private final Searcher searcher;
    private final Keyed draws;
    private final long seed, mostSteps;
    private final boolean isLong;
    private final Aim aim = new Aim();
    private final List<Long> requests = new ArrayList<>();
    private Controls run;
    private FaultModel model;
    private Style style;
    private OpenFaults faults;
    private Moves moves;
    private int eventsRead, movesMade;
    private long nextRequest = NEVER, healed = NEVER, stepsToHeal;
    /** The next move is due after so many more of this signal, at this step or at this time. */
    private int awaited = Signals.NONE, signalsLeft;
    private long dueStep = NEVER, dueTime;
    /** In a long run, the fault that stops all timers; otherwise null. */
    private Open freeze;

    /** @param mostSteps everything heals after so many steps, whatever is left to do */
    Chain(Searcher searcher, Keyed draws, long mostSteps, boolean isLong) {
        this.searcher = searcher;
        this.draws = draws;
        this.mostSteps = mostSteps;
        this.isLong = isLong;
        seed = draws.nextLong() >>> 32;
    }

    @Override public long seed() {
        return seed;
    }

    @Override public Settings applyTo(Settings own, FaultModel ofRun) {
        return FaultScript.withRoom(own.withKeep(own.keep(), false), mostSteps).withSeed(seed)
                .withStrict(false).withUntil(null);
    }

    @Override public void attach(Controls controls, FaultModel ofRun, Goal goal) {
        if (run != null) throw new IllegalStateException("a search's scenario makes one run");
        run = controls;
        model = ofRun;
        faults = new OpenFaults(run);
        run.deferText();
        run.endWhen(() -> isOver(goal));
    }

    private boolean isOver(Goal goal) {
        long now = run.simulation().now();
        if (style == null) begin();
        if (healed == NEVER) advance(now);
        return FaultScript.hasRecovered(run, healed, goal) || now - healed > model.recovery().toNanos();
    }

    /** The nodes have started, so even the first run knows some of their timeouts. */
    private void begin() {
        style = Style.draw(draws, model, searcher.timeScales | run.timeScales(), isLong);
        moves = new Moves(draws, model, style, aim, faults);
        if (style.load() > 0) planRequest(0);
        if (draws.chance(Tune.of("warm", 0.3))) awaitTime(0, 2 * style.scale()); else awaitMove(0);
    }

    private void advance(long now) {
        EventLog log = run.log();
        for (; eventsRead < log.size(); eventsRead++) {
            read(log.outline().get(eventsRead), log.value(eventsRead));
        }
        if (now >= nextRequest) {
            request();
            planRequest(now);
        }
        faults.endThoseDue(now, movesMade);
        while (healed == NEVER && isDue(now)) {
            if (movesMade > style.length() || run.steps() >= mostSteps) heal();
            else move(now);
        }
    }

    private boolean isDue(long now) {
        return awaited != Signals.NONE && signalsLeft <= 0 || now >= dueTime
                || run.steps() >= Math.min(dueStep, mostSteps);
    }

    private void read(Event e, Object value) {
        Kind kind = e.kind();
        if (kind == Kind.CRASH) restartSoon(e);
        if (e.node() == null || !isInModel(e.node().index())) return;
        String name = switch (kind) {
            case SEND, DELIVER, FIRE -> run.typeOf(value);
            case LOG -> Signals.firstWord(((LogLine) value).text());
            case SYNC, RESTART -> "";
            case DROP -> countLoss(e, value);
            default -> null;
        };
        if (name == null) return;
        int signal = searcher.signals.of(kind, name);
        if (awaited != Signals.NONE && signalsLeft <= 0) return;    // the aim stays on that event
        boolean isOnLink = e.isMessage() && !e.from().equals(e.to())
                && model.network().contains(e.from().index())
                && model.network().contains(e.to().index());
        aim.note(e, isOnLink ? name : null);
        if (signal == awaited) signalsLeft--;
    }

    private boolean isInModel(int node) {
        return model.network().contains(node) || model.mortal().contains(node);
    }

    /** A loss is no signal, so this returns null. */
    private String countLoss(Event loss, Object message) {
        for (Open one : faults.open()) {
            if (one.fault instanceof Fault.Drop drop && drop.from().contains(loss.from().index())
                    && drop.to().contains(loss.to().index())
                    && (drop.type() == null || drop.type().equals(run.typeOf(message)))) {
                one.messages--;
            }
        }
        return null;
    }

    /** What a crash inside a handler has left half done is soon repaired, unless the node is back. */
    private void restartSoon(Event crash) {
        for (Open one : faults.open()) {
            if (one.fault instanceof Fault.CrashInside inside && inside.node() == crash.node().index()
                    && draws.chance(Tune.of("soon", 0.7))) {
                endAfter(one, crash.time(), logScale(draws, style.scale() / 300.0, style.scale() / 10.0));
            }
        }
    }

    private void move(long now) {
        movesMade++;
        if (movesMade > style.length()) {
            awaitHealing(now);
            return;
        }
        Move move = draws.pick(style.moves());
        if (move == Move.REQUESTS) {
            for (long i = logScale(draws, 1, Tune.of("burst", 10)); i > 0; i--) request();
        } else {
            Open fault = moves.make(move);
            if (fault != null && move == Move.SPLIT && !style.isLong() && draws.chance(Tune.of("keepSplit", 0.6))) endAfter(fault, now, style.longest());
            else if (fault != null) chooseEnd(fault, now);
        }
        awaitMove(now);
    }

    private void chooseEnd(Open fault, long now) {
        boolean isOutage = style.isLong() && (movesMade == style.length() || draws.chance(0.5));
        if (isOutage) {
            endAfter(fault, now, style.longest());
        } else if (draws.chance(Tune.of("byMoves", 0.5))) {
            fault.endsAtMove = movesMade + (int) logScale(draws, 1, Tune.of("lastsMoves", 9));
            endAfter(fault, now, style.longest());
        } else {
            endAfter(fault, now, style.duration(draws));
        }
    }

    private void endAfter(Open fault, long now, long duration) {
        fault.endsAt = Math.min(fault.endsAt, now + duration);
        run.wakeAt(Math.max(fault.endsAt, run.simulation().now() + 1));
    }

    private void awaitMove(long now) {
        long scale = style.scale(), patience = (long) (Tune.of("patience", 2) * scale);
        awaited = Signals.NONE;
        dueStep = NEVER;
        if (draws.chance(Tune.of("atOnce", 0.15))) {
            patience = 0;
        } else if (searcher.signals.count() > 0 && draws.chance(style.aimed())) {
            awaited = draws.chance(Tune.of("rare", 0.3)) ? searcher.signals.rare(draws) : draws.nextInt(searcher.signals.count());
            if (draws.chance(Tune.of("logs", 0.2))) awaited = searcher.signals.ofLog(draws, awaited);
            signalsLeft = (int) logScale(draws, 1, 1 + Tune.of("count", 2));
        } else if (draws.chance(Tune.of("bySteps", 0.5))) {
            dueStep = run.steps() + logScale(draws, 1, Tune.of("stepWait", 30));
        } else {
            patience = logScale(draws, scale / Tune.of("waitLo", 20.0), patience);
        }
        awaitTime(now, patience);
    }

    private void awaitTime(long now, long wait) {
        dueTime = now + wait;
        if (wait > 0) run.wakeAt(dueTime);
    }

    /** The last faults need time to do their harm. */
    private void awaitHealing(long now) {
        awaited = Signals.NONE;
        dueStep = NEVER;
        if (!style.isLong()) {
            awaitTime(now, faults.open().isEmpty() ? 0 : style.duration(draws));
            return;
        }
        // Hours of heartbeats take millions of steps. Without timers, they take none.
        boolean mayFreeze = model.failures().contains(Failure.PAUSE) && freeze == null;
        if (mayFreeze && draws.chance(0.5)) {
            List<Integer> all = IntStream.range(0, run.nodes()).boxed().toList();
            freeze = faults.begin((at, until) -> new Fault.LateTimers(at, until, all));
            awaitTime(now, style.outage(draws));
            movesMade--;                                // then the faults go on, with timers
        } else if (freeze != null) {
            faults.end(freeze);
            awaitTime(now, Math.min(style.longest(), 8 * style.scale()));
        } else {
            awaitTime(now, style.outage(draws));
        }
    }

    private void request() {
        if (requests.size() == MOST_REQUESTS) return;
        requests.add(faults.nextInstant());
        run.cue(model.client(), requests.getLast(), Cue.REQUEST);
    }

    private void planRequest(long now) {
        boolean isFull = requests.size() == MOST_REQUESTS;
        nextRequest = isFull ? NEVER : now + 1 + (long) (2 * style.load() * draws.nextDouble());
        if (!isFull) run.wakeAt(nextRequest);
    }

    private void heal() {
        faults.endAll();
        healed = faults.healed();
        stepsToHeal = run.steps();
        FaultScript.announce(run, model, healed);
        run.wakeAt(healed + model.recovery().toNanos() + 1);
    }

    /** How many steps the run has taken, and the time scales that it has shown. */
    Controls run() {
        return run;
    }

    /** If a handler has ended the run, the faults end there. */
    @Override public FaultScript script() {
        if (run == null) throw new IllegalStateException("a search's scenario has made no run");
        if (healed == NEVER) heal();
        return new FaultScript(seed, faults.plan(), requests, healed, stepsToHeal);
    }
}

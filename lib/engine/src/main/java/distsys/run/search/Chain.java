package distsys.run.search;

import static distsys.run.search.Style.logScale;

import distsys.model.Keyed;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Cue;
import distsys.run.Settings;
import distsys.run.search.OpenFaults.Open;
import distsys.run.search.Policy.Tactic;
import distsys.run.search.Style.Outage;
import distsys.run.sim.Controls;
import distsys.run.world.EventLog;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The faults of one run, chosen as it goes: one {@link Move} at each {@link Trigger}. After the
 * last, everything heals. Times are in nanoseconds.
 */
final class Chain implements FaultSource {

    private static final long NEVER = Long.MAX_VALUE;
    /** Long logs make every step slower, and seldom show more. */
    private static final int MOST_REQUESTS = 60;
    /** If nothing is sent during this many moves, the program has finished. */
    private static final int IDLE_MOVES = 4;

    private enum Phase { MOVES, SKIPPING, AFTERMATH, HEALED }

    private final Chains chains;
    private final Keyed draws;
    private final long seed, longSteps;
    private final List<Long> requests = new ArrayList<>();
    private List<Integer> dead = List.of();
    private boolean isFifo;
    private Controls run;
    private FaultModel model;
    private OpenFaults faults;
    private Aim aim;
    /** These are null until the nodes have started. */
    private Style style;
    private Moves moves;
    private Trigger trigger;
    private Phase phase = Phase.MOVES;
    /** While time is skipped, the fault that stops all timers. */
    private Open skip;
    private int eventsRead, movesMade, idleMoves;
    private long mostSteps, stepsToHeal, nextRequest = NEVER, healed = UNKNOWN;

    /** @param longSteps how many steps its simulated outage may take; 0 if it has none */
    Chain(Chains chains, Keyed draws, long longSteps) {
        this.chains = chains;
        this.draws = draws;
        this.longSteps = longSteps;
        seed = draws.nextLong() >>> 32;
    }

    @Override public long seed() {
        return seed;
    }

    @Override public Settings applyTo(Settings own, FaultModel ofRun) {
        isFifo = own.fifo();
        Settings quick = own.withKeep(own.keep(), false).withStrict(false);
        return FaultScript.withRoom(quick, longSteps + Tactic.SIEGE.mostSteps).withSeed(seed)
                .withUntil(null);
    }

    @Override public void attach(Controls controls, FaultModel ofRun, Goal goal) {
        run = controls;
        model = ofRun;
        faults = new OpenFaults(run);
        aim = new Aim(model, run.nodes());
        run.deferText();
        run.endWhen(() -> isOver(goal));
    }

    private boolean isOver(Goal goal) {
        long now = run.simulation().now();
        if (style == null) begin();
        if (phase != Phase.HEALED) advance(now);
        faults.goFirstIfNext();
        return FaultScript.hasRecovered(run, healed, goal)
                || now - healed > model.recovery().toNanos();
    }

    /** The nodes have started, so even the first run knows some of their timeouts. */
    private void begin() {
        style = Style.draw(draws, model, chains.timeScales | run.timeScales(), longSteps > 0,
                chains.isShortLived());
        mostSteps = longSteps + style.tactic().mostSteps;
        moves = new Moves(draws, model, style, aim, faults, isFifo);
        if (style.load() > 0) planRequest(0);
        if (style.tactic() == Tactic.SKIRMISH && draws.chance(Policy.BEGIN_BLOCKED)) blockLinks();
        await(Trigger.draw(draws, style, chains.signals, 0, 0));
    }

    /** A short exchange would often be over before the first move. */
    private void blockLinks() {
        if (!Move.CUT.isAllowedBy(model)) return;
        for (long i = logScale(draws, 1, 4); i > 0; i--) {
            long end = style.duration(draws);
            for (Open fault : moves.make(Move.CUT)) faults.endBy(fault, end);
        }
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
        if (run.steps() >= mostSteps) heal();
        while (phase != Phase.HEALED && trigger.isDue(now, run.steps())) {
            if (phase == Phase.AFTERMATH) heal();
            else if (phase == Phase.SKIPPING) skipTime(now);
            else if (movesMade < style.length() && ++idleMoves <= IDLE_MOVES) move(now);
            else beginAftermath(now);
        }
    }

    private void read(Event e, Object value) {
        if (e.node() == null || !aim.isInModel(e.node().index())) return;
        Kind kind = e.kind();
        if (kind == Kind.CRASH) moves.crashed(e);
        if (kind == Kind.DROP) faults.count(e, run.typeOf(value));
        if (kind == Kind.SEND) idleMoves = 0;
        String name = switch (kind) {
            case SEND, DELIVER, FIRE -> run.typeOf(value);
            case LOG -> Signals.firstWord(((LogLine) value).text());
            case SYNC, RESTART -> "";
            default -> null;
        };
        if (name == null) return;
        if (e.isMessage()) faults.count(e, name);
        int signal = chains.signals.of(kind, name);
        if (trigger.hasSeenItsSignal()) return;             // the aim stays on that event
        aim.note(e, name);
        trigger.notice(signal);
    }

    private void await(Trigger next) {
        trigger = next;
        if (next.time > run.simulation().now()) run.wakeAt(next.time);
    }

    private void move(long now) {
        movesMade++;
        Move move = draws.pick(style.moves());
        if (move == Move.REQUESTS) {
            for (long i = logScale(draws, 1, 13); i > 0; i--) request();
        } else {
            chooseEnd(moves.make(move), move, now);
        }
        await(Trigger.draw(draws, style, chains.signals, now, run.steps()));
    }

    private void chooseEnd(List<Open> begun, Move move, long now) {
        if (begun.isEmpty()) return;
        boolean stays = begun.getFirst().isEndedByAnEcho() || staysOpen(move);
        boolean isByMoves = !stays && draws.chance(Policy.END_AT_MOVE.in(style.tactic()));
        int lastMove = isByMoves ? movesMade + (int) logScale(draws, 1, 9) : Integer.MAX_VALUE;
        long end = now + (stays || isByMoves ? style.longest() : style.duration(draws));
        for (Open fault : begun) {
            fault.endsAtMove = lastMove;
            faults.endBy(fault, end);
        }
    }

    private boolean staysOpen(Move move) {
        if (style.outage() == Outage.NONE) {
            return move == Move.SPLIT && draws.chance(Policy.KEEP_SPLIT);
        }
        return movesMade == style.length() || draws.chance(Policy.KEEP_FOR_OUTAGE);
    }

    /** The last faults need time to do their harm. */
    private void beginAftermath(long now) {
        phase = Phase.AFTERMATH;
        long wait = faults.open().isEmpty() ? 0
                : style.outage() == Outage.SIMULATED ? style.outage(draws) : style.duration(draws);
        if (style.outage() == Outage.SKIPPED && wait > 0) {
            phase = Phase.SKIPPING;
            wait += 4 * style.scale();                      // the program notices the outage first
        }
        await(Trigger.at(now + wait));
    }

    /** Begins to skip time, or ends it. The faults then go on for a while, with timers. */
    private void skipTime(long now) {
        if (skip == null) {
            List<Integer> all = IntStream.range(0, run.nodes()).boxed().toList();
            skip = faults.begin((at, until) -> new Fault.LateTimers(at, until, all));
            nextRequest = NEVER;
            await(Trigger.at(now + (long) (0.9 * style.outage(draws))));
        } else {
            faults.end(skip);
            phase = Phase.AFTERMATH;
            await(Trigger.at(now + 6 * style.scale()));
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
        phase = Phase.HEALED;
        faults.endAll();
        healed = faults.healed();
        stepsToHeal = run.steps();
        if (moves != null) dead = moves.victims();
        for (int i = 0; i < dead.size(); i++) {
            run.begin(FaultScript.death(dead.get(i), healed), faults.size() + i);
        }
        FaultScript.announce(run, model, healed);
        run.wakeAt(healed + model.recovery().toNanos() + 1);
    }

    @Override public long healed() {
        return healed;
    }

    @Override public List<Integer> dead() {
        return dead;
    }

    /** Whether the program finished before the chain did. */
    boolean hasRunDry() {
        return idleMoves > IDLE_MOVES;
    }

    /** Whether a fault of the model had anything to strike. */
    boolean couldStrike() {
        return model.allowsNodeFaults() || aim.hasMessage();
    }

    /** Null until it is attached. */
    Controls run() {
        return run;
    }

    /** If a handler has ended the run, the faults end there. */
    @Override public FaultScript script() {
        if (phase != Phase.HEALED) heal();
        return new FaultScript(seed, seed, faults.plan(), dead, requests, healed, stepsToHeal);
    }
}

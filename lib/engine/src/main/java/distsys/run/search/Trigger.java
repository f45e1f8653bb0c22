package distsys.run.search;

import static distsys.run.search.Style.logScale;

import distsys.model.Draws;
import distsys.run.search.Policy.Tactic;

/** When the next move is due: at a signal, at a step or at a time, whichever comes first. */
final class Trigger {

    private static final long NEVER = Long.MAX_VALUE;

    /** In nanoseconds. */
    final long time;
    private final long step;
    private final int signal;
    private int signalsLeft;

    private Trigger(long time, long step, int signal, int count) {
        this.time = time;
        this.step = step;
        this.signal = signal;
        signalsLeft = count;
    }

    static Trigger at(long time) {
        return new Trigger(time, NEVER, Signals.NONE, 1);
    }

    static Trigger draw(Draws draws, Style style, Signals signals, long now, long steps) {
        Tactic tactic = style.tactic();
        // Not a round time, so that faults fall on either side of the timers that are due then.
        long patience = (tactic == Tactic.SIEGE ? 1 : 2) * style.scale() - draws.nextInt(500_000);
        if (draws.chance(Policy.MOVE_AT_ONCE)) return at(now);
        if (!signals.isEmpty() && draws.chance(Policy.AWAIT_SIGNAL.in(tactic))) {
            int signal = signals.draw(draws, draws.chance(Policy.AWAIT_LOG_LINE.in(tactic)));
            int count = tactic == Tactic.SIEGE ? 1 : (int) logScale(draws, 1, 4);
            return new Trigger(now + patience, NEVER, signal, count);
        }
        if (draws.chance(Policy.AWAIT_TIME)) {
            return at(now + logScale(draws, style.scale() / 20.0, patience));
        }
        long step = steps + logScale(draws, 1, tactic.stepsBetween);
        return new Trigger(now + patience, step, Signals.NONE, 1);
    }

    void notice(int happened) {
        if (happened == signal && signal != Signals.NONE) signalsLeft--;
    }

    boolean hasSeenItsSignal() {
        return signalsLeft <= 0;
    }

    boolean isDue(long now, long steps) {
        return hasSeenItsSignal() || now >= time || steps >= step;
    }
}

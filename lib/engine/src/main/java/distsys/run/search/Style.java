package distsys.run.search;

import distsys.model.Draws;
import distsys.run.FaultModel;
import distsys.run.search.Policy.Tactic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * What all moves of one run have in common. Runs that leave out some kinds of fault find bugs that
 * the others hide: Groce et al., "Swarm testing", ISSTA 2012. Times are in nanoseconds.
 *
 * @param moves   each as often as its weight says
 * @param length  how many moves there are
 * @param scale   about as long as one of the program's timeouts
 * @param longest the longest that a fault may last
 * @param load    the mean time between two requests; 0 if they come only in bursts
 * @param holds   the chance that a blocked link holds its messages rather than losing them
 */
record Style(Tactic tactic, Outage outage, List<Move> moves, int length, long scale, long longest,
             long load, double holds) {

    /** Whether the chain's last faults last for up to hours. */
    enum Outage {
        NONE,
        /** Hours of heartbeats take millions of steps, so no timer fires meanwhile. */
        SKIPPED,
        /** For as long as the run's steps last. It finds limits on the number of retries. */
        SIMULATED
    }

    private static final long MILLISECOND = 1_000_000;
    private static final Duration WORTH_SKIPPING = Duration.ofMinutes(1);

    /**
     * @param timeScales   the delays of the program's timers, as powers of two
     * @param isShortLived whether the program would be over before most of a siege
     */
    static Style draw(Draws draws, FaultModel model, long timeScales, boolean isLong,
                      boolean isShortLived) {
        boolean skips = draws.chance(Policy.SKIP_TIME)
                && model.longest().compareTo(WORTH_SKIPPING) > 0;
        Outage outage = isLong ? Outage.SIMULATED : skips ? Outage.SKIPPED : Outage.NONE;
        boolean isSiege = outage == Outage.NONE
                && draws.chance(isShortLived ? Policy.SIEGE_IF_SHORT_LIVED : Policy.SIEGE);
        Tactic tactic = isSiege ? Tactic.SIEGE : Tactic.SKIRMISH;
        long scale = scale(draws, model, timeScales, Policy.SCALE_BY_LONGEST_TIMEOUT.in(tactic));
        long length = outage == Outage.NONE ? logScale(draws, tactic.fewestMoves, tactic.mostMoves)
                : logScale(draws, 1, 6);
        boolean hasLoad = model.client() >= 0 && draws.chance(Policy.STEADY_LOAD.in(tactic));
        return new Style(tactic, outage, moves(draws, model, tactic), (int) length, scale,
                model.longest().toNanos(), hasLoad ? logScale(draws, scale / 5.0, scale) : 0,
                outage == Outage.SIMULATED ? 0 : holding(draws));
    }

    private static double holding(Draws draws) {
        return draws.chance(Policy.PREFER_HOLDING) ? Policy.HOLD_IF_PREFERRED
                : Policy.HOLD_OTHERWISE;
    }

    private static List<Move> moves(Draws draws, FaultModel model, Tactic tactic) {
        List<Move> all = Stream.of(Move.values()).filter(move -> move.isAllowedBy(model)).toList();
        boolean leavesOut = draws.chance(Policy.LEAVE_MOVES_OUT.in(tactic));
        List<Move> some = all.stream().filter(_ -> !leavesOut || draws.chance(Policy.KEEP_MOVE))
                .toList();
        var moves = new ArrayList<Move>();
        for (Move move : some.stream().anyMatch(Move::isFault) ? some : all) {
            moves.addAll(Collections.nCopies(Policy.weight(move, tactic), move));
        }
        return moves;
    }

    /** @param longest the chance of the longest timeout that can matter to a recovery */
    private static long scale(Draws draws, FaultModel model, long timeScales, double longest) {
        var scales = new ArrayList<Long>();
        for (long rest = timeScales; rest != 0; rest &= rest - 1) {
            long scale = Long.lowestOneBit(rest);
            if (scale >= MILLISECOND && 4 * scale <= model.recovery().toNanos()) scales.add(scale);
        }
        if (scales.isEmpty()) scales.add(20 * MILLISECOND);
        if (!draws.chance(longest)) return draws.pick(scales);
        if (model.timeout() != null) return model.timeout().toNanos();
        return scales.getLast() * (draws.chance(Policy.TIMER_IS_TIMEOUT) ? 1 : 8);
    }

    /** From {@code least} on and below {@code most}; each doubling is equally likely. */
    static long logScale(Draws draws, double least, double most) {
        return (long) (least * StrictMath.pow(most / least, draws.nextDouble()));
    }

    /** How long an ordinary fault lasts. */
    long duration(Draws draws) {
        double most = tactic == Tactic.SIEGE ? 4 : 12;
        return Math.min(longest, logScale(draws, scale / 5.0, scale * most));
    }

    /** How long an outage lasts. */
    long outage(Draws draws) {
        return draws.chance(Policy.LONGEST_OUTAGE) ? longest
                : Math.min(longest, logScale(draws, scale * 8.0, longest));
    }
}

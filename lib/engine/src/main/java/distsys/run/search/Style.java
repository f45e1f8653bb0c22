package distsys.run.search;

import distsys.model.Draws;
import distsys.run.FaultModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * What all moves of one run have in common. Runs that leave out some kinds of fault find bugs that
 * the others hide: Groce et al., "Swarm testing", ISSTA 2012. Times are in nanoseconds.
 *
 * @param length  how many moves there are
 * @param scale   about as long as one of the program's timeouts
 * @param longest the longest that a fault may last
 * @param load    the mean time between two requests; 0 if they come only in bursts
 * @param aimed   the share of the moves that wait for a signal
 * @param isLong  whether its last fault lasts many timeouts
 */
record Style(List<Move> moves, int length, long scale, long longest, long load, double aimed,
             boolean isLong) {

    private static final long MILLISECOND = 1_000_000;

    /** @param timeScales the delays of the program's timers, as powers of two */
    static Style draw(Draws draws, FaultModel model, long timeScales, boolean isLong) {
        List<Move> allowed = Stream.of(Move.values()).filter(m -> m.isAllowedBy(model)).toList();
        var moves = new ArrayList<Move>();
        boolean leavesOut = draws.chance(Tune.of("swarm", 0.6));
        for (Move move : allowed) {
            boolean isKept = !leavesOut || move == Move.REQUESTS || move == Move.SPLIT && draws.chance(Tune.of("alwaysSplit", 0.5)) || draws.chance(Tune.of("kept", 0.5));
            if (isKept) moves.addAll(Collections.nCopies((int) Math.round(Tune.of("w" + move, move == Move.SPLIT || move == Move.REQUESTS ? 8 : 4)), move));
        }
        if (isLong) moves.removeIf(move -> !move.isFault());
        long scale = scale(draws, model, timeScales);
        boolean hasLoad = model.client() >= 0 && draws.chance(Tune.of("load", 0.6));
        return new Style(moves.stream().anyMatch(Move::isFault) ? moves : allowed,
                (int) (isLong ? logScale(draws, 1, 5) : logScale(draws, Tune.of("minLen", 3), Tune.of("maxLen", 30))), scale,
                model.longest().toNanos(), hasLoad ? logScale(draws, scale / Tune.of("loadLo", 10.0), scale) : 0,
                draws.chance(Tune.of("plain", 0.25)) ? 0 : Tune.of("aimed", 0.7), isLong);
    }

    /** Mostly the longest timeout that can matter to a recovery. */
    private static long scale(Draws draws, FaultModel model, long timeScales) {
        var scales = new ArrayList<Long>();
        for (long rest = timeScales; rest != 0; rest &= rest - 1) {
            long scale = Long.lowestOneBit(rest);
            if (scale >= MILLISECOND && 4 * scale <= model.recovery().toNanos()) scales.add(scale);
        }
        if (scales.isEmpty()) return 20 * MILLISECOND;
        return draws.chance(Tune.of("longestScale", 0.7)) ? scales.getLast() : draws.pick(scales);
    }

    /** From {@code least} on and below {@code most}; each doubling is equally likely. */
    static long logScale(Draws draws, double least, double most) {
        return (long) (least * StrictMath.pow(most / least, draws.nextDouble()));
    }

    /** How long an ordinary fault lasts. */
    long duration(Draws draws) {
        return Math.min(longest, logScale(draws, scale / Tune.of("durLo", 10.0), scale * Tune.of("durHi", 6.0)));
    }

    /** How long the last fault of a long run lasts. */
    long outage(Draws draws) {
        return draws.chance(0.3) ? longest : Math.min(longest, logScale(draws, scale * 8.0, longest));
    }
}

package distsys.run.search;

/**
 * The two kinds of chain, each of which finds bugs that the other misses. These numbers, and most
 * of the weights in {@link Move}, were chosen by an evolution strategy, for the most failures per
 * step in the hardest mutants of lessons 41, 46 and 59.
 *
 * <p>There is no coverage feedback, because it found nothing more in a prototype. Neither did extra
 * faults at rare events, or the loss of one message type throughout a run.
 */
enum Tactic {
    /** A few quick faults at single messages and syncs, for bugs within one exchange. */
    SKIRMISH(2, 24, 600, 0.5, 0.1, 10, 0.3),
    /**
     * One split after another, each at a milestone, for bugs that need several leaders. Each takes
     * the majority away from the node that last sent to several others.
     */
    SIEGE(20, 130, 1_000, 0.6, 0.85, 110, 0.9);

    /** The bounds of a chain's length in moves, and its limit in steps. */
    final int fewestMoves, mostMoves, mostSteps;
    /** The share of the moves that wait for a signal, and of those, the share for a log line. */
    final double aimed, atLogLines;
    /** A move that waits for some steps waits for fewer than this. */
    final int stepsBetween;
    /** The share of the faults that end at a later move, rather than after some time. */
    final double endedByMoves;

    Tactic(int fewestMoves, int mostMoves, int mostSteps, double aimed, double atLogLines,
           int stepsBetween, double endedByMoves) {
        this.fewestMoves = fewestMoves;
        this.mostMoves = mostMoves;
        this.mostSteps = mostSteps;
        this.aimed = aimed;
        this.atLogLines = atLogLines;
        this.stepsBetween = stepsBetween;
        this.endedByMoves = endedByMoves;
    }
}

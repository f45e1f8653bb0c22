package distsys.exercise.replica;

import distsys.algo.replica.internal.SnapshotInterval;
import distsys.exercise.Interview.Question;
import distsys.model.Draws;
import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * Varies how often each server takes a snapshot in one run of the {@link RaftSearch}. At the usual
 * interval, a server hardly ever installs more than one or two in such a short run.
 */
final class SnapshotIntervals {

    /** The longest interval of a run is one of these. */
    private static final List<Integer> LONGEST = List.of(1, 1, 2, 2, 3, 8);
    /** More commits than a run has. */
    private static final int NEVER = 10_000;
    /** For each of the client's turns. A restarted server has forgotten its interval. */
    private static final double CHANCE_OF_CHANGE = 0.1;

    private final Draws draws;
    private final int size, longest;
    private boolean hasBegun, hasEnded;

    SnapshotIntervals(Draws draws, int size) {
        this.draws = draws;
        this.size = size;
        longest = draws.pick(LONGEST);
    }

    /**
     * What the client tells the servers in this turn. Snapshots stop with the faults, because each
     * new one would rescue a follower that is stuck.
     */
    List<Question> next(boolean afterFaults) {
        if (hasEnded) return List.of();
        hasEnded = afterFaults;
        if (afterFaults) return toAll(() -> NEVER);
        if (hasBegun && !draws.chance(CHANCE_OF_CHANGE)) return List.of();
        hasBegun = true;
        return toAll(() -> 1 + draws.nextInt(longest));
    }

    private List<Question> toAll(IntSupplier interval) {
        return IntStream.range(0, size).mapToObj(server ->
                new Question(Duration.ZERO, server, new SnapshotInterval(interval.getAsInt())))
                .toList();
    }
}

package distsys.exercise.raft;

import distsys.algo.raft.CommitRule.Follower;
import distsys.algo.raft.CommitRule.Leader;
import distsys.algo.raft.VoteRule.Last;
import distsys.model.Draws;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws terms, indexes and logs of sizes that a short run of a cluster never reaches. */
final class Extremes {

    /** Around these, a number gains a digit, or no longer fits the cache of boxed integers, a byte, a short or a float. */
    private static final List<Integer> EDGES =
            List.of(0, 1, 10, 100, 128, 256, 1_000, 1 << 15, 1 << 16, 1_000_000, 1 << 24, 1 << 30, Integer.MAX_VALUE);

    private final Draws draws;

    Extremes(Draws draws) {
        this.draws = draws;
    }

    /** A number from {@code least} to {@code most} that is at an edge or next to one. */
    int number(int least, int most) {
        return beside(draws.pick(EDGES), least, most);
    }

    /** The same, but usually at or next to {@code other}, where a comparison changes its result. */
    int near(int other, int least, int most) {
        return draws.nextInt(3) == 0 ? number(least, most) : beside(other, least, most);
    }

    private int beside(long number, int least, int most) {
        return Math.clamp(number + draws.nextInt(3) - 1, least, most);
    }

    /** The end of a log whose last entry has this term; term 0 means an empty log. */
    Last last(int term, int nearIndex) {
        return new Last(term, term == 0 ? 0 : near(nearIndex, 1, Integer.MAX_VALUE));
    }

    Follower follower() {
        int commitIndex = number(0, Integer.MAX_VALUE), leaderCommit = near(commitIndex, 0, Integer.MAX_VALUE);
        return new Follower(commitIndex, leaderCommit, near(leaderCommit, 0, Integer.MAX_VALUE));
    }

    /** A leader of three to five servers, whose log has entries of an earlier term and then of its own. */
    Leader leader(int entries) {
        int term = number(2, Integer.MAX_VALUE), old = draws.chance(0.5) ? number(0, entries) : 0;
        List<Integer> terms = Stream.concat(Collections.nCopies(old, near(term - 1, 1, term - 1)).stream(),
                Collections.nCopies(entries - old, term).stream()).toList();
        int middle = draws.pick(List.of(old, entries, number(0, entries), draws.nextInt(entries + 1)));
        List<Integer> matches = IntStream.range(0, 2 + draws.nextInt(3)).mapToObj(_ -> near(middle, 0, entries)).toList();
        return new Leader(term, draws.chance(0.5) ? 0 : near(middle, 0, entries), terms, matches);
    }
}

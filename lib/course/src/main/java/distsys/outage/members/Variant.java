package distsys.outage.members;

import distsys.model.Draws;
import distsys.outage.Scenario;
import distsys.outage.Site;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a seed decides. The trigger kills all three voters in turn, so a crash alone convicts none of them. Members are known by rank.
 *
 * @param isMemory whether the trigger is a lack of memory, or a deployment
 * @param second   when the first member is due to be killed
 * @param torn     the members that are killed in the middle of a checkpoint
 * @param slow     the member that takes so long to come back that the gateway gives up on it
 */
record Variant(Weakness weakness, boolean isMemory, int second, int leader, List<Integer> torn, int slow) {

    /** PROBES is the look-alike: reads are wrong, but every database is right. */
    enum Weakness { INDEX, DATA, PROBES }

    /** A kill waits for the first checkpoint from {@code due} on. It either tears that checkpoint or comes a little later. */
    record Kill(long due, boolean tears, long downtime) {}

    private static final long APART = 5_000, SLOW_RESTART = 8_000;

    static Variant of(long seed) {
        Draws draws = Scenario.draws(seed);
        Weakness weakness = draws.chance(0.2) ? Weakness.PROBES : draws.pick(List.of(Weakness.INDEX, Weakness.DATA));
        int leader = draws.nextInt(Replica.VOTERS), spared = draws.nextInt(Replica.VOTERS);
        // Neither "trust the leader" nor "trust the majority" is always right.
        List<Integer> torn = draws.chance(0.35) ? List.of(leader)
                : IntStream.range(0, Replica.VOTERS).filter(rank -> rank != spared).boxed().toList();
        return new Variant(weakness, draws.chance(0.5), draws.pick(List.of(19, 24)), leader,
                weakness == Weakness.PROBES ? List.of() : torn, draws.nextInt(Replica.VOTERS));
    }

    /** The members' code cannot fix the look-alike, so the test of a repair takes the other two weaknesses in turn. */
    static Variant of(Site<?> site) {
        Variant drawn = of(site.seed());
        if (site.mode() != Site.Mode.EXAM) return drawn;
        return new Variant(site.seed() % 2 == 0 ? Weakness.INDEX : Weakness.DATA, drawn.isMemory, drawn.second, drawn.leader, drawn.torn,
                drawn.slow);
    }

    /** The test of a repair kills the leader once (0), a follower once (1), or every voter three times (2). */
    static int severity(Site<?> exam) {
        return Math.floorMod(exam.seed(), 3);
    }

    List<Kill> kills(Site<?> site, int rank) {
        if (site.mode() == Site.Mode.HEALTHY || rank >= Replica.VOTERS) return List.of();
        long due = 1_000L * second + APART * rank;
        if (site.mode() == Site.Mode.INCIDENT) {
            return List.of(new Kill(due, torn.contains(rank), rank == slow ? SLOW_RESTART : Member.RESTART));
        }
        int severity = severity(site);
        long first = due + 1_000L * Math.floorMod(site.seed(), 5);      // varies the size of the forced checkpoint
        int times = severity == 2 ? 3 : rank == (leader + severity) % Replica.VOTERS ? 1 : 0;
        return IntStream.range(0, times).mapToObj(i -> new Kill(first + 20_000L * i, i != 1, Member.RESTART)).toList();
    }
}

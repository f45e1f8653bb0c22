package distsys.outage.edge;

import distsys.model.Draws;
import distsys.outage.Scenario;
import distsys.outage.Site;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a seed decides.
 *
 * @param rollouts both run on every seed, so that the change log convicts neither; unless there is an attack, the first is guilty
 * @param eager    the network whose clients retry, so that its traffic rises with the errors
 * @param hostile  the network that an attack would come from
 * @param bots     how many bots are known when the run begins
 * @param copies   how many times a spoilt replica returns each bot
 */
record Variant(Weakness weakness, List<Rollout> rollouts, int eager, int hostile, int bots, int copies) {

    /** DELAY is the look-alike: the files are sound, and the attack is real. */
    enum Weakness { LIMIT, COST, DELAY }

    enum Change { GRANTS, IMPORT }

    /** A change that reaches the replica {@code first} at this second, and then another every {@code gap} seconds, up to {@code reach}. */
    record Rollout(Change change, int first, int second, int gap, int reach) {}

    /** In seconds: just after the third file is built, so that an attack has the same rhythm as a bad replica. */
    static final int ATTACK_BEGINS = 22;
    static final int ROLLOUT_GAP = 100;

    /** Two seeds in five are attacks. The share is exact, so that the usual cure is never a safe guess. */
    static Variant of(long seed) {
        Draws draws = Scenario.draws(seed);
        List<Change> changes = draws.shuffled(List.of(Change.values()));
        List<Integer> replicas = draws.shuffled(List.of(0, 1, 2)), networks = draws.shuffled(List.of(0, 1, 2));
        var first = new Rollout(changes.get(0), replicas.get(0), 15 + draws.nextInt(5), ROLLOUT_GAP, Replica.COUNT);
        var other = new Rollout(changes.get(1), replicas.get(1), 15 + draws.nextInt(5), ROLLOUT_GAP, Replica.COUNT);
        Weakness weakness = Math.floorMod(seed, 5) % 2 == 1 ? Weakness.DELAY : draws.pick(List.of(Weakness.LIMIT, Weakness.COST));
        return new Variant(weakness, List.of(first, other), networks.get(0), networks.get(1), 60, 4);
    }

    /** The test of a repair has no attack. It takes the changes, weaknesses and sizes in turn, and spoils one replica or two. */
    static Variant of(Site<?> site) {
        Variant drawn = of(site.seed());
        if (site.mode() != Site.Mode.EXAM) return drawn;
        int turn = Math.floorMod(site.seed(), 24);
        var rollout = new Rollout(Change.values()[turn / 4 % 2], turn % Replica.COUNT, drawn.suspect().second, 15, 1 + turn % 2);
        int bots = 48 + 4 * (turn % 5), copies = 3 + turn / 2 % 3;
        return new Variant(Weakness.values()[turn / 2 % 2], List.of(rollout), drawn.eager, drawn.hostile, bots, copies);
    }

    /** The fingerprints of the bots that are known when the run begins. */
    List<Integer> known() {
        return IntStream.range(Bots.FIRST - bots, Bots.FIRST).boxed().toList();
    }

    /** How many rules a proxy's machine can hold. */
    int memory() {
        return weakness == Weakness.COST ? 1_000 : 200;
    }

    boolean isAttack() {
        return weakness == Weakness.DELAY;
    }

    /** The rollout that begins at the replica whose file is in use during the first wave. */
    Rollout suspect() {
        return rollouts.getFirst();
    }
}

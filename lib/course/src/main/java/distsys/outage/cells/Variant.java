package distsys.outage.cells;

import distsys.model.Draws;
import distsys.outage.Scenario;
import distsys.outage.Site;
import java.util.List;

/**
 * What a seed decides.
 *
 * @param cell      the weak one, 1 or 2
 * @param isNetwork whether the trigger is the network, which stalls both metadata services, or a pause of the weak cell's
 * @param second    when the stall begins
 * @param seconds   how long it lasts
 */
record Variant(int cell, Weakness weakness, boolean isNetwork, int second, int seconds) {

    /** CONNECTIONS is the look-alike: the symptom is the same, but nothing is overloaded. */
    enum Weakness { LISTS, TIMEOUT, HOST, CONNECTIONS }

    static Variant of(long seed) {
        Draws draws = Scenario.draws(seed);
        return new Variant(1 + draws.nextInt(2), draws.pick(List.of(Weakness.values())), draws.chance(0.5), 21 + draws.nextInt(4), 7);
    }

    /** No code can fix the look-alike, so the test of a repair takes the other three weaknesses in turn, with short and long stalls. */
    static Variant of(Site<?> site) {
        Variant drawn = of(site.seed());
        if (site.mode() != Site.Mode.EXAM) return drawn;
        return new Variant(drawn.cell, Weakness.values()[Math.floorMod(site.seed(), 3)], drawn.isNetwork, drawn.second,
                site.seed() % 2 == 0 ? 4 : 15);
    }

    boolean has(int number, Weakness wanted) {
        return cell == number && weakness == wanted;
    }
}

package distsys.outage.regions;

import distsys.model.Draws;
import distsys.outage.Scenario;
import distsys.outage.Site;
import java.util.List;

/**
 * What a seed decides.
 *
 * @param first   the eastern server that begins as the primary
 * @param second  when the manager loses contact with it
 * @param seconds for how long
 */
record Variant(String first, Weakness weakness, Trigger trigger, int second, int seconds) {

    enum Trigger { NETWORK, CRASH, FREEZE }

    /** INDEX is the look-alike: the primary stays in the east, but is just as slow. NONE occurs only in the test of a repair. */
    enum Weakness { LINK, MAINTENANCE, LAG, INDEX, NONE }

    static Variant of(long seed) {
        Draws draws = Scenario.draws(seed);
        // The real outage and the look-alike get a third of the seeds each.
        Weakness weakness = draws.pick(List.of(Weakness.LINK, Weakness.LINK, Weakness.MAINTENANCE, Weakness.LAG, Weakness.INDEX,
                Weakness.INDEX));
        Trigger trigger = weakness == Weakness.LINK ? Trigger.NETWORK : draws.pick(List.of(Trigger.values()));
        // After 7 s, fewer writes are stranded than the new primary takes by 1:00, so failing back always adds to the damage.
        return new Variant(draws.pick(List.of("east-1", "east-2")), weakness, trigger, 21 + draws.nextInt(4), 7);
    }

    /** No code can fix the look-alike. In its place the test of a repair has a long outage, so that never failing over is no answer. */
    static Variant of(Site<?> site) {
        Variant drawn = of(site.seed());
        if (site.mode() != Site.Mode.EXAM) return drawn;
        boolean isEven = site.seed() % 2 == 0;
        return switch (Math.floorMod(site.seed(), 3)) {
            case 0 -> new Variant(drawn.first, Weakness.LINK, Trigger.NETWORK, drawn.second, isEven ? 8 : 43);
            case 1 -> new Variant(drawn.first, isEven ? Weakness.LAG : Weakness.MAINTENANCE, drawn.trigger, drawn.second, 8);
            default -> new Variant(drawn.first, Weakness.NONE, drawn.trigger, drawn.second, 80);
        };
    }

    /** The other eastern server. */
    String standby() {
        return first.equals("east-1") ? "east-2" : "east-1";
    }

    boolean has(String server, Weakness wanted) {
        return server.equals(standby()) && weakness == wanted;
    }
}

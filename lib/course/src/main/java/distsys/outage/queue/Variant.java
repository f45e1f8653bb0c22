package distsys.outage.queue;

import distsys.model.Draws;
import distsys.outage.Scenario;
import distsys.outage.Site;
import java.util.List;

/**
 * What a seed decides.
 *
 * @param odd     the follower whose log ends up different from the other two
 * @param victims the replicas that the trigger strikes
 * @param second  when it strikes
 */
record Variant(Trigger trigger, String odd, List<String> victims, int second) {

    /** DISK is the look-alike: the odd follower has a broken disk and holds garbage, not the only copy of some orders. */
    enum Trigger { POWER, KERNEL, DISK }

    /** Any ten consecutive seeds include four disk faults and split evenly between the followers, so no fixed recipe suits over 60%. */
    static Variant of(long seed) {
        Draws draws = Scenario.draws(seed);
        int odd = 1 + Math.floorMod(seed, 2);
        Trigger trigger = Math.floorMod(seed, 5) < 2 ? Trigger.DISK : draws.pick(List.of(Trigger.POWER, Trigger.KERNEL));
        List<String> victims = trigger == Trigger.DISK ? List.of(Replica.NAMES.get(odd))
                : List.of(Replica.FIRST_LEADER, Replica.NAMES.get(3 - odd));
        return new Variant(trigger, Replica.NAMES.get(odd), victims, 26 + draws.nextInt(4));
    }

    /** The test of a repair cuts the power of one, two and three replicas in turn, early or late between two of the shipped syncs. */
    static Variant of(Site<?> site) {
        Variant drawn = of(site.seed());
        return switch (site.mode()) {
            case HEALTHY -> new Variant(drawn.trigger, drawn.odd, List.of(), drawn.second);
            case INCIDENT -> drawn;
            case EXAM -> new Variant(Trigger.POWER, drawn.odd, Replica.NAMES.subList(0, 1 + Math.floorMod(site.seed(), 3)),
                    drawn.second + 95 * Math.floorMod(site.seed(), 2));
        };
    }

    /** Orders are placed on the second. The worst moment comes after one has been replicated, but before any sync of it can finish. */
    long millis() {
        return 1_000L * second + 45;
    }

    /** The follower that isn't the odd one. */
    String other() {
        return Replica.NAMES.get(odd.equals(Replica.NAMES.get(1)) ? 2 : 1);
    }
}

package distsys.outage.endpoint;

import distsys.model.Draws;
import distsys.outage.Scenario;
import distsys.outage.Site;
import java.util.List;

/**
 * What a seed decides. Times are in milliseconds.
 *
 * @param enactor the one whose updates GC and NETWORK delay
 * @param from    when the trigger strikes: just after a plan is published, and before any enactor has read it
 * @param until   when it ends on its own
 * @param delay   how long it holds up an update
 */
record Variant(Trigger trigger, String enactor, long from, long until, long delay) {

    /** FIREWALL is the look-alike: the record is stuck too, but it is the newest plan that is empty. */
    enum Trigger { GC, NETWORK, THROTTLING, FIREWALL }

    /** Two more plans are applied during the long delay, and one during the short. */
    private static final long LONG_DELAY = 19_000, SHORT_DELAY = 11_000;
    /** The updates for two plans fall into the long spell, and those for one into the short. */
    private static final long LONG_SPELL = 13_000, SHORT_SPELL = 5_000;

    static Variant of(long seed) {
        Draws draws = Scenario.draws(seed);
        Trigger delaying = draws.chance(0.5) ? Trigger.GC : Trigger.NETWORK;
        Trigger trigger = draws.pick(List.of(delaying, delaying, delaying, Trigger.THROTTLING, Trigger.FIREWALL));
        return new Variant(trigger, draws.pick(Enactor.NAMES), draws.chance(0.5) ? 17_000 : 25_000, Long.MAX_VALUE, LONG_DELAY);
    }

    /** No code can fix the look-alike, so the test of a repair takes the other three triggers in turn, mild and severe, and ends them. */
    static Variant of(Site<?> site) {
        Variant drawn = of(site.seed());
        return switch (site.mode()) {
            case INCIDENT -> drawn;
            case HEALTHY -> new Variant(drawn.trigger, drawn.enactor, drawn.from, drawn.from, 0);
            case EXAM -> {
                boolean isMild = site.seed() % 2 == 0;
                yield new Variant(Trigger.values()[Math.floorMod(site.seed(), 3)], drawn.enactor, drawn.from,
                        drawn.from + (isMild ? SHORT_SPELL : LONG_SPELL), isMild ? SHORT_DELAY : LONG_DELAY);
            }
        };
    }

    boolean strikes(Trigger wanted, long now) {
        return trigger == wanted && now >= from && now < until;
    }

    int second() {
        return (int) (from / 1_000);
    }
}

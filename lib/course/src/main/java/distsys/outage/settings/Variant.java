package distsys.outage.settings;

import distsys.model.Draws;
import distsys.outage.Scenario;
import distsys.outage.Site;
import distsys.outage.Timetable;

/**
 * What a seed decides. Servers and switches are numbered from 0.
 *
 * @param victim  the server that stops hearing the others, unless the trigger is the backup
 * @param wiring  the switch of the first and the third server; the second uses the other one
 * @param decoy   the server that loads the new firewall policy on the seeds on which that is harmless
 * @param second  when the trigger strikes
 * @param seconds how long it lasts
 */
record Variant(Trigger trigger, Weakness weakness, int victim, int wiring, int decoy, int second, int seconds) {

    /** BACKUP is the look-alike: elections fail to settle, but every message arrives. */
    enum Trigger { SWITCH, FIREWALL, BACKUP }

    /** A lost connection exposes DEPOSAL if the victim is a follower, and TENURE if it is the leader. TIMEOUT goes with the backup. */
    enum Weakness { DEPOSAL, TENURE, TIMEOUT }

    static Variant of(long seed) {
        Draws draws = Scenario.draws(seed);
        int lot = draws.nextInt(10);
        Trigger trigger = lot < 5 ? Trigger.SWITCH : lot < 8 ? Trigger.FIREWALL : Trigger.BACKUP;
        Weakness weakness = trigger == Trigger.BACKUP ? Weakness.TIMEOUT : draws.chance(0.6) ? Weakness.DEPOSAL : Weakness.TENURE;
        return new Variant(trigger, weakness, draws.nextInt(Host.SERVERS), draws.nextInt(2), draws.nextInt(Host.SERVERS),
                21 + draws.nextInt(8), Timetable.END);
    }

    /** The test of a repair takes the weaknesses in turn. Half of its faults heal, so that a server with a stale log comes back. */
    static Variant of(Site<?> site) {
        Variant drawn = of(site.seed());
        Weakness tested = Weakness.values()[Math.floorMod(site.seed(), 3)];
        return switch (site.mode()) {
            case INCIDENT -> drawn;
            case HEALTHY -> drawn.with(drawn.trigger, drawn.weakness, 0);
            case EXAM -> drawn.with(tested == Weakness.TIMEOUT ? Trigger.BACKUP : Trigger.SWITCH, tested,
                    site.seed() % 2 == 0 ? 30 : Timetable.END);
        };
    }

    private Variant with(Trigger otherTrigger, Weakness otherWeakness, int duration) {
        return new Variant(otherTrigger, otherWeakness, victim, wiring, decoy, second, duration);
    }

    boolean strikes(Trigger wanted, long millis) {
        return trigger == wanted && millis >= 1_000L * second && millis < 1_000L * (second + seconds);
    }

    int firstLeader() {
        return weakness == Weakness.TENURE ? victim : (victim + 1 + wiring) % Host.SERVERS;
    }

    int usualSwitch(int server) {
        return (server + wiring) % 2;
    }
}

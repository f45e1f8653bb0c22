package distsys.incident;

import distsys.outage.Damage;
import distsys.outage.Mitigation;
import distsys.outage.Tally;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;

/** What a shift and its actions cost the users, in words. */
final class Costs {

    private Costs() {}

    /** One sentence, or two if records are stranded. */
    static String of(Tally tally) {
        Damage damage = tally.damage();
        int ruined = damage.lost() + damage.wrong();
        return requests(Mitigation.failures(tally))
                + (ruined == 0 ? "." : ", and " + records(ruined) + " lost or wrong.")
                + (damage.stranded() == 0 ? "" : " A replica still had a safe copy of "
                        + Plural.of(damage.stranded(), "stranded record") + ".");
    }

    /**
     * What the action at this step did, harm to data first.
     *
     * @param without the outcome of the same shift with a wait in place of that action
     */
    static String ofAction(int step, Tally with, Tally without) {
        // The comparison alone would acquit two actions of which either destroys the same records.
        Damage direct = with.actions().change(step);
        Damage net = with.damage().minus(without.damage());
        var parts = new ArrayList<String>();
        if (direct.lost() > 0) parts.add("destroyed the last copy of " + records(direct.lost()));
        else if (net.lost() > 0) parts.add("led to the loss of " + records(net.lost()));
        else if (net.lost() < 0) parts.add("saved " + records(-net.lost()));
        // Destroying a stranded record does not bring it back.
        else if (net.stranded() < 0) parts.add("brought back " + records(-net.stranded()));
        else if (net.stranded() > 0) parts.add("stranded " + records(net.stranded()));
        if (direct.wrong() > 0) parts.add("corrupted " + records(direct.wrong()));
        else parts.addAll(change(net.wrong(), "wrong record"));
        int failures = Mitigation.failures(with) - Mitigation.failures(without);
        parts.addAll(change(failures, "failed request"));
        String failure = with.actions().failure(step), effect = String.join(", and ", parts);
        if (failure.isEmpty()) return effect.isEmpty() ? "changed nothing for users" : effect;
        return "failed (" + failure + ")" + (effect.isEmpty() ? "" : ", and " + effect);
    }

    private static List<String> change(int by, String thing) {
        if (by == 0) return List.of();
        return List.of((by > 0 ? "caused " : "prevented ") + Plural.of(Math.abs(by), thing));
    }

    private static String records(int count) {
        return Plural.of(count, "record");
    }

    private static String requests(int count) {
        return Plural.of(count, "failed request");
    }
}

package distsys.outage;

import distsys.trace.Plural;

/**
 * How many records users cannot read as they wrote them, at one moment.
 *
 * @param lost     no machine has a copy
 * @param wrong    the system serves a value that nobody wrote
 * @param stranded safe on a replica, but missing from the leader or primary
 */
public record Damage(int lost, int wrong, int stranded) {

    public static final Damage NONE = new Damage(0, 0, 0);

    /** What a mitigation or a repair must avoid: a stranded record is of no use to its owner. */
    public int total() {
        return lost + wrong + stranded;
    }

    /** The total as a phrase, which does not call a stranded record lost. */
    public String text() {
        String safe = Plural.of(stranded, "record") + " stranded on a replica";
        if (stranded > 0 && stranded == total()) return safe;
        String ruined = Plural.of(lost + wrong, "record") + " lost or wrong";
        return stranded == 0 ? ruined : ruined + " and " + safe;
    }

    /** Each count may be negative. */
    public Damage minus(Damage other) {
        return new Damage(lost - other.lost, wrong - other.wrong, stranded - other.stranded);
    }
}

package distsys.problems;

import distsys.see.Shown;
import java.util.List;

/** Generated practice problems, which mark the learner's answer and explain a wrong one. */
public final class Problems {

    /** An output carries them all, so that "Another one" needs no kernel. */
    private static final int VERSIONS = 12;

    private Problems() {}

    /** The ids of their kinds, in the order of the main route. */
    public static List<String> ids() {
        return Catalog.ids();
    }

    /**
     * Twelve versions of one kind of problem, or all of a unit's proposed changes. The same seed gives the same ones.
     *
     * @throws IllegalArgumentException if no kind has this id
     */
    public static Shown named(String id, long seed) {
        return Catalog.named(id).deal(seed, VERSIONS);
    }

    /**
     * A unit's design choice, which has only one version.
     *
     * @throws IllegalArgumentException unless the unit is from 1 to 5
     */
    public static Shown design(int unit) {
        return DesignChoices.of(unit);
    }
}

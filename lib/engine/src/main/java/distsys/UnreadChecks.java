package distsys;

import java.util.ArrayList;
import java.util.List;

/**
 * Notices a check whose verdict a sweep's test drops. {@code orThrow(r -> check(…))} compiles,
 * because Java lets a lambda's value go unused.
 */
final class UnreadChecks {

    private static final ThreadLocal<List<Checked>> MADE = new ThreadLocal<>();

    private UnreadChecks() {}

    static Checked noting(Checked checked) {
        if (MADE.get() != null) MADE.get().add(checked);
        return checked;
    }

    /** @throws Run.NodeFailure if the test has ignored a check that does not pass */
    static void enforceIn(Runnable test) {
        List<Checked> outer = MADE.get();
        var made = new ArrayList<Checked>();
        MADE.set(made);
        try {
            test.run();
        } finally {
            MADE.set(outer);
        }
        made.stream().filter(checked -> !checked.wasRead()).forEach(Checked::orThrow);
    }
}

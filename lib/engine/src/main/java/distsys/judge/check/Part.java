package distsys.judge.check;

import distsys.trace.Operation;
import java.util.List;

/**
 * The verdict on one part of a history.
 *
 * @param culprits operations that fail on their own, as those of the history do; not yet the fewest. If the part is not decided, all of it
 * @param stuck    the one of them at whose return the search found no way on, or had not yet when it gave up; null if the data type's own
 *                 algorithm judged
 * @param isFewest whether the culprits need no making smaller
 */
record Part(Verdict verdict, List<Operation> culprits, Operation stuck, boolean isFewest) {

    Part(Verdict verdict, List<Operation> culprits, Operation stuck) {
        this(verdict, culprits, stuck, false);
    }

    static Part pass() {
        return new Part(Verdict.PASS, List.of(), null);
    }

    static Part fail(List<Operation> culprits) {
        return new Part(Verdict.FAIL, List.copyOf(culprits), null);
    }

    static Part unknown(List<Operation> part, Operation stuck) {
        return new Part(Verdict.UNKNOWN, part, stuck);
    }

    /** Of two searches that gave up, the one that came further. */
    Part further(Part other) {
        return stuck == null || other.stuck != null && other.stuck.end() > stuck.end() ? other : this;
    }
}

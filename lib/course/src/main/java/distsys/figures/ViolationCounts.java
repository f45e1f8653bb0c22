package distsys.figures;

import distsys.judge.check.Verdict;
import distsys.see.Matrix;
import java.util.Collections;
import java.util.List;

/** The entries of a table that counts how often a checker finds a violation. */
final class ViolationCounts {

    private ViolationCounts() {}

    /** Enters the number of failures, unless it is 0 and some verdict is unknown. */
    static void enter(Matrix table, String row, String column, List<Verdict> verdicts) {
        int failed = Collections.frequency(verdicts, Verdict.FAIL);
        if (failed == 0 && verdicts.contains(Verdict.UNKNOWN)) return;
        table.cell(row, column, failed == 0, "" + failed);
    }
}

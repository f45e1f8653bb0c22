package distsys.judge.histories;

import distsys.judge.check.Checker;
import distsys.judge.check.Judgement;
import distsys.judge.check.Ruling;
import distsys.judge.check.Verdict;
import distsys.trace.ClientCalls;
import distsys.trace.History;
import distsys.trace.file.Recorded;
import java.util.List;

/**
 * What a model says of a history in a file, and what must be known of how it was read.
 *
 * @param shown the ruling whose operations show what is wrong; null if there is none
 */
record Judged(Verdict verdict, List<String> anomalies, String why, Ruling shown) {

    private static final String SAME_TIME =
            "Not known: some events have the same time, and the verdict depends on which came first; record finer times, or write the "
                    + "events in their order.";

    static Judged of(Recorded recorded, Checker checker) {
        Judgement judgement = checker.check(recorded.history());
        if (judgement.verdict() == Verdict.FAIL && recorded.byTimes()) {
            // Operations that meet at one time may have come in either order, and the reader took one. What is forbidden even where they
            // are concurrent is forbidden in any order; otherwise the true order may be one that is allowed.
            judgement = checker.check(History.of(recorded.history().operations()));
            if (judgement.verdict() != Verdict.FAIL) return new Judged(Verdict.UNKNOWN, List.of(), with(recorded.note(), SAME_TIME), null);
        }
        String doubt = judgement.verdict() == Verdict.PASS ? ClientCalls.doubt(recorded.history()) : "";
        if (!doubt.isEmpty()) {
            return new Judged(Verdict.UNKNOWN, List.of(), "Cannot tell whether the history is " + checker.model() + ". " + doubt, null);
        }
        Ruling shown = judgement.verdict() == Verdict.FAIL && judgement instanceof Ruling ruling ? ruling : null;
        return new Judged(judgement.verdict(), judgement.anomalies(), with(recorded.note(), judgement.why()), shown);
    }

    private static String with(String note, String why) {
        return note.isEmpty() ? why : why + (why.endsWith(".") ? " " : ". ") + note;
    }
}

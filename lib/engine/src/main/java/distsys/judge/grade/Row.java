package distsys.judge.grade;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * One property's result as it is displayed.
 *
 * @param untested why it held without being put to the test; usually empty
 * @param hints    all of them, from a nudge to nearly the answer
 */
record Row(Finding finding, Scope scope, String untested, List<String> hints, Clues clues) {

    Row(Finding finding, Scope scope, String untested, List<String> hints) {
        this(finding, scope, untested, hints, Clues.NONE);
    }

    /** From the most urgent to the least. */
    enum State {
        FAILED, UNTESTED, PASSED;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        String sign() {
            return switch (this) {
                case FAILED -> "✗";
                case UNTESTED -> "○";
                case PASSED -> "✓";
            };
        }
    }

    /** @param judgements one for each finding, or none if the class was refused */
    static List<Row> of(Exercise exercise, Scope scope, List<Finding> findings, List<Judgement> judgements) {
        // Full points are never called into question.
        boolean isSolved = !scope.isOfStage() && findings.stream().allMatch(f -> f.verdict() == Verdict.PASS);
        var rows = new ArrayList<Row>();
        for (Finding f : findings) {
            String untested = f.verdict() == Verdict.PASS && !isSolved ? judgements.get(rows.size()).trials().untested() : "";
            List<String> hints = f.verdict() == Verdict.FAIL ? Hints.of(exercise, findings, f) : List.of();
            if (!untested.isEmpty()) hints = List.of("This cannot be tested yet, because " + untested + ". Get that working first.");
            rows.add(new Row(f, scope, untested, hints, judgements.isEmpty() ? Clues.NONE : judgements.get(rows.size()).clues()));
        }
        return rows;
    }

    /** Rows without help, for a report that no learner has asked for. */
    static List<Row> of(Report report) {
        return report.findings().stream().map(f -> new Row(f, report.scope(), "", List.of())).toList();
    }

    /** The first that failed, or else the first that is untested, or else the first. */
    static Row mostUrgent(List<Row> rows) {
        return rows.stream().sorted(Comparator.comparing(Row::state)).findFirst().orElseThrow();
    }

    /** Unique within an attempt, which may have run a property both in a stage and in the whole check. */
    String id() {
        return scope.name() + "/" + finding.key();
    }

    State state() {
        if (finding.verdict() == Verdict.PASS) return untested.isEmpty() ? State.PASSED : State.UNTESTED;
        boolean isUnjudged = finding.headline().isEmpty() || finding.got().equals(Finding.BLOCKED)
                || finding.detail().startsWith(Finding.IDLE);
        return isUnjudged ? State.UNTESTED : State.FAILED;
    }

    String headline() {
        return untested.isEmpty() ? finding.shownHeadline() : "Not tested yet:";
    }

    String detail() {
        return untested.isEmpty() ? finding.detail() : untested + ".";
    }

    /** Empty if the check does not say what it expected. */
    String expectation() {
        return finding.expected().isEmpty() ? "" : "expected " + finding.expected() + ", got " + finding.got();
    }

    /** In words, because "1 of 1" beside a cross reads like success. A stage stops at its first failure, so it has no count. */
    String runs() {
        if (state() == State.FAILED && finding.headline().equals(Finding.NO_ANSWER)) return "not written yet";
        if (finding.headline().equals(Finding.CODE_FAILED)) return "your code failed first";
        return switch (state()) {
            case UNTESTED -> "not tested yet";
            case PASSED -> finding.runs() == 1 ? "1 run" : "all " + finding.runs() + " runs";
            case FAILED -> scope.isOfStage() || finding.failed() == 0 || finding.runs() == 1 ? "fails"
                    : "fails in " + finding.failed() + (finding.runs() < scope.runs() ? " of the first " : " of ") + finding.runs()
                            + " runs";
        };
    }

    boolean hasRun() {
        return finding.runs() > 0 && finding.verdict() != Verdict.FAULT;
    }
}

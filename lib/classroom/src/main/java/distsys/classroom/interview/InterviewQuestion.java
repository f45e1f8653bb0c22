package distsys.classroom.interview;

import distsys.judge.edits.AnswerCode;
import distsys.judge.edits.SourceEdit;
import distsys.see.view.PrintedRun;
import java.util.ArrayList;
import java.util.List;

/**
 * One change, with its key. It comes from the process that ran a student's code, so all of it is
 * only ever shown as text.
 *
 * @param excerpt   the changed lines, with a few around them
 * @param guarantee the one that the run breaks
 * @param original  how the unchanged code differs in the run's marked step
 */
public record InterviewQuestion(String topic, String method, List<Row> excerpt, String guarantee,
                                PrintedRun run, String original) {

    /** In lines. The rest of a method often shows what the change leads to, so more of it fits. */
    private static final int CONTEXT = 3, LONGEST_REST = 9;

    /**
     * A line of the excerpt.
     *
     * @param sign   "−" if it is removed, "+" if it is added, and otherwise empty
     * @param number in the listing, from 1; 0 if it is added, or marks a gap
     */
    public record Row(String sign, int number, String code) {}

    /** A deleted statement leaves no blank line behind. */
    static List<Row> excerptOf(SourceEdit edit, AnswerCode code) {
        List<String> before = code.text().lines().toList();
        int first = lineAt(code, edit.place().from()), last = lineAt(code, edit.place().to());
        List<String> all = edit.appliedTo(code).text().lines().toList();
        List<String> removed = before.subList(first, last + 1);
        List<String> added = all.subList(first, all.size() - (before.size() - last - 1));
        var rows = new ArrayList<Row>();
        int top = Math.max(first - CONTEXT, lineAt(code, edit.body().from()));
        for (int at = top; at < first; at++) rows.add(new Row("", at + 1, before.get(at)));
        // The lines that a statement moves past stay as they are.
        int kept = added.isEmpty() ? -1 : removed.indexOf(added.getFirst());
        boolean isMove = kept > 0 && added.size() == removed.size()
                && added.subList(0, added.size() - kept)
                        .equals(removed.subList(kept, added.size()));
        for (int at = 0; at < removed.size(); at++) {
            rows.add(new Row(isMove && at >= kept ? "" : "−", first + at + 1, removed.get(at)));
        }
        added.stream().skip(isMove ? added.size() - kept : 0).filter(line -> !line.isBlank())
                .forEach(line -> rows.add(new Row("+", 0, line)));
        int end = lineAt(code, edit.body().to());
        int bottom = end - last <= LONGEST_REST ? end : last + CONTEXT;
        for (int at = last + 1; at <= bottom; at++) rows.add(new Row("", at + 1, before.get(at)));
        if (bottom < end) rows.add(new Row("", 0, " ".repeat(depthOf(before.get(bottom))) + "…"));
        return rows;
    }

    static int depthOf(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static int lineAt(AnswerCode code, int position) {
        return (int) code.text().chars().limit(position).filter(c -> c == '\n').count();
    }
}

package distsys.judge.grade;

import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.util.List;

/** What the learner's code printed in the run that is shown. It goes below the verdict. */
final class ReportPrints {

    private static final String STYLE = "style='margin:4px 0;font-size:13px'";
    private static final int MOST_LINES = 20, LONGEST = 300;

    private ReportPrints() {}

    static String text(Report report) {
        if (report.printed() == 0) return "";
        Attempt attempt = report.attempt();
        String shown = shown(report, attempt == null || attempt.isPassed() ? null : attempt.run(attempt.shown()));
        return "\n\n" + head(report, shown) + (shown.isEmpty() ? "" : "\n" + shown.indent(4).stripTrailing());
    }

    /** @param run null if none is shown, or it cannot be repeated */
    static String html(Report report, CheckedRun run) {
        if (report.printed() == 0) return "";
        String shown = shown(report, run), head = Markup.xml(head(report, shown));
        if (shown.isEmpty()) return "<div " + STYLE + ">" + head + "</div>";
        return "<details open " + STYLE + "><summary>" + head + "</summary><pre>" + Markup.xml(shown) + "</pre></details>";
    }

    private static String shown(Report report, CheckedRun run) {
        if (run == null) return report.failure() == null ? "" : report.failure().printed();
        List<String> lines = run.printedAtSteps();
        if (lines == null) return run.printed();
        // The lines just before the failure matter most.
        int earlier = Math.max(0, lines.size() - MOST_LINES);
        return (earlier == 0 ? "" : "… " + Plural.of(earlier, "earlier line") + "; Code shows each line at its step\n") + String.join("\n",
                lines.stream().skip(earlier).map(line -> line.length() > LONGEST ? line.substring(0, LONGEST) + " …" : line).toList());
    }

    private static String head(Report report, String shown) {
        return shown.isEmpty() ? "Your code printed " + Plural.of(report.printed(), "line") + " in all these runs; they are left out."
                : "In this run, your code printed:";
    }
}

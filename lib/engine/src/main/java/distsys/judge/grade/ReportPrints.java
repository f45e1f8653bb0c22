package distsys.judge.grade;

import distsys.run.tape.Sources;
import distsys.see.text.Markup;
import distsys.trace.Plural;

/** What the learner's code printed while it was checked: below the verdict, and of the run that is told only. */
final class ReportPrints {

    private ReportPrints() {}

    static String text(Report report) {
        if (report.printed() == 0) return "";
        String shown = shown(report);
        return "\n\n" + head(report, shown) + (shown.isEmpty() ? "" : "\n" + shown.indent(4).stripTrailing());
    }

    /** Folded; a notebook that is not trusted keeps the element. */
    static String html(Report report) {
        if (report.printed() == 0) return "";
        String shown = shown(report), head = Markup.xml(head(report, shown));
        String style = "style='margin:4px 0;font-size:12.5px;color:#6b7280'>";
        // The run may go on long after the part that is shown, and these lines say neither who printed them nor when.
        if (!shown.isEmpty() && report.trace() != null && Sources.any()) {
            return "<div " + style + "To see what your code printed, press <b>Code</b>: each line is shown at its step.</div>";
        }
        return shown.isEmpty() ? "<div " + style + head + "</div>"
                : "<details " + style + "<summary>" + head + "</summary><pre>" + Markup.xml(shown) + "</pre></details>";
    }

    private static String shown(Report report) {
        return report.failure() == null ? "" : report.failure().printed();
    }

    private static String head(Report report, String shown) {
        return "Your code printed " + Plural.of(report.printed(), "line") + " in all these runs" + (shown.isEmpty() ? "; they are left out."
                : ". On the run that is told:");
    }
}

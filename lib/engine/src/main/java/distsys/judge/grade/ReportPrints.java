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
        if (shown.isEmpty()) return "<div " + style + head + "</div>";
        // The lines stay in the report: Code needs a kernel, and shows nothing if the answer behaves differently when it is repeated.
        String hint = report.trace() != null && Sources.any()
                ? "<div " + style + "Press <b>Code</b> to see each printed line at its step.</div>" : "";
        return hint + "<details " + style + "<summary>" + head + "</summary><pre>" + Markup.xml(shown) + "</pre></details>";
    }

    private static String shown(Report report) {
        return report.failure() == null ? "" : report.failure().printed();
    }

    private static String head(Report report, String shown) {
        return "Your code printed " + Plural.of(report.printed(), "line") + " in all these runs" + (shown.isEmpty() ? "; they are left out."
                : ". On the run that is told:");
    }
}

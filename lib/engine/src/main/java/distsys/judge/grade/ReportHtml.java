package distsys.judge.grade;

import distsys.see.RunStory;
import distsys.see.SpaceTime;
import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.text.Markup;
import distsys.see.text.Titles;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * The report as a card, followed by its run. An untrusted notebook drops style sheets and scripts, so styles are inline and hints are
 * nested folds. With a kernel, {@code touch/report.js} adds buttons to the elements that have {@code data-} attributes.
 */
final class ReportHtml {

    private static final String MUTED = "color:" + Tokens.MUTED + ";", SMALL = MUTED
            + "font-size:13px;", GREEN = Tone.DONE.strong(), RED = Tone.HARM.strong(),
            BLUE = Tone.LEAD.strong(), FOLD = "margin:0;padding:0;border:0;background:none;", SUMMARY = "cursor:pointer;padding:4px 0;";
    /** As a JSON string. An output has 200 KB, which includes the plain text. */
    private static final int MOST_BYTES = 185_000;

    private final Report report;
    /** Null for a report without stages and help. */
    private final Attempt attempt;
    /** A stage that has just been passed gets its moment, before the next one's failure. */
    private final boolean celebrates;

    ReportHtml(Report report) {
        this.report = report;
        attempt = report.attempt();
        celebrates = attempt != null && attempt.hasAdvanced() && !attempt.isPassed() && attempt.shown().scope().isOfStage();
    }

    @Override public String toString() {
        if (attempt == null) {
            SpaceTime run = report.spaceTime();
            return card("", plain()) + (run == null || run.isBlank() ? "" : run.html()) + ReportPrints.html(report, null);
        }
        if (attempt.isUntouched()) {
            return card("", text("div", SMALL, "Your turn")
                    + text("div", "font-size:18px;font-weight:650", Titles.withoutNumber(report.title()))
                    + (attempt.showsStages() ? stages() + task("") : "")
                    + tag("div", SMALL + "margin-top:8px", prose(attempt.invitation())));
        }
        String card = ExerciseResponder.offer(attempt, card(data("exercise", report.exercise()) + data("stage", stageId()), guided()));
        boolean showsWorkingRun = attempt.showsStages() || attempt.answer().hasDecisiveProperty() && !attempt.isSubmission();
        if (attempt.isPassed() && !showsWorkingRun) return card + ReportPrints.html(report, null);
        CheckedRun run = celebrates ? attempt.workingRun(attempt.stage() - 1) : attempt.run(attempt.shown());
        String picture = run.picture(), rest = run.calls() + ReportPrints.html(report, run);
        for (String html : List.of(card + picture + timeAxis(run) + rest, card + picture + rest)) {
            long escapes = html.chars().filter(c -> c == '"' || c == '\\' || c == '\n').count();
            if (html.getBytes(StandardCharsets.UTF_8).length + escapes <= MOST_BYTES) return html;
        }
        return card + text("div", SMALL, "The run is too large to save in a notebook. Open its row above to see it.") + rest;
    }

    private static String card(String data, String html) {
        return tag("div class='ds-report'" + data, "box-sizing:border-box;max-width:1010px;margin:4px 0;background:" + Tokens.SURFACE
                + ";color:" + Tokens.INK + ";border:1px solid " + Tokens.RULE
                + ";border-radius:16px;padding:16px 20px;overflow-wrap:break-word;"
                + "font:14px/1.45 Inter,\"Segoe UI\",Helvetica,Arial,sans-serif", html);
    }

    private String heading() {
        return title(report.headline()) + text("div", SMALL, ground());
    }

    private static String title(String numbered) {
        return text("div", "font-size:16px;font-weight:650", Titles.withoutNumber(numbered));
    }

    private String ground() {
        boolean isLocked = attempt != null && !attempt.isPassed() && !report.later().isEmpty();
        return report.ground() + (isLocked ? "; its button appears once you have solved the exercise" : "");
    }

    private String plain() {
        Finding f = report.failure();
        String verdict = !report.problem().isEmpty() ? verdict(false, "Not yet", "", report.problem(), "")
                : f == null ? verdict(true, "Solved", "", report.explanation(), "")
                : verdict(false, "Not yet", f.shownHeadline(), f.detail(), ReportText.shortest(f));
        return heading() + verdict + rows(Row.of(report));
    }

    private String guided() {
        var out = new StringBuilder(attempt.others().isEmpty() ? heading() : title(report.title()));
        if (attempt.showsStages()) out.append(stages());
        if (attempt.isPassed()) {
            out.append(verdict(true, attempt.label(), attempt.headline(), attempt.detail(), ""))
                    .append(text("div", "margin:8px 0", attempt.isSubmission() ? "" : report.explanation()))
                    .append(tag("div" + data("solved", report.scope().name()), "", ""));
        } else if (celebrates) {
            out.append(verdict(true, "Stage " + attempt.stage() + ": passed", attempt.praise(attempt.stage() - 1), "", ""))
                    .append(task("Next: "));
        } else {
            Row shown = attempt.shown();
            out.append(task("")).append(verdict(false, attempt.label(), attempt.headline(), attempt.detail(), shown.expectation()))
                    .append(hints(shown));
        }
        out.append(celebrates ? fold("", SMALL, "Its checks and hints", rows(attempt.rows())) : rows(attempt.rows()));
        if (!attempt.others().isEmpty()) {
            out.append(fold("", SMALL, "The whole check: " + report.score(), text("div", SMALL, ground()) + rows(attempt.others())));
        }
        return out.append(versions()).toString();
    }

    private String stageId() {
        return attempt.answer().stages.get(attempt.stage()).id();
    }

    private String stages() {
        var out = new StringBuilder();
        List<Stage> stages = attempt.answer().stages;
        for (int i = 0; i < stages.size(); i++) {
            String look = switch (attempt.stateOf(i)) {
                case PASSED -> "background:" + Tone.DONE.tint() + ";color:" + GREEN;
                case FAILED -> "font-weight:600;color:" + Tokens.PAPER + ";background:" + BLUE;
                case UNTESTED -> MUTED + "background:" + Tokens.PAPER;
            };
            out.append(text("span role='listitem'" + (attempt.stateOf(i) == Row.State.FAILED ? " aria-current='step'" : ""),
                    "display:inline-block;margin:4px 6px 0 0;padding:3px 12px;border-radius:14px;" + look,
                    (i < attempt.stagesPassed() ? "✓ " : i + 1 + " · ") + stages.get(i).title()));
        }
        return tag("div role='list' aria-label='Stages'", "margin:6px 0 10px", out.toString());
    }

    private String task(String prefix) {
        if (!attempt.showsStages()) return "";
        Stage stage = attempt.answer().stages.get(attempt.stage());
        var calls = new StringBuilder();
        for (String call : stage.calls()) calls.append(tag("div", "margin:2px 0 2px 16px", prose(call.replaceFirst("^(.+?): ", "`$1` "))));
        return tag("div", "margin-top:8px", text("b", "", prefix + stage.title() + ". ") + prose(stage.task()))
                + (calls.isEmpty() ? "" : fold("", SMALL, "New in this stage", calls.toString()));
    }

    private static String verdict(boolean isGood, String label, String headline, String detail, String footnote) {
        String colour = isGood ? GREEN : RED;
        return tag("div", "margin:10px 0 6px;padding:9px 12px;border-radius:4px;border-left:4px solid " + colour + ";background:"
                + (isGood ? Tone.DONE.tint() : Tone.HARM.tint()),
                text("div", "font-size:13px;font-weight:600;color:" + colour, (isGood ? "✓ " : "✗ ") + label)
                + tag("div", "font-size:15px;white-space:pre-wrap", text("b", "", headline)
                        + Markup.xml(headline.isEmpty() ? detail : " " + detail))
                + text("div", SMALL, footnote));
    }

    /** Each hint's fold contains the next one's, so a click uncovers one. */
    private String hints(Row row) {
        int all = row.hints().size();
        if (all == 0) return "";
        int uncovered = attempt.answer().uncovered(row).size();
        String html = tag("div" + data("solution", ""), "", "");
        for (int n = all; n > 0; n--) {
            String hint = tag("div", "margin-bottom:4px;padding:7px 12px;border-radius:4px;background:" + Tone.REST.tint()
                    + ";white-space:pre-wrap",
                    prose(row.hints().get(n - 1)));
            html = fold(data("key", row.id()) + data("hint", "" + n) + (n <= uncovered ? " open" : ""), "font-weight:600;color:" + BLUE,
                    "Hint " + n + " of " + all, hint + html);
        }
        return html;
    }

    private String rows(List<Row> rows) {
        var out = new StringBuilder();
        for (Row row : rows) out.append(tag("div", "clear:both;padding:2px 0;border-top:1px solid " + Tokens.RULE, row(row)));
        return tag("div", "margin-top:10px", out.toString());
    }

    private String row(Row row) {
        Finding f = row.finding();
        String colour = switch (row.state()) {
            case PASSED -> "color:" + GREEN;
            case FAILED -> "color:" + RED;
            case UNTESTED -> MUTED;
        };
        String points = row.scope().isOfStage() || f.points() == 0 ? "" : " · " + f.kind().word() + " · " + f.earned() + " / " + f.points();
        String line = text("b role='img' aria-label='" + row.state().word() + "'", "margin-right:8px;" + colour, row.state().sign())
                + Markup.xml(f.sentence() + " ") + text("span", SMALL + "float:right;margin-left:12px", row.runs() + points)
                + tag("span", "display:block;clear:both", "");
        if (row.state() == Row.State.PASSED || row.headline().isEmpty()) {
            return tag("div", "padding:4px 0 4px 15px", line + text("div", SMALL + "margin-left:20px", row.detail()));
        }
        boolean isAbove = attempt != null && row == attempt.shown() && !celebrates;
        String headline = (f.isBlocked() ? Finding.NOT_JUDGED : "") + row.headline();
        String why = tag("div", "white-space:pre-wrap", text("b", "", headline) + Markup.xml(" " + row.detail()))
                + text("div", SMALL, row.expectation()) + text("div", SMALL, row.scope().isOfStage() ? "" : ReportText.shortest(f));
        return fold(row.hasRun() ? data("run", row.id()) : "", "", line,
                tag("div", "margin:0 0 6px 15px", why + (isAbove ? "" : hints(row))));
    }

    /** Places for the saved versions that differ from this one. The source itself never goes into an output. */
    private String versions() {
        Answer answer = attempt.answer();
        Map<String, String> saved = answer.progress.stages(report.exercise());
        var out = new StringBuilder();
        var known = new HashSet<>(List.of("", answer.source));
        for (Stage stage : answer.stages.reversed()) {
            if (!known.add(saved.getOrDefault(stage.id(), ""))) continue;
            out.append(tag("div" + data("version", stage.id()) + data("title", answer.lastStage() == 0 ? "" : stage.title()), "", ""));
        }
        return out.toString();
    }

    /** A protocol with a leader or a log is drawn as its story: all of its messages at once would show nothing. */
    private static String timeAxis(CheckedRun run) {
        SpaceTime all = run.spaceTime();
        if (all == null || all.isBlank()) return "";
        RunStory story = all.story();
        return "<details><summary>The same run along a time axis</summary>" + (story.isTold() ? story.html() : all.html()) + run.opener()
                + "</details>";
    }

    private static String prose(String text) {
        return Markup.xml(text).replaceAll("`([^`]+)`", "<code style='padding:0;background:none;color:inherit;font-size:13px'>$1</code>");
    }

    private static String fold(String attributes, String style, String summary, String html) {
        return tag("details" + attributes, FOLD, tag("summary", SUMMARY + style, summary) + html);
    }

    private static String data(String name, String value) {
        return " data-" + name + "=\"" + Markup.xml(value) + "\"";
    }

    /** Nothing if the text is empty. */
    private static String text(String opening, String style, String text) {
        return text.isEmpty() ? "" : tag(opening, style, Markup.xml(text));
    }

    /** @param opening the element's name, and any attributes */
    private static String tag(String opening, String style, String html) {
        return "<" + opening + (style.isEmpty() ? "" : " style='" + style + "'") + ">" + html + "</" + opening.split(" ", 2)[0] + ">";
    }
}

package distsys.see.view;

import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.text.Markup;
import distsys.trace.Kind;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The numbered steps that led to a failure. Styles are inline, for untrusted notebooks;
 * live/view.js makes the steps clickable.
 *
 * <p>{@link LeadUp} chooses the steps, {@link StepText} and {@link ValueText} word them, and
 * {@link FailureLanes} draws them. {@link CallTable} takes its place for a failure outside a
 * cluster.
 *
 * <p>A click on a step shows its code. No line is blamed unless it threw, because the step that
 * reveals a mistake is often not the one that made it.
 */
final class FailureStory {

    static final String MUTED = "color:" + Tokens.MUTED, RED = "color:" + Tone.HARM.strong();

    /** @param remark what the check says about the step */
    record Entry(Effects effects, String time, String sentence, String detail, String remark) {}

    final Playback run;
    final List<Step> steps;
    final List<Entry> entries = new ArrayList<>();
    /** The step at which it goes wrong; null if the story has none, as when something fails to happen. */
    final Step culprit;
    /** What went wrong, without a final period. */
    final String callout;
    /** The index of the first step of the run that comes after the failure. */
    final int end;
    final boolean isOverdue;
    final String ending;

    FailureStory(Playback run, Evidence evidence) {
        this.run = run;
        var leadUp = new LeadUp(run, evidence);
        List<Effects> chosen = leadUp.chosen();
        steps = chosen.stream().map(one -> one.step).toList();
        end = leadUp.steps.size();
        isOverdue = evidence.overdue() != null;
        var words = new StepText(run, steps, end, evidence.inherited());
        for (Effects one : chosen) {
            String sentence = words.sentence(one) + (evidence.isAtEvent() ? "" : repetitions(one, leadUp.steps));
            entries.add(new Entry(one, run.trace.isExplored() ? "" : words.time(one.step.time), sentence, words.detail(one),
                    one.remark == null ? "" : one.remark));
        }
        ending = ending(evidence, words);
        culprit = steps.reversed().stream().filter(step -> evidence.isAtEvent() && isAtViolation(step)).findFirst().orElse(null);
        callout = (isOverdue ? evidence.overdue().missing() : hasThrown(evidence) ? ending : evidence.headline())
                .replaceFirst("[.:]$", "");
    }

    /** A failure is no step of the story: it is told with the last handler that its node ran. */
    private boolean isAtViolation(Step step) {
        Step wrong = run.violation();
        return step == wrong || wrong != null && wrong.kind() == Kind.FAIL && wrong.time == step.time
                && wrong.node().equals(step.node()) && step.kind().runsHandler();
    }

    /** A run also fails if one of the check's nodes finds a violation, whose headline is a whole sentence. */
    private boolean hasThrown(Evidence evidence) {
        return run.violation() != null && run.violation().kind() == Kind.FAIL && evidence.headline().endsWith(":");
    }

    /** A node that is stuck in a loop looks the same as one that has stopped, unless we say so. */
    private String repetitions(Effects one, List<Effects> all) {
        List<Effects> later = all.stream().skip(one.step.index + 1).filter(other -> other.shape().equals(one.shape())).toList();
        if (later.size() < 2 || one.step.isFault() || later.stream().anyMatch(other -> steps.contains(other.step))) return "";
        return " (" + Plural.of(later.size(), "similar step") + " followed.)";
    }

    private String ending(Evidence evidence, StepText words) {
        Evidence.Overdue overdue = evidence.overdue();
        Step wrong = run.violation();
        if (overdue != null) {
            return "From " + words.time(overdue.from()) + " to " + words.time(overdue.until()) + ", " + overdue.missing() + ".";
        }
        if (hasThrown(evidence)) {
            return wrong.node() + " failed: " + ValueText.cut(Narrator.reason(wrong.event).replaceFirst("^LearnersFault: ", ""));
        }
        if (evidence.isAtEvent() || run.trace.isExplored()) return evidence.headline();
        boolean isSilent = wrong != null && steps.contains(wrong);
        return (isSilent ? wrong.node() + " did nothing after step " + (steps.indexOf(wrong) + 1) + ". " : "")
                + "The run's last event was at " + words.time(run.trace.end()) + ". " + evidence.headline();
    }

    String text() {
        var lines = new ArrayList<String>();
        for (Entry entry : entries) {
            String head = lines.size() + 1 + ". " + (entry.time().isEmpty() ? "" : entry.time() + ": ") + entry.sentence();
            lines.add(String.join("\n     ", Stream.of(head, entry.remark(), entry.detail()).filter(part -> !part.isEmpty()).toList()));
        }
        lines.add("✗ " + ending);
        return String.join("\n", lines);
    }

    /** @param filmed the steps that a click can lead to */
    String html(List<Step> filmed) {
        var out = new StringBuilder("<div class=\"ds-lead-up\"><ol style=\"margin:0;padding-left:22px\">");
        for (Entry entry : entries) {
            Step step = entry.effects().step;
            String link = filmed.stream().filter(one -> step.event.equals(one.event)).findFirst()
                    .map(one -> " data-step=\"" + one.index + (entry.effects().isOfAnswer ? "\" data-yours" : "\"")).orElse("");
            out.append("<li" + link + ">").append(span("float:right;margin-left:8px;" + MUTED, entry.time()))
                    .append(span(step.isFault() || step.kind() == Kind.DROP ? "color:" + Tone.FAULT.strong() : "", entry.sentence()))
                    .append(span("display:block;font-weight:600", entry.remark())).append(span("display:block;" + MUTED, entry.detail()))
                    .append("</li>");
        }
        return out + "</ol>" + span("display:block;margin:4px 0 8px;font-weight:600;" + RED, "✗ " + ending) + "</div>";
    }

    /** Nothing if the text is empty. */
    static String span(String style, String text) {
        return text.isEmpty() ? "" : "<span style=\"" + style + "\">" + Markup.xml(text) + "</span> ";
    }
}

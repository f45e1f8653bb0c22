package distsys.incident;

import distsys.exercise.oncall.Marking;
import distsys.exercise.oncall.OnCall;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Part;
import distsys.outage.Mitigation;
import distsys.outage.Shift;
import distsys.outage.Tally;
import distsys.outage.Timetable;
import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.util.List;

/** The response to a diagnosis. It is worked out from the saved shift, so editing the record in an answer does not change it. */
record Verdict(OnCall<?> exercise, long seed, Shift shift) {

    private static final String GREEN = Tone.DONE.strong(), RED = Tone.HARM.strong(), BLUE = Tone.LEAD.strong(), GREY = Tokens.MUTED;
    private static final String BUTTON = "min-height:44px;padding:8px 16px;border-radius:6px;font:inherit;font-weight:600;cursor:pointer;"
            + "border:1px solid " + BLUE;

    /** Takes three runs, and one more for each action other than waiting. */
    Page page() {
        Mitigation scale = Mitigation.of(exercise.scenario(), seed);
        Tally own = scale.with(shift.actions());
        String headline = points() == 0 ? "That was not the cause" : truth().equals(shift.diagnosis()) ? "You found the cause"
                : "You found part of the cause";
        var page = new Page().add(headline + "\n", "<div class=\"ds-verdict\"><h3 tabindex=\"-1\" style=\"margin:0;font-size:22px;"
                + "color:inherit\">" + headline + "</h3>");
        diagnosis(page);
        page.heading("What happened").say(exercise.scenario().culprit(seed).story());
        result(page, scale, own);
        buttons(page);
        Page details = new Debriefing(exercise, seed, shift).details(new Page(), scale, own);
        return page.fold("debriefing", "Debriefing: what each action did, and the real report", details).add("", "</div>");
    }

    private List<String> truth() {
        return exercise.scenario().culprit(seed).diagnosis();
    }

    private int points() {
        return Marking.diagnosisPoints(shift.diagnosis(), truth());
    }

    /** Adds the points and each part's mark, with the evidence against a wrong choice. */
    void diagnosis(Page page) {
        Briefing briefing = exercise.scenario().briefing();
        page.heading("Diagnosis: " + points() + " of 4 points");
        for (Part part : Part.values()) {
            String given = shift.diagnosis().get(part.ordinal()), right = truth().get(part.ordinal());
            boolean isRight = given.equals(right);
            page.add("", "<div style=\"margin:6px 0;padding:4px 12px;color:" + Tokens.INK + ";border-left:4px solid "
                    + (isRight ? GREEN + ";background:" + Tone.DONE.tint() : RED + ";background:" + Tone.HARM.tint()) + "\">");
            labelled(page, isRight ? "✓ " + part.title : "✗ " + part.title + ". You chose", briefing.options(part).get(given));
            if (!isRight) {
                labelled(page, "The evidence against it", exercise.scenario().evidenceAgainst(seed, given));
                labelled(page, "The answer was", briefing.options(part).get(right));
            }
            page.add("", "</div>");
        }
    }

    private static void labelled(Page page, String label, String words) {
        page.add(label + ": " + words + "\n", "<p style=\"margin:4px 0\"><b>" + label + ":</b> " + Markup.xml(words) + "</p>");
    }

    private void result(Page page, Mitigation scale, Tally own) {
        int yours = Mitigation.failures(own), ours = Mitigation.failures(scale.cure()), idle = Mitigation.failures(scale.idle());
        int most = Math.max(yours, Math.max(ours, idle));
        String shortfall = scale.shortfall(own), score = Plural.of(yours, "failed request") + ", against our " + Plural.number(ours);
        page.add("\n", "<div class=\"ds-result\" style=\"margin:14px 0;padding:12px 16px;border:1px solid " + Tokens.RULE
                + ";border-radius:10px\">")
                .say((shift.name().isEmpty() ? "Your" : shift.name() + "'s") + " shift, from the alert to "
                        + Timetable.clock(Timetable.END))
                .add(score + "\n", "<div style=\"font-size:22px;font-weight:700;line-height:1.3\">" + score + "</div>");
        bar(page, "You", yours, most, shortfall.isEmpty() ? GREEN : RED);
        bar(page, "Our mitigation", ours, most, BLUE);
        bar(page, "Doing nothing", idle, most, GREY);
        if (own.damage().total() + scale.cure().damage().total() > 0) {
            page.say(own.damage().text() + ", against our " + scale.cure().damage().total() + ".");
        }
        if (!shortfall.isEmpty()) page.say(shortfall);
        else if (yours > ours || own.damage().total() > scale.cure().damage().total()) page.say("You restored the service.");
        else page.say(yours == ours ? "You matched our mitigation." : "You beat our mitigation.");
        page.say("Points: diagnosis " + points() + " of 4, mitigation " + (shortfall.isEmpty() ? 2 : 0) + " of 2. The repair is worth 4.")
                .say("Based on " + exercise.scenario().postmortem().title() + ".").add("", "</div>");
    }

    private static void bar(Page page, String label, int failures, int most, String colour) {
        page.add(label + ": " + Plural.number(failures) + "\n", "<div style=\"display:grid;grid-template-columns:8em 1fr 3.5em;gap:8px;"
                + "align-items:center;margin:6px 0\"><span>" + label + "</span><span style=\"height:14px;border-radius:3px;background:"
                + colour + ";width:" + Math.ceilDiv(100 * failures, Math.max(1, most)) + "%\"></span><b style=\"text-align:right\">"
                + Plural.number(failures) + "</b></div>");
    }

    /** The site and the JupyterLab extension handle the clicks. */
    private void buttons(Page page) {
        page.add("", "<div style=\"display:flex;flex-wrap:wrap;gap:8px;margin:12px 0\"><button type=\"button\" data-repair=\""
                + exercise.id() + "\" data-starter=\"" + Markup.xml(Starter.of(exercise, shift)) + "\" style=\"" + BUTTON
                + ";color:" + Tokens.PAPER + ";background:" + BLUE + "\">Repair the code</button><button type=\"button\" data-challenge=\""
                + Markup.xml(shift.name()) + "\" style=\"" + BUTTON + ";background:none;color:" + BLUE
                + "\">Challenge a colleague</button></div>");
    }
}

package distsys.incident;

import distsys.outage.Briefing;
import distsys.outage.Briefing.Part;
import distsys.outage.Shift;
import distsys.outage.Site;
import distsys.outage.Timetable;
import distsys.see.Shown;
import distsys.see.text.Markup;
import distsys.see.touch.Console;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;

/** The operator's screen as text and still pictures. Where an engine answers, the console replaces it: see {@link ConsoleProtocol}. */
final class Dashboard implements Shown {

    private final Room room;
    private final Page page, card;

    Dashboard(Room room) {
        this.room = room;
        page = page(room);
        card = room.isPaging() ? pager(room.briefing()) : page;
    }

    /** It has no charts: a published page shows it to everyone, and each name has its own outage. */
    private static Page pager(Briefing briefing) {
        return new Page().add("", "<div class=\"ds-pager\" data-page=\"" + Markup.xml(briefing.page()) + "\">").title(alert(briefing))
                .say("You are on call. Open the room under your name to start or resume your shift.").add("", "</div>");
    }

    private static String alert(Briefing briefing) {
        return "Alert at " + Timetable.clock(Timetable.PAGED) + ": " + briefing.page();
    }

    private static Page page(Room room) {
        Evidence evidence = room.evidence();
        Shift shift = evidence.shift();
        Briefing briefing = evidence.briefing();
        var page = new Page().title(alert(briefing)).say("It is " + Timetable.clock(shift.now()) + ". " + standing(shift));
        if (shift.isDiagnosed()) {
            Page verdict = room.verdict();
            return still(page.add(verdict.text() + "\n", verdict.html()), evidence, evidence.graphs());
        }
        still(page, evidence, evidence.graphs());
        if (mayAct(shift)) page.fold("acts", "Actions", actions(briefing));
        return page.fold("diagnosis", "Diagnosis", options(briefing));
    }

    /** Adds a run's charts, changes, logs and traces to a page. */
    static Page still(Page page, Evidence evidence, List<Graph> graphs) {
        page.add("\nOne number per 5 s, and a bar after each minute; · means no data.\n",
                "<div style=\"display:grid;grid-template-columns:repeat(auto-fill,minmax(230px,1fr));gap:10px 18px;margin:10px 0\">");
        // A repair is tested without an operator, so its shift only sets the clock.
        Shift marked = evidence.site().mode() == Site.Mode.INCIDENT ? evidence.shift() : new Shift("", List.of(), List.of());
        for (Graph graph : graphs) page.add(graph.text(), new Graph(graph.title(), graph.lines(), marked).html());
        page.add("", "</div>");
        if (!marked.actions().isEmpty()) page.lines("taken", taken(evidence));
        return page.fold("changes", "Recent changes", new Page().lines("list", evidence.changes()))
                .fold("logs", "Logs", new Page().lines("found", evidence.logs("")))
                .fold("traces", "Request traces", new Page().lines("found", evidence.traces("")));
    }

    private static boolean mayAct(Shift shift) {
        return !shift.isDiagnosed() && shift.actions().size() < Timetable.STEPS;
    }

    private static String standing(Shift shift) {
        if (shift.isDiagnosed()) return "Your shift is over, and the debriefing is open.";
        if (!mayAct(shift)) return "You have no actions left. Submit your diagnosis.";
        return "You have " + Plural.of(Timetable.STEPS - shift.actions().size(), "action") + " left. Each takes " + Timetable.STEP
                + " s and cannot be undone. Looking costs no time.";
    }

    private static List<String> taken(Evidence evidence) {
        Shift shift = evidence.shift();
        var lines = new ArrayList<String>();
        for (int step = 0; step < shift.actions().size(); step++) {
            String failure = evidence.actionFailure(step);
            lines.add("Action " + (step + 1) + " at " + Timetable.clock(Timetable.after(step)) + ": " + shift.actions().get(step)
                    + (failure.isEmpty() ? "" : " (failed: " + failure + ")"));
        }
        return lines;
    }

    private static Page actions(Briefing briefing) {
        var page = new Page().say("Call room.act(\"ACTION\", \"TARGET\"), or room.act(\"wait\").");
        briefing.verbs().forEach((verb, how) -> page.say(verb + (how.targets().isEmpty() ? "" : " " + how.targets()) + ": "
                + how.effect()));
        return page;
    }

    private static Page options(Briefing briefing) {
        var page = new Page().say("Call room.diagnose(\"…\", \"…\", \"…\") with one word from each list. That ends your shift, "
                + "but failures count until " + Timetable.clock(Timetable.END) + ".");
        for (Part part : Part.values()) {
            page.heading(part.title + ": " + part.question);
            briefing.options(part).forEach((key, sentence) -> page.say(key + ": " + sentence));
        }
        return page;
    }

    @Override public String text() {
        return page.text();
    }

    @Override public String html() {
        return Console.html(room.identity(), card.html(), new ConsoleProtocol(room)::answer);
    }

    @Override public String toString() {
        return text();
    }
}

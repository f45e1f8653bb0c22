package distsys.incident;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.outage.Briefing;
import distsys.outage.Briefing.Part;
import distsys.outage.Monitor.Line;
import distsys.outage.Monitor.Span;
import distsys.outage.Shift;
import distsys.outage.Site;
import distsys.outage.Tally;
import distsys.outage.Timetable;
import java.util.List;

/**
 * Answers the console's script, a live element in the engine's {@code see/room/} resources. Its
 * questions say {@code who} is on call.
 *
 * <ul>
 * <li>The hello, an empty question, gets the alert, the actions and the possible diagnoses. It also
 *     gets the {@code saved} shifts for the pager, or else the {@code state}.
 * <li>{@code open}, and {@code act} or {@code diagnose} with the number of actions {@code seen},
 *     get a {@code refusal}, which is empty if it was done. They also get the {@code state}:
 *     charts, health, changes, actions, their {@code failures} (empty if done) and any verdict.
 * <li>{@code look}, for {@code logs}, {@code traces}, {@code map} or {@code saved}, gets what was
 *     {@code found}. These are separate, so that an action need not wait for them.
 * </ul>
 */
record ConsoleProtocol(Room room) {

    private static final int HEALTHY_PERCENT = 95;
    private static final List<String> LEVELS = List.of("INFO", "WARN", "ERROR");

    void answer(JsonNode question, ObjectNode answer) {
        if (question.isEmpty()) {
            hello(answer);
            return;
        }
        try {
            // Every question names its shift, because the cell may have run again, or another card may have switched the room.
            if (question.has("who")) room.switchTo(question.path("who").asText());
        } catch (IllegalArgumentException e) {
            answer.put("refusal", e.getMessage());
            return;
        }
        switch (question.path("look").asText()) {
            case "logs" -> logs(answer.putArray("found"));
            case "traces" -> traces(answer.putArray("found"));
            case "saved" -> saved(answer.putArray("found"));
            case "map" -> answer.put("found", room.architecture().html());
            default -> {
                if (question.has("open")) room.journal().begin();
                answer.put("refusal", question.has("seen") ? change(question) : "");
                state(answer.putObject("state"));
            }
        }
    }

    private void hello(ObjectNode out) {
        Briefing briefing = room.briefing();
        out.put("alert", briefing.page()).put("who", room.firstName()).put("isSaved", room.isSaved());
        out.putObject("timetable").put("slot", Timetable.SLOT).put("step", Timetable.STEP).put("steps", Timetable.STEPS)
                .put("paged", Timetable.PAGED).put("end", Timetable.END);
        ArrayNode verbs = out.putArray("verbs"), parts = out.putArray("parts");
        briefing.verbs().forEach((verb, how) -> how.targets()
                .forEach(verbs.addObject().put("verb", verb).put("effect", how.effect()).putArray("targets")::add));
        for (Part part : Part.values()) {
            ObjectNode options = parts.addObject().put("title", part.title + ": " + part.question).putObject("options");
            briefing.options(part).forEach(options::put);
        }
        if (room.isPaging()) saved(out.putArray("saved"));
        else state(out.putObject("state"));
    }

    private void saved(ArrayNode out) {
        for (Shift shift : room.journal().all(room.briefing())) {
            out.addObject().put("who", shift.name()).put("now", shift.now()).put("isOver", shift.isDiagnosed());
        }
    }

    /** Returns why it was refused; empty if it was done. There is no undo, so a click on an outdated card only refreshes it. */
    private String change(JsonNode question) {
        if (question.path("seen").asInt() != room.shift().actions().size()) return "This console was out of date, so nothing was done.";
        return question.has("act") ? room.take(question.path("act").asText())
                : room.submit(List.of(question.path("diagnose").asText().split(", ")));
    }

    private void state(ObjectNode out) {
        Evidence evidence = room.evidence();
        Shift shift = evidence.shift();
        out.put("who", shift.name()).put("now", shift.now()).put("diagnosed", String.join(", ", shift.diagnosis()));
        ArrayNode failures = out.putArray("failures");
        for (int step = 0; step < shift.actions().size(); step++) failures.add(evidence.actionFailure(step));
        ArrayNode taken = out.putArray("taken"), graphs = out.putArray("graphs"), changes = out.putArray("changes");
        shift.actions().forEach(action -> taken.add(action.toString()));
        evidence.graphs().forEach(graph -> graph.describe(graphs.addObject()));
        for (Site.Change change : evidence.site().changes()) {
            if (change.second() > shift.now()) continue;
            changes.addObject().put("second", change.second()).put("when", Evidence.when(change.second())).put("text", change.text());
        }
        health(out.putArray("health"), evidence.site().tally(), shift.now());
        if (shift.isDiagnosed()) out.put("verdict", room.verdict().html());
    }

    /** One entry per slot. Failures count from the alert, as in the verdict. */
    private static void health(ArrayNode out, Tally tally, int now) {
        for (int second = Timetable.SLOT; second <= now; second += Timetable.SLOT) {
            long success = Math.round(100 * tally.success(second - Timetable.SLOT, second));
            boolean isFiring = second <= Timetable.PAGED || success < HEALTHY_PERCENT;
            out.addObject().put("success", success).put("failed", tally.failures(Timetable.PAGED, second))
                    .put("alert", isFiring ? "firing" : tally.isHealthyAt(second) ? "recovered" : "recovering");
        }
    }

    private void logs(ArrayNode out) {
        for (Line line : room.evidence().lines()) {
            String[] words = line.text().split(" ", 2);
            boolean hasLevel = words.length == 2 && LEVELS.contains(words[0]);
            entry(out, line.millis(), hasLevel ? words[0] : "INFO").put("node", line.node()).put("text", hasLevel ? words[1] : line.text());
        }
    }

    private void traces(ArrayNode out) {
        for (Evidence.Request request : room.evidence().requests()) {
            long began = request.spans().getFirst().began();
            ArrayNode spans = entry(out, began, request.failed() ? "ERROR" : "INFO").put("request", request.name())
                    .put("words", request.text()).putArray("spans");
            for (Span span : request.spans()) {
                spans.addObject().put("from", span.began() - began).put("to", span.ended() - began)
                        .put("text", span.node() + ": " + span.text());
            }
        }
    }

    private static ObjectNode entry(ArrayNode out, long millis, String level) {
        return out.addObject().put("millis", millis).put("stamp", Evidence.stamp(millis)).put("level", level);
    }
}

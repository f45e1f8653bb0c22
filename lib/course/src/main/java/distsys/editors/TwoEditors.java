package distsys.editors;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.algo.editing.Editor;
import distsys.editors.Step.Kind;
import distsys.see.Shown;
import distsys.see.canvas.Tokens;
import distsys.see.html.HtmlCard;
import distsys.see.text.Markup;
import distsys.see.touch.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Ann's and Bob's copies of a text, and the link between them. While the link is up, each edit arrives at once; while it is cut, messages
 * wait, and none is lost. Where an engine answers, the reader can type in both boxes.
 *
 * <p>Each step returns a new object, which replays all steps on new editors. A session has at most 1,000 keystrokes and other steps. An
 * exception in an editor ends it, and is shown on the card. A name other than "Ann" or "Bob" causes an {@link IllegalArgumentException}.
 */
public final class TwoEditors implements Shown {

    private static final String BOX = "margin:2px 0;padding:8px 10px;min-height:1.5em;border:1px solid " + Tokens.WIRE
            + ";border-radius:6px;"
            + "font:18px/1.4 monospace;white-space:pre-wrap";

    private final Function<List<Step>, Session<?>> replay;
    private final List<Step> steps;
    private final String first, title;
    private final Session<?> session;

    private TwoEditors(Function<List<Step>, Session<?>> replay, List<Step> steps, String first, String title) {
        this.replay = replay;
        this.steps = steps;
        this.first = first;
        this.title = title;
        session = replay.apply(steps);
    }

    /**
     * Two connected editors.
     *
     * @param first the text that Ann has typed, and Bob has received, before the first step
     * @param make  is called with "Ann" and with "Bob"
     */
    public static <M> TwoEditors editors(String first, Function<String, ? extends Editor<M>> make) {
        return new TwoEditors(steps -> new Session<>(first, make, steps), List.of(), first, "Two people, one text");
    }

    /** Types the text, one character at a time. Like a cursor, a position outside the text stops at its nearest end. */
    public TwoEditors insert(String who, int position, String text) {
        return then(new Step(Kind.INSERT, person(who), position, text));
    }

    /** Deletes one character, if there is one at this position. */
    public TwoEditors delete(String who, int position) {
        return then(new Step(Kind.DELETE, person(who), position));
    }

    /** From now on, messages wait. */
    public TwoEditors cut() {
        return then(new Step(Kind.CUT, 0, 0));
    }

    /** Restores the link, and delivers each sender's waiting messages in order. */
    public TwoEditors reconnect() {
        return then(new Step(Kind.RECONNECT, 0, 0));
    }

    /** Delivers one of the sender's waiting messages, counted from 0, if there is one with this index. */
    public TwoEditors deliver(String sender, int index) {
        return then(new Step(Kind.DELIVER, person(sender), index));
    }

    /** Like {@link #deliver}, but the message also keeps waiting, so it will arrive again. */
    public TwoEditors duplicate(String sender, int index) {
        return then(new Step(Kind.DUPLICATE, person(sender), index));
    }

    /** It stays while the reader types, so it should be a question or a neutral name. */
    public TwoEditors title(String words) {
        return new TwoEditors(replay, steps, first, words);
    }

    /** Whether both copies show the same text, and no editor has thrown. */
    public boolean agree() {
        return session.agree();
    }

    /** What this person's copy shows. */
    public String text(String who) {
        return session.text(person(who));
    }

    @Override public String text() {
        var lines = new ArrayList<>(List.of(title, opening()));
        lines.addAll(session.story());
        for (int who = 0; who < 2; who++) {
            lines.add(Session.NAMES.get(who) + " sees “" + session.text(who) + "”.");
            for (String message : session.waiting(who)) lines.add("  waiting: " + message);
        }
        lines.add(session.verdict().sentence());
        return String.join("\n", lines);
    }

    @Override public String html() {
        var out = new StringBuilder("<div class=\"ds-editors tex2jax_ignore mathjax_ignore\" style=\"" + HtmlCard.STYLE
                + ";overflow-wrap:anywhere\"><div style=\"" + HtmlCard.TITLE + "\">" + Markup.xml(title)
                + "</div><div style=\"display:flex;flex-wrap:wrap;gap:4px 24px;margin:8px 0\">");
        for (int who = 0; who < 2; who++) {
            out.append("<div style=\"flex:1 1 200px\">").append(Session.NAMES.get(who)).append("<div style=\"" + BOX + "\">")
                    .append(Markup.xml(session.text(who))).append("</div>");
            for (String message : session.waiting(who)) out.append("<div>waiting: ").append(Markup.xml(message)).append("</div>");
            out.append("</div>");
        }
        out.append("</div><div style=\"font-weight:600\">").append(Markup.xml(session.verdict().sentence())).append("</div><div>")
                .append(Markup.xml(opening() + " " + String.join(" ", session.story()))).append("</div></div>");
        return Console.inCell("editors", "type in the editors", out.toString(), this::answer);
    }

    @Override public String toString() {
        return text();
    }

    private String opening() {
        return "Both start with “" + first + "”.";
    }

    private TwoEditors then(Step step) {
        var more = new ArrayList<>(steps);
        more.add(step);
        return new TwoEditors(replay, more, first, title);
    }

    private static int person(String name) {
        if (name != null && Session.NAMES.contains(name)) return Session.NAMES.indexOf(name);
        throw new IllegalArgumentException("the editors belong to \"Ann\" and \"Bob\", not to \"" + name + "\"");
    }

    /** The page keeps the steps and sends all of them each time, so two copies of the output cannot disturb each other. */
    private void answer(JsonNode question, ObjectNode answer) {
        Session<?> shown = session;
        if (question.has("steps")) {
            var taken = new ArrayList<Step>();
            for (JsonNode step : question.path("steps")) {
                taken.add(new Step(Kind.valueOf(step.path("kind").asText()), step.path("who").asInt(), step.path("index").asInt(),
                        step.path("text").asText()));
            }
            shown = replay.apply(taken);
        } else {
            ArrayNode scripted = answer.put("title", title).put("opening", opening()).putArray("steps");
            for (Step step : steps) {
                scripted.addObject().put("kind", step.kind().name()).put("who", step.who()).put("index", step.index())
                        .put("text", step.text());
            }
        }
        Session.Verdict verdict = shown.verdict();
        answer.put("isCut", shown.isCut()).put("verdict", verdict.sentence()).put("tone", verdict.tone().name());
        shown.story().forEach(answer.putArray("story")::add);
        ArrayNode people = answer.putArray("people");
        for (int who = 0; who < 2; who++) {
            ObjectNode person = people.addObject().put("name", Session.NAMES.get(who)).put("text", shown.text(who));
            shown.waiting(who).forEach(person.putArray("waiting")::add);
        }
    }
}

package distsys.see.problem;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.see.Shown;
import distsys.see.canvas.Sheet;
import distsys.see.html.HtmlCard;
import distsys.see.html.Scripts;
import distsys.see.text.Hash;
import distsys.trace.Packed;
import java.util.List;

/**
 * Problems of one kind, shown one at a time. Where scripts don't run, the first is there to be solved on paper.
 *
 * @param id under which the learner's progress keeps the results
 */
public record Deck(String id, String title, List<Problem> problems) implements Shown {

    /** tools/course/install/practice_script.py joins the same parts for the pages that have no Java. */
    private static final Scripts.Script SCRIPT = Scripts.script(Sheet.resource("problem/problem.css"), "live/elements", "live/attempt",
            "problem/units", "problem/typing", "problem/marking", "problem/fields", "problem/run", "problem/argument", "problem/card",
            "problem/deck", "problem/review", "problem/start");

    /** @throws IllegalArgumentException if there is no problem, or the id has anything but lowercase letters, digits and hyphens */
    public Deck {
        if (problems.isEmpty() || !id.matches("[a-z0-9-]+")) {
            throw new IllegalArgumentException("A deck needs a problem, and an id such as \"who-wins\".");
        }
        problems = List.copyOf(problems);
    }

    /** A single problem. */
    public Deck(String id, String title, Problem problem) {
        this(id, title, List.of(problem));
    }

    @Override public String text() {
        return "problem " + id + ": " + title + "\n" + problems.getFirst().text() + "\ndata " + Hash.of(json().toString());
    }

    @Override public String html() {
        return live(new HtmlCard("").title(title).add(PaperProblem.toSolve(problems.getFirst(), 0)).html(), json());
    }

    /**
     * A still, and the script that replaces it on a screen.
     *
     * @param data a deck, or the list that {@code ./course review --json} prints
     */
    public static String live(String stillHtml, JsonNode data) {
        String text = data.toString(), name = "ds-" + Hash.of(text);
        return "<div class=\"ds-problem tex2jax_ignore mathjax_ignore " + name + "\">" + stillHtml + "</div>"
                + SCRIPT.element(name, Packed.word("dsp1:", text), "{}");
    }

    @Override public String toString() {
        return text();
    }

    private ObjectNode json() {
        ObjectNode deck = JsonNodeFactory.instance.objectNode().put("id", id).put("title", title);
        problems.stream().map(Problem::json).forEach(deck.putArray("problems")::add);
        return deck;
    }
}

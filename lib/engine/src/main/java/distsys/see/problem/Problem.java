package distsys.see.problem;

import static distsys.see.text.Markup.xml;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A situation and the questions about it. It must make sense alone, because a review shows it weeks after its lesson. */
public final class Problem {

    private final List<Figure> situation = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();

    /** Adds a paragraph of plain text to the situation. */
    public Problem tell(String text) {
        return show(new Figure("<p style=\"margin:8px 0\">" + xml(text) + "</p>", text));
    }

    /** Adds a paragraph that begins with a few words in bold. */
    public Problem tell(String lead, String text) {
        return show(new Figure("<p style=\"margin:8px 0\"><b>" + xml(lead) + "</b> " + xml(text) + "</p>", lead + " " + text));
    }

    /** Adds a figure to the situation. */
    public Problem show(Figure figure) {
        situation.add(figure);
        return this;
    }

    /** Adds a question. All questions come after the situation, and are visible together. */
    public Problem ask(Part part) {
        parts.add(part);
        return this;
    }

    /** The questions, in order. */
    public List<Part> parts() {
        return List.copyOf(parts);
    }

    /** The whole problem without its answers, for a terminal. */
    public String text() {
        return situation.stream().map(Figure::text).collect(Collectors.joining("\n")) + "\n" + eachPart((letter, part) ->
                (letter + part.question() + " " + part.instruction()).strip()
                        + part.offered().stream().map(option -> "\n  - " + option).collect(Collectors.joining()));
    }

    /** The answers, with their explanations. */
    public String key() {
        return eachPart((letter, part) -> letter + part.answerText() + "\n" + part.explanation()
                + (part instanceof Argued argued ? "\n" + argued.runText() : "").stripTrailing());
    }

    /** For {@code problem/card.js} and {@code tools/course/content/practice.py}. */
    public ObjectNode json() {
        ObjectNode problem = JsonNodeFactory.instance.objectNode().put("html", situationHtml()).put("text", text()).put("key", key());
        parts.stream().map(Part::json).forEach(problem.putArray("parts")::add);
        return problem;
    }

    String situationHtml() {
        return situation.stream().map(Figure::html).collect(Collectors.joining());
    }

    /** Each part with its letter, such as "(a) ", which is empty if there is only one. */
    String eachPart(BiFunction<String, Part, String> written) {
        return IntStream.range(0, parts.size())
                .mapToObj(at -> written.apply(parts.size() == 1 ? "" : "(" + (char) ('a' + at) + ") ", parts.get(at)))
                .collect(Collectors.joining("\n"));
    }
}

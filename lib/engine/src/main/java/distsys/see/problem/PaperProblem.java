package distsys.see.problem;

import static distsys.see.text.Markup.xml;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * A problem as HTML without scripts. A cell's output shows it too, so its styles are inline: an
 * untrusted notebook keeps no others.
 */
public final class PaperProblem {

    private static final int LINES_TO_ARGUE = 13;
    /** As many right orders as fit across a page, beside the steps. */
    private static final int MOST_COLUMNS = 20;
    private static final String INDENTED = "margin:2px 0 8px 22px";

    private PaperProblem() {}

    /** @param points of the whole problem; 0 for none */
    public static String toSolve(Problem problem, int points) {
        return written(problem, points, (part, _) -> part instanceof Argued
                ? Printout.lines(LINES_TO_ARGUE) : paragraph(blanks(part)));
    }

    public static String withAnswers(Problem problem, int points) {
        return written(problem, points, (part, worth) -> switch (part) {
            case Ordering ordering -> orders(ordering) + paragraph(explanation(part));
            case Argued argued -> answer(part) + argued.runHtml() + rubric(argued, worth);
            default -> answer(part);
        });
    }

    /** Whole numbers that add up to {@code points}, in proportion to the weights. */
    static int[] shares(int points, int... weights) {
        int total = IntStream.of(weights).sum(), sum = 0, given = 0;
        var shares = new int[weights.length];
        for (int at = 0; at < weights.length; at++) {
            sum += weights[at];
            shares[at] = Math.round((float) points * sum / total) - given;
            given += shares[at];
        }
        return shares;
    }

    private static String written(Problem problem, int points,
            BiFunction<Part, Integer, String> below) {
        List<Part> parts = problem.parts();
        int[] worth = shares(points, parts.stream().mapToInt(Part::weight).toArray());
        return problem.situationHtml() + problem.eachPart((letter, part) -> {
            int own = worth[parts.indexOf(part)];
            return "<p style=\"margin:8px 0 0\">" + xml(letter + part.question()) + " <i>"
                    + xml(part.instruction()) + "</i>" + Printout.points(parts.size() > 1 ? own : 0)
                    + "</p>" + below.apply(part, own);
        });
    }

    private static String blanks(Part part) {
        if (part.offered().isEmpty()) return "<br>" + "_".repeat(50);
        String blank = part instanceof Ordering ? "___ " : "☐ ";
        boolean isShort = part instanceof Choice
                && part.offered().stream().allMatch(option -> option.length() <= 12);
        return part.printed().stream().map(option -> blank + xml(option))
                .collect(Collectors.joining(isShort ? " &emsp; " : "<br>"));
    }

    private static String answer(Part part) {
        return paragraph("<b>Answer: " + xml(part.answerText()) + "</b><br>" + explanation(part));
    }

    private static String explanation(Part part) {
        return xml(part.explanation()).replace("\n", "<br>");
    }

    /** As a student fills it in, so that a marker only has to find a column that matches. */
    private static String orders(Ordering part) {
        List<List<Integer>> all = part.solutions();
        String count = all.size() == 1 ? "this order"
                : all.size() == 2 ? "either column" : "any of these " + all.size() + " columns";
        String spare = part.hasSpareSteps()
                ? " A dash means that the step is left blank, or has a higher number than any in "
                        + "that column." : "";
        return paragraph("<b>Answer: " + count + ", and no other.</b>" + spare) + all.stream()
                .gather(Gatherers.windowFixed(MOST_COLUMNS))
                .map(orders -> table(part.offered(), orders)).collect(Collectors.joining());
    }

    private static String table(List<String> steps, List<List<Integer>> orders) {
        var table = new StringBuilder(
                "<table style=\"border-collapse:collapse;" + INDENTED + "\">");
        for (int step = 0; step < steps.size(); step++) {
            table.append("<tr>");
            for (List<Integer> order : orders) {
                table.append("<td style=\"padding:0 5px;border-inline:1px solid #bbb\">")
                        .append(order.contains(step) ? order.indexOf(step) + 1 : "–")
                        .append("</td>");
            }
            table.append("<td style=\"padding-left:8px\">" + xml(steps.get(step)))
                    .append("</td></tr>");
        }
        return table + "</table>";
    }

    private static String rubric(Argued part, int points) {
        int[] worth = shares(points, part.rubric().stream().mapToInt(_ -> 1).toArray());
        return IntStream.range(0, worth.length)
                .mapToObj(at -> "<li>" + xml(part.rubric().get(at)) + Printout.points(worth[at])
                        + "</li>")
                .collect(Collectors.joining("", "<p style=\"margin:8px 0 0\"><b>A full answer "
                        + "shows this:</b></p><ul style=\"margin:2px 0\">", "</ul>"));
    }

    private static String paragraph(String html) {
        return "<p style=\"" + INDENTED + "\">" + html + "</p>";
    }
}

package distsys.see.graph;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Legend;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.graph.Graph.Edge;
import distsys.see.html.HtmlCard;
import distsys.see.html.Sizes;
import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Draws a {@link Graph} in a {@link GraphLayout}. */
public final class GraphFigure {

    private static final int TOP = 84, PAGE_TOP = 16, PADDING = GraphLayout.PADDING;
    /** The tone of a violation, as the style sheet names it. */
    private static final String VIOLATION = "f";

    private final Canvas canvas;
    private final Graph graph;
    private final GraphLayout at;
    private final List<String> values;
    private final int left, right;
    private final Labels labels;

    /** @param spare how far words may reach into the margins */
    private GraphFigure(Canvas canvas, GraphLayout at, int top, int spare) {
        this.canvas = canvas;
        this.at = at;
        graph = at.graph;
        values = graph.hasValence() ? graph.values() : List.of();
        left = Canvas.MARGIN - spare;
        right = Sizes.right(at.width) + spare;
        labels = new Labels(Sheet.GRAPH, new Labels.Box(left, top, right - left, at.bottom + 30 - top));
    }

    /** Draws it in its card, and returns the height. */
    public static int draw(Canvas canvas, Graph graph) {
        var layout = new GraphColumns(graph, TOP);
        // The card lies behind all else, and its height is known only in the end: the first of two passes only measures.
        int height = Math.max(new GraphFigure(new SvgCanvas(Sheet.GRAPH), layout, TOP - 16, 16).all(), layout.bottom + 24) + 22;
        HtmlCard.draw(canvas, graph.title(), graph.subtitle(), height);
        new GraphFigure(canvas, layout, TOP - 16, 16).all();
        return height;
    }

    /** The picture in its card, with the states in words below it. */
    public static String html(Graph graph) {
        var words = new StringBuilder("<ol>");
        graph.listing().forEach(line -> words.append("<li>").append(Markup.xml(line)).append("</li>"));
        var sizes = new Sizes(Sheet.GRAPH, graph.title(), graph.description(), width -> fitted(graph, width));
        return HtmlCard.figure(graph.title(), graph.subtitle(), sizes.html(graph.text()),
                "The " + Plural.of(graph.size(), "state") + " in words", words + "</ol>");
    }

    /** For a page, which has the title as text. */
    private static Sizes.Fitted fitted(Graph graph, int width) {
        GraphLayout layout = width == Sizes.WIDE ? new GraphColumns(graph, PAGE_TOP) : new GraphRows(graph, width);
        return new Sizes.Fitted(layout.width, canvas -> new GraphFigure(canvas, layout, 0, 2).all() + 10);
    }

    /** Returns the last base line. */
    private int all() {
        for (int i = 0; i < graph.size(); i++) {
            labels.reserve(at.x[i] - at.boxWidth / 2 - 2, at.y[i] - at.boxHeight / 2 - 2, at.boxWidth + 4, at.boxHeight + 4);
        }
        for (Edge e : graph.edges()) {
            at.pieces(e).forEach(piece -> labels.arrow(new Labels.Segment(piece, e.toString())));
            canvas.open("e", tone(e.to()), 0, 0, Map.of());
            at.draw(canvas, e);
            canvas.close();
        }
        for (int i = 0; i < graph.size(); i++) {
            state(i);
            word(i);
        }
        int hidden = 0;
        for (Edge e : graph.edges()) if (!e.label().isBlank() && !name(e)) hidden++;
        return hidden == 0 && !graph.hasValence() ? at.bottom : legend(hidden);
    }

    /** Ways without names explain themselves, and are no steps of a run: nothing starts. */
    private boolean hasOnlyWays() {
        return !graph.edges().isEmpty() && graph.edges().stream().allMatch(e -> e.label().isBlank());
    }

    private String tone(int state) {
        return graph.isBad(state) ? VIOLATION : Canvas.NO_TONE;
    }

    private void state(int i) {
        boolean end = graph.isEnd(i);
        int x = at.x[i] - at.boxWidth / 2, top = at.y[i] - at.boxHeight / 2, baseline = top + PADDING + 10;
        canvas.open("s", tone(i), 0, 0, Map.of());
        canvas.rectangle(graph.isBad(i) ? "dot" : end ? "up" : "chip", x, top, at.boxWidth, at.boxHeight, end ? 20 : 6);
        if (graph.hasValence()) Valences.sign(canvas, values, graph.open(i), x + PADDING + Valences.SIGN - 2, at.y[i]);
        for (String line : graph.lines(i)) {
            String fitted = Sheet.GRAPH.fit("mono", line, at.boxWidth - at.signWidth - PADDING);
            canvas.text("mono", x + PADDING + at.signWidth, baseline, fitted);
            baseline += GraphLayout.LINE;
        }
        canvas.close();
    }

    /** The word at a state that is more than a state: the start, an end, a violation. With valences it may be a part, and has no start. */
    private void word(int i) {
        boolean bad = graph.isBad(i), start = i == 0 && graph.depth(i) == 0 && !graph.hasValence() && !hasOnlyWays();
        String word = bad ? graph.badWord() : start ? "start" : graph.isEnd(i) ? "end" : "";
        if (word.isEmpty()) return;
        String look = bad ? "badname" : "key";
        int sign = bad ? 26 : 0, width = Sheet.GRAPH.width(look, word) + sign, base = at.wordBase(i);
        int x = Math.max(left, Math.min(at.x[i] - width / 2, right - width));
        if (bad) canvas.icon("bad", Icon.WARNING, 0, x + 10, base - 5, 20);
        canvas.haloed(look, x + sign, base, word);
        labels.reserve(x - 2, base - 16, width + 4, 20);
    }

    private boolean name(Edge e) {
        Labels.Placed placed = at.name(e, labels);
        if (placed == null) return false;
        canvas.open("l", tone(e.to()), 0, 0, Map.of());
        placed.draw(canvas);
        canvas.close();
        return true;
    }

    private int legend(int hidden) {
        var legend = new Legend(canvas, Canvas.MARGIN, Sizes.right(at.width), at.bottom + 20).withLinesOf(2 * Valences.SIGN + 4);
        if (values.size() > 1) valence(legend, values, "both values can be decided");
        for (String v : values) valence(legend, List.of(v), "only " + v);
        if (hidden > 0) legend.note("+ " + Plural.of(hidden, "name") + " without room: see the list of states");
        return legend.lastBase();
    }

    private void valence(Legend legend, List<String> open, String words) {
        if (IntStream.range(0, graph.size()).noneMatch(i -> graph.open(i).equals(open))) return;
        legend.longItem(words, 2 * Valences.SIGN, () -> Valences.sign(canvas, values, open, Valences.SIGN, 0));
    }
}

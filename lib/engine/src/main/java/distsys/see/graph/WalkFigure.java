package distsys.see.graph;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.html.HtmlCard;
import distsys.see.html.Scripts;
import distsys.see.text.Hash;
import distsys.see.text.Markup;
import distsys.trace.Packed;
import java.util.ArrayList;
import java.util.List;

/**
 * The start of a {@link WalkGraph} and the steps from it, drawn: what is seen where no script runs.
 *
 * <p>The live walk has the container {@code .ds-walk}. In it, {@code .dw-steps} has a button for
 * each possible step, and {@code .dw-now} shows what can still be decided.
 */
public final class WalkFigure {

    private static final int ROW = 40, LINE = 19, BOX = 330;

    private final Canvas canvas;
    private final WalkGraph walk;
    private final List<String> values;

    private WalkFigure(Canvas canvas, WalkGraph walk) {
        this.canvas = canvas;
        this.walk = walk;
        values = walk.values();
    }

    /** @param framed with card and title @return the height */
    public static int draw(Canvas canvas, WalkGraph walk, boolean framed) {
        var start = walk.place(0);
        int top = framed ? 84 : 8, rows = Math.max(start.steps().size() * ROW, start.lines().size() * LINE + 44), height = top + rows + 50;
        if (framed) HtmlCard.draw(canvas, walk.title(), walk.subtitle(), height);
        new WalkFigure(canvas, walk).all(start, top, rows, height);
        return height;
    }

    /** The still picture in its card, with the script that replaces it. */
    public static String html(WalkGraph walk) {
        var canvas = new SvgCanvas(Sheet.GRAPH);
        int height = draw(canvas, walk, false);
        String svg = canvas.themed(0, Canvas.WIDTH, height, walk.title(), walk.description()), id = "dw" + Hash.of(walk.text());
        var card = new HtmlCard("ds-walk " + id).title(walk.title()).subtitle(walk.subtitle())
                .add("<div class=\"ds-picture\" style=\"overflow-x:auto\"><img alt=\"" + Markup.xml(walk.description()) + "\" width=\""
                        + Canvas.WIDTH + "\" height=\"" + height + "\" style=\"display:block;width:100%;min-width:560px;height:auto;"
                        + "max-width:" + Canvas.WIDTH + "px\" src=\"" + Markup.dataUri(svg) + "\"></div>")
                .add("<details style=\"margin-top:10px\"><summary style=\"cursor:pointer\">The first steps in words</summary><ol>");
        walk.listing().forEach(line -> card.add("<li>" + Markup.xml(line) + "</li>"));
        return card.add("</ol></details>").add(Scripts.walk(id, Packed.word("dsw1:", walk.data()))).html();
    }

    private void all(WalkGraph.Place start, int top, int rows, int height) {
        int left = Canvas.MARGIN, middle = top + rows / 2, boxHeight = start.lines().size() * LINE + 44, boxTop = middle - boxHeight / 2;
        canvas.rectangle("chip", left, boxTop, BOX, boxHeight, 8);
        Valences.sign(canvas, values, start.open(), left + 20, boxTop + 20);
        canvas.text("key", left + 40, boxTop + 25, "start: " + Valences.says(start.open()));
        for (int i = 0; i < start.lines().size(); i++) {
            canvas.text("mono", left + 14, boxTop + 52 + i * LINE, Sheet.GRAPH.fit("mono", start.lines().get(i), BOX - 28));
        }
        int from = left + BOX, to = from + 150;
        for (int i = 0; i < start.steps().size(); i++) {
            WalkGraph.Step step = start.steps().get(i);
            int y = top + (rows - start.steps().size() * ROW) / 2 + i * ROW + ROW / 2;
            canvas.line("ln", from, middle, to - 9, y);
            canvas.polygon("hd", to, y, to - 9, y - 4, to - 9, y + 4);
            List<String> open = walk.place(step.to()).open();
            Valences.sign(canvas, values, open, to + 18, y);
            String words = step.label() + ": " + Valences.says(open);
            canvas.text("key", to + 38, y + 5, Sheet.GRAPH.fit("key", words, Canvas.WIDTH - Canvas.MARGIN - to - 38));
        }
        int at = Canvas.MARGIN, base = height - 18;
        var drawn = new ArrayList<>(List.of(start.open()));
        start.steps().forEach(step -> drawn.add(walk.place(step.to()).open()));
        if (drawn.stream().anyMatch(open -> open.size() > 1)) {
            at = legend(values, (values.size() == 2 ? "both values" : "several values") + " can be decided", at, base);
        }
        for (String v : values) if (drawn.contains(List.of(v))) at = legend(List.of(v), "only " + v, at, base);
    }

    private int legend(List<String> open, String words, int at, int base) {
        Valences.sign(canvas, values, open, at + Valences.SIGN, base - 5);
        canvas.text("key", at + 2 * Valences.SIGN + 8, base, words);
        return at + 2 * Valences.SIGN + 34 + Sheet.GRAPH.width("key", words);
    }
}

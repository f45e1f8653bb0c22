package distsys.see.graph;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.html.HtmlCard;
import distsys.see.html.Sizes;
import distsys.see.text.Hash;
import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.util.Arrays;
import java.util.List;

/** Networks side by side, drawn and in words. */
public record Networks(String title, String subtitle, List<Topology> all) {

    /** In less room the nodes of a network would cover one another. */
    private static final int LEAST_SIDE = 156;
    private static final int TOP = 76, NODE = 9, LINE = 18, GAP = 22;

    /**
     * One network.
     *
     * @param places x and y of each node, from 0 to 1
     * @param links  pairs of nodes, by index
     * @param steps  to each node, 0 for the first
     */
    public record Topology(String name, String caption, double[][] places, List<int[]> links, int[] steps) {

        List<String> lines() {
            return caption.isEmpty() ? List.of() : List.of(caption.split("\n"));
        }

        String summary() {
            return name + ": " + Plural.of(steps.length, "node") + ", " + Plural.of(links.size(), "link") + ", up to "
                    + Plural.of(Arrays.stream(steps).reduce(0, Math::max), "step")
                    + (lines().isEmpty() ? "." : "; " + String.join(", ", lines()) + ".");
        }

        String words() {
            var out = new StringBuilder(name).append(": ").append(String.join(", ", lines())).append("; links ");
            for (int[] link : links) out.append(link[0]).append('–').append(link[1]).append(' ');
            out.append("; steps");
            for (int s : steps) out.append(' ').append(s);
            return out.toString();
        }
    }

    public String description() {
        var out = new StringBuilder("networks: ").append(title).append(title.matches(".*[.!?…]$") ? "" : ".")
                .append(subtitle.isEmpty() ? "" : " " + subtitle + ".");
        for (Topology d : all) out.append(' ').append(d.summary());
        return out.toString();
    }

    public String text() {
        return description() + " data " + Hash.of(title, subtitle, String.join("\n", all.stream().map(Topology::words).toList()));
    }

    public String html() {
        var words = new StringBuilder("<ul>");
        for (Topology d : all) words.append("<li>").append(Markup.xml(d.summary())).append("</li>");
        var sizes = new Sizes(Sheet.GRAPH, title, description(), width -> new Sizes.Fitted(width, canvas -> networks(canvas, width, 8)));
        return HtmlCard.figure(title, subtitle, sizes.html(text()), "In words", words + "</ul>");
    }

    /** Draws it in its card, and returns the height. */
    public int draw(Canvas canvas) {
        int height = networks(new SvgCanvas(Sheet.GRAPH), Sizes.WIDE, TOP) + GAP;
        HtmlCard.draw(canvas, title, subtitle, height);
        networks(canvas, Sizes.WIDE, TOP);
        return height;
    }

    /** As many in a row as a picture of this width has room for; returns where they end. */
    private int networks(Canvas canvas, int pictureWidth, int first) {
        int room = Sizes.right(pictureWidth) - Canvas.MARGIN + GAP, most = room / (LEAST_SIDE + GAP);
        int columns = Math.clamp(all.size() > 4 ? 3 : all.size(), 1, most);          // five in a row leave no room for a tree's leaves
        int width = room / columns - GAP, side = Math.min(width, 240);
        int lines = 1 + all.stream().mapToInt(d -> d.lines().size()).max().orElse(0), pitch = side + 2 * NODE + lines * LINE + GAP;
        for (int i = 0; i < all.size(); i++) {
            int left = Canvas.MARGIN + i % columns * (width + GAP), top = first + i / columns * pitch;
            network(canvas, all.get(i), left, top, side);
            int baseline = top + side + 2 * NODE + LINE - 2;
            canvas.text("say", left, baseline, Sheet.GRAPH.fit("say", all.get(i).name(), width));
            for (String line : all.get(i).lines()) {
                baseline += LINE;
                canvas.text("sub", left, baseline, Sheet.GRAPH.fit("sub", line, width));
            }
        }
        return first + Math.ceilDiv(all.size(), columns) * pitch - GAP + 4;
    }

    private static void network(Canvas canvas, Topology of, int left, int top, int side) {
        int[] x = new int[of.places().length], y = new int[x.length];
        for (int i = 0; i < x.length; i++) {
            x[i] = left + NODE + (int) Math.round(of.places()[i][0] * (side - 2 * NODE));
            y[i] = top + NODE + (int) Math.round(of.places()[i][1] * (side - 2 * NODE));
        }
        boolean dense = of.links().size() > 4 * x.length;           // lighter, or the links would be one dark patch
        for (int[] link : of.links()) {
            int x1 = x[link[0]], y1 = y[link[0]], x2 = x[link[1]], y2 = y[link[1]];
            if (dense) canvas.line("grid", x1, y1, x2, y2); else canvas.polygon("chip", x1, y1, x2, y2);
        }
        for (int i = 0; i < x.length; i++) {
            canvas.circle(of.steps()[i] == 0 ? "dot" : "chip", x[i], y[i], NODE);
            if (of.steps()[i] > 0) canvas.text("num", x[i], y[i] + 4, Integer.toString(of.steps()[i]));
        }
    }
}

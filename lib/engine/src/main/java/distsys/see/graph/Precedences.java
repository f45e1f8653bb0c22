package distsys.see.graph;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Legend;
import distsys.see.canvas.Sheet;
import distsys.see.html.HtmlCard;
import distsys.see.html.Sizes;
import distsys.see.text.Markup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A dependency graph: transactions as boxes on a ring, and an arrow wherever one must come before another. */
public record Precedences(String title, String subtitle, List<Box> boxes, List<Arrow> arrows) {

    private static final Sheet SHEET = Sheet.GRAPH;
    private static final int LINE = 18, PADDING = 10, WIDEST = 200, GAP_ACROSS = 150, GAP_DOWN = 70, APART = 9, HEAD = 10;

    /** A transaction and its steps. It is {@code marked} if it takes part in the anomaly. */
    public record Box(String name, List<String> lines, boolean marked) {}

    /** An arrow between two boxes, given by their indexes. It is {@code marked} if it lies on the cycle. */
    public record Arrow(int from, int to, String label, String reason, boolean marked) {}

    private List<String> sentences() {
        var all = new ArrayList<String>();
        boxes.forEach(box -> all.add(box.name + ": " + String.join(", ", box.lines)));
        arrows.forEach(arrow -> all.add(boxes.get(arrow.from).name + " → " + boxes.get(arrow.to).name + ", " + arrow.label
                + (arrow.marked ? " (on the cycle): " : ": ") + arrow.reason));
        return all;
    }

    public String text() {
        return title + "\n" + subtitle + sentences().stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }

    public String html() {
        String words = sentences().stream().map(line -> "<li>" + Markup.xml(line) + "</li>").collect(Collectors.joining());
        var sizes = new Sizes(SHEET, title, text(), width -> {
            var ring = new Ring(width, 8);
            return new Sizes.Fitted(ring.width, ring::draw);
        });
        return HtmlCard.figure(title, subtitle, sizes.html(text()), "In words", "<ul>" + words + "</ul>");
    }

    /** Draws it in its card, and returns the height in pixels. */
    public int draw(Canvas canvas) {
        var ring = new Ring(Sizes.WIDE, 80);
        int height = ring.bottom + 52;
        HtmlCard.draw(canvas, title, subtitle, height);
        ring.draw(canvas);
        return height;
    }

    /** The layout for one width: down the right-hand column and up the left one, so that a cycle looks like a circle. */
    private final class Ring {
        private final List<Labels.Box> places = new ArrayList<>();
        private final int width, top, bottom;

        Ring(int wanted, int top) {
            this.top = top;
            int text = boxes.stream().mapToInt(box -> box.lines.stream().mapToInt(line -> SHEET.width("mono", line))
                    .reduce(SHEET.width("flagname", box.name), Math::max)).max().orElse(0);
            int across = Math.min(WIDEST, text) + 2 * PADDING;
            int down = (1 + boxes.stream().mapToInt(box -> box.lines.size()).max().orElse(0)) * LINE + PADDING + 4;
            boolean stacked = boxes.size() < 2 || boxes.size() == 2 && wanted < 2 * across + GAP_ACROSS;
            int rows = stacked ? boxes.size() : Math.ceilDiv(boxes.size(), 2), bulge = rows > 2 ? across / 2 + 24 : 0;
            int gap = Math.clamp(wanted - 2L * (across + bulge) - 8, GAP_DOWN, 2 * GAP_ACROSS);
            width = stacked ? wanted : Math.max(wanted, 2 * (across + bulge) + gap + 8);
            int middle = Sizes.LEFT + width / 2;
            for (int i = 0; i < boxes.size(); i++) {
                boolean right = i > 0 && i <= rows;
                int row = stacked ? i : right ? i - 1 : (boxes.size() - i) % boxes.size();
                // Inner rows stand further out, so that no arrow between two boxes of one column runs through a third.
                int out = gap / 2 + (row > 0 && row < rows - 1 ? bulge : 0);
                int x = stacked ? middle - across / 2 : right ? middle + out : middle - out - across;
                places.add(new Labels.Box(x, top + row * (down + GAP_DOWN), across, down));
            }
            bottom = top + Math.max(0, rows * (down + GAP_DOWN) - GAP_DOWN);
        }

        int draw(Canvas canvas) {
            var labels = new Labels(SHEET, new Labels.Box(Sizes.LEFT, top - 8, width, bottom - top + 16));
            for (int i = 0; i < boxes.size(); i++) box(canvas, boxes.get(i), places.get(i));
            places.forEach(labels::reserve);
            List<int[]> lines = arrows.stream().map(this::ends).toList();
            lines.forEach(line -> labels.avoid(line[0], line[1], line[2], line[3]));
            for (int i = 0; i < arrows.size(); i++) arrow(canvas, arrows.get(i), lines.get(i), labels);
            var legend = new Legend(canvas, Canvas.MARGIN, Sizes.right(width), bottom + 26);
            legend.item("must come before", 26, () -> line(canvas, false, new int[] {0, 0, 26, 0}));
            if (arrows.stream().anyMatch(Arrow::marked)) legend.item("the cycle", 26, () -> line(canvas, true, new int[] {0, 0, 26, 0}));
            return legend.lastBase() + 8;
        }

        private void box(Canvas canvas, Box box, Labels.Box at) {
            canvas.open("o", box.marked ? "f" : Canvas.NO_TONE, at.x(), at.y(), Map.of());
            canvas.rectangle(box.marked ? "dot" : "chip", 0, 0, at.width(), at.height(), 6);
            canvas.text("flagname", PADDING, LINE + 2, SHEET.fit("flagname", box.name, WIDEST));
            for (int i = 0; i < box.lines.size(); i++) {
                canvas.text("mono", PADDING, (i + 2) * LINE + 2, SHEET.fit("mono", box.lines.get(i), WIDEST));
            }
            canvas.close();
        }

        /** From edge to edge. An arrow keeps to its left, so that the one in the opposite direction has room. */
        private int[] ends(Arrow arrow) {
            Labels.Box a = places.get(arrow.from), b = places.get(arrow.to);
            double dx = b.x() - a.x(), dy = b.y() - a.y(), length = Math.hypot(dx, dy);
            double x = a.x() + a.width() / 2.0 + APART * dy / length, y = a.y() + a.height() / 2.0 - APART * dx / length;
            double out = exit(a, x, y, dx, dy), in = 1 - exit(b, x + dx, y + dy, -dx, -dy);
            return new int[] {round(x + out * dx), round(y + out * dy), round(x + in * dx), round(y + in * dy)};
        }

        /** After what share of (dx, dy) a ray from (x, y) leaves the box. */
        private static double exit(Labels.Box box, double x, double y, double dx, double dy) {
            Labels.Box edge = box.grown(2, 2);
            return Math.min(dx == 0 ? 1 : (edge.x() + (dx > 0 ? edge.width() : 0) - x) / dx,
                    dy == 0 ? 1 : (edge.y() + (dy > 0 ? edge.height() : 0) - y) / dy);
        }

        private void arrow(Canvas canvas, Arrow arrow, int[] line, Labels labels) {
            line(canvas, arrow.marked, line);
            int dx = line[2] - line[0], dy = line[3] - line[1];
            boolean above = dx > 0, right = dy > 0;
            Labels.Corner corner = dy == 0 ? above ? Labels.Corner.BOTTOM_MIDDLE : Labels.Corner.TOP_MIDDLE
                    : right ? above ? Labels.Corner.BOTTOM_LEFT : Labels.Corner.TOP_LEFT
                    : above ? Labels.Corner.BOTTOM_RIGHT : Labels.Corner.TOP_RIGHT;
            var spots = new ArrayList<Labels.Spot>();
            for (double share : new double[] {0.5, 0.3, 0.7, 0.15, 0.85}) {
                spots.add(new Labels.Spot(round(line[0] + share * dx) + 5 * Integer.signum(dy),
                        round(line[1] + share * dy) - 4 * Integer.signum(dx), corner));
            }
            String look = arrow.marked ? "badname" : "lb";
            Labels.Placed placed = labels.place(look, List.of(arrow.label), spots);
            // A label that touches a line is better than an arrow without one.
            if (placed == null) canvas.haloed(look, spots.get(1).x(), spots.get(1).y(), arrow.label);
            else placed.draw(canvas);
        }

        private static void line(Canvas canvas, boolean marked, int[] line) {
            double length = Math.max(1, Math.hypot(line[2] - line[0], line[3] - line[1]));
            double ux = (line[2] - line[0]) / length, uy = (line[3] - line[1]) / length;
            int x = round(line[2] - ux * HEAD), y = round(line[3] - uy * HEAD);
            canvas.open("o", marked ? "f" : Canvas.NO_TONE, 0, 0, Map.of());
            canvas.line("ln", line[0], line[1], x, y);
            canvas.polygon("hd", line[2], line[3], round(x - uy * 5), round(y + ux * 5), round(x + uy * 5), round(y - ux * 5));
            canvas.close();
        }

        private static int round(double pixels) {
            return (int) Math.round(pixels);
        }
    }
}

package distsys.incident;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.outage.Shift;
import distsys.outage.Timetable;
import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.text.Markup;
import java.util.Arrays;
import java.util.SortedMap;

/**
 * One small chart of a dashboard. A {@link distsys.see.Chart} is as wide as the page, and cannot show gaps.
 *
 * @param lines point {@code i} is at the end of slot {@code i + 1}; NaN is a gap; all have the same length
 * @param shift its actions are marked
 */
record Graph(String title, SortedMap<String, double[]> lines, Shift shift) {

    /** Strong shades, since they colour words too. */
    private static final String[] COLOURS = {Tone.ID1.strong(), Tone.ID2.strong(), Tone.ID3.strong(), Tone.REST.strong(), Tokens.INK};
    private static final String[] DASHES = {"none", "7 3", "2 3", "9 3 2 3", "4 5"};
    private static final int WIDTH = 300, HEIGHT = 122, LEFT = 38, RIGHT = 286, TOP = 16, BOTTOM = 102;

    /** A row of numbers for each line. */
    String text() {
        var out = new StringBuilder(title).append('\n');
        lines.forEach((name, points) -> {
            out.append("  ").append(name).append(':');
            for (int i = 0; i < points.length; i++) {
                out.append(' ').append(number(points[i]));
                if ((i + 1) * Timetable.SLOT % 60 == 0 && i + 1 < points.length) out.append(" |");
            }
            out.append('\n');
        });
        return out.toString();
    }

    String html() {
        var legend = new StringBuilder();
        int index = 0;
        for (var line : lines.entrySet()) {
            double last = line.getValue()[line.getValue().length - 1];
            legend.append("<span style=\"white-space:nowrap;margin-right:10px;color:").append(COLOURS[index++ % COLOURS.length])
                    .append("\">").append(Markup.xml(line.getKey())).append(" <b>").append(Double.isNaN(last) ? "no data" : number(last))
                    .append("</b></span> ");
        }
        return "<div style=\"font-size:13px\"><div>" + Markup.xml(title) + "</div><img alt=\""
                + Markup.xml(text()) + "\" style=\"display:block;width:100%;margin:0\" width=\"" + WIDTH + "\" src=\""
                + Markup.dataUri(svg()) + "\"><div>" + legend + "</div></div>";
    }

    /** For the console, which draws the chart itself. JSON has no NaN, so a gap is null. */
    void describe(ObjectNode out) {
        ArrayNode all = out.put("title", title).putArray("lines");
        lines.forEach((name, points) -> {
            int style = all.size() % COLOURS.length;
            ArrayNode values = all.addObject().put("name", name).put("colour", COLOURS[style]).put("dashes", DASHES[style])
                    .putArray("points");
            for (double point : points) {
                if (Double.isFinite(point)) values.add(Math.round(10 * point) / 10.0);
                else values.addNull();
            }
        });
    }

    /** The second at the right edge. */
    private int end() {
        return lines.isEmpty() ? shift.now() : lines.get(lines.firstKey()).length * Timetable.SLOT;
    }

    private String svg() {
        double top = roundUp(lines.values().stream().flatMapToDouble(Arrays::stream).filter(Double::isFinite).max().orElse(0));
        var out = new StringBuilder("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + WIDTH + " " + HEIGHT
                + "\" font-family=\"Helvetica,Arial,sans-serif\" font-size=\"11\" style=\"color-scheme:light dark\" fill=\""
                + Tokens.MUTED + "\">");
        for (double level : new double[] {0, top / 2, top}) {
            path(out, "M" + LEFT + " " + y(level, top) + "H" + RIGHT, "stroke=\"" + Tokens.RULE + "\"");
            label(out, LEFT - 5, y(level, top) + 4, "end", number(level));
        }
        for (int second = 0; second <= end(); second += end() > 120 ? 60 : 30) {
            label(out, x(second), HEIGHT - 5, "middle", Timetable.clock(second));
        }
        for (int step = 0; step < shift.actions().size(); step++) {
            path(out, "M" + x(Timetable.after(step)) + " " + (TOP - 3) + "V" + BOTTOM, "stroke=\"" + Tokens.WIRE + "\"");
            label(out, x(Timetable.after(step)), TOP - 6, "middle", String.valueOf(step + 1));
        }
        int index = 0;
        for (double[] points : lines.values()) {
            line(out, points, top, index++ % COLOURS.length);
        }
        return out.append("</svg>").toString();
    }

    private void line(StringBuilder out, double[] points, double top, int style) {
        var route = new StringBuilder();
        for (int i = 0; i < points.length; i++) {
            if (Double.isNaN(points[i])) continue;
            boolean begins = i == 0 || Double.isNaN(points[i - 1]);
            route.append(begins ? 'M' : 'L').append(x((i + 1) * Timetable.SLOT)).append(' ').append(y(points[i], top));
            if (!begins || i + 1 < points.length && !Double.isNaN(points[i + 1])) continue;
            // A point between two gaps has no line to show it.
            out.append("<circle r=\"2.5\" cx=\"").append(x((i + 1) * Timetable.SLOT)).append("\" cy=\"").append(y(points[i], top))
                    .append("\" fill=\"").append(COLOURS[style]).append("\"/>");
        }
        path(out, route.toString(), "stroke=\"" + COLOURS[style] + "\" stroke-width=\"2\" stroke-dasharray=\"" + DASHES[style] + "\"");
    }

    private long x(int second) {
        return LEFT + Math.round((double) (RIGHT - LEFT) * second / end());
    }

    private static long y(double value, double top) {
        return BOTTOM - Math.round((BOTTOM - TOP) * value / top);
    }

    /** To 1, 2, 4, 6 or 8 times a power of ten, so that half of it is round too. */
    private static double roundUp(double value) {
        for (double unit = 1; ; unit *= 10) {
            for (int digit : new int[] {1, 2, 4, 6, 8}) if (digit * unit >= value) return digit * unit;
        }
    }

    private static String number(double value) {
        if (Double.isNaN(value)) return "·";
        long tenths = Math.round(10 * value);
        return tenths >= 100 || tenths % 10 == 0 ? String.valueOf(Math.round(value)) : tenths / 10 + "." + tenths % 10;
    }

    private static void path(StringBuilder out, String route, String style) {
        out.append("<path fill=\"none\" d=\"").append(route).append("\" ").append(style).append("/>");
    }

    private static void label(StringBuilder out, long x, long y, String anchor, String words) {
        out.append("<text x=\"").append(x).append("\" y=\"").append(y).append("\" text-anchor=\"").append(anchor).append("\">")
                .append(words).append("</text>");
    }
}

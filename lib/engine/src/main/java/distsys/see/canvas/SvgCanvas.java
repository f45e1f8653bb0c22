package distsys.see.canvas;

import distsys.see.text.Hash;
import distsys.see.text.Markup;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/** Writes a picture as SVG: small, no AWT, with text that stays text. */
public final class SvgCanvas implements Canvas {

    /** Long enough for the font to matter, and in the scripts whose widths the bundled fonts know. */
    private static final Pattern MEASURABLE = Pattern.compile("[ -\\u03ff\\u2000-\\u22ff]{4,}");

    private final Sheet sheet;
    private final StringBuilder out = new StringBuilder();
    private final Set<String> looks = new HashSet<>();
    private boolean keepsWidths;

    public SvgCanvas(Sheet sheet) {
        this.sheet = sheet;
    }

    /** Makes each text as wide as it was measured, whatever font the reader has: for pictures whose words reach their edge. */
    public SvgCanvas keepingWidths() {
        keepsWidths = true;
        return this;
    }

    @Override public Sheet sheet() {
        return sheet;
    }

    /** The whole picture from {@code left} on, with a name and a description for those who do not see it. */
    public String document(int left, int width, int height, String title, String description) {
        String id = Hash.of(title, description, out.toString());
        return ("<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"%s\" viewBox=\"%d 0 %d %d\" width=\"%d\" height=\"%d\" role=\"img\""
                + " aria-label=\"%s\" aria-describedby=\"d%s\"><title>%s</title><desc id=\"d%s\">%s</desc><style>%s</style>%s</svg>")
                .formatted(sheet.scope(), left, width, height, width, height, Markup.xml(title), id, Markup.xml(title), id, Markup.xml(description),
                        sheet.css(looks), out);
    }

    /** The shapes so far, without a document around them. */
    public String shapes() {
        return out.toString();
    }

    @Override public void open(String type, String tone, int x, int y, Map<String, String> attributes) {
        out.append("<g class=\"").append(type).append(tone.isEmpty() || tone.equals(Canvas.NO_TONE) ? "" : " " + tone).append('"');
        if (x != 0 || y != 0) out.append(" transform=\"translate(").append(x).append(' ').append(y).append(")\"");
        attributes.forEach((name, value) -> attribute(name, value));
        out.append('>');
    }

    @Override public void turn(int x, int y, int degrees) {
        out.append("<g transform=\"translate(").append(x).append(' ').append(y).append(") rotate(").append(degrees).append(")\">");
    }

    @Override public void close() {
        out.append("</g>");
    }

    @Override public void line(String look, int x1, int y1, int x2, int y2) {
        path(look, "M" + x1 + " " + y1 + "L" + x2 + " " + y2);
    }

    @Override public void curve(String look, int x1, int y1, int cx, int cy, int x2, int y2) {
        path(look, "M" + x1 + " " + y1 + "Q" + cx + " " + cy + " " + x2 + " " + y2);
    }

    @Override public void polygon(String look, int... xy) {
        var d = new StringBuilder().append('M').append(xy[0]).append(' ').append(xy[1]).append('l');
        for (int i = 2; i < xy.length; i++) {
            int step = xy[i] - xy[i - 2];
            d.append(i == 2 || step < 0 ? "" : " ").append(step);
        }
        path(look, d.append('z').toString());
    }

    @Override public void circle(String look, int x, int y, int radius) {
        looks.add(look);
        out.append("<circle class=\"").append(look).append('"');
        if (x != 0) attribute("cx", Integer.toString(x));
        if (y != 0) attribute("cy", Integer.toString(y));
        out.append(" r=\"").append(radius).append("\"/>");
    }

    /** Adjacent dots are one dashed line, since each dash gets the line's caps: https://www.w3.org/TR/SVG2/painting.html#StrokeShape. */
    @Override public void dots(String look, int x, int y, double pitch, int columns, int count, IntPredicate has) {
        var d = new StringBuilder();
        for (int i = 0, penX = 0, penY = 0; i < count; i++) {
            if (!has.test(i)) continue;
            int from = i % columns * 2 + 1, row = i / columns * 2 + 1;
            while (i + 1 < count && (i + 1) % columns != 0 && has.test(i + 1)) i++;
            int to = i % columns * 2 + 2;
            d.append('m').append(from - penX).append(' ').append(row - penY).append('h').append(to - from);
            penX = to;
            penY = row;
        }
        if (d.isEmpty()) return;
        looks.add(look);
        out.append("<path class=\"").append(look).append("\" stroke-dasharray=\".01 1.99\" transform=\"translate(").append(x).append(' ')
                .append(y).append(") scale(").append(pitch / 2).append(")\" d=\"").append(d).append("\"/>");
    }

    @Override public void rectangle(String look, int x, int y, int width, int height, int radius) {
        looks.add(look);
        out.append("<rect class=\"").append(look).append("\" x=\"").append(x).append("\" y=\"").append(y).append("\" width=\"").append(width)
                .append("\" height=\"").append(height).append(radius == 0 ? "\"/>" : "\" rx=\"" + radius + "\"/>");
    }

    @Override public void text(String look, int x, int y, String text) {
        text(look, x, y, text, "");
    }

    @Override public void haloed(String look, int x, int y, String text) {
        text(look, x, y, text, " halo");
    }

    private void text(String look, int x, int y, String text, String more) {
        looks.add(look);
        out.append("<text class=\"").append(look).append(more).append("\" x=\"").append(x).append("\" y=\"").append(y).append('"');
        if (keepsWidths && sheet.font(look) != Metrics.MONO && MEASURABLE.matcher(text).matches()) {
            out.append(" textLength=\"").append(sheet.width(look, text)).append("\" lengthAdjust=\"spacingAndGlyphs\"");
        }
        out.append('>').append(Markup.xml(text)).append("</text>");
    }

    @Override public void painted(List<Recorder.Painted> shapes, int x, int y, int width, int height) {
        // An inner svg cuts off what leaves it, without an id.
        out.append("<svg x=\"").append(x - EDGE).append("\" y=\"").append(y - EDGE).append("\" width=\"").append(width + 2 * EDGE)
                .append("\" height=\"").append(height + 2 * EDGE)
                .append("\" viewBox=\"").append(-EDGE).append(' ').append(-EDGE).append(' ').append(width + 2 * EDGE).append(' ')
                        .append(height + 2 * EDGE).append("\">");
        for (int i = 0; i < shapes.size(); ) {
            Recorder.Painted first = shapes.get(i);
            out.append("<path d=\"");
            do SvgPath.write(out, shapes.get(i++).shape()); while (i < shapes.size() && shapes.get(i).looksLike(first));
            SvgPath.paint(out.append('"'), first);
            out.append("/>");
        }
        out.append("</svg>");
    }

    private void path(String look, String d) {
        looks.add(look);
        out.append("<path class=\"").append(look).append("\" d=\"").append(d).append("\"/>");
    }

    private void attribute(String name, String value) {
        out.append(' ').append(name).append("=\"").append(Markup.xml(value)).append('"');
    }
}

package distsys.see.canvas;

import distsys.see.text.Hash;
import distsys.see.text.Markup;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/** Writes a picture as SVG: small, no AWT, with text that stays text. */
public final class SvgCanvas implements Canvas {

    /** Long enough for the font to matter, and in the scripts whose widths the bundled fonts know. A ★ hardly changes a width. */
    private static final Pattern MEASURABLE = Pattern.compile("[ -\\u03ff\\u2000-\\u22ff★]{4,}");

    private final Sheet sheet;
    private final StringBuilder out = new StringBuilder();
    private final Set<String> looks = new HashSet<>();
    /** The classes of the groups, by which rules are chosen. */
    private final Set<String> groups = new HashSet<>();
    /** The path of each layer of an icon that was drawn, by its id. */
    private final Map<String, String> icons = new TreeMap<>();
    /** The colours of {@link #painted} shapes, as {@code 0xRRGGBB}. */
    private final Set<Integer> paints = new TreeSet<>();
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

    /** The whole picture from {@code left} on, with a name and a description for those who do not see it. It is light in any theme. */
    public String document(int left, int width, int height, String title, String description) {
        return document(left, width, height, title, description, Tokens.light(sheet.css(looks, groups)));
    }

    /**
     * The same as the address of an image that follows its page's theme. An image's preferred scheme is that of its element:
     * https://drafts.csswg.org/css-color-adjust/#color-scheme-effect. It has its own paper, in case a browser passes on another.
     */
    public String address(int left, int width, int height, String title, String description) {
        return Markup.dataUri(themed(left, width, height, title, description));
    }

    /** The document behind that address. */
    public String themed(int left, int width, int height, String title, String description) {
        String css = "svg:root{color-scheme:light dark;background:var(--ds-paper)}" + sheet.css(looks, groups) + paintRules();
        return document(left, width, height, title, description, Tokens.themed(css));
    }

    /** Painted shapes have their light colours as attributes, which any rule overrides. */
    private String paintRules() {
        var rules = new StringBuilder();
        for (int rgb : paints) {
            String token = Tokens.named(rgb);
            if (token == null) continue;
            for (String property : List.of("fill", "stroke")) {
                rules.append(".%s [%s=\"#%06x\"]{%s:var(--ds-%s)}".formatted(sheet.scope(), property, rgb, property, token));
            }
        }
        return rules.toString();
    }

    private String document(int left, int width, int height, String title, String description, String css) {
        String id = Hash.of(title, description, out.toString());
        return ("<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"%s\" viewBox=\"%d 0 %d %d\" width=\"%d\" height=\"%d\" role=\"img\""
                + " aria-label=\"%s\" aria-describedby=\"d%s\"><title>%s</title><desc id=\"d%s\">%s</desc><style>%s</style>%s%s</svg>")
                .formatted(sheet.scope(), left, width, height, width, height, Markup.xml(title), id, Markup.xml(title), id,
                        Markup.xml(description), css, definitions(), out);
    }

    /** The element that defines the icons to which {@link #shapes} refer; empty if there are none. */
    public String definitions() {
        if (icons.isEmpty()) return "";
        var defs = new StringBuilder("<defs>");
        icons.forEach((id, data) -> defs.append("<path id=\"").append(id).append("\" d=\"").append(data).append("\"/>"));
        return defs.append("</defs>").toString();
    }

    /** Takes the shapes off the canvas, which goes on collecting their icons. */
    public String takeShapes() {
        String shapes = out.toString();
        out.setLength(0);
        return shapes;
    }

    /** The shapes so far, without a document around them. */
    public String shapes() {
        return out.toString();
    }

    @Override public void open(String type, String tone, int x, int y, Map<String, String> attributes) {
        groups.add(type);
        Collections.addAll(groups, tone.split(" "));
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
            paints.add(first.colour().getRGB() & 0xFFFFFF);
            out.append("/>");
        }
        out.append("</svg>");
    }

    @Override public void icon(String look, Icon icon, int layer, int x, int y, int size) {
        String id = "ds-" + icon.key() + layer;
        icons.putIfAbsent(id, icon.layers().get(layer));
        looks.add(look);
        out.append("<use class=\"").append(look).append("\" href=\"#").append(id).append("\" transform=\"translate(").append(x).append(' ')
                .append(y).append(") scale(").append(1_000 * size / Icon.UNITS / 1_000.0).append(")\"/>");
    }

    @Override public void path(String look, String d) {
        looks.add(look);
        out.append("<path class=\"").append(look).append("\" d=\"").append(d).append("\"/>");
    }

    private void attribute(String name, String value) {
        out.append(' ').append(name).append("=\"").append(Markup.xml(value)).append('"');
    }
}

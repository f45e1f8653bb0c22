package distsys.see.canvas;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.QuadCurve2D;
import java.awt.geom.RoundRectangle2D;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;

/** Paints a picture at twice its size, in the bundled fonts, from the same style sheet as the SVG. */
public final class PixelCanvas implements Canvas {

    private final Graphics2D g;
    private final Deque<AffineTransform> transforms = new ArrayDeque<>();
    private final Deque<String> tones = new ArrayDeque<>();
    private final Set<Integer> inks = new HashSet<>();

    private final Sheet sheet;

    private PixelCanvas(Graphics2D g, Sheet sheet) {
        this.g = g;
        this.sheet = sheet;
    }

    /** The PNG of a drawing that returns its height. */
    public static byte[] png(Sheet sheet, ToIntFunction<Canvas> drawing) {
        int height = drawing.applyAsInt(new SvgCanvas(sheet));       // measures only: text is cheap
        return Png.of(Canvas.WIDTH, height, g -> paint(g, sheet, drawing));
    }

    /** As {@link #png(Sheet, ToIntFunction)}, beside much else in one output: with fewer shades. */
    public static byte[] smallPng(Sheet sheet, ToIntFunction<Canvas> drawing) {
        int height = drawing.applyAsInt(new SvgCanvas(sheet));
        return Png.of(Canvas.WIDTH, height, 0, g -> paint(g, sheet, drawing));
    }

    /** As {@link #png(Sheet, ToIntFunction)}, as small as can be. */
    public static byte[] densePng(Sheet sheet, ToIntFunction<Canvas> drawing) {
        int height = drawing.applyAsInt(new SvgCanvas(sheet));
        return Png.dense(Canvas.WIDTH, height, g -> paint(g, sheet, drawing));
    }

    /** As {@link #densePng}, and not at twice its size if it is higher than {@code most} pixels: for rows of which there may be many. */
    public static byte[] longPng(Sheet sheet, int most, ToIntFunction<Canvas> drawing) {
        int height = drawing.applyAsInt(new SvgCanvas(sheet));
        return Png.dense(Canvas.WIDTH, height, height > most ? 1 : 2, g -> paint(g, sheet, drawing));
    }

    /** Returns the colours that were painted with. */
    static Set<Integer> paint(Graphics2D g, Sheet sheet, ToIntFunction<Canvas> drawing) {
        var canvas = new PixelCanvas(g, sheet);
        drawing.applyAsInt(canvas);
        return canvas.inks;
    }

    private void use(Color colour) {
        g.setColor(colour);
        inks.add(Png.onWhite(colour));
    }

    @Override public Sheet sheet() {
        return sheet;
    }

    @Override public void open(String type, String tone, int x, int y, Map<String, String> attributes) {
        transforms.push(g.getTransform());
        tones.push((tones.isEmpty() ? "" : tones.peek() + " ") + type + " " + tone);
        g.translate(x, y);
    }

    @Override public void turn(int x, int y, int degrees) {
        open("", "", x, y, Map.of());
        double angle = Math.toRadians(degrees), cos = StrictMath.cos(angle), sin = StrictMath.sin(angle);
        g.transform(new AffineTransform(cos, sin, -sin, cos, 0, 0));
    }

    @Override public void close() {
        g.setTransform(transforms.pop());
        tones.pop();
    }

    @Override public void line(String look, int x1, int y1, int x2, int y2) {
        paint(look, new Line2D.Float(x1, y1, x2, y2));
    }

    @Override public void curve(String look, int x1, int y1, int cx, int cy, int x2, int y2) {
        paint(look, new QuadCurve2D.Float(x1, y1, cx, cy, x2, y2));
    }

    @Override public void polygon(String look, int... xy) {
        var path = new Path2D.Float();
        path.moveTo(xy[0], xy[1]);
        for (int i = 2; i < xy.length; i += 2) path.lineTo(xy[i], xy[i + 1]);
        path.closePath();
        paint(look, path);
    }

    @Override public void path(String look, String data) {
        paint(look, PathData.parse(data));
    }

    @Override public void icon(String look, Icon icon, int layer, int x, int y, int size) {
        double scale = (double) size / Icon.UNITS;
        paint(look, PathData.parse(icon.layers().get(layer)).createTransformedShape(new AffineTransform(scale, 0, 0, scale, x, y)));
    }

    @Override public void circle(String look, int x, int y, int radius) {
        paint(look, new Ellipse2D.Float(x - radius, y - radius, 2 * radius, 2 * radius));
    }

    @Override public void dots(String look, int x, int y, double pitch, int columns, int count, IntPredicate has) {
        Map<String, String> rule = rule(look);
        double size = Math.min(2, Sheet.pixels(rule.get("stroke-width"))) * pitch / 2, inset = (pitch - size) / 2;
        double arc = "round".equals(rule.get("stroke-linecap")) ? size : 0;
        use(color(rule.get("stroke")));
        for (int i = 0; i < count; i++) {
            if (!has.test(i)) continue;
            g.fill(new RoundRectangle2D.Double(x + i % columns * pitch + inset, y + i / columns * pitch + inset, size, size, arc, arc));
        }
    }

    @Override public void rectangle(String look, int x, int y, int width, int height, int radius) {
        paint(look, new RoundRectangle2D.Float(x, y, width, height, 2 * radius, 2 * radius));
    }

    @Override public void text(String look, int x, int y, String text) {
        use(color(rule(look).get("fill")));
        g.fill(outline(look, x, y, text));
    }

    @Override public void haloed(String look, int x, int y, String text) {
        Shape outline = outline(look, x, y, text);
        use(new Color(Tokens.rgb("paper")));
        // Round joins are slower, and look the same behind letters.
        g.setStroke(new BasicStroke(4, BasicStroke.CAP_BUTT, BasicStroke.JOIN_BEVEL));
        g.draw(outline);
        use(color(rule(look).get("fill")));
        g.fill(outline);
    }

    @Override public void painted(List<Recorder.Painted> shapes, int x, int y, int width, int height) {
        AffineTransform before = g.getTransform();
        g.translate(x, y);
        g.setClip(-EDGE, -EDGE, width + 2 * EDGE, height + 2 * EDGE);
        for (Recorder.Painted p : shapes) {
            use(p.colour());
            if (p.stroke() == null) {
                g.fill(p.shape());
            } else {
                g.setStroke(p.stroke());
                g.draw(p.shape());
            }
        }
        g.setClip(null);
        g.setTransform(before);
    }

    /** Glyphs as shapes: the same pixels whatever text settings the machine has. */
    private Shape outline(String look, int x, int y, String text) {
        var font = Fonts.of(sheet.font(look)).deriveFont((float) sheet.size(look));
        var glyphs = font.createGlyphVector(Fonts.CONTEXT, text);
        double before = switch (rule(look).getOrDefault("text-anchor", "start")) {
            case "middle" -> 0.5;
            case "end" -> 1;
            default -> 0;
        };
        return glyphs.getOutline((float) (x - before * glyphs.getLogicalBounds().getWidth()), y);
    }

    private Map<String, String> rule(String look) {
        return sheet.of(tones.isEmpty() ? Canvas.NO_TONE : tones.peek(), look);
    }

    private void paint(String look, Shape shape) {
        Map<String, String> rule = rule(look);
        String fill = rule.getOrDefault("fill", shape instanceof Line2D ? "none" : "#000000"), stroke = rule.getOrDefault("stroke", "none");
        if (!fill.equals("none")) {
            use(color(fill));
            g.fill(shape);
        }
        if (!stroke.equals("none")) {
            use(color(stroke));
            g.setStroke(stroke(rule));
            g.draw(shape);
        }
    }

    private static BasicStroke stroke(Map<String, String> rule) {
        float width = (float) Sheet.pixels(rule.getOrDefault("stroke-width", "1"));
        int cap = "round".equals(rule.get("stroke-linecap")) ? BasicStroke.CAP_ROUND : BasicStroke.CAP_BUTT;
        int join = "round".equals(rule.get("stroke-linejoin")) ? BasicStroke.JOIN_ROUND : BasicStroke.JOIN_MITER;
        String dash = rule.get("stroke-dasharray");
        if (dash == null) return new BasicStroke(width, cap, join);
        String[] parts = dash.split(" ");
        return new BasicStroke(width, cap, join, 10, new float[] {Float.parseFloat(parts[0]), Float.parseFloat(parts[1])}, 0);
    }

    private static Color color(String css) {
        return Color.decode(css);
    }
}

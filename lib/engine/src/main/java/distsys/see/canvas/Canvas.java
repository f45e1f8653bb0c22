package distsys.see.canvas;

import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * What the pictures are drawn on. Two kinds, one drawing: {@link SvgCanvas} writes text, {@link PixelCanvas} paints. Coordinates are
 * whole pixels, so that the bytes are equal on every machine; how a shape looks is the style sheet's matter, looked up by its class.
 */
public interface Canvas {

    /** The width of a picture with its card, and the margin inside the card, in pixels. */
    int WIDTH = 960, MARGIN = 24;

    /** The tone of a group that has none. */
    String NO_TONE = "n";

    /** The looks. */
    Sheet sheet();

    /** Opens a group of shapes at an offset; its tone chooses among the rules of the sheet. */
    void open(String type, String tone, int x, int y, Map<String, String> attributes);

    /** Opens a group whose shapes take their colours from this tone. */
    default void open(Tone tone) {
        open(tone.key(), "", 0, 0, Map.of());
    }

    /** Opens a group of shapes at an offset, turned clockwise around it. */
    void turn(int x, int y, int degrees);

    void close();

    void line(String look, int x1, int y1, int x2, int y2);

    /** A diagonal cross that reaches {@code r} from its middle in each direction. */
    default void cross(String look, int x, int y, int r) {
        line(look, x - r, y - r, x + r, y + r);
        line(look, x + r, y - r, x - r, y + r);
    }

    /** A quadratic curve with one control point. */
    void curve(String look, int x1, int y1, int cx, int cy, int x2, int y2);

    void polygon(String look, int... xy);

    /** @param data an SVG path in whole numbers, with the commands M, L, Q, C and Z in either case; only L takes several points */
    void path(String look, String data);

    /** One of an icon's {@link Icon#layers}, in a square of this size around x, y. */
    void icon(String look, Icon icon, int layer, int x, int y, int size);

    void circle(String look, int x, int y, int radius);

    /**
     * A dot in each chosen cell of a grid, whose cells are numbered row by row from its corner at x, y. The look's stroke gives the colour,
     * its line cap the shape, and its stroke width the size, where 2 fills a cell.
     */
    void dots(String look, int x, int y, double pitch, int columns, int count, IntPredicate has);

    void rectangle(String look, int x, int y, int width, int height, int radius);

    /** A text with its base line at y. */
    void text(String look, int x, int y, String text);

    /** A text that stays readable over lines: with an edge in the colour of the paper. */
    void haloed(String look, int x, int y, String text);

    /** Shapes that something else has drawn, with their own looks; what leaves the rectangle is cut off. */
    void painted(List<Recorder.Painted> shapes, int x, int y, int width, int height);

    /** Room for half a marker or half a line on the edge of the rectangle of {@link #painted}. */
    int EDGE = 6;
}

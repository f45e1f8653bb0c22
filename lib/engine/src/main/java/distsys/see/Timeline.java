package distsys.see;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.cast.Hints;
import distsys.see.timeline.Operations;
import distsys.see.timeline.OperationLanes;
import java.util.List;
import java.util.Objects;

/**
 * What clients did, as bars from call to return, a line a client. The order of all calls and returns is exact; lengths are not to scale, so that
 * each bar has room for its words.
 */
public final class Timeline implements Shown {

    /** The end of a bar whose return never came. */
    public static final long OPEN = Operations.OPEN;

    /**
     * One operation.
     *
     * @param who    whose line it stands on
     * @param words  what was asked and answered
     * @param from   when it was called, in an order common to all bars
     * @param to     when it returned, or {@link #OPEN}
     * @param start  the words for {@code from}: a time, a number
     * @param end    the words for {@code to}
     * @param blamed whether it is the one to look at
     */
    public record Bar(String who, String words, long from, long to, String start, String end, boolean blamed) {}

    private final String title, subtitle, key;
    private final List<Bar> bars, points;

    private final Hints hints;

    private Timeline(String title, String subtitle, String key, List<Bar> bars, List<Bar> points, Hints hints) {
        this.hints = hints;
        this.title = title;
        this.subtitle = subtitle;
        this.key = key;
        this.bars = bars;
        this.points = points;
    }

    /** The picture; its title is the finding. */
    public static Timeline of(String finding, String subtitle, List<Bar> bars) {
        return new Timeline(finding, subtitle, "from call to return", List.copyOf(bars), List.of(), Hints.NONE);
    }

    /** The same picture with other words below the axis for what a bar means, if the bars are not operations. */
    public Timeline key(String words) {
        return new Timeline(title, subtitle, Objects.requireNonNull(words, "key(…) needs words that say what a bar means."), bars, points, hints);
    }

    /** Colours the bars that contain one of these words, as {@link SpaceTime#follow} does. Otherwise each client has a colour. */
    public Timeline follow(String... values) {
        return new Timeline(title, subtitle, key, bars, points, hints.following(values));
    }

    /**
     * The same picture with a linearization point in each of these bars, in this order from left to right.
     *
     * @throws IllegalArgumentException if one is not in the picture, is listed twice, never returns, or returns before an earlier one
     *     is called
     */
    public Timeline points(List<Bar> order) {
        long latest = Long.MIN_VALUE;
        for (Bar bar : Objects.requireNonNull(order, "points(…) needs a list of bars.")) {
            latest = Math.max(latest, bar.from);
            if (!bars.contains(bar) || order.indexOf(bar) != order.lastIndexOf(bar) || bar.to == OPEN || bar.to <= latest) {
                throw new IllegalArgumentException("“" + bar.words + "” cannot have a point at this position in the order.");
            }
        }
        return new Timeline(title, subtitle, key, bars, List.copyOf(order), hints);
    }

    OperationLanes lanes() {
        return new OperationLanes(content(), hints);
    }

    private Operations content() {
        return new Operations(title, subtitle, key, drawn(bars), drawn(points));
    }

    private static List<Operations.Bar> drawn(List<Bar> bars) {
        return bars.stream().map(b -> new Operations.Bar(b.who, b.words, b.from, b.to, b.start, b.end, b.blamed)).toList();
    }

    @Override public String text() {
        return content().text();
    }

    @Override public String svg() {
        var canvas = new SvgCanvas(Sheet.LANES);
        int height = lanes().draw(canvas);
        return canvas.document(0, Canvas.WIDTH, height, title, text());
    }

    @Override public String html() {
        return lanes().html();
    }

    @Override public byte[] png() {
        return PixelCanvas.png(Sheet.LANES, lanes()::draw);
    }

    @Override public String toString() {
        return text();
    }
}

package distsys.see.html;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels;
import distsys.see.canvas.SvgCanvas;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.cast.Heading;
import distsys.see.text.Markup;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Pictures with a named row for each node, in windows of any width. Such a picture is drawn as panes, one below the other, and
 * {@link Legend}. Where scripts run, {@code live/panes.js} takes it apart: the names stay in view, and the rest of each pane is squeezed as
 * far as it allows and then scrolls on its own. Time always runs to the right. Without scripts, the whole picture scrolls.
 */
public final class Panes {

    public static final int MARGIN = 20, RIGHT = 940;
    /** The room that a node's body takes before its name, in pixels. */
    public static final int ICON = 26;
    /** The card of a page has its own margins: the picture's are cut off. */
    private static final int EDGE = MARGIN - 2, WIDTH = Canvas.WIDTH - 2 * EDGE;
    /** Without scripts, the picture scrolls below this width. */
    private static final int NARROWEST = WIDTH * 4 / 5;

    private Panes() {}

    /**
     * Opens a pane. Its names belong in a group {@code names}, to the left of the body; a group {@code numbers} may be to the right of it.
     *
     * @param name  for screen readers
     * @param least to what share of its width the body may be squeezed; words and round signs keep their shape
     */
    public static void open(Canvas canvas, String name, Labels.Box body, double least) {
        var attributes = new LinkedHashMap<String, String>();
        attributes.put("data-name", name);
        attributes.put("data-body", body.x() + " " + body.y() + " " + body.width() + " " + body.height());
        attributes.put("data-least", share(least));
        canvas.open("pane", "", 0, 0, attributes);
    }

    /** Draws the body that begins a row. */
    public static void body(Canvas canvas, Icon body, int middle) {
        Cast.body(canvas, body, Tone.REST, MARGIN + 10, middle, ICON - 4);
    }

    /** Opens a group that keeps its shape in a squeezed pane, and is left out if the pane is squeezed to less than {@code least}. */
    public static void unsqueezed(Canvas canvas, double least) {
        canvas.open("word", "", 0, 0, Map.of("style", "--least:" + share(Math.min(0.99, least))));
    }

    private static String share(double share) {
        return String.format(Locale.ROOT, "%.2f", Math.min(1, share));
    }

    /**
     * The card of a picture that was drawn without its frame.
     *
     * @param classes   by which its script finds it
     * @param inspected HTML that is behind Inspect
     */
    public static String card(String classes, Heading heading, String description, SvgCanvas picture, int height, String inspected,
                              String script) {
        return new HtmlCard(classes).heading(heading)
                .add("<div class=\"ds-picture\" style=\"overflow-x:auto\" tabindex=\"0\" role=\"group\" aria-label=\"the picture\">"
                + "<img alt=\"" + Markup.xml(description) + "\" width=\"" + WIDTH + "\" height=\"" + height
                + "\" style=\"display:block;width:100%;min-width:" + NARROWEST + "px;height:auto;max-width:" + WIDTH + "px\" src=\""
                + picture.address(EDGE, WIDTH, height, heading.title(), "") + "\"></div>").inspect(heading, inspected).add(script).html();
    }
}

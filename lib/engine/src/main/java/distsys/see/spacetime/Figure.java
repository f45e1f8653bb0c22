package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.cast.Heading;
import distsys.see.html.Sizes;
import distsys.see.lanes.LanePicture;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Plural;
import java.util.Map;

/** The whole picture: title, diagram and, on request, the state of every node at the selected instant, in one card. */
public final class Figure {

    /** So many lines of states; a larger cluster is shown in part, and says so. */
    private static final int MAX_STATE_LINES = 8;

    private final Canvas canvas;
    private final Diagram diagram;
    private final DiagramContent of;
    private int y;

    private Figure(Canvas canvas, Diagram diagram) {
        this.canvas = canvas;
        this.diagram = diagram;
        of = diagram.content();
    }

    /** Draws it and returns the height. */
    public static int draw(Canvas canvas, Diagram diagram) {
        Heading heading = diagram.content().heading();
        LanePicture picture = diagram.picture(Sizes.WIDE);
        int top = heading.height(Sheet.LANES), bottom = top + picture.height();
        // The card lies behind all else, and its height is known only in the end: the first of two passes only measures.
        int height = new Figure(new SvgCanvas(Sheet.LANES), diagram).below(bottom);
        heading.draw(canvas, height);
        picture.draw(canvas, top);
        return new Figure(canvas, diagram).below(bottom);
    }

    /** The whole picture as an SVG document. */
    public static String svg(Diagram diagram) {
        var canvas = new SvgCanvas(Sheet.LANES);
        int height = draw(canvas, diagram);
        return canvas.document(0, Canvas.WIDTH, height, diagram.content().title(), diagram.content().description());
    }

    /** What a page has as text. Returns where the card ends. */
    private int below(int top) {
        y = top;
        if (of.selected() != null) {
            String selected = "selected: " + EventList.line(of.trace(), of.selected());
            canvas.text("key", Canvas.MARGIN, y + 16, Sheet.LANES.fit("key", selected, Canvas.WIDTH - 2 * Canvas.MARGIN));
            y += 24;
        }
        if (of.detail().states()) states();
        return y + 16;
    }

    private void states() {
        Event instant = States.instant(of);
        if (instant == null) return;
        canvas.text("sub", Canvas.MARGIN, y + 14, "state at #" + instant.seq() + ", " + of.trace().moment(instant.time()));
        y += 24;
        int x = Canvas.MARGIN, lines = 1, shown = 0;
        Map<NodeId, Map<String, String>> states = States.of(diagram);
        for (var state : states.entrySet()) {
            String text = chip(state.getKey(), state.getValue());
            int width = Sheet.LANES.width("mono", text) + 20;
            if (x + width > Canvas.WIDTH - Canvas.MARGIN && x > Canvas.MARGIN) {
                if (++lines > MAX_STATE_LINES) break;
                x = Canvas.MARGIN;
                y += 28;
            }
            canvas.rectangle("plate", x, y, width, 23, 11);
            canvas.text("mono", x + 10, y + 16, text);
            x += width + 8;
            shown++;
        }
        y += 30;
        if (shown < states.size()) {
            canvas.text("sub", Canvas.MARGIN, y + 10, "and " + Plural.of(states.size() - shown, "more node"));
            y += 16;
        }
    }

    /** One line. If it is too long, records lose the names of their components, and then the fields that do not fit are only counted. */
    private static String chip(NodeId node, Map<String, String> state) {
        int room = Canvas.WIDTH - 2 * Canvas.MARGIN - 20;
        var whole = new StringBuilder(node.name());
        state.forEach((field, value) -> whole.append("  ").append(field).append('=').append(value));
        if (Sheet.LANES.width("mono", whole.toString()) <= room) return whole + (state.isEmpty() ? "  –" : "");
        room -= Sheet.LANES.width("mono", "  +10 more");
        String text = node.name();
        int left = state.size();
        for (var field : state.entrySet()) {
            String longer = text + "  " + field.getKey() + "=" + Words.brief(field.getValue());
            if (left < state.size() && Sheet.LANES.width("mono", longer) > room) continue;
            text = Sheet.LANES.fit("mono", longer, room);
            left--;
        }
        return text + (left == 0 ? "" : "  +" + left + " more");
    }
}

package distsys.see;

import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.html.Sizes;
import distsys.see.lanes.LanePicture;
import distsys.see.scene.Scene;
import distsys.see.view.View;
import java.util.ArrayList;
import java.util.List;

/** Draws lanes at any width. A page has only the widths that fit into its output. */
final class Stills {

    static final List<Integer> WIDTHS = List.of(Sizes.WIDE, Sizes.MIDDLE, Sizes.NARROW);
    /** Above and below the drawing, as in a page. */
    private static final int PADDING = 4;

    private Stills() {}

    static Measured of(SpaceTime diagram, int width) throws Exception {
        return new Measured(svg(diagram.diagram(), width));
    }

    static Measured of(RunStory story, int width) throws Exception {
        return new Measured(svg(story.story().flipbook().scene(), width));
    }

    static Measured of(StateTimeline timeline, int width) throws Exception {
        return new Measured(svg(timeline.flipbook().scene(), width));
    }

    static Measured of(Timeline history, int width) throws Exception {
        LanePicture picture = history.lanes().picture(width);
        var canvas = new SvgCanvas(Sheet.LANES);
        int bottom = picture.draw(canvas, PADDING);
        return new Measured(canvas.document(Sizes.LEFT, picture.width(), bottom, "", ""));
    }

    /** The widths that fit into its output. */
    static List<Measured> of(View view, Sheet sheet) throws Exception {
        var all = new ArrayList<Measured>();
        for (String svg : DecodedHtml.of(view.still()).stills().split("(?=<svg )")) {
            all.add(new Measured(svg, sheet));
        }
        return all;
    }

    /** The key frame. */
    static String svg(Scene scene, int width) {
        var canvas = new SvgCanvas(Sheet.LANES);
        int top = scene.backdrop(canvas, width, PADDING);
        int bottom = scene.draw(canvas, width, top, scene.keyFrame());
        return canvas.document(Sizes.LEFT, scene.width(width), bottom + PADDING, "", "");
    }
}

package distsys.see.view;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;

/** What a view shows before it plays, and in print. */
interface StillFigure {

    Sheet sheet();

    /** All that it says, for those who do not see it. */
    String words();

    /** The width, in pixels, at which it is drawn for one of those of {@code Sizes}. */
    int width(int wish);

    /** Draws it from {@code top} down, and returns where it ends. */
    int draw(Canvas canvas, int wish, int top);
}

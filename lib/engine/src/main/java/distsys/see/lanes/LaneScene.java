package distsys.see.lanes;

import distsys.see.canvas.Canvas;
import distsys.see.scene.PlayerTrack;
import distsys.see.scene.Scene;

/**
 * A chart of lanes as a scene, with a frame for each of its steps. The lanes are the same in all
 * frames: it is the player that veils what is still to come.
 */
public interface LaneScene extends Scene {

    LanePicture picture(int width);

    @Override default int width(int wish) {
        return picture(wish).width();
    }

    @Override default int backdrop(Canvas canvas, int width, int top) {
        return picture(width).draw(canvas, top);
    }

    @Override default int draw(Canvas canvas, int width, int top, int frame) {
        return top;
    }

    @Override default PlayerTrack track(int width, int top) {
        return picture(width).track(top);
    }
}

package distsys.see.scene;

import distsys.see.canvas.Canvas;

/** A picture with one or more frames, numbered from 0. A {@link Flipbook} asks for them in any order, and may leave some out. */
public interface Scene {

    /** The number of frames, at least 1. */
    int frames();

    /** The decisive frame, which is the still. */
    int keyFrame();

    /** The time of a frame, such as "14.1 s" or "round 3". */
    String clock(int frame);

    /** What the frame shows, in a sentence or two, for readers who cannot see it. */
    String words(int frame);

    /** What has just happened, for all readers. */
    default Caption caption(int frame) {
        return Caption.NONE;
    }

    /** What the still shows, in the same way as {@link #words}. */
    default String description() {
        return words(keyFrame());
    }

    /** How wide it is, in pixels, if it is asked for this width. */
    default int width(int wish) {
        return wish;
    }

    /** Draws what is the same in all frames, as one group, and returns the {@code top} for {@link #draw}. */
    default int backdrop(Canvas canvas, int width, int top) {
        return top;
    }

    /** @param top as for {@link #backdrop} */
    default PlayerTrack track(int width, int top) {
        return PlayerTrack.even(frames(), keyFrame());
    }

    /**
     * Draws a frame from x = {@link Canvas#MARGIN} to {@code Sizes.right(width)}. A top-level shape or group is sent again whenever any
     * part of it changes, so keep groups small.
     *
     * @param width {@code Sizes.WIDE}, {@code MIDDLE} or {@code NARROW}
     * @return the bottom y in pixels, the same for all frames
     */
    int draw(Canvas canvas, int width, int top, int frame);
}

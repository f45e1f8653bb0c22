package distsys.see.scene;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.DecodedHtml;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.html.Sizes;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FlipbookTest {

    private static final Sheet SHEET = Sheet.scene("tasks.css");

    /** No two frames share a shape. */
    private record Noise(int frames, int keyFrame) implements Scene {
        @Override public String clock(int frame) {
            return "step " + frame;
        }

        @Override public String words(int frame) {
            return "Noise " + frame;
        }

        @Override public int draw(Canvas canvas, int width, int top, int frame) {
            var random = new Random(frame);
            for (int i = 0; i < 10; i++) canvas.circle("solid", random.nextInt(width), top + random.nextInt(99), 3);
            return top + 99;
        }
    }

    @Test void theStillIsTheKeyFrameAndOneFrameNeedsNoPlayer() {
        assertTrue(new Flipbook(new Noise(5, 3), SHEET, "Title", "").html().contains("<img alt=\"Title. Noise 3.\""));
        String still = new Flipbook(new Noise(1, 0), SHEET, "Title", "").html();
        assertFalse(still.replace(Sizes.inliner(still), "").contains("<script"), "a script other than the one for the font");
    }

    @Test void thinningKeepsTheFirstTheKeyAndTheLastFrame() {
        var frames = new Frames(new Noise(5_000, 1_237), SHEET);
        String word = frames.packed(5_000);
        assertTrue(word.length() <= 5_000);
        String data = DecodedHtml.unpack(word);
        for (int frame : new int[] {0, 1_237, 4_999}) assertTrue(data.contains("\"step " + frame + "\""), "frame " + frame);
        assertEquals("", frames.packed(100));
    }
}

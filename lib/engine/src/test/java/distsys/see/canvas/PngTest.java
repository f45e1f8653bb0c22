package distsys.see.canvas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A PNG")
class PngTest {

    private static BufferedImage read(byte[] png) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(png));
    }

    @Test @DisplayName("keeps the pale violet of a partition, which is nearly white")
    void band() throws IOException {
        byte[] png = PixelCanvas.png(Sheet.LANES, canvas -> {
            canvas.rectangle("torn", 0, 0, 10, 10, 0);
            return 20;
        });
        assertEquals(Tokens.rgb("fault-tint"), read(png).getRGB(5, 5) & 0xFFFFFF);
    }

    @Test @DisplayName("keeps every colour that was painted with, however few shades it has")
    void inks() throws IOException {
        Png.Painter painter = g -> {
            var inks = new HashSet<Integer>();
            for (int i = 0; i < 20; i++) {
                g.setColor(ink(i));
                g.fillRect(i, 0, 1, 1);
                inks.add(Png.onWhite(ink(i)));
            }
            return inks;
        };
        for (byte[] png : List.of(Png.of(20, 1, painter), Png.of(20, 1, 0, painter), Png.dense(20, 1, painter))) {
            for (int i = 0; i < 20; i++) assertEquals(Png.onWhite(ink(i)), read(png).getRGB(2 * i, 0) & 0xFFFFFF);
        }
    }

    /** Every second one is a tint. */
    private static Color ink(int i) {
        return new Color(3 * i, 114, 178, i % 2 == 0 ? 255 : 41);
    }
}

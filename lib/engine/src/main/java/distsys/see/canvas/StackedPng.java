package distsys.see.canvas;

import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;

/** Several PNGs in one, each under a heading. */
public final class StackedPng {

    private static final Sheet SHEET = Sheet.scene("scene.css");
    private static final int TOP = 76, HEADING = 38, LINE = 36, TEXT = Canvas.WIDTH - 2 * Canvas.MARGIN;

    /** If {@code png} is null, the text takes its place. */
    public record Part(String heading, String tone, String text, byte[] png) {}

    private StackedPng() {}

    /** @param scale the PNG's pixels for each one of the picture's width */
    public static byte[] of(String title, String subtitle, List<Part> parts, int scale) {
        List<BufferedImage> images = parts.stream().map(StackedPng::read).toList();
        return Png.dense(Canvas.WIDTH, TOP + images.stream().mapToInt(image -> HEADING + height(image)).sum(), scale, g -> {
            var inks = new HashSet<Integer>();
            inks.addAll(PixelCanvas.paint(g, SHEET, canvas -> {
                canvas.text("title", Canvas.MARGIN, 38, SHEET.fit("title", title, TEXT));
                canvas.text("sub", Canvas.MARGIN, 60, SHEET.fit("sub", subtitle, TEXT));
                int y = TOP;
                for (int i = 0; i < parts.size(); i++) {
                    BufferedImage image = images.get(i);
                    canvas.open("t", parts.get(i).tone, 0, y, Map.of());
                    canvas.rectangle("tint", 1, 4, Canvas.WIDTH - 2, HEADING - 8, 6);
                    canvas.text("word", Canvas.MARGIN, 24, SHEET.fit("word", parts.get(i).heading, TEXT));
                    if (image == null) canvas.text("key", Canvas.MARGIN, HEADING + 18, SHEET.fit("key", parts.get(i).text, TEXT));
                    else g.drawImage(image, 0, HEADING, Canvas.WIDTH, height(image), null);
                    canvas.close();
                    if (image != null && image.getColorModel() instanceof IndexColorModel palette) {
                        for (int c = 0; c < palette.getMapSize(); c++) inks.add(palette.getRGB(c) & 0xFFFFFF);
                    }
                    y += HEADING + height(image);
                }
                return y;
            }));
            return inks;
        });
    }

    private static int height(BufferedImage image) {
        return image == null ? LINE : image.getHeight() * Canvas.WIDTH / image.getWidth();
    }

    private static BufferedImage read(Part part) {
        try {
            return part.png == null ? null : ImageIO.read(new ByteArrayInputStream(part.png));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

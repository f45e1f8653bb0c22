package distsys.see.canvas;

import java.awt.geom.Path2D;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the SVG paths that our pictures write: https://www.w3.org/TR/SVG2/paths.html#PathData. */
final class PathData {

    private static final Pattern COMMAND = Pattern.compile("([MLQCZmlqcz])([-\\d ]*)");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+");

    private PathData() {}

    /** @param data as for {@link Canvas#path} */
    static Path2D parse(String data) {
        var path = new Path2D.Double();
        for (Matcher command = COMMAND.matcher(data); command.find(); ) {
            char verb = command.group(1).charAt(0);
            double[] p = NUMBER.matcher(command.group(2)).results()
                    .mapToDouble(number -> Integer.parseInt(number.group())).toArray();
            var pen = path.getCurrentPoint();
            if (Character.isLowerCase(verb) && pen != null) {
                for (int i = 0; i < p.length; i++) p[i] += i % 2 == 0 ? pen.getX() : pen.getY();
            }
            switch (Character.toUpperCase(verb)) {
                case 'M' -> path.moveTo(p[0], p[1]);
                case 'L' -> {
                    for (int i = 0; i < p.length; i += 2) path.lineTo(p[i], p[i + 1]);
                }
                case 'Q' -> path.quadTo(p[0], p[1], p[2], p[3]);
                case 'C' -> path.curveTo(p[0], p[1], p[2], p[3], p[4], p[5]);
                default -> path.closePath();
            }
        }
        return path;
    }
}

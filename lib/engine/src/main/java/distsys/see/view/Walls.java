package distsys.see.view;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels.Box;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Partitions as walls. A wall runs where the nearest node changes from one side to the other: along the edges of a Voronoi diagram. */
final class Walls {

    private Walls() {}

    /** The names on each side, from the payload of a cut: {@code A B / C}, or {@code A /> B} if it works one way. */
    static List<List<String>> sides(String partition) {
        return Arrays.stream(partition.strip().split("\\s*(/>|/|\\|)\\s*")).map(side -> List.of(side.split("\\s+"))).toList();
    }

    /** Whether one of these partitions stops a message. */
    static boolean separates(List<String> partitions, NodeId from, NodeId to) {
        return partitions.stream().anyMatch(partition -> {
            List<List<String>> sides = sides(partition);
            int sender = side(sides, from), receiver = side(sides, to);
            return sender >= 0 && receiver >= 0 && (partition.contains("/>") ? sender < receiver : sender != receiver);
        });
    }

    private static int side(List<List<String>> sides, NodeId node) {
        for (int i = 0; i < sides.size(); i++) if (sides.get(i).contains(node.name())) return i;
        return -1;
    }

    /** Draws one partition, in time cubic in the number of nodes. Nodes that are on neither side are left out of account. */
    static void draw(Canvas canvas, Stage stage, String partition) {
        List<List<String>> sides = sides(partition);
        List<Stage.Seat> seats = stage.seats().values().stream().filter(seat -> side(sides, seat.node()) >= 0).toList();
        edges(canvas, stage, sides, seats);
    }

    /** The same, but where possible the wall stops short of nodes that are on neither side, whose arrows it does not block. */
    static void drawShort(Canvas canvas, Stage stage, String partition) {
        if (!edges(canvas, stage, sides(partition), List.copyOf(stage.seats().values()))) draw(canvas, stage, partition);
    }

    /** Returns whether it drew any. */
    private static boolean edges(Canvas canvas, Stage stage, List<List<String>> sides, List<Stage.Seat> seats) {
        boolean any = false;
        for (Stage.Seat a : seats) {
            int own = side(sides, a.node());
            for (Stage.Seat b : seats) if (own >= 0 && own < side(sides, b.node())) any |= edge(canvas, stage, seats, a, b);
        }
        return any;
    }

    /** The part of the line halfway between two nodes that is on the stage and no nearer to any third. */
    private static boolean edge(Canvas canvas, Stage stage, List<Stage.Seat> seats, Stage.Seat a, Stage.Seat b) {
        double x = (a.x() + b.x()) / 2.0, y = (a.y() + b.y()) / 2.0, dx = a.y() - b.y(), dy = b.x() - a.x();
        double[] range = {-stage.width(), stage.width()};
        limit(range, dx, stage.width() - x);
        limit(range, -dx, x);
        limit(range, dy, stage.floor() - y);
        limit(range, -dy, y);
        for (Stage.Seat c : seats) {
            double ex = c.x() - a.x(), ey = c.y() - a.y();
            if (c != a && c != b) limit(range, dx * ex + dy * ey, ((c.x() + a.x()) / 2.0 - x) * ex + ((c.y() + a.y()) / 2.0 - y) * ey);
        }
        if (range[0] >= range[1]) return false;
        canvas.line("wall", Curve.round(x + range[0] * dx), Curve.round(y + range[0] * dy), Curve.round(x + range[1] * dx),
                Curve.round(y + range[1] * dy));
        return true;
    }

    /** Narrows the range to those {@code t} with {@code t * factor <= bound}. */
    private static void limit(double[] range, double factor, double bound) {
        if (factor > 0) range[1] = Math.min(range[1], bound / factor);
        else if (factor < 0) range[0] = Math.max(range[0], bound / factor);
        else if (bound < 0) range[1] = range[0];
    }

    /** The place at which a message on this way meets a wall. */
    static double meeting(Stage stage, List<String> partitions, Flight flight, Curve way) {
        List<String> named = partitions.stream().flatMap(partition -> sides(partition).stream()).flatMap(List::stream).toList();
        List<Stage.Seat> seats = stage.seats().values().stream().filter(seat -> named.contains(seat.node().name())).toList();
        double place = way.first(pixel -> seats.stream().min(Comparator.comparingDouble(seat -> distance(seat, pixel)))
                .filter(nearest -> separates(partitions, flight.from(), nearest.node())).isPresent());
        return place < 1 ? place : 0.5;
    }

    private static double distance(Stage.Seat seat, Box pixel) {
        return StrictMath.hypot(seat.x() - pixel.x(), seat.y() - pixel.y());
    }
}

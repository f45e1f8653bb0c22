package distsys.see.view;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.cast.Cast;
import distsys.trace.Sides;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Partitions as tears. A tear runs where the nearest node changes from one side to the other: along the edges of a Voronoi diagram. */
final class Walls {

    /** In pixels. A shorter remnant would look like a stray mark. */
    private static final int SHORTEST_PART = 12;

    private Walls() {}

    /** Whether one of these partitions stops a message. */
    static boolean separates(List<Sides> partitions, NodeId from, NodeId to) {
        return partitions.stream().anyMatch(partition -> partition.separates(from, to));
    }

    /**
     * The straight parts of one partition, in time cubic in the number of nodes. Cards stand too
     * close together for a tear to pass, so it ends where they begin. It also leaves gaps for names
     * and for the nodes that are on neither side.
     */
    static List<Route> edges(Stage stage, Sides sides) {
        var cards = new ArrayList<Box>();
        var gaps = new ArrayList<>(stage.nameBoxes());
        for (Stage.Seat seat : stage.seats().values()) {
            if (seat.card() != null) cards.add(seat.cardBox());
            if (sides.sideOf(seat.node()) < 0) gaps.add(stage.disc(seat));
        }
        var middle = new Route.Point(stage.width() / 2, stage.floor() / 2);
        Comparator<Route> byDistance = Comparator.comparingDouble(part -> part.distance(middle));
        return wholeEdges(stage, sides).stream()
                .flatMap(edge -> clearParts(edge, cards).stream().min(byDistance).stream())
                .flatMap(edge -> clearParts(edge, gaps).stream()).toList();
    }

    /** The parts of an edge along which a tear touches none of these boxes. */
    static List<Route> clearParts(Route edge, List<Box> boxes) {
        var covered = new ArrayList<double[]>();
        for (Box box : boxes) {
            double[] range = inside(edge, box.grown(Cast.TEAR + 1, Cast.TEAR + 1));
            if (range[0] < range[1]) covered.add(range);
        }
        if (covered.isEmpty()) return List.of(edge);
        covered.sort(Comparator.comparingDouble(range -> range[0]));
        covered.add(new double[] {1, 1});
        var parts = new ArrayList<Route>();
        double length = StrictMath.hypot(edge.x2() - edge.x1(), edge.y2() - edge.y1()), from = 0;
        for (double[] range : covered) {
            if ((range[0] - from) * length >= SHORTEST_PART) {
                Route.Point start = edge.at(from), end = edge.at(range[0]);
                parts.add(Route.straight(start.x(), start.y(), end.x(), end.y()));
            }
            from = Math.max(from, range[1]);
        }
        return parts;
    }

    /** The range of an edge, between 0 and 1, that lies in a box (Liang–Barsky clipping). */
    private static double[] inside(Route edge, Box box) {
        double[] range = {0, 1};
        limit(range, edge.x1() - edge.x2(), edge.x1() - box.x());
        limit(range, edge.x2() - edge.x1(), box.x() + box.width() - edge.x1());
        limit(range, edge.y1() - edge.y2(), edge.y1() - box.y());
        limit(range, edge.y2() - edge.y1(), box.y() + box.height() - edge.y1());
        return range;
    }

    /** The edges up to the rim of the stage. Nodes that are on neither side do not count. */
    private static List<Route> wholeEdges(Stage stage, Sides sides) {
        return edges(stage, sides, stage.seats().values().stream().filter(seat -> sides.sideOf(seat.node()) >= 0).toList());
    }

    /** For a diagram. Where possible, the tear stops short of nodes that are on neither side, whose arrows it does not block. */
    static List<Route> shortEdges(Stage stage, Sides partition) {
        List<Route> edges = edges(stage, partition, List.copyOf(stage.seats().values()));
        return edges.isEmpty() ? wholeEdges(stage, partition) : edges;
    }

    private static List<Route> edges(Stage stage, Sides sides, List<Stage.Seat> seats) {
        var edges = new ArrayList<Route>();
        for (Stage.Seat a : seats) {
            int own = sides.sideOf(a.node());
            for (Stage.Seat b : seats) if (own >= 0 && own < sides.sideOf(b.node())) edge(stage, seats, a, b).ifPresent(edges::add);
        }
        return edges;
    }

    static void draw(Canvas canvas, Route edge) {
        int dx = edge.x2() - edge.x1(), dy = edge.y2() - edge.y1();
        canvas.turn(edge.x1(), edge.y1(), Curve.round(Math.toDegrees(StrictMath.atan2(dy, dx))));
        Cast.tear(canvas, 0, Curve.round(StrictMath.hypot(dx, dy)), 0, false);
        canvas.close();
    }

    /** The part of the line halfway between two nodes that is on the stage and no nearer to any third. */
    private static Optional<Route> edge(Stage stage, List<Stage.Seat> seats, Stage.Seat a, Stage.Seat b) {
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
        if (range[0] >= range[1]) return Optional.empty();
        return Optional.of(Route.straight(Curve.round(x + range[0] * dx), Curve.round(y + range[0] * dy), Curve.round(x + range[1] * dx),
                Curve.round(y + range[1] * dy)));
    }

    /** Narrows the range to those {@code t} with {@code t * factor <= bound}. */
    private static void limit(double[] range, double factor, double bound) {
        if (factor > 0) range[1] = Math.min(range[1], bound / factor);
        else if (factor < 0) range[0] = Math.max(range[0], bound / factor);
        else if (bound < 0) range[1] = range[0];
    }

    /** The place at which a message on this way meets a wall. */
    static double meeting(Stage stage, List<Sides> partitions, Flight flight, Curve way) {
        List<String> named = partitions.stream().flatMap(partition -> partition.groups().stream()).flatMap(List::stream).toList();
        List<Stage.Seat> seats = stage.seats().values().stream().filter(seat -> named.contains(seat.node().name())).toList();
        double place = way.first(pixel -> seats.stream().min(Comparator.comparingDouble(seat -> distance(seat, pixel)))
                .filter(nearest -> separates(partitions, flight.from(), nearest.node())).isPresent());
        return place < 1 ? place : 0.5;
    }

    private static double distance(Stage.Seat seat, Box pixel) {
        return StrictMath.hypot(seat.x() - pixel.x(), seat.y() - pixel.y());
    }
}

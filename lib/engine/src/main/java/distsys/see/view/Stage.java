package distsys.see.view;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels.Box;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Where everything stands in the animation, at one width, in pixels.
 *
 * @param floor  where the part with the nodes ends; cards that have no room beside their nodes come below it
 * @param radius of a node
 */
record Stage(int width, int height, int floor, int radius, Map<NodeId, Seat> seats, List<Region> regions) {

    /** A node with a smaller radius is a speck, without a body. */
    static final int LEAST_NAMED = 18;
    /** How far a name reaches above its base line, and its whole height. */
    private static final int ASCENT = 11, NAME_HEIGHT = 14;
    private static final int[] BENDS = {9, 24, -14, 42, -30, 62, -50, 85, -75};

    /** A node's middle, and the top left corner of its card, which is null if it has none. */
    record Seat(NodeId node, int x, int y, Card card, int cardX, int cardY) {

        Box cardBox() {
            return new Box(cardX, cardY, card.width, card.height);
        }
    }

    /** The ground under some nodes. */
    record Region(String name, Box box) {

        void draw(Canvas canvas) {
            canvas.rectangle("region", box.x(), box.y(), box.width(), box.height(), 12);
            canvas.text("axis", nameBox().x(), nameBox().y() + ASCENT, fittedName());
        }

        Box nameBox() {
            return new Box(box.x() + 8, box.y() + box.height() - 7 - ASCENT,
                    Piece.SHEET.width("axis", fittedName()), NAME_HEIGHT);
        }

        private String fittedName() {
            return Piece.SHEET.fit("axis", name, box.width() - 16);
        }
    }

    /** A node's name, and the middle of its base line. */
    private record Name(String text, int x, int y) {

        Box box() {
            int width = Piece.SHEET.width("tag", text);
            return new Box(x - width / 2, y - ASCENT, width, NAME_HEIGHT);
        }
    }

    boolean hasDots() {
        return radius < LEAST_NAMED;
    }

    /** From rim to rim. It keeps to the right, so that an answer has a way of its own, and goes around other nodes and their cards. */
    Curve way(NodeId from, NodeId to) {
        Seat a = seats.get(from), b = seats.get(to);
        if (hasDots()) return Curve.bent(a.x(), a.y(), b.x(), b.y(), 0);
        List<Box> others = seats.values().stream().filter(seat -> seat != a && seat != b)
                .flatMap(seat -> Stream.of(disc(seat).grown(5, 5), seat.cardBox())).toList();
        Curve way = Curve.bent(a.x(), a.y(), b.x(), b.y(), BENDS[0]);
        for (int bend : BENDS) {
            Curve tried = Curve.bent(a.x(), a.y(), b.x(), b.y(), bend);
            if (tried.hits(others) || tried.x(0.5) < 0 || tried.x(0.5) > width || tried.y(0.5) < 0) continue;
            way = tried;
            break;
        }
        double rim = Math.min(0.45, (radius + 9) / way.span());
        return way.part(rim, 1 - rim);
    }

    Box disc(Seat seat) {
        return new Box(seat.x() - radius, seat.y() - radius, 2 * radius, 2 * radius);
    }

    /** Draws the names of the nodes whose cards are elsewhere, or that have none. */
    void draw(Canvas canvas) {
        for (Name name : names()) canvas.text("tag", name.x(), name.y(), name.text());
    }

    /** Where the names of nodes and regions are, apart from those on cards. */
    List<Box> nameBoxes() {
        return Stream.concat(names().stream().map(Name::box), regions.stream().map(Region::nameBox))
                .toList();
    }

    private List<Name> names() {
        if (2 * Math.PI * Math.min(width, floor) / 2 / seats.size() < 30) return List.of();
        return seats.values().stream().filter(seat -> seat.card() == null || seat.cardY() >= floor)
                .map(this::name).toList();
    }

    private Name name(Seat seat) {
        double dx = seat.x() - width / 2.0, dy = seat.y() - floor / 2.0, distance = StrictMath.hypot(dx, dy);
        return new Name(Piece.SHEET.fit("tag", seat.node().name(), 36),
                Curve.round(seat.x() + dx / distance * (radius + 18)),
                Curve.round(seat.y() + dy / distance * (radius + 10)) + 4);
    }
}

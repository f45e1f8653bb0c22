package distsys.see.view;

import distsys.model.NodeId;
import distsys.see.canvas.Labels.Box;
import distsys.see.html.Sizes;
import distsys.see.view.Piece.Align;
import distsys.see.view.Stage.Seat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Places nodes around an empty middle, with their cards on the outside, so that no message crosses a card. A wide stage has four sides.
 * A narrow one has two rows, or else a ring with the cards below it.
 */
final class Seating {

    /** More nodes are dots without cards. */
    static final int MOST_CARDS = 12;
    private static final int NARROW_RADIUS = 28, RING_RADIUS = 20, STEM = 16, GAP = 12, EDGE = 6, REGION_NAME = 20;
    private static final int MOST_ACROSS = 4, MOST_IN_NARROW_ROW = 3, LEAST_CARD = 60, WIDEST_CARD = 196;

    private final Playback run;
    private final Map<NodeId, Card.Needs> needs;
    /** Counterclockwise from the top left corner, as a ring is read. */
    private final List<NodeId> top = new ArrayList<>(), left = new ArrayList<>(), bottom = new ArrayList<>(), right = new ArrayList<>();
    private final int gap;

    Seating(Playback run) {
        this.run = run;
        needs = run.members.all.size() > MOST_CARDS ? Map.of() : Card.Needs.of(run);
        gap = run.members.regions().isEmpty() ? GAP : GAP + REGION_NAME;
        List<List<NodeId>> layers = run.members.layers();
        if (layers.size() > 1) inTiers(layers);
        else inRing(run.members.clients(), run.members.servers());
        for (List<NodeId> row : List.of(top, bottom)) {
            while (row.size() > MOST_ACROSS) (left.size() <= right.size() ? left : right).add(row.removeLast());
        }
    }

    private void inTiers(List<List<NodeId>> layers) {
        left.addAll(layers.getFirst());
        right.addAll(layers.getLast());
        for (int i = 1; i < layers.size() - 1; i++) (i % 2 == 1 ? bottom : top).addAll(layers.get(i));
    }

    private void inRing(List<NodeId> clients, List<NodeId> servers) {
        int n = servers.size(), side = n == 4 ? 2 : (n + 1 + (n > 9 ? 1 : 0)) / 3;
        if (clients.isEmpty() && n % 2 == 1 && n >= 3 && n <= 7) {
            // Clockwise, with one at the top.
            left.add(servers.getFirst());
            top.add(servers.get(1));
            right.addAll(servers.subList(2, 2 + n / 2));
            left.addAll(servers.subList(2 + n / 2, n).reversed());
            return;
        }
        top.addAll(clients);
        left.addAll(servers.subList(0, side));
        bottom.addAll(servers.subList(side, n - side));
        right.addAll(servers.subList(n - side, n).reversed());
    }

    private List<NodeId> inOrder() {
        List<List<NodeId>> layers = run.members.layers();
        return (layers.isEmpty() ? List.of(run.members.clients(), run.members.servers()) : layers).stream().flatMap(List::stream).toList();
    }

    Stage wide() {
        int width = Boxes.LEAST_WIDE, radius = run.members.all.size() <= 7 ? 40 : 30, reach = radius + STEM;
        if (needs.isEmpty()) return dots(width, 480);
        var cards = new LinkedHashMap<NodeId, Card>();
        // A single node at the top has its card beside it, which makes the stage lower.
        boolean isTopBeside = top.size() == 1 && !left.isEmpty() && card(top.getFirst(), WIDEST_CARD, Align.LEFT).height <= 2 * radius + 4;
        for (NodeId node : run.members.all) {
            Align align = left.contains(node) ? Align.RIGHT : right.contains(node) || isTopBeside && top.contains(node) ? Align.LEFT
                    : Align.MIDDLE;
            int most = Math.min(WIDEST_CARD, width / Math.max(1, top.contains(node) ? top.size() : bottom.size()) - GAP);
            cards.put(node, card(node, needs.get(node).width(node.name(), run.members.ownRole(node), LEAST_CARD, most), align));
        }
        int rows = Math.max(left.size(), right.size());
        int pitch = Math.max(2 * radius + (rows > 2 ? 44 : 76), Math.max(tallest(left, cards), tallest(right, cards)) + gap);
        int topY = EDGE + reach + (isTopBeside ? 0 : tallest(top, cards)), begin = top.isEmpty() ? EDGE : topY + radius + gap - GAP;
        int middle = Math.max(rows * pitch, rows == 0 ? 130 : 0), bottomY = begin + middle + radius;
        var seats = new LinkedHashMap<NodeId, Seat>();
        across(top, cards, width, topY, -reach, 0, seats);
        if (isTopBeside) {
            seats.put(top.getFirst(), new Seat(top.getFirst(), width / 2, topY, cards.get(top.getFirst()), width / 2 + reach, 0));
        }
        across(bottom, cards, width, bottomY, radius + 8, 0, seats);
        for (List<NodeId> side : List.of(left, right)) {
            int sign = side == left ? 1 : -1, widest = side.stream().mapToInt(node -> cards.get(node).width).max().orElse(0);
            for (int i = 0; i < side.size(); i++) {
                Card card = cards.get(side.get(i));
                // The ends of a side lean inward, so that a message between them passes the nodes in its middle.
                boolean leans = side.size() > 2 ? i == 0 || i == side.size() - 1 : i == 1 && bottom.isEmpty() && !top.isEmpty();
                int fromEdge = Math.max(EDGE + widest + reach, 190), x = Math.min(fromEdge + (leans ? 80 : 0), width / 2 - radius - 60);
                x = side == left ? x : width - x;
                int y = begin + middle * (2 * i + 1) / (2 * side.size()) - (gap - GAP) / 2;
                seats.put(side.get(i), new Seat(side.get(i), x, y, card, x - sign * reach - (sign > 0 ? card.width : 0),
                        y - card.height / 2));
            }
        }
        int height = !bottom.isEmpty() ? bottomY + reach + tallest(bottom, cards) + gap - GAP : seats.values().stream()
                .mapToInt(seat -> Math.max(seat.y() + radius, seat.cardY() + seat.card().height) + gap).max().orElseThrow();
        return stage(width, height, height, radius, seats, List.of(top, left, bottom, right));
    }

    Stage narrow() {
        int width = Sizes.NARROW, reach = NARROW_RADIUS + STEM;
        List<NodeId> all = inOrder();
        if (needs.isEmpty()) return dots(width, width);
        if (all.size() > 2 * MOST_IN_NARROW_ROW) return ringAboveCards(all);
        List<List<NodeId>> layers = run.members.layers();
        int first = layers.isEmpty() ? run.members.clients().size() : layers.getFirst().size();
        int split = first > 0 && first < all.size() && Math.max(first, all.size() - first) <= MOST_IN_NARROW_ROW ? first
                : (all.size() + 1) / 2;
        List<NodeId> upper = all.subList(0, split), lower = all.subList(split, all.size());
        var cards = new LinkedHashMap<NodeId, Card>();
        for (List<NodeId> row : List.of(upper, lower)) {
            for (NodeId node : row) cards.put(node, card(node, Math.min(WIDEST_CARD, width / row.size() - 4), Align.MIDDLE));
        }
        var seats = new LinkedHashMap<NodeId, Seat>();
        int upperY = EDGE + tallest(upper, cards) + reach, lowerY = upperY + 200;
        across(upper, cards, width, upperY, -reach, 44, seats);
        across(lower, cards, width, lowerY, NARROW_RADIUS + 6, 44, seats);
        int height = lower.isEmpty() ? upperY + reach : lowerY + reach + tallest(lower, cards) + gap - GAP;
        return stage(width, height, height, NARROW_RADIUS, seats, List.of(upper, lower));
    }

    /**
     * Seats a row.
     *
     * @param reach from a node to its card, which is above it if this is negative
     * @param lean  how far the ends of a row of three or more are moved toward the middle of the stage
     */
    private static void across(List<NodeId> row, Map<NodeId, Card> cards, int width, int y, int reach, int lean, Map<NodeId, Seat> seats) {
        int pitch = Math.min(width / Math.max(1, row.size()), WIDEST_CARD + GAP);
        for (int i = 0; i < row.size(); i++) {
            Card card = cards.get(row.get(i));
            int x = width / 2 + (2 * i + 1 - row.size()) * pitch / 2;
            int inward = row.size() > 2 && (i == 0 || i == row.size() - 1) ? -Integer.signum(reach) * lean : 0;
            seats.put(row.get(i), new Seat(row.get(i), x, y + inward, card, x - card.width / 2, y + reach - (reach < 0 ? card.height : 0)));
        }
    }

    private Stage ringAboveCards(List<NodeId> all) {
        int width = Sizes.NARROW, floor = 330, columns = all.size() > 8 ? 3 : 2, y = floor;
        var seats = new LinkedHashMap<NodeId, Seat>();
        for (int first = 0; first < all.size(); first += columns) {
            int tallest = 0;
            for (int i = first; i < Math.min(all.size(), first + columns); i++) {
                Card card = card(all.get(i), width / columns - 8, Align.LEFT);
                Seat dot = onRing(all, i, width, floor, RING_RADIUS + 34);
                seats.put(dot.node(), new Seat(dot.node(), dot.x(), dot.y(), card, (i - first) * (width / columns) + 2, y));
                tallest = Math.max(tallest, card.height);
            }
            y += tallest + 10;
        }
        return new Stage(width, y, floor, RING_RADIUS, seats, List.of());
    }

    private Stage dots(int width, int height) {
        List<NodeId> all = inOrder();
        var seats = new LinkedHashMap<NodeId, Seat>();
        for (int i = 0; i < all.size(); i++) seats.put(all.get(i), onRing(all, i, width, height, 44));
        return new Stage(width, height, height, Math.clamp(Math.round(1.15 * (height - 88) / all.size()), 3, 12), seats, List.of());
    }

    private static Seat onRing(List<NodeId> all, int index, int width, int height, int margin) {
        double angle = 2 * Math.PI * index / all.size(), across = Math.min(width, height * 1.4) / 2 - margin, down = height / 2.0 - margin;
        return new Seat(all.get(index), Curve.round(width / 2.0 + across * StrictMath.sin(angle)),
                Curve.round(height / 2.0 - down * StrictMath.cos(angle)), null, 0, 0);
    }

    private Card card(NodeId node, int width, Align align) {
        return new Card(run, node, needs.get(node), run.members.ownRole(node), width, align);
    }

    private static int tallest(List<NodeId> nodes, Map<NodeId, Card> cards) {
        return nodes.stream().mapToInt(node -> cards.get(node).height).max().orElse(0);
    }

    /** A region has one patch of ground for each run of neighbours on a side. */
    private Stage stage(int width, int height, int floor, int radius, Map<NodeId, Seat> seats, List<List<NodeId>> sides) {
        var regions = new ArrayList<Stage.Region>();
        var stage = new Stage(width, height, floor, radius, seats, regions);
        run.members.regions().forEach((name, members) -> {
            for (List<NodeId> side : sides) {
                for (List<NodeId> patch : patches(side, members)) {
                    Box box = around(patch.stream().map(seats::get).flatMap(seat -> Stream.of(stage.disc(seat), seat.cardBox())).toList())
                            .grown(width <= Sizes.NARROW ? 1 : 6, 6);
                    regions.add(new Stage.Region(name, new Box(box.x(), box.y(), box.width(), box.height() + REGION_NAME - 4)));
                }
            }
        });
        return stage;
    }

    /** The runs of neighbours in this row that are all members. */
    static List<List<NodeId>> patches(List<NodeId> row, List<NodeId> members) {
        var patches = new ArrayList<List<NodeId>>();
        for (int i = 0; i < row.size(); i++) {
            if (!members.contains(row.get(i))) continue;
            if (i == 0 || !members.contains(row.get(i - 1))) patches.add(new ArrayList<>());
            patches.getLast().add(row.get(i));
        }
        return patches;
    }

    /** The smallest box that holds these, of which there is at least one. */
    static Box around(Collection<Box> boxes) {
        return boxes.stream().reduce((a, b) -> {
            int x = Math.min(a.x(), b.x()), y = Math.min(a.y(), b.y());
            return new Box(x, y, Math.max(a.x() + a.width(), b.x() + b.width()) - x, Math.max(a.y() + a.height(), b.y() + b.height()) - y);
        }).orElseThrow();
    }
}

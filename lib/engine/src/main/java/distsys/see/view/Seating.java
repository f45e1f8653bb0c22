package distsys.see.view;

import distsys.model.NodeId;
import distsys.see.canvas.Labels.Box;
import distsys.see.html.Sizes;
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
    private static final int WIDE_RADIUS = 27, NARROW_RADIUS = 22, STEM = 13, GAP = 12, EDGE = 8, REGION_NAME = 20;
    private static final int MOST_ACROSS = 4, MOST_IN_NARROW_ROW = 3, LEAST_CARD = 110, WIDEST_CARD = 212;

    private final Playback run;
    private final Map<NodeId, Card.Needs> needs;
    /** Counterclockwise from the top left corner, as a ring is read. */
    private final List<NodeId> top = new ArrayList<>(), left = new ArrayList<>(), bottom = new ArrayList<>(), right = new ArrayList<>();
    private final int gap;
    private final boolean hasFaults;

    Seating(Playback run) {
        this.run = run;
        hasFaults = run.steps.stream().anyMatch(Step::isFault);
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
        int width = Sizes.WIDE, reach = WIDE_RADIUS + STEM;
        if (needs.isEmpty()) return dots(width, 480);
        var cards = new LinkedHashMap<NodeId, Card>();
        for (NodeId node : run.members.all) {
            cards.put(node, card(node, needs.get(node).width(run.members.role(node), LEAST_CARD, WIDEST_CARD)));
        }
        int rows = Math.max(left.size(), right.size());
        int pitch = Math.max(rows > 2 ? 100 : 130, Math.max(tallest(left, cards), tallest(right, cards)) + gap);
        int topY = EDGE + tallest(top, cards) + reach, begin = top.isEmpty() ? EDGE : topY + WIDE_RADIUS + gap - GAP;
        int middle = Math.max(rows * pitch, rows == 0 ? 110 : 0), bottomY = begin + middle + WIDE_RADIUS;
        var seats = new LinkedHashMap<NodeId, Seat>();
        across(top, cards, width, topY, -reach, 0, seats);
        across(bottom, cards, width, bottomY, reach, 0, seats);
        for (List<NodeId> side : List.of(left, right)) {
            int sign = side == left ? 1 : -1, widest = side.stream().mapToInt(node -> cards.get(node).width).max().orElse(0);
            for (int i = 0; i < side.size(); i++) {
                Card card = cards.get(side.get(i));
                // The ends of a side lean inward, so that a message between them passes the nodes in its middle.
                int inset = side.size() > 2 && (i == 0 || i == side.size() - 1) ? 60 : 0;
                int fromEdge = Math.max(EDGE + widest + reach, 220) + inset, x = side == left ? fromEdge : width - fromEdge;
                int y = begin + middle * (2 * i + 1) / (2 * side.size()) - (gap - GAP) / 2;
                seats.put(side.get(i), new Seat(side.get(i), x, y, card, x - sign * reach - (sign > 0 ? card.width : 0),
                        y - card.height / 2));
            }
        }
        int height = bottom.isEmpty() ? begin + middle : bottomY + reach + tallest(bottom, cards) + gap;
        return stage(width, height, height, WIDE_RADIUS, seats, List.of(top, left, bottom, right));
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
            for (NodeId node : row) cards.put(node, card(node, Math.min(WIDEST_CARD, width / row.size() - 4)));
        }
        var seats = new LinkedHashMap<NodeId, Seat>();
        int upperY = EDGE + tallest(upper, cards) + reach, lowerY = upperY + 230;
        across(upper, cards, width, upperY, -reach, 44, seats);
        across(lower, cards, width, lowerY, reach, 44, seats);
        int height = lower.isEmpty() ? upperY + reach : lowerY + reach + tallest(lower, cards) + gap;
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
        int width = Sizes.NARROW, floor = 310, columns = all.size() > 8 ? 3 : 2, y = floor;
        var seats = new LinkedHashMap<NodeId, Seat>();
        for (int first = 0; first < all.size(); first += columns) {
            int tallest = 0;
            for (int i = first; i < Math.min(all.size(), first + columns); i++) {
                Card card = card(all.get(i), width / columns - 4);
                Seat dot = onRing(all, i, width, floor, NARROW_RADIUS + 8);
                seats.put(dot.node(), new Seat(dot.node(), dot.x(), dot.y(), card, (i - first) * (width / columns) + 2, y + Stage.HEADING));
                tallest = Math.max(tallest, card.height);
            }
            y += Stage.HEADING + tallest + 4;
        }
        return new Stage(width, y, floor, NARROW_RADIUS, seats, List.of());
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

    private Card card(NodeId node, int width) {
        Card.Needs own = needs.get(node);
        // A node's disc shows a crash too, so faults alone are no reason for a card.
        return new Card(run, node, own, width, hasFaults && (own.rows() > 0 || own.entries() >= 0) || own.word() + own.badge() > 0
                || !run.members.role(node).isEmpty());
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
                            .grown(width < Sizes.WIDE ? 1 : 6, 6);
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

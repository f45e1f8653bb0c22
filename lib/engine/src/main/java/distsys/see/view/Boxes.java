package distsys.see.view;

import distsys.model.NodeId;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route.Point;
import distsys.see.html.Sizes;
import distsys.see.view.Piece.Align;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Places the nodes of the architecture diagram in tiers, and the ends of the arrows around them. In a wide diagram tiers are columns. In
 * a narrow one they are rows, whose nodes have only their names and states.
 */
final class Boxes {

    /** The least width, in pixels, at which tiers can be columns. A notebook beside JupyterLab's sidebar on a laptop gets this one. */
    static final int LEAST_WIDE = 800;

    private static final int RADIUS = 40, SMALL_RADIUS = 27, BESIDE = 14, GAP = 26, PANEL = 16, PANEL_HEAD = 30;
    /** How far apart arrows between the same two nodes are: with labels on them, and with numbers. */
    private static final int LABELS_APART = 33, NUMBERS_APART = 25;
    private static final int[] BENDS = {0, 40, -40, 60, -60, 80, -80, 110, -110, 125, -125, 180, -180, 235, -235};

    /** A side of a node: toward the previous or next tier, or toward its neighbours in its own. */
    private enum Side { BACK, FORTH, BEFORE, AFTER }

    /** A node's middle, and its card with the room that it takes. */
    record Seat(int x, int y, int radius, Card card, Box words) {
        Box disc() {
            return Box.around(new Point(x, y), radius);
        }

        Box whole() {
            return Seating.around(List.of(disc(), words));
        }
    }

    /** The ground that three or more equals share, headed by what they are. */
    record Panel(String role, Box box) {}

    final List<List<NodeId>> tiers;
    final Map<NodeId, Seat> seats = new LinkedHashMap<>();
    final List<Panel> panels = new ArrayList<>();
    final Map<Flight, Wire> ways = new LinkedHashMap<>();
    final boolean isWide;
    final int left, width;

    private final Playback run;
    private final Map<NodeId, Face> faces;
    private final List<Flight> arrows;
    private final Map<NodeId, Integer> tierOf = new HashMap<>();

    /** @param faces what the nodes show, for each that is drawn */
    Boxes(Playback run, Request request, Map<NodeId, Face> faces, int fullWidth) {
        this.run = run;
        this.faces = faces;
        isWide = fullWidth >= LEAST_WIDE;
        left = Sizes.LEFT + 4;
        width = fullWidth - 8;
        arrows = request.arrows(faces.keySet());
        tiers = Tiers.of(run.members, List.copyOf(faces.keySet()), arrows);
        for (int i = 0; i < tiers.size(); i++) for (NodeId node : tiers.get(i)) tierOf.put(node, i);
        if (isWide) inColumns(); else inRows();
        for (Flight arrow : arrows) ways.put(arrow, way(arrow));
    }

    private Card card(NodeId node, Face face, String role, int most, Align align) {
        Card.Needs needs = Card.Needs.of(run.members, List.of(face));
        String word = face.status() == Face.Status.ABSENT ? face.status().word : role;
        return new Card(run, node, needs, word, needs.width(node.name(), word, 20, most), align);
    }

    private boolean talks(List<NodeId> tier) {
        return tier.stream().anyMatch(node -> !ends(node, Side.BEFORE).isEmpty());
    }

    private boolean isPanel(int index) {
        List<NodeId> tier = tiers.get(index);
        return index == tiers.size() - 1 && index > 0 && tier.size() >= 3 && !talks(tier) && run.members.regions().isEmpty()
                && tier.stream().map(this::sort).distinct().count() == 1;
    }

    /** Equals have one class, and one role or else one name apart from its number. */
    private String sort(NodeId node) {
        String role = run.members.role(node);
        return run.members.kind(node) + (role.isEmpty() ? node.name().replaceAll("\\d+$|^\\p{Lu}$", "") : role);
    }

    /** The outer tiers have their cards outside, unless that takes the room of arrows for nothing. Other cards are below their nodes. */
    private Align align(int index) {
        boolean isOuter = index == 0 || index == tiers.size() - 1, isCrowded = tiers.get(index).size() > 1;
        if (!isOuter || !isCrowded && tiers.size() > 2 || tiers.size() > 3 && !isPanel(index)) return Align.MIDDLE;
        return index == 0 && tiers.size() > 1 ? Align.RIGHT : Align.LEFT;
    }

    private void inColumns() {
        var columns = new ArrayList<Map<NodeId, Seat>>();
        for (int i = 0; i < tiers.size(); i++) columns.add(column(i));
        List<Box> extents = columns.stream().map(column -> Seating.around(column.values().stream().map(Seat::whole).toList())).toList();
        Box first = extents.getFirst(), last = extents.getLast();
        int tallest = extents.stream().mapToInt(Box::height).max().orElseThrow(), edge = isPanel(tiers.size() - 1) ? PANEL : 4;
        int from = left + 4 - first.x(), to = left + width - edge - last.x() - last.width();
        // Two tiers need not be as far apart as the picture is wide.
        int inset = tiers.size() == 1 ? (to - from) / 2 : Math.max(0, (to - from - 460 * (tiers.size() - 1)) / 2);
        for (int i = 0; i < tiers.size(); i++) {
            int x = from + inset + (tiers.size() == 1 ? 0 : i * (to - from - 2 * inset) / (tiers.size() - 1));
            int[] rows = rows(columns, tiers.get(i).size(), tallest);
            for (int k = 0; k < rows.length; k++) {
                Seat seat = columns.get(i).get(tiers.get(i).get(k));
                Box words = new Box(x + seat.words().x(), rows[k] - seat.y() + seat.words().y(), seat.card().width, seat.card().height);
                seats.put(tiers.get(i).get(k), new Seat(x, rows[k], seat.radius(), seat.card(), words));
            }
            if (isPanel(i)) addPanel(tiers.get(i));
        }
    }

    /** The middles of the nodes of every tier that has so many. Such tiers line up, since their rows often mean something. */
    private static int[] rows(List<Map<NodeId, Seat>> columns, int count, int tallest) {
        int[] rows = new int[count];
        List<List<Seat>> alike = columns.stream().filter(column -> column.size() == count).map(c -> List.copyOf(c.values())).toList();
        int height = alike.stream().mapToInt(column -> Seating.around(column.stream().map(Seat::whole).toList()).height()).max().orElse(0);
        for (int k = 1; k < count; k++) {
            for (List<Seat> column : alike) rows[k] = Math.max(rows[k], column.get(k).y() - column.get(k - 1).y());
            rows[k] += rows[k - 1] + Math.min(90, (tallest - height) / (count - 1));
        }
        return Arrays.stream(rows).map(y -> y - rows[count - 1] / 2).toArray();
    }

    /** The most arrows that one side of a node has. */
    private int busiest(NodeId node) {
        return Math.max(ends(node, Side.BACK).size(), ends(node, Side.FORTH).size());
    }

    /** With its first node at the origin. */
    private Map<NodeId, Seat> column(int index) {
        var column = new LinkedHashMap<NodeId, Seat>();
        Align align = align(index);
        boolean isPanel = isPanel(index);
        int radius = isPanel ? SMALL_RADIUS + 3 : tiers.get(index).size() > 3 ? 32 : RADIUS, bottom = 0;
        int most = align == Align.MIDDLE ? Math.min(210, width / tiers.size() - 10) : tiers.size() <= 2 ? 230 : 180;
        NodeId previous = null;
        for (NodeId node : tiers.get(index)) {
            Card card = card(node, faces.get(node), isPanel ? "" : run.members.ownRole(node), most, align);
            int between = ends(node, Side.BEFORE).size(), above = align == Align.MIDDLE ? radius : Math.max(radius, card.height / 2);
            int gap = between > 0 ? 60 + 30 * between : isPanel ? 12 : GAP + (run.members.regions().isEmpty() ? 0 : 28);
            int y = column.isEmpty() ? 0 : bottom + gap + (run.members.extras.partitions().isEmpty() ? 0 : 36) + above;
            if (previous != null) {
                y = Math.max(y, column.get(previous).y() + Math.min(12, busiest(previous) + busiest(node)) * LABELS_APART / 2 + GAP);
            }
            previous = node;
            Box words = switch (align) {
                case LEFT -> new Box(radius + BESIDE, y - card.height / 2, card.width, card.height);
                case RIGHT -> new Box(-radius - BESIDE - card.width, y - card.height / 2, card.width, card.height);
                case MIDDLE -> new Box(-card.width / 2, y + radius + 8, card.width, card.height);
            };
            column.put(node, new Seat(0, y, radius, card, words));
            bottom = Math.max(y + radius, words.y() + words.height());
        }
        return column;
    }

    private void addPanel(List<NodeId> tier) {
        String role = run.members.ownRole(tier.getFirst());
        Box box = Seating.around(tier.stream().map(node -> seats.get(node).whole()).toList()).grown(PANEL - 4, PANEL - 2);
        int head = role.isEmpty() ? 0 : PANEL_HEAD - 6, wide = Math.max(box.width(), Piece.SHEET.width("sub", role) + 2 * PANEL);
        panels.add(new Panel(role, new Box(Math.min(box.x(), left + width - wide), box.y() - head, wide, box.height() + head)));
    }

    /** The first row has its words above it, so that they are out of the arrows' way. */
    private void inRows() {
        int y = 0;
        for (List<NodeId> tier : tiers) {
            int pitch = width / tier.size(), radius = Math.min(SMALL_RADIUS, pitch / 2 - (talks(tier) ? 18 : 3)), bottom = y;
            for (int k = 0; k < tier.size(); k++) {
                NodeId node = tier.get(k);
                Face face = faces.get(node);
                Card card = card(node, new Face(face.status(), face.word(), "", List.of(), null), run.members.ownRole(node), pitch - 4,
                        Align.MIDDLE);
                int x = left + k * pitch + pitch / 2;
                int top = tier == tiers.getFirst() && tiers.size() > 1 ? y - radius - 14 - card.height : y + radius + 4;
                seats.put(node, new Seat(x, y, Math.max(8, radius), card, new Box(x - card.width / 2, top, card.width, card.height)));
                bottom = Math.max(bottom, Math.max(y + radius, top + card.height));
            }
            y = bottom + 104 + SMALL_RADIUS;
        }
    }

    private static NodeId other(Flight arrow, NodeId node) {
        return arrow.from().equals(node) ? arrow.to() : arrow.from();
    }

    /** An arrow that passes a node of its own tier leaves toward the inside of the diagram. */
    private Side side(NodeId node, NodeId other) {
        int tier = tierOf.get(node), across = tierOf.get(other) - tier;
        if (across != 0) return across < 0 ? Side.BACK : Side.FORTH;
        int along = tiers.get(tier).indexOf(other) - tiers.get(tier).indexOf(node);
        return along == -1 ? Side.BEFORE : along == 1 ? Side.AFTER : tier == 0 && tiers.size() > 1 ? Side.FORTH : Side.BACK;
    }

    /** The arrows that end on one side of a node, in the order of their numbers. */
    private List<Flight> ends(NodeId node, Side side) {
        return arrows.stream().filter(arrow -> (arrow.from().equals(node) || arrow.to().equals(node))
                && side(node, other(arrow, node)) == side)
                .toList();
    }

    /** Whether an arrow on this side leaves up or down. */
    private boolean isUpright(Side side) {
        return isWide != (side == Side.BACK || side == Side.FORTH);
    }

    /** From the middle of its side. Ends are in the order of the nodes that they lead to, so that the arrows of one node do not cross. */
    private int offset(Flight arrow, NodeId node) {
        Side side = side(node, other(arrow, node));
        List<Flight> ends = ends(node, side).stream().sorted(Comparator.comparingInt(end -> {
            Seat far = seats.get(other(end, node));
            return isWide ? far.y() : far.x();
        })).toList();
        int span = seats.get(node).radius() * (isWide || !isUpright(side) ? 17 : 30) / 10;
        int pitch = Math.min(isWide ? LABELS_APART + 3 : NUMBERS_APART, span / Math.max(1, ends.size() - 1));
        return (2 * ends.indexOf(arrow) + 1 - ends.size()) * pitch / 2;
    }

    /** On the rim of the disc, or beyond the words or the crown if those are on that side. */
    private Point port(Flight arrow, NodeId node) {
        Side side = side(node, other(arrow, node));
        Seat seat = seats.get(node);
        int offset = offset(arrow, node), sign = side == Side.FORTH || side == Side.AFTER ? 1 : -1, rim = seat.radius() + 7;
        int out = sign * (int) Math.sqrt(rim * rim - Math.min(rim * rim * 3 / 4, offset * offset));
        if (!isUpright(side)) return new Point(seat.x() + out, seat.y() + offset);
        Box words = seat.words();
        if (sign > 0 && words.y() >= seat.y() + seat.radius()) return new Point(seat.x() + offset, words.y() + words.height() + 5);
        boolean meetsCrown = sign < 0 && Math.abs(offset) < 18 && Card.disc(run, node, faces.get(node), 0).isCrowned();
        return new Point(seat.x() + offset, seat.y() + out - (meetsCrown ? seat.radius() / 3 : 0));
    }

    private Wire way(Flight arrow) {
        NodeId a = arrow.from(), b = arrow.to();
        Side side = side(a, b);
        List<Flight> alike = ends(a, side).stream().filter(end -> other(end, a).equals(b)).toList();
        // Where the ends are closer together than labels can be, the arrows part in between.
        int wanted = (2 * alike.indexOf(arrow) + 1 - alike.size()) * (isWide ? LABELS_APART : NUMBERS_APART) / 2;
        int centre = alike.stream().mapToInt(end -> offset(end, a) + offset(end, b)).sum() / alike.size();
        int lacking = wanted - (offset(arrow, a) + offset(arrow, b) - centre) / 2, bulge = lacking * wanted > 0 ? lacking : 0;
        int outwards = side != side(b, a) ? 0 : (side == Side.FORTH ? 1 : -1) * (90 + Math.abs(wanted) * 2);
        // Toward a node that talks to others too, they close ranks early and run straight.
        boolean fansOut = isShared(arrow, a), fansIn = isShared(arrow, b);
        int own = offset(arrow, fansOut ? b : a), wide = Math.abs(wanted) > Math.abs(own) ? 2 * (wanted - own) + wanted / 4 : 0;
        Point from = port(arrow, a), to = port(arrow, b);
        int third = outwards != 0 ? 0 : (isUpright(side) ? to.x() - from.x() : to.y() - from.y()) * 9 / 20;
        int first = fansOut ? third + (fansIn ? bulge : wide / 3) : fansIn ? wide + third / 2 : bulge * 4 / 3;
        int second = fansIn ? -third + (fansOut ? bulge : wide / 3) : fansOut ? wide - third / 2 : bulge * 4 / 3;
        List<Seat> others = seats.keySet().stream().filter(node -> !node.equals(a) && !node.equals(b)).map(seats::get).toList();
        // If it cannot keep clear of everything, it at least runs through no node.
        for (List<Box> obstacles : List.of(others.stream().map(seat -> seat.whole().grown(12, 16)).toList(),
                others.stream().flatMap(seat -> Stream.of(seat.disc(), seat.words())).toList(), others.stream().map(Seat::disc).toList())) {
            for (int bend : BENDS) {
                Wire way = Wire.between(from, to, isUpright(side), first + bend, second + bend, outwards);
                if (!way.hits(obstacles) && way.at(0.5).x() >= left + 12 && way.at(0.5).x() <= left + width - 12) return way;
            }
        }
        return Wire.between(from, to, isUpright(side), first, second, outwards);
    }

    /** Whether arrows from other nodes end on the same side of this one. */
    private boolean isShared(Flight arrow, NodeId node) {
        return ends(node, side(node, other(arrow, node))).stream().anyMatch(end -> !other(end, node).equals(other(arrow, node)));
    }

    /** The place on an arrow, from 0 to 1, that is likely to have the most room for a label. */
    double roomiest(Flight arrow) {
        return 0.5 + (isShared(arrow, arrow.from()) ? 0.16 : 0) - (isShared(arrow, arrow.to()) ? 0.16 : 0);
    }
}

package distsys.see.graph;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Labels;
import distsys.see.canvas.Labels.Corner;
import distsys.see.canvas.Labels.Spot;
import distsys.see.canvas.Route;
import distsys.see.canvas.Sheet;
import distsys.see.graph.Graph.Edge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A state graph from top to bottom, for a narrow picture. A step back, or within a row, has a lane of its own at the right. */
final class GraphRows extends GraphLayout {

    private static final int TOP = 30, BETWEEN = 6, NAME = 70, TURN = 18, WIDEST_BOX = 300;

    private final Map<Edge, Integer> lanes = new LinkedHashMap<>();

    /** @param wish the width of the picture, if the widest row fits */
    GraphRows(Graph graph, int wish) {
        super(graph);
        boxWidth = Math.min(boxWidth, WIDEST_BOX);
        List<Edge> back = graph.edges().stream().filter(e -> !isForward(e))
                .sorted(Comparator.comparingInt(e -> graph.depth(e.from()) - graph.depth(e.to()))).toList();
        int most = layers.stream().mapToInt(List::size).max().orElse(1), needed = most * (boxWidth + BETWEEN);
        int forLanes = back.stream().mapToInt(GraphRows::laneWidth).sum() + (back.isEmpty() ? 0 : TURN);
        width = Math.max(wish, needed + forLanes + 4);
        int room = Math.min(width - 4 - forLanes, needed + (back.isEmpty() ? 120 : 60) * most);
        int left = Canvas.MARGIN + (width - 4 - forLanes - room) / 2;
        int gap = graph.edges().stream().allMatch(e -> e.label().isBlank()) && back.isEmpty() ? 40 : most > 2 ? 104 : 68;
        for (int r = 0; r < layers.size(); r++) {
            List<Integer> row = layers.get(r);
            for (int i = 0; i < row.size(); i++) {
                x[row.get(i)] = left + room * (2 * i + 1) / (2 * row.size());
                y[row.get(i)] = TOP + boxHeight / 2 + r * (boxHeight + gap);
            }
        }
        int lane = left + room + TURN;
        for (Edge e : back) {
            lanes.put(e, lane);
            lane += laneWidth(e);
        }
        bottom = TOP + layers.size() * (boxHeight + gap) - gap + 28;
    }

    private static int laneWidth(Edge e) {
        return 14 + broken(e).lines().mapToInt(line -> Sheet.GRAPH.width("lb", line)).max().orElse(0);
    }

    /** Its name in short lines, if it can be broken between words. */
    private static String broken(Edge e) {
        for (int width = NAME - 20; width <= 2 * NAME; width += 20) {
            String text = Sheet.GRAPH.wrap("lb", e.label(), width, 3);
            if (text.replace('\n', ' ').equals(e.label())) return text;
        }
        return Sheet.GRAPH.wrap("lb", e.label(), 2 * NAME, 3);
    }

    @Override List<Route> pieces(Edge e) {
        int from = y[e.from()] + boxHeight / 2, to = y[e.to()] - boxHeight / 2;
        if (isForward(e)) return List.of(Route.straight(port(e, true, x, boxWidth), from, port(e, false, x, boxWidth), to));
        // Between the rows and past their ends no state is in the way.
        int out = x[e.from()] + boxWidth / 2 - 14, in = x[e.to()] + boxWidth / 2 - 14, lane = lanes.get(e);
        int below = from + TURN / 2, above = to - TURN;
        return List.of(Route.straight(out, from, out, below), Route.straight(out, below, lane, below),
                Route.straight(lane, below, lane, above), Route.straight(lane, above, in, above), Route.straight(in, above, in, to));
    }

    @Override void draw(Canvas canvas, Edge e) {
        List<Route> pieces = pieces(e);
        pieces.subList(0, pieces.size() - 1).forEach(piece -> piece.draw(canvas, "ln", 0));
        arrow(canvas, pieces.getLast());
    }

    /** Beside its arrow and away from the others; if there is no such place, on its arrow, which leaves no doubt either. */
    @Override Labels.Placed name(Edge e, Labels labels) {
        Route line = pieces(e).get(isForward(e) ? 0 : 2);
        List<String> texts = List.of(e.label(), broken(e));
        var spots = new ArrayList<Spot>();
        int half = LINE * (int) broken(e).lines().count() / 2;
        if (!isForward(e)) {
            var spot = new Spot(line.x1() + 7, line.at(0.5).y() - half, Corner.TOP_LEFT);
            return labels.tryPlace("lb", List.of(broken(e)), List.of(spot));
        }
        if (line.x1() == line.x2()) spots.add(new Spot(line.x1() + 8, line.at(0.45).y() - LINE / 2, Corner.TOP_LEFT));
        spots.addAll(beside(line));
        labels.mostCrossings(0);
        Labels.Placed placed = labels.tryPlace("lb", texts, spots, new Labels.Segment(line, e.toString()));
        labels.mostCrossings(Integer.MAX_VALUE - 1);
        if (placed != null) return placed;
        spots.clear();
        for (double share : new double[] {0.5, 0.35, 0.65, 0.2, 0.75}) {
            spots.add(new Spot(line.at(share).x(), line.at(share).y() - half, Corner.TOP_MIDDLE));
        }
        return labels.tryPlace("lb", List.of(broken(e)), spots);
    }

    /** Where no arrow arrives, or else below. */
    @Override int wordBase(int state) {
        return graph.depth(state) == 0 ? y[state] - boxHeight / 2 - 8 : y[state] + boxHeight / 2 + 20;
    }
}

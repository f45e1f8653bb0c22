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
import java.util.List;
import java.util.TreeMap;

/**
 * Where the states and steps of a {@link Graph} are: layers by depth; in each layer the states in the order that crosses few steps
 * (each beside the mean of its neighbours in the layer before: the barycentre rule of Sugiyama, Tagawa and Toda, 1981).
 */
abstract sealed class GraphLayout permits GraphColumns, GraphRows {

    static final int LINE = 16, PADDING = 9, HEAD = 9;
    /** Where a step's name may stand, as a share of its way. */
    private static final double[] ALONG = {0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78};

    final Graph graph;
    final List<List<Integer>> layers;
    /** The middle of each state's box. */
    final int[] x, y;
    final int signWidth, boxHeight;
    int boxWidth, width, bottom;

    GraphLayout(Graph graph) {
        this.graph = graph;
        signWidth = graph.hasValence() ? 2 * Valences.SIGN + 6 : 0;
        x = new int[graph.size()];
        y = new int[graph.size()];
        int wide = 0, lines = 0;
        for (int i = 0; i < graph.size(); i++) {
            lines = Math.max(lines, graph.lines(i).size());
            for (String line : graph.lines(i)) wide = Math.max(wide, Sheet.GRAPH.width("mono", line));
        }
        boxWidth = wide + signWidth + 2 * PADDING;
        boxHeight = lines * LINE + 2 * PADDING - 4;
        layers = layers(graph);
    }

    private static List<List<Integer>> layers(Graph graph) {
        var byDepth = new TreeMap<Integer, List<Integer>>();
        for (int i = 0; i < graph.size(); i++) byDepth.computeIfAbsent(graph.depth(i), _ -> new ArrayList<>()).add(i);
        var place = new double[graph.size()];
        for (List<Integer> layer : byDepth.values()) {
            var wish = new double[graph.size()];
            for (int state : layer) {
                wish[state] = graph.edges().stream().filter(e -> e.to() == state && graph.depth(e.from()) < graph.depth(state))
                        .mapToDouble(e -> place[e.from()]).average().orElse(0);
            }
            layer.sort(Comparator.comparingDouble(state -> wish[state]));          // stable: ties stay in the order found
            for (int i = 0; i < layer.size(); i++) place[layer.get(i)] = i - (layer.size() - 1) / 2.0;
        }
        return List.copyOf(byDepth.values());
    }

    /** The straight pieces of a step, from state to state; none if it is a curve. */
    abstract List<Route> pieces(Edge e);

    /** Draws a step with its head. */
    abstract void draw(Canvas canvas, Edge e);

    /** Finds a place for the name of a step; null if there is none. */
    abstract Labels.Placed name(Edge e, Labels labels);

    /** The base line of the word that goes with a state, such as "end". */
    abstract int wordBase(int state);

    boolean isForward(Edge e) {
        return graph.depth(e.to()) > graph.depth(e.from());
    }

    /**
     * The steps of a state leave and arrive side by side, in the order of their other ends.
     *
     * @param places of all states along the side of the box
     * @param side   its length
     */
    int port(Edge edge, boolean leaving, int[] places, int side) {
        int state = leaving ? edge.from() : edge.to();
        List<Edge> all = graph.edges().stream().filter(e -> isForward(e) && (leaving ? e.from() : e.to()) == state)
                .sorted(Comparator.comparingInt(e -> places[leaving ? e.to() : e.from()])).toList();
        return places[state] + (int) Math.round((all.indexOf(edge) - (all.size() - 1) / 2.0) * Math.min(18, side / (all.size() + 1)));
    }

    /** Beside a straight line, at the corner from which it runs away. */
    static List<Spot> beside(Route line) {
        var spots = new ArrayList<Spot>();
        boolean falls = (line.y2() - line.y1()) * (line.x2() - line.x1()) > 0;
        for (double share : ALONG) {
            Route.Point p = line.at(share);
            if (line.y1() == line.y2()) spots.add(new Spot(p.x(), p.y() - 5, Corner.BOTTOM_MIDDLE));
            spots.add(new Spot(p.x() + 4, falls ? p.y() + 1 : p.y() - 1, falls ? Corner.BOTTOM_LEFT : Corner.TOP_LEFT));
            spots.add(new Spot(p.x() - 4, falls ? p.y() - 1 : p.y() + 1, falls ? Corner.TOP_RIGHT : Corner.BOTTOM_RIGHT));
        }
        return spots;
    }

    static void arrow(Canvas canvas, Route line) {
        line.draw(canvas, "ln", HEAD + 2);
        canvas.polygon("hd", line.head(2, HEAD, HEAD));
    }
}

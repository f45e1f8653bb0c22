package distsys.see;

import distsys.run.explore.State;
import distsys.run.explore.StateSpace;
import distsys.run.explore.Valence;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.graph.WalkFigure;
import distsys.see.graph.WalkGraph;
import distsys.see.graph.WalkGraph.Place;
import distsys.see.graph.WalkGraph.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * A state graph to walk through by hand: the page shows one state and offers every step from it, and goes where the reader clicks or
 * keys, and back. If the last two steps lead to the same state in the other order, it says so, and takes them in that order. The graph
 * is in the page, so no kernel is needed. What can still be decided is told by shape, by colour and in words: a diamond for more than
 * one value, a circle for the first, a square for the second. Where no scripts run, the start and its steps are a picture.
 *
 * <p>A digit chooses a step, and Backspace goes back. A walk has at most 4,000 states. Lesson 40 has an example.
 */
public final class Walk implements Shown {

    /** More states than this do not fit into an output. */
    private static final int MOST = 4_000;

    private final List<Place> places;
    private final int nodes;
    private final String title, subtitle;

    private Walk(List<Place> places, int nodes, String title, String subtitle) {
        this.places = places;
        this.nodes = nodes;
        this.title = title;
        this.subtitle = subtitle;
    }

    /**
     * A walk through a space, from its start.
     *
     * @param words   a state in lines: one for each node, then one for each message or whatever else there is to say
     * @param step    a step in words, given the state it is taken in
     * @param valence what can still be decided; where that is settled the walk ends
     * @throws IllegalArgumentException if there are more than 4,000 states to walk through, or more than one to begin in
     */
    public static <N extends distsys.model.Node<?>, T> Walk of(StateSpace<N> space, Function<? super State<N>, String> words,
                                                               BiFunction<? super State<N>, StateSpace.Edge, String> step, Valence<N, T> valence) {
        if (space.starts().size() != 1) throw new IllegalArgumentException("a run can begin in " + space.starts().size() + " states, for nodes draw in start(): say from which of them to walk, Walk.of(space, space.starts().get(0), …)");
        return of(space, space.starts().getFirst(), words, step, valence);
    }

    /** The same from another state. */
    public static <N extends distsys.model.Node<?>, T> Walk of(StateSpace<N> space, int start, Function<? super State<N>, String> words,
                                                               BiFunction<? super State<N>, StateSpace.Edge, String> step, Valence<N, T> valence) {
        return of(space, start, words, step, s -> valence.of(s), valence::isBivalent);
    }

    private static <N extends distsys.model.Node<?>> Walk of(StateSpace<N> space, int start, Function<? super State<N>, String> words,
                                                             BiFunction<? super State<N>, StateSpace.Edge, String> step, java.util.function.IntFunction<Set<?>> valence, IntPredicate goOn) {
        var numbers = new LinkedHashMap<Integer, Integer>(Map.of(start, 0));
        var order = new ArrayList<Integer>(List.of(start));
        var places = new ArrayList<Place>();
        for (int i = 0; i < order.size(); i++) {
            int s = order.get(i);
            var steps = new ArrayList<Step>();
            for (StateSpace.Edge e : goOn.test(s) ? space.steps(s) : List.<StateSpace.Edge>of()) {
                if (!numbers.containsKey(e.to())) {
                    if (order.size() == MOST) throw new IllegalArgumentException("there are more than 4,000 states to walk through: too many for a page; make the system smaller");
                    numbers.put(e.to(), order.size());
                    order.add(e.to());
                }
                steps.add(new Step(step.apply(space.state(s), e), numbers.get(e.to())));
            }
            var open = new TreeSet<String>();
            for (Object v : valence.apply(s)) open.add(String.valueOf(v));
            places.add(new Place(List.of(words.apply(space.state(s)).split("\n")), List.copyOf(open), space.steps(s).isEmpty(), List.copyOf(steps)));
        }
        return new Walk(List.copyOf(places), space.state(0).size(), "", "");
    }

    /** The task or the finding. */
    public Walk title(String words) {
        return new Walk(places, nodes, words, subtitle);
    }

    /** What is walked through; without it the counts. */
    public Walk subtitle(String what) {
        return new Walk(places, nodes, title, what);
    }

    /** How many states there are to walk through. */
    public int size() {
        return places.size();
    }

    WalkGraph content() {
        return new WalkGraph(places, nodes, title, subtitle);
    }

    @Override public String text() {
        return content().text();
    }

    @Override public String svg() {
        WalkGraph walk = content();
        var canvas = new SvgCanvas(Sheet.GRAPH);
        int height = WalkFigure.draw(canvas, walk, true);
        return canvas.document(0, Canvas.WIDTH, height, walk.title(), walk.description());
    }

    @Override public byte[] png() {
        return PixelCanvas.png(Sheet.GRAPH, canvas -> WalkFigure.draw(canvas, content(), true));
    }

    @Override public String html() {
        return WalkFigure.html(content());
    }

    @Override public String toString() {
        return text();
    }
}
